-- `filter` is the event pattern as given; core/filter compiles it to
-- `filter_predicate` and `filter_cost`. `batch` is a JSON object of limits.
alter table postrider.endpoint
  add column filter text,
  add column filter_predicate jsonpath,
  add column filter_cost jsonb,
  add column batch text;
