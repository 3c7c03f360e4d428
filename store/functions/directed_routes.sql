-- As `routes_of`, for the endpoints that a producer chose. No filter applies.
create or replace function postrider.directed_routes(tenant text, keys text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language plpgsql stable rows 1 as $$
begin
  return query
    select e.id, e.partition,
           case e.ordering_key when 'event' then true when 'endpoint' then false end,
           e.max_age,
           coalesce((select h.intake from postrider.endpoint_health as h
                     where h.endpoint = e.id), 'queued'),
           null::jsonpath
    from unnest($2::bigint[]) as chosen(id)
    cross join lateral (
      select * from postrider.endpoint as e where e.id = chosen.id offset 0) as e
    where e.tenant = $1 collate "C" and e.deleted_at is null
      and e.draining_since is null;
end $$;
