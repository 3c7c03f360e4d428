create or replace function postrider.routes(tenants text[], types text[])
returns table (tenant text, type text, endpoint bigint, partition smallint,
               by_event boolean, max_age interval, intake text,
               predicate jsonpath)
language plpgsql stable rows 500
set enable_nestloop = on
set enable_hashjoin = off
set enable_mergejoin = off
set enable_memoize = off as $$
#variable_conflict use_column
begin
  -- A tenant without subscribers has one row of nulls; an unknown one has none.
  return query
    with pair as materialized (
      select distinct t.id as tenant, u.type collate "C" as type
      from unnest(tenants, types) as u(tenant, type)
      cross join lateral (
        select t.id from tenant as t
        where t.id = u.tenant collate "C" offset 0) as t)
    select pair.tenant, pair.type, r.*
    from pair left join lateral event_routes(pair.tenant, pair.type) as r
      on true;
end $$;
