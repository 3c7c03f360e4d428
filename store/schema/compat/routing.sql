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

-- `names` is a type as for `patterns_of`. For an event with chosen endpoints it
-- ends with two spaces, `@` and their keys: `order.paid  @{4,7}`. Events with the
-- same tenant and `names` therefore have the same routes.
create or replace function postrider.event_routes(tenant text, names text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select * from postrider.routes_of($1, $2) where strpos($2, '@') = 0
  union all
  select * from postrider.directed_routes($1, split_part($2, '@', 2))
  where strpos($2, '@') > 0
$$;

create or replace function postrider.routes_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select * from postrider.subscribers($1, $2, null)
$$;

create or replace function postrider.batch_routes(
  tenants text[], types text[], leaders int[],
  out owners int[], out endpoints bigint[], out partitions smallint[],
  out key_sources text[], out deadlines timestamptz[], out intakes text[],
  out cancel_reasons text[], out predicates jsonpath[], out filtered boolean)
language sql as $$
  select owners, endpoints, partitions, key_sources,
         nullif(array(select now() + unnest(max_ages)), '{}'), intakes,
         cancel_reasons, predicates, filtered
  from (select t.types, t.original_types, t.chosen
        from postrider.decode_types($1, $2) as t) as t,
       postrider.find_routes($1, t.types, t.original_types, t.chosen, $3)
$$;

create or replace function postrider.receivers(tenants text[], types text[])
returns table (tenant text, type text, endpoint bigint, partition smallint,
               by_event boolean, max_age interval, intake text)
language sql stable rows 500 as $$
  select tenant, type, endpoint, partition, by_event, max_age, intake
  from postrider.routes($1, $2)
$$;

create or replace function postrider.receivers_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text)
language sql stable rows 1 as $$
  select endpoint, partition, by_event, max_age, intake
  from postrider.routes_of($1, $2)
$$;

create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text) returns bigint[]
language sql stable as $$
  select postrider.filtered_out($1, $2, $3, $4, $5, $6, null)
$$;

-- For nodes of 0.2.0, while no filter can name the kind.
create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea) returns bigint[]
language sql stable as $$
  select postrider.filtered_out($1, $2, $3, $4, $5, null)
$$;
