-- For nodes of earlier releases.
create or replace function postrider.expire_deliveries(chunk int) returns int
language sql as $$
  select cardinality(postrider.end_deliveries(array_agg(o.home), array_agg(o.id),
                                              array_agg(o.reason)))
  from postrider.overdue_deliveries($1) as o
$$;
