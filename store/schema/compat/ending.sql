-- For nodes of earlier releases.
create or replace function postrider.expire_deliveries(chunk int) returns int
language sql as $$
  select cardinality(postrider.end_deliveries(array_agg(o.home), array_agg(o.id),
                                              array_agg(o.reason)))
  from postrider.overdue_deliveries($1) as o
$$;

-- For nodes of earlier releases.
create or replace function postrider.surplus_deliveries(
  partitions smallint[], most int)
returns table (home smallint, id bigint, reason text)
language sql as $$
  select * from postrider.surplus_deliveries($1, $2, 1000000)
$$;

-- For nodes of earlier releases.
create or replace function postrider.trim_held(chunk int) returns int
language sql as $$
  select cardinality(postrider.end_deliveries(array_agg(s.home), array_agg(s.id),
                                              array_agg(s.reason)))
  from postrider.surplus_deliveries(null, $1) as s
$$;
