-- The subscribers of each event of a batch that is its own leader, in the order
-- of events and endpoints. An unknown tenant has one route without an endpoint.
-- It relies on the settings of `ingest`, since its own would cost every call.
create or replace function postrider.batch_routes(
  tenants text[], types text[], leaders int[],
  out owners int[], out endpoints bigint[], out partitions smallint[],
  out key_sources text[], out deadlines timestamptz[], out intakes text[],
  out cancel_reasons text[], out predicates jsonpath[], out filtered boolean)
language plpgsql as $$
#variable_conflict use_column
begin
  select array_agg(o), array_agg(endpoint), array_agg(partition),
         array_agg(case when by_event then 'event'
                        when by_event is null
                        then (select e.ordering_key from endpoint as e
                              where e.id = route.endpoint) end),
         array_agg(now() + max_age), array_agg(intake),
         array_agg(case intake when 'cancelled' then cancel_reason(endpoint) end),
         array_agg(predicate), count(predicate) > 0
  into owners, endpoints, partitions, key_sources, deadlines, intakes,
       cancel_reasons, predicates, filtered
  from (select o, r.*
        from generate_subscripts(leaders, 1) as o
        left join lateral event_routes(tenants[o] collate "C",
                                       types[o] collate "C") as r on true
        where leaders[o] = o
          and (r.endpoint is not null
               or not exists (select from tenant as t
                              where t.id = tenants[o] collate "C" offset 0))
        order by o, r.endpoint) as route;
end $$;
