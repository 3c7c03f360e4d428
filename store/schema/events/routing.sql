-- Where the events of a batch go. It depends on no payload, so it also holds for
-- a later batch with the same arguments of `route_events`, in the same order.
create type postrider.batch_route as (
  -- By event.
  leaders        int[],  -- itself, or an earlier event with the same routes
  chosen         text[], -- as `event.chosen_endpoints`; empty if one is unknown
  unknown        int[],  -- the place of that one in its `endpoint_ids`, from 1
  -- By route. Those of a leader are adjacent, in the order of their endpoints. An
  -- unknown tenant has one route without an endpoint.
  owners         int[],  -- the leader
  endpoints      bigint[],
  partitions     smallint[],
  key_sources    text[], -- the endpoint's `ordering_key`; null for `endpoint`
  max_ages       interval[],
  intakes        text[],
  cancel_reasons text[],
  predicates     jsonpath[],
  filtered       boolean,     -- some route has a predicate
  published_at   timestamptz); -- where `max_ages` start; null means now()

-- The first step of `ingest_events`, which describes the arguments. It stops
-- looking after `max_routes` routes.
create or replace function postrider.route_events(
  tenants text[], types text[], original_types text[] default null,
  endpoint_ids text[] default null, max_routes int default null)
returns postrider.batch_route
language plpgsql as $$
declare
  leaders int[];
  chosen text[];
  unknown int[];
  keys bigint[];
  routes postrider.batch_route;
begin
  for i in 1 .. coalesce(cardinality(endpoint_ids), 0) loop
    continue when endpoint_ids[i] is null;
    keys := array(select postrider.endpoint_key(tenants[i], name)
                  from unnest(string_to_array(endpoint_ids[i], ',')) as name);
    unknown[i] := array_position(keys, null);
    chosen[i] := array(select distinct k from unnest(keys) as k
                       where unknown[i] is null order by k);
  end loop;
  leaders := array(
    select min(o) over (partition by tenants[o] collate "C", types[o] collate "C",
                          coalesce(chosen[o], original_types[o]) collate "C")
    from (select generate_series(1, cardinality(types))) as given(o) order by o);
  /*citus: -- Only the coordinator has the endpoints.
  select r.* into routes
  from postrider.coordinator, postrider.find_routes(
         tenants, types, original_types, chosen, leaders, unknown, max_routes) as r;
  return routes; */
  return postrider.find_routes(tenants, types, original_types, chosen, leaders,
                               unknown, max_routes);
end $$;

-- Completes a `batch_route` from the endpoints. Without `leaders`, it finds the
-- routes of every event.
create or replace function postrider.find_routes(
  tenants text[], types text[], original_types text[], chosen text[],
  leaders int[] default null, unknown int[] default null,
  max_routes int default null)
returns postrider.batch_route
language plpgsql
set plan_cache_mode = force_generic_plan
set enable_memoize = off
set enable_seqscan = off
set jit = off as $$
#variable_conflict use_column
declare
  routes postrider.batch_route;
begin
  select leaders, chosen, unknown,
         array_agg(o), array_agg(endpoint), array_agg(partition),
         array_agg(case when by_event then 'event'
                        when by_event is null
                        then (select e.ordering_key from postrider.endpoint as e
                              where e.id = route.endpoint) end),
         array_agg(max_age), array_agg(intake),
         array_agg(case intake when 'cancelled'
                               then postrider.cancel_reason(endpoint) end),
         array_agg(case when predicate is not null then postrider.unless_large(predicate) end),
         count(predicate) > 0, now()
  into routes
  from (select * from (
        select o, r.*
        from (select generate_subscripts(types, 1)) as given(o)
        left join lateral (
          select * from postrider.subscribers(
            tenants[o] collate "C", types[o] collate "C", original_types[o])
          where chosen[o] is null
          union all
          select * from postrider.directed_routes(tenants[o], chosen[o])
          where chosen[o] is not null) as r on true
        where coalesce(leaders[o], o) = o
          and (r.endpoint is not null
               or not exists (select from postrider.tenant as t
                              where t.id = tenants[o] collate "C" offset 0))
        limit max_routes) as found
        order by o, endpoint) as route;
  -- A batch would otherwise read each large predicate for every event.
  if routes.filtered and cardinality(types) > 1 then
    routes.predicates := array(
      select case when postrider.is_left_out(predicate)
                   and sum(postrider.is_left_out(predicate)::int) over (order by r) <= 128
                  then (select postrider.predicate_of(endpoint)) else predicate end
      from unnest(routes.endpoints, routes.predicates) with ordinality
             as route(endpoint, predicate, r)
      order by r);
  end if;
  return routes;
