-- `filter` is the event pattern as given; core/filter compiles it to
-- `filter_predicate` and `filter_cost`. `batch` is a JSON object of limits.
alter table postrider.endpoint
  add column filter text,
  add column filter_predicate jsonpath,
  add column filter_cost jsonb,
  add column batch text;

create or replace function postrider.endpoint_stamp() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  -- Held until the writer commits: versions become visible in their order.
  perform pg_advisory_xact_lock(7305452001);
  -- Compares the rows' bytes, since jsonpath has no equality operator.
  if tg_op = 'INSERT' or new *<> old then
    new.updated_at := now();
  end if;
  new.version := nextval('postrider.endpoint_version');
  return new;
end $$;