end $$;

-- The endpoints that subscribe to either name of a type, before their filters
-- are applied. The intake is `waiting` if the delivery has to wait behind deferred
-- ones; see queue/deferred.sql.
create or replace function postrider.subscribers(
  tenant text, type text, original_type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select wanted.endpoint, e.partition, -- already sorted, unlike `e.id`
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age,
         case when e.can_wait and (select postrider.has_deferred($1)) then 'waiting'
              else coalesce(h.intake, 'queued') end,
         e.filter_predicate
  -- Distinct, since an endpoint that matches by several patterns is one.
  from (select distinct s.endpoint
        from (select unnest(postrider.patterns_of($2)
                            || postrider.patterns_of($3))) as asked(pattern)
        cross join lateral (
          select s.endpoint from postrider.subscription as s
          where s.tenant = $1 and s.pattern = asked.pattern offset 0) as s
       ) as wanted
  cross join lateral (
    select e.partition, e.ordering_key, e.max_age, e.filter_predicate,
           e.deleted_at, e.draining_since,
           postrider.can_wait(e.filter_cost, e.group_id)
    from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null and e.draining_since is null
$$;

-- As `subscribers`, for the endpoints that a producer chose. No filter applies.
create or replace function postrider.directed_routes(tenant text, keys text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language plpgsql stable rows 1 as $$
begin
  return query
    select e.id, e.partition,
           case e.ordering_key when 'event' then true when 'endpoint' then false end,
           e.max_age,
           case when postrider.can_wait(e.filter_cost, e.group_id)
                     and (select postrider.has_deferred($1)) then 'waiting'
                else coalesce((select h.intake from postrider.endpoint_health as h
                               where h.endpoint = e.id), 'queued') end,
           null::jsonpath
    from unnest($2::bigint[]) as chosen(id)
    cross join lateral (
      select * from postrider.endpoint as e where e.id = chosen.id offset 0) as e
    where e.tenant = $1 collate "C" and e.deleted_at is null
      and e.draining_since is null;
end $$;

-- The patterns that match a type. Nodes of 0.3.0 may append a space and its
-- original name, whose patterns are then included.
create or replace function postrider.patterns_of(type text) returns text[]
language plpgsql immutable strict parallel safe as $$
declare
  patterns text[] := string_to_array(type, ' ');
  segment text;
  prefix text := '';
begin
  foreach segment in array string_to_array(
      replace(replace(replace(type, '.', e'.\n'), '/', e'/\n'), ':', e':\n'),
      e'\n') loop
    patterns := array_append(patterns, prefix || '*');
    prefix := split_part(prefix || segment, ' ', -1);
  end loop;
  return patterns;
end $$;

-- The key of the tenant's endpoint with this `ep_…` id, or else this uid. Null if
-- there is none, or it takes no more events.
create or replace function postrider.endpoint_key(tenant text, name text)
returns bigint
language plpgsql stable as $$
declare
  bits varbit := '';
  wanted uuid;
  key bigint;
begin
  if length(name) = 29 and name ~* '^ep_[0-7][0-9a-hjkmnp-tv-z]+$' then
    for i in 4 .. 29 loop
      bits := bits || (strpos('0123456789abcdefghjkmnpqrstvwxyz',
                              lower(substr(name, i, 1))) - 1)::bit(5);
    end loop;
    wanted := encode(int8send(substring(bits, 3, 64)::bigint)
                     || int8send(substring(bits, 67, 64)::bigint), 'hex');
    select e.id into key
    from (select * from postrider.endpoint where public_id = wanted offset 0) as e
    where e.tenant = $1 and e.deleted_at is null and e.draining_since is null;
  end if;
  if key is null then
    select e.id into key from postrider.endpoint as e
    where e.tenant = $1 and e.uid = $2
      and e.deleted_at is null and e.draining_since is null;
  end if;
  return key;
end $$;

create or replace function postrider.cancel_reason(endpoint bigint) returns text
language sql stable
set search_path = postrider, pg_temp as $$
  select case when h.state = 'suspended' then 'shed'
              else 'endpoint_disabled' end
  from endpoint_health as h where h.endpoint = $1
$$;
