-- An older node would never apply a deferred filter.
insert into postrider.feature values ('deferred_filters', 157, false);

drop function postrider.find_routes, postrider.route_events,
  postrider.ingest_events;
drop function postrider.ingest_rows(
  text[], text[], text[], bytea[], text[], bytea[], text[], jsonb[], text[],
  text[], text[], text[], text[], timestamptz[], boolean, text[], boolean,
  postrider.batch_route);

create or replace function postrider.filter_comparisons(
  cost jsonb, body jsonb, variables jsonb) returns numeric
language plpgsql immutable as $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    exit when total > 2000000;
  end loop;
  return total;
exception when others then
  return null;
end $$;

create or replace function postrider.filter_matches(
  predicate jsonpath, cost jsonb, body jsonb, variables jsonb) returns boolean
language plpgsql immutable as $$
declare
  matches boolean;
begin
  if cost is not null
     and (postrider.filter_comparisons(cost, body, variables) <= 2000000) is not true then
    return null;
  end if;
  matches := jsonb_path_match(body, predicate, variables, true) is true;
  if not variables ? 'former_type' then
    return matches;
  end if;
  variables := jsonb_set(variables, '{type}', variables -> 'former_type');
  if matches = (jsonb_path_match(body, predicate, variables, true) is true) then
    return matches;
  end if;
  variables := jsonb_set(variables, '{type}', '" "');
  return jsonb_path_match(body, predicate, variables, true) is not true;
exception when others then
  return null;
end $$;

create or replace function postrider.apply_filters(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text, mode text,
  out rejected bigint[], out checked int)
language plpgsql stable as $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.event_variables(type, original_type, kind, headers);
  allowed interval :=
    case when mode <> 'all' and kind is distinct from 'command'
         then interval '25 ms' + cardinality(predicates) * interval '10 us' end;
  deadline timestamptz := clock_timestamp() + allowed;
  overrun boolean := false;
  -- A predicate up to this size cannot make too many comparisons on this payload.
  harmless int := case when octet_length(payload) > 12288
                         or variables ? 'former_type' then 0
                       else 8000000 / (octet_length(payload) + 1) end;
  predicate jsonpath;
  cost jsonb;
  comparisons numeric;
  matches boolean;
begin
  rejected := '{}';
  checked := 0;
  foreach predicate in array predicates loop
    if clock_timestamp() > deadline then
      exit when overrun and postrider.older_node('deferred_filters') is null;
      overrun := true;
      deadline := clock_timestamp() + allowed;
    end if;
    if postrider.is_left_out(predicate) then
      select p into predicate from /*citus: postrider.coordinator, */
                                   postrider.predicate_of(endpoints[checked + 1]) as p;
    end if;
    if pg_column_size(predicate) <= harmless then
      matches := jsonb_path_match(body, predicate, variables, true);
    elsif predicate is null then
      matches := true;
    else
      select c into cost from /*citus: postrider.coordinator, */
                              postrider.filter_cost_of(endpoints[checked + 1]) as c;
      comparisons := postrider.filter_comparisons(cost, body, variables);
      if mode = 'publish' and allowed is not null
         and comparisons between 250001 and 2000000 then
        exit when postrider.older_node('deferred_filters') is null;
      end if;
      matches := case when comparisons <= 2000000
                      then postrider.filter_matches(predicate, null, body, variables) end;
      if matches is null then
        raise warning 'postrider: an event of type % has too many values for an '
                      'endpoint''s filter, and is not delivered to it',
                      variables ->> 'type';
      end if;
    end if;
    checked := checked + 1;
    if matches is not true then
      rejected := array_append(rejected, endpoints[checked]);
    end if;
  end loop;
end $$;

create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text) returns bigint[]
language sql stable as $$
  select (postrider.apply_filters($1, $2, $3, $4, $5, $6, $7, 'all')).rejected
$$;

create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text) returns bigint[]
language sql stable as $$
  select postrider.filtered_out($1, $2, $3, $4, $5, $6, null)
$$;

create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea) returns bigint[]
language sql stable as $$
  select postrider.filtered_out($1, $2, $3, $4, $5, null)
$$;

create or replace function postrider.can_wait(filter_cost jsonb, group_id bigint)
returns boolean
language sql immutable as $$
  select $1 is not null or $2 is not null
$$;

create or replace function postrider.has_deferred(tenant text) returns boolean
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off as $$
begin
  -- `order by` keeps it on its index, whatever the statistics say.
  perform from postrider.scheduled_delivery as s
  where s.tenant = $1 collate "C"
    and s.due_at between (select postrider.schedule_floor())
                     and (select clock_timestamp())
  order by s.tenant desc, s.due_at desc, s.id desc limit 1;
  return found;
end $$;

create or replace function postrider.defer_deliveries(
  places int[], ids bigint[], endpoints bigint[], partitions smallint[],
  events uuid[], tenants text[], due_ats timestamptz[], unchecked boolean[])
returns int[]
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_column
declare
  moment timestamptz := clock_timestamp();
  deferred int[];
begin
  with chosen as materialized (
    select * from unnest($1, $2, $3, $4, $5, $6, $7, $8)
      as g(place, id, endpoint, partition, event, tenant, due_at, unchecked)
    where g.unchecked or (select can_wait(e.filter_cost, e.group_id)
                          from endpoint as e where e.id = g.endpoint)
  ), written as (
    insert into scheduled_delivery (id, endpoint, event, partition, due_at, tenant,
                                    unchecked)
    select id, endpoint, event, partition, greatest(due_at, moment), tenant,
           unchecked
    from chosen)
  select array(select place from chosen) into deferred;
  return deferred;
end $$;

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

create or replace function postrider.ingest_events(
  tenants text[], types text[], kinds text[], payloads bytea[],
  keys text[] default null, fingerprints bytea[] default null,
  content_types text[] default null, headers jsonb[] default null,
  ordering_keys text[] default null, correlation_ids text[] default null,
  producers text[] default null, schema_versions text[] default null,
  traceparents text[] default null, occurred_ats timestamptz[] default null,
  tell boolean default false, original_types text[] default null,
  deliver_ats timestamptz[] default null, expires_ats timestamptz[] default null,
  endpoint_ids text[] default null, immediates boolean[] default null,
  routes postrider.batch_route default null, payload_lifetimes int[] default null,
  max_work int default null)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_hashjoin = off
set enable_mergejoin = off
set enable_memoize = off
set enable_seqscan = off
set jit = off as $$
#variable_conflict use_column
declare
  -- The reader takes a delivery for late only if its transaction was running,
  -- with an id, when a higher delivery id was seen: so the transaction's id
  -- comes first, then the deliveries' ids.
  before xid8 := pg_current_xact_id();
  n int := coalesce(cardinality(types), 0);
  moment timestamptz := clock_timestamp();
  millis text := lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                      12, '0');
  seed bytea := uuid_send(gen_random_uuid());
  -- By event.
  leaders int[];
  first_routes int[];
  last_routes int[];
  chosen text[];
  verdicts text[];
  ids uuid[];
  counts int[];
  first_deliveries bigint[];
  last_deliveries bigint[];
  filter_works int[];
  -- By route. Local copies of arrays are faster to subscript.
  owners int[];
  endpoints bigint[];
  partitions smallint[];
  key_sources text[];
  max_ages interval[];
  intakes text[];
  cancel_reasons text[];
  predicates jsonpath[];
  -- By delivery, in the order of sending.
  event_of int[];
  route_of int[];
  delivery_ids bigint[];
  streams bigint[];
  states text[]; -- those of `delivery`, 'scheduled', 'deferred' or 'cancelled'
  unchecked boolean[]; -- its filter has not been applied
  total int := 0;

  published_at timestamptz;
  next_route int := 1;
  next_skipped int;
  lo int;
  hi int;
  i int;
  asked bigint[];
  filters jsonpath[];
  skipped bigint[] := '{}';
  applied record;
  first_unchecked bigint; -- an endpoint
  filter_work int := 0;
  is_too_costly boolean;
  began timestamptz;
  slow_tenants text[] := '{}'; -- their filters are deferred
  late record;
  deferred int[];
  losers int[];
  told bigint[];
  /*citus: drawn bigint[];
  -- A producer's read outside a transaction block leaves no trace. On a worker
  -- the caller is a node, which has at most tried this batch before.
  may_have_read boolean := citus_is_coordinator() or has_used_shards();
  sizes int[] := array(select octet_length(unnest(payloads))); */
begin
  -- A statement pays for starting every node of its plan on every call. So the
  -- work is split into small statements, and those not needed are skipped. A
  -- function in a select list starts faster than one in FROM.
  if to_regclass(to_char(moment at time zone 'UTC', '"event_"YYYYMMDD')) is null then
    perform make_partition('event', (moment at time zone 'UTC')::date);
  end if;
  if to_regclass(to_char(now() at time zone 'UTC', '"attempt_"YYYYMMDD')) is null then
    perform make_partition('attempt', utc_day());
  end if;

  if routes.leaders is null then
    routes := route_events(tenants, types, original_types, endpoint_ids,
                           max_work + 1);
  elsif cardinality(routes.leaders) <> n or endpoint_ids is not null then
    perform refuse('routes', 'are for another batch, or given with endpoint_ids',
                   'pass the result of route_events for these events');
  end if;
  leaders := routes.leaders;
  owners := routes.owners;
  endpoints := routes.endpoints;
  partitions := routes.partitions;
  key_sources := routes.key_sources;
  max_ages := routes.max_ages;
  intakes := routes.intakes;
  predicates := routes.predicates;
  published_at := coalesce(routes.published_at, now());

  if num_nonnulls(deliver_ats, expires_ats, routes.chosen, immediates) > 0 then
    chosen := routes.chosen;
    for i in
      select o from generate_series(1, n) as o
      where coalesce(deliver_ats[o], expires_ats[o]) is not null
            and (select older_node('scheduling')) is not null
         or (chosen[o] is not null or immediates[o])
            and (select older_node('directed_events')) is not null
    loop
      verdicts[i] := 'older_node';
      keys[i] := null;
    end loop;
  end if;

  -- Spares a hopeless batch the loop below.
  if max_work < cardinality(owners)::bigint * n and cardinality(owners) > n
     and not routes.filtered then
    select sum(size) > max_work into is_too_costly
    from (select sum(is_route) * sum(1 - is_route) as size
          from (select unnest(owners), 1 union all select unnest(leaders), 0)
            as both_kinds(leader, is_route)
          group by leader) as by_leader;
  end if;

  for i in 1 .. n loop
    exit when total + filter_work > max_work or is_too_costly;
    if leaders[i] = i then
      first_routes[i] := next_route;
      while owners[next_route] = i loop
        next_route := next_route + 1;
      end loop;
      last_routes[i] := next_route - 1;
    end if;
    lo := first_routes[leaders[i]];
    hi := last_routes[leaders[i]];
    if lo = hi and endpoints[lo] is null or verdicts[i] = 'older_node' then
      verdicts[i] := coalesce(verdicts[i], 'unknown_tenant');
      counts[i] := 0;
      continue;
    end if;
    if routes.filtered then
      -- Not slices: taking one copies the whole array.
      asked := '{}';
      filters := '{}';
      for r in lo .. hi loop
        continue when predicates[r] is null;
        asked := array_append(asked, endpoints[r]);
        filters := array_append(filters, predicates[r]);
      end loop;
      skipped := '{}';
      first_unchecked := asked[1];
      if first_unchecked is not null
         and (tenants[i] <> all (slow_tenants) or kinds[i] = 'command') then
        began := clock_timestamp();
        applied := apply_filters(asked, filters, types[i], headers[i], payloads[i],
                                 kinds[i], original_types[i], 'publish');
        skipped := applied.rejected;
        first_unchecked := asked[applied.checked + 1];
        filter_works[i] := date_part('epoch', clock_timestamp() - began) / 16e-6;
        filter_work := filter_work + filter_works[i];
        -- After 2 s in all, it is enough that deferring would be quicker.
        if first_unchecked is not null
           or filter_work > 125000 and filter_works[i] > 64 + cardinality(asked)
              and older_node('deferred_filters') is null then
          slow_tenants := array_append(slow_tenants, tenants[i]);
        end if;
      end if;
    end if;
    counts[i] := hi - lo + 1 - cardinality(skipped);
    if kinds[i] = 'command' and counts[i] <> 1 or chosen[i] = '{}' then
      verdicts[i] := case when routes.unknown[i] is null then 'not_one_receiver'
                          else 'unknown_endpoint' end;
      counts[i] := coalesce(routes.unknown[i], counts[i]);
      continue;
    end if;
    verdicts[i] := 'accepted';
    ids[i] := (millis || '7' || substr(to_hex(4096 + (i & 4095)), 2) || '8'
               || substr(encode(sha256(seed || int4send(i)), 'hex'), 1, 15)
              )::uuid;
    next_skipped := 1; -- `skipped` is in the order of the routes
    for r in lo .. hi loop
      if endpoints[r] = skipped[next_skipped] then
        next_skipped := next_skipped + 1;
      else
        total := total + 1;
        event_of[total] := i;
        route_of[total] := r;
        states[total] := intakes[r];
        if key_sources[r] = 'event' then
          streams[total] := hashtextextended(ordering_keys[i], 0);
        elsif key_sources[r] is not null then
          streams[total] := stream_of(key_sources[r], ordering_keys[i],
                                      headers[i], payloads[i]);
        end if;
      end if;
    end loop;
    if first_unchecked is not null then
      for d in total - counts[i] + 1 .. total loop
        unchecked[d] := endpoints[route_of[d]] >= first_unchecked
                        and predicates[route_of[d]] is not null;
      end loop;
    end if;
  end loop;

  if greatest(total + filter_work, cardinality(owners)) > max_work
     or is_too_costly then
    counts := null;
    for i, hi in select owner, count(*) from unnest(owners) as owner group by 1 loop
      counts[i] := hi;
    end loop;
    return query
      select o, 'too_costly', null::uuid,
             coalesce(counts[leaders[o]], 0) + coalesce(filter_works[o], 0),
             null::bigint[]
      from generate_series(1, n) as o;
    return;
  end if;

  /*citus: ids := ids_on_one_shard(ids); */

  if num_nonnulls(variadic keys) > 0 then
    with keyed as (
      -- In one order for everybody: two batches with the same keys wait for
      -- each other but never in a circle.
      /*plain*/ insert into event_key (tenant, key, event, fingerprint) /*end*/
      /*citus: select claim_keys(array_agg(t), array_agg(k), array_agg(e),
                                 array_agg(f)) as event from ( */
      select distinct on (1, 2) tenants[o] collate "C", keys[o] collate "C",
             ids[o],
             coalesce(fingerprints[o],
                      fingerprint(types[o], kinds[o], content_types[o],
                                  ordering_keys[o], headers[o], payloads[o]))
      from (select generate_series(1, n)) as given(o)
      where keys[o] is not null and ids[o] is not null
      order by 1, 2, o
      /*plain*/ on conflict do nothing returning event /*end*/
      /*citus: ) as claimed(t, k, e, f) */)
    select nullif(array(
      select o from (select generate_series(1, n)) as given(o)
      where keys[o] is not null
        and (ids[o] is null or ids[o] not in (select event from keyed))), '{}')
    into losers;
    foreach i in array coalesce(losers, '{}') loop
      if ids[i] is not null then
        verdicts[i] := 'repeat';
        ids[i] := null;
      end if;
    end loop;
  end if;

  -- Ids drawn before a wait for this lock would commit far behind the cursor.
  /*plain*/ lock table delivery in row exclusive mode; /*end*/
  /*citus: if may_have_read then
    perform declare_writes(partitions, ids);
  end if;
  drawn := draw_delivery_ids(total); */
  for d in 1 .. total loop
    i := event_of[d];
    continue when ids[i] is null;
    delivery_ids[d] := /*plain*/ nextval('delivery_id') /*end*/
                       /*citus: drawn[d] */;
    first_deliveries[i] := coalesce(first_deliveries[i], delivery_ids[d]);
    last_deliveries[i] := delivery_ids[d];
  end loop;

  if num_nonnulls(deliver_ats, immediates) > 0 then
    moment := clock_timestamp();
    for d in 1 .. total loop
      continue when delivery_ids[d] is null;
      -- Even for an endpoint that takes nothing now, since it may recover in time.
      if deliver_ats[event_of[d]] > moment then
        states[d] := 'scheduled';
      elsif immediates[event_of[d]] and states[d] = 'queued' then
        -- An endpoint that promises an order is left out.
        perform from endpoint as e
        where e.id = endpoints[route_of[d]] and e.ordering <> 'strict'
          and not e.commit_order and not e.stream_sequence;
        continue when not found;
        states[d] := 'retrying';
        streams[d] := immediate_stream(delivery_ids[d]);
        tell := false; -- the reader has to look for due rows
      end if;
    end loop;
  end if;

  if unchecked is not null or 'waiting' = any (intakes) then
    select array_agg(d::int) as places, array_agg(delivery_ids[d]) as ids,
           array_agg(endpoints[route_of[d]]) as endpoints,
           array_agg(partitions[route_of[d]]) as partitions,
           array_agg(ids[event_of[d]]) as events,
           array_agg(tenants[event_of[d]]) as tenants,
           array_agg(deliver_ats[event_of[d]]) as due_ats,
           array_agg(unchecked[d]) as unchecked
    into late
    from unnest(states) with ordinality as given(state, d)
    where delivery_ids[d] is not null
      and (unchecked[d] or state = 'waiting'
           or state not in ('scheduled', 'retrying')
              and tenants[event_of[d]] = any (slow_tenants));
    select chosen_places into deferred
    from /*citus: coordinator, */
         defer_deliveries(late.places, late.ids, late.endpoints, late.partitions,
                          late.events, late.tenants, late.due_ats, late.unchecked)
           as chosen_places;
    foreach i in array deferred loop
      states[i] := 'deferred';
    end loop;
  end if;

  if deliver_ats is not null and 'scheduled' = any (states) then
    insert into scheduled_delivery (id, endpoint, event, partition, due_at)
    select delivery_ids[d], endpoints[route_of[d]], ids[event_of[d]],
           partitions[route_of[d]], deliver_ats[event_of[d]]
    from unnest(states) with ordinality as given(state, d) where state = 'scheduled';
  end if;

  if 'cancelled' = any (states) then
    cancel_reasons := routes.cancel_reasons;
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select delivery_ids[d], endpoints[route_of[d]], ids[event_of[d]], 0,
           partitions[route_of[d]], 0, false, true, 'cancelled',
           cancel_reasons[route_of[d]], now()
    from unnest(states) with ordinality as given(state, d)
    where delivery_ids[d] is not null and state = 'cancelled';
  end if;

  insert into delivery (id, endpoint, stream, event, size, partition, state,
                        due_at, deadline, expires)
  select delivery_ids[d], endpoints[route_of[d]], coalesce(streams[d], 0),
         ids[event_of[d]],
         /*plain*/ octet_length(payloads[event_of[d]]) /*end*/ /*citus: sizes[event_of[d]] */,
         partitions[route_of[d]], state,
         case state when 'held' then 'infinity' when 'retrying' then moment end,
         least(published_at + max_ages[route_of[d]], expires_ats[event_of[d]]),
         nullif(expires_ats[event_of[d]] is not null, false)
  from (select unnest(states), generate_series(1, total)) as given(state, d)
  where delivery_ids[d] is not null
    and state not in ('scheduled', 'deferred', 'cancelled');

  if current_setting('postrider.payload_lifetime', true) <> '' then
    payload_lifetimes := array_fill(session_payload_lifetime(), array[n]);
  end if;
  if payload_lifetimes is not null then
    insert into payload_check (due_at, size, events)
    select moment, count(*), array_agg(ids[o]) from generate_series(1, n) as o
    where ids[o] is not null and payload_lifetimes[o] is not null
    group by o / 5000;
  end if;

  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type,
    chosen_endpoints, deliver_at, expires_at, payload_lifetime)
  select ids[o], tenant, coalesce(kind, 'event'), type, key,
         coalesce(content_type, 'application/json'), headers[o], ordering_key,
         correlation_id, producer, schema_version, traceparent, occurred_ats[o],
         first_deliveries[o], last_deliveries[o], counts[o], payload,
         original_types[o], chosen[o], deliver_ats[o], expires_ats[o],
         payload_lifetimes[o]
  -- On Citus, a subscript of these arrays would walk them from the start.
  from (select generate_series(1, n), unnest(tenants), unnest(kinds),
               unnest(types), unnest(keys), unnest(content_types),
               unnest(ordering_keys), unnest(correlation_ids), unnest(producers),
               unnest(schema_versions), unnest(traceparents), unnest(payloads))
    as given(o, tenant, kind, type, key, content_type, ordering_key,
             correlation_id, producer, schema_version, traceparent, payload)
  where ids[o] is not null;
  /*citus: perform finish_publishing(); */

  if tell and num_nonnulls(variadic delivery_ids) <= 1024 then
    told := nullif(array(
      select array[event_of[d], delivery_ids[d],
                   case state when 'queued' then endpoints[route_of[d]] else 0 end,
                   partitions[route_of[d]], coalesce(streams[d], 0),
                   millis_left(least(published_at + max_ages[route_of[d]],
                                     expires_ats[event_of[d]]))]
      from (select unnest(states), generate_series(1, total)) as given(state, d)
      where delivery_ids[d] is not null), '{}');
  end if;

  if losers is null then
    return query
      select o, verdicts[o], ids[o], counts[o], case o when 1 then told end
      from (select generate_series(1, n)) as given(o);
    return;
  end if;

  -- A new statement sees the winners of the keys, of this batch and of others
  -- that have committed meanwhile. A key decides before anything else: a
  -- command is not refused for a receiver that has gone since it was accepted.
  return query
    select o,
           case when winner.event is null and verdicts[o] = 'repeat'
                -- The key was purged between the two statements.
                then run_again()
                when winner.event is null then verdicts[o]
                when winner.fingerprint
                     = coalesce(fingerprints[o],
                                fingerprint(types[o], kinds[o],
                                            content_types[o],
                                            ordering_keys[o], headers[o],
                                            payloads[o]))
                  or same_content(winner.fingerprint, fingerprints[o], types[o],
                                  kinds[o], content_types[o], ordering_keys[o],
                                  headers[o], payloads[o])
                then 'duplicate' else 'key_conflict' end,
           coalesce(winner.event, ids[o]),
           coalesce(first.deliveries,
                    case when winner.event is not null
                          and verdicts[o] = 'unknown_endpoint' then 0 end,
                    counts[o]),
           case o when 1 then told end
    from generate_series(1, n) as o
    left join lateral (
      select k.* from event_by_key(tenants[o], keys[o]) as k
      where ids[o] is null
        -- Of two in this batch the earlier one was there first.
        and coalesce(array_position(ids, k.event), 0) < o
      offset 0) as winner on true
    left join lateral (
      select e.deliveries
      from event_facts(/*citus: await_event */ (winner.event)) as e
      where winner.event is not null offset 0) as first on true;
end $$;

create or replace function postrider.ingest_one(
  tenant text, type text, kind text, payload bytea, key text,
  fingerprint bytea, content_type text, headers jsonb, ordering_key text,
  correlation_id text, producer text, schema_version text, traceparent text,
  occurred_at timestamptz, tell boolean, original_type text,
  out status text, out event uuid, out deliveries int, out made bigint[])
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_memoize = off
set jit = off as $$
#variable_conflict use_variable
declare
  before xid8 := pg_current_xact_id(); -- see `ingest_events`
  moment timestamp := clock_timestamp() at time zone 'UTC';
  id uuid := lpad(to_hex(floor(date_part('epoch', moment) * 1000)::bigint), 12, '0')
             || '7' || substr(gen_random_uuid()::text, 16);
  route record;
  routes int := 0;
  -- By route. One that its filter rejects has no intake.
  endpoints bigint[];
  partitions smallint[];
  by_event boolean[];
  deadlines timestamptz[];
  intakes text[];
  ids bigint[];
  streams bigint[];
  -- The endpoints that have a filter.
  filtered bigint[];
  predicates jsonpath[];
  applied record;
  skipped bigint;
  place int;
  defers boolean;
  stream bigint;
  first bigint;
  last bigint;
  known bytea;
  lifetime int;
begin
  if to_regclass(to_char(moment, '"event_"YYYYMMDD')) is null then
    perform make_partition('event', moment::date);
  end if;

  -- Once for all that follows, so that a command has the one receiver that it
  -- was counted to have.
  for route in
    select * from subscribers(tenant, type, original_type) order by endpoint
  loop
    routes := routes + 1;
    endpoints[routes] := route.endpoint;
    partitions[routes] := route.partition;
    by_event[routes] := route.by_event;
    deadlines[routes] := now() + route.max_age;
    intakes[routes] := route.intake;
    if route.predicate is not null then
      filtered := array_append(filtered, route.endpoint);
      predicates := array_append(predicates,
                                 case when cardinality(filtered) <= 128 then route.predicate
                                      else unless_large(route.predicate) end);
    end if;
  end loop;
  deliveries := routes;
  if not found then
    if not exists (select from tenant as t where t.id = tenant) then
      status := 'unknown_tenant';
    end if;
  elsif filtered is not null or 'waiting' = any (intakes) then
    defers := 'waiting' = any (intakes);
    if not defers then
      applied := apply_filters(filtered, predicates, type, headers, payload, kind,
                               original_type, 'publish');
      defers := applied.checked < cardinality(filtered);
    end if;
    if defers then
      select r.status, r.event, r.deliveries, r.made
      into status, event, deliveries, made
      from ingest_events(
        array[tenant], array[type], array[kind], array[payload], array[key],
        array[fingerprint], array[content_type], array[headers],
        array[ordering_key], array[correlation_id], array[producer],
        array[schema_version], array[traceparent], array[occurred_at], tell,
        array[original_type]) as r;
      return;
    end if;
    place := 1;
    foreach skipped in array applied.rejected loop -- in the order of the routes
      while endpoints[place] <> skipped loop
        place := place + 1;
      end loop;
      intakes[place] := null;
    end loop;
    deliveries := deliveries - cardinality(applied.rejected);
  end if;
  if kind = 'command' and deliveries <> 1 then
    status := coalesce(status, 'not_one_receiver');
  end if;

  if key is not null then
    if fingerprint is null then
      fingerprint := fingerprint(type, kind, content_type, ordering_key,
                                 headers, payload);
    end if;
    if status is null then
      insert into event_key (tenant, key, event, fingerprint)
      values (tenant, key, id, fingerprint) on conflict do nothing;
    end if;
    -- A key that is in use decides before any other refusal.
    if status is not null or not found then
      select k.event, k.fingerprint into event, known
      from event_key as k where k.tenant = tenant and k.key = key;
      if found then
        status := case when known = fingerprint
                         or same_content(known, fingerprint, type, kind,
                                         content_type, ordering_key, headers,
                                         payload)
                       then 'duplicate' else 'key_conflict' end;
        /*citus: perform await_event(event); */
        select e.deliveries into deliveries from event_facts(event) as e;
        deliveries := coalesce(deliveries, 0);
      elsif status is null then
        status := run_again(); -- the key was purged meanwhile
      end if;
    end if;
  end if;
  if status is not null then
    return;
  end if;

  if routes = 1 and intakes[1] <> 'cancelled' and by_event[1] is not null then
    -- The usual single route needs neither a loop nor a scan.
    stream := coalesce(case when route.by_event
                            then hashtextextended(ordering_key, 0) end, 0);
    insert into delivery as d (id, endpoint, stream, deadline, event, size,
                               partition, state, due_at)
    values (nextval('delivery_id'), route.endpoint, stream, deadlines[1], id,
            octet_length(payload), route.partition, route.intake,
            case when route.intake = 'held' then 'infinity'::timestamptz end)
    returning d.id, d.id into first, last;
    if tell then
      made := array[[1, last,
                     case route.intake when 'queued' then route.endpoint else 0 end,
                     route.partition, stream, millis_left(deadlines[1])]];
    end if;
  elsif deliveries > 0 then
    /*plain*/ lock table delivery in row exclusive mode; /*end*/ -- see `ingest_events`
    /*citus: perform declare_writes(partitions); */
    for r in 1 .. routes loop
      continue when intakes[r] is null;
      last := nextval('delivery_id');
      first := coalesce(first, last);
      ids[r] := last;
      if by_event[r] then
        streams[r] := hashtextextended(ordering_key, 0);
      elsif by_event[r] is null then
        streams[r] := stream_of((select e.ordering_key from endpoint as e
                                 where e.id = endpoints[r]),
                                ordering_key, headers, payload);
      end if;
    end loop;
    insert into delivery (id, endpoint, stream, deadline, event, size,
                          partition, state, due_at)
    select ids[r], endpoints[r], coalesce(streams[r], 0), deadlines[r], id,
           octet_length(payload), partitions[r], intakes[r],
           case when intakes[r] = 'held' then 'infinity'::timestamptz end
    from generate_series(1, routes) as r where intakes[r] <> 'cancelled';
    if tell and deliveries <= 1024 then
      made := array(
        select array[1, ids[r],
                     case intakes[r] when 'queued' then endpoints[r] else 0 end,
                     partitions[r], coalesce(streams[r], 0),
                     millis_left(deadlines[r])]
        from generate_series(1, routes) as r where ids[r] is not null);
    end if;
    if 'cancelled' = any (intakes) then
      if to_regclass(partition_name('attempt', utc_day())) is null then
        perform make_partition('attempt', utc_day());
      end if;
      insert into attempt (delivery, endpoint, event, duration_ms, partition,
                           number, sent, final, outcome, reason, started_at)
      select ids[r], endpoints[r], id, 0, partitions[r], 0, false, true,
             'cancelled', cancel_reason(endpoints[r]), now()
      from unnest(array_positions(intakes, 'cancelled')) as r;
    end if;
  end if;
  if current_setting('postrider.payload_lifetime', true) <> '' then
    lifetime := session_payload_lifetime();
    insert into payload_check (due_at, size, events)
    values (clock_timestamp(), 1, array[id]);
  end if;
  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type,
    payload_lifetime)
  values (id, tenant, coalesce(kind, 'event'), type, key,
          coalesce(content_type, 'application/json'), headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload, original_type, lifetime);
  /*citus: perform finish_publishing(); */
  status := 'accepted';
  event := id;
end $$;

create or replace function postrider.ingest_one(
  tenant text, type text, kind text, payload bytea, key text,
  fingerprint bytea, content_type text, headers jsonb, ordering_key text,
  correlation_id text, producer text, schema_version text, traceparent text,
  occurred_at timestamptz, tell boolean default false,
  out status text, out event uuid, out deliveries int, out made bigint[])
language plpgsql as $$
begin
  select * into status, event, deliveries, made from postrider.ingest_one(
    $1, split_part($2, ' ', 1), $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
    $14, $15, nullif(split_part($2, ' ', 2), ''));
end $$;

create or replace function postrider.ingest_rows(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean, original_types text[], stop_at_rejection boolean,
  routes postrider.batch_route default null, max_work int default null)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
#variable_conflict use_column
declare
  n int := cardinality(types);
  statuses text[];
  ids uuid[];
  counts int[];
  told bigint[];
  o int;
  rejected int;
begin
  loop
    begin
      select array_agg(status), array_agg(event), array_agg(deliveries), max(made)
      into statuses, ids, counts, told
      from (select * from ingest_events(
              tenants[:n], types[:n], kinds, payloads, keys, fingerprints,
              content_types, headers, ordering_keys, correlation_ids, producers,
              schema_versions, traceparents, occurred_ats, tell, original_types,
              routes => routes, max_work => max_work)
            order by ordinal) as result;
      foreach o in array array_positions(statuses, 'key_conflict') loop
        if exists (select 1 from event as e
                   where e.id = ids[o] and e.type = types[o]
                     and same_payload(e.payload, payloads[o])) then
          statuses[o] := 'duplicate';
        end if;
      end loop;
      exit when not stop_at_rejection or statuses[1] = 'too_costly';
      select min(place) into rejected
      from unnest(statuses) with ordinality as result(word, place)
      where word not in ('accepted', 'duplicate');
      exit when rejected is null or rejected = n;
      -- Rolls this block back; the next pass ends at the rejected row.
      n := rejected;
      routes.leaders := (routes.leaders)[:n];
      raise sqlstate 'PR900';
    exception when sqlstate 'PR900' then
      null;
    end;
  end loop;
  return query
    select place::int, coalesce(word, 'deferred'), id, coalesce(size, 0),
           case place when 1 then told end
    from unnest(types, statuses, ids, counts)
         with ordinality as result(type, word, id, size, place);
end $$;

create or replace function postrider.ingest_rows(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean, stop_at_rejection boolean)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_rows(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    $15, t.original_types, $16, t.routes);
end $$;

create or replace function postrider.queue_scheduled(due_ids bigint[]) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  released int;
  due_events uuid[] := array(select event from scheduled_delivery
                             where id = any(due_ids) order by event);
begin
  if cardinality(due_events) = 0 then
    return 0;
  end if;
  -- As in `ingest_events`: the transaction's id comes before the deliveries' ids.
  perform pg_current_xact_id();
  with taken as (
    delete from scheduled_delivery as s where s.id = any(due_ids) returning s.*
  ), routed as materialized (
    select t.*, e.partition as new_partition, v.expires_at,
           coalesce(octet_length(v.payload), 0) as size,
           least(t.due_at + e.max_age, v.expires_at) as deadline,
           stream_of(e.ordering_key, v.ordering_key, v.headers, v.payload)
             as stream,
           coalesce(h.intake, 'queued') as intake,
           case when e.id is null or e.deleted_at is not null
                then 'endpoint_deleted'
                when h.intake = 'cancelled' then cancel_reason(e.id) end
             as refusal
    from taken as t
    left join endpoint as e on e.id = t.endpoint
    left join endpoint_health as h on h.endpoint = t.endpoint
    /*plain*/
    left join lateral (
      select * from event
      where id = t.event
        and id between due_events[1] and due_events[cardinality(due_events)]
      offset 0) as v on true /*end*/
    /*citus: left join (select * from event where id = any(due_events) offset 0)
      as v on v.id = t.event */
  ), numbered as materialized (
    select nextval('delivery_id') as new_id, r.*
    from (select * from routed where refusal is null order by due_at, id) as r
  ), queued as (
    insert into delivery (id, endpoint, stream, deadline, event, size, partition,
                          state, due_at, scheduled_as, scheduled_for, expires)
    select new_id, endpoint, stream, deadline, event, size, new_partition,
           intake, case when intake = 'held' then 'infinity'::timestamptz end,
           scheduled_as(id, partition), due_at,
           case when expires_at is not null then true end
    from numbered
  ), noted as (
    insert into replayed (event, endpoint, delivery, partition, scheduled_as)
    select event, endpoint, new_id, new_partition, scheduled_as(id, partition)
    from numbered
  ), refused as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select id, endpoint, event, 0, partition, 0, false, true, 'cancelled',
           refusal, now()
    from routed where refusal is not null
  )
  select count(*) into released from routed;
  return released;
end $$;

create or replace function postrider.release_scheduled(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
declare
  due_ids bigint[];
  deferred bigint[];
begin
  if not pg_try_advisory_xact_lock(7305452060) then
    return 0;
  end if;
  -- A locked row is being cancelled.
  due_ids := array(
    select id from scheduled_delivery
    where tenant is null and due_at between (select schedule_floor()) and now()
    order by due_at, id limit chunk for update skip locked);
  -- None may pass its tenant's deferred deliveries.
  with waiting as materialized (
    select e.tenant, array_agg(s.id) as ids
    from scheduled_delivery as s join endpoint as e on e.id = s.endpoint
    where s.id = any(due_ids) and can_wait(e.filter_cost, e.group_id)
    group by e.tenant
  ), moved as (
    update scheduled_delivery as s set tenant = w.tenant
    from (select * from waiting where has_deferred(tenant) offset 0) as w
    where s.id = any(w.ids) returning s.id)
  select array_agg(id) into deferred from moved;
  if deferred is not null then
    due_ids := array(select unnest(due_ids) except select unnest(deferred));
  end if;
  return queue_scheduled(due_ids);
end $$;

create or replace function postrider.apply_stored_filters(
  event uuid, endpoints bigint[], predicates jsonpath[], mode text,
  out rejected bigint[], out checked int)
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan as $$
declare
  stored record;
begin
  select e.type, e.headers, e.payload, e.kind, e.original_type into stored
  from event as e where e.id = $1;
  select * into rejected, checked
  from apply_filters(endpoints, predicates, stored.type, stored.headers,
                     stored.payload, stored.kind, stored.original_type, mode);
end $$;

create or replace function postrider.drop_unmatched(ids bigint[]) returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan as $$
declare
  events uuid[];
  one record;
begin
  -- Events first, as an erasure does.
  for one in
    select distinct s.event from scheduled_delivery as s where s.id = any(ids)
    order by 1
  loop
    perform from event as e where e.id = one.event for no key update;
  end loop;
  with gone as (
    delete from scheduled_delivery as s where s.id = any(ids) returning s.event)
  select array_agg(g.event) into events from gone as g;
  for one in select id, count(*)::int as n from unnest(events) as id group by id loop
    update event as e set deliveries = e.deliveries - one.n where e.id = one.id;
  end loop;
end $$;

create or replace function postrider.drop_if_unmatched(delivery bigint) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  one record;
begin
  select s.event, s.endpoint, e.filter_predicate into one
  from scheduled_delivery as s join endpoint as e on e.id = s.endpoint
  where s.id = $1 and s.unchecked;
  if found and (apply_stored_filters(one.event, array[one.endpoint],
                                     array[one.filter_predicate], 'all')).rejected <> '{}'
  then
    perform drop_unmatched(array[$1]);
  end if;
end $$;

create or replace function postrider.release_deferred(
  previous text, out served text, out released int)
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
declare
  deadline timestamptz := clock_timestamp() + interval '50 ms';
  floor timestamptz := schedule_floor();
  due timestamptz;
  one record;
  applied record;
  done bigint[] := '{}';
  unmatched bigint[] := '{}';
begin
  released := 0;
  if not pg_try_advisory_xact_lock(7305452061) then
    return;
  end if;
  served := previous;
  loop
    select s.tenant, s.due_at into served, due from scheduled_delivery as s
    where s.tenant > served collate "C" and s.due_at >= floor
    order by s.tenant, s.due_at limit 1;
    if not found then
      return;
    end if;
    exit when due <= now();
  end loop;

  for one in
    select s.event, array_agg(s.id order by s.id) as ids,
           array_agg(s.endpoint order by s.id) as endpoints,
           array_agg(case when s.unchecked
                          then (select unless_large(e.filter_predicate) from endpoint as e
                                where e.id = s.endpoint) end
                     order by s.id) as predicates
    from (select * from scheduled_delivery as s
          where s.tenant = served collate "C" and s.due_at between due and now()
          order by s.tenant, s.due_at, s.id limit 250) as s
    group by s.due_at, s.event order by s.due_at, min(s.id)
  loop
    applied := apply_stored_filters(one.event, one.endpoints, one.predicates, 'slice');
    done := done || one.ids[:applied.checked];
    unmatched := unmatched || array(
      select one.ids[array_position(one.endpoints, rejected)]
      from unnest(applied.rejected) as rejected);
    exit when applied.checked < cardinality(one.ids) or clock_timestamp() > deadline;
  end loop;
  perform drop_unmatched(unmatched);
  released := queue_scheduled(done);
end $$;

create or replace function postrider.endpoint_stamp() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  recompiled postrider.endpoint;
begin
  -- Its deliveries may be deferred, and later ones must not pass them.
  if new.filter_cost is null
     and (old.filter_cost is not null
          or old.group_id is not null and new.group_id is null) then
    new.filter_cost := '{}';
  end if;
  -- Compiling the same filter again is no change to the endpoint. `*=` compares
  -- the rows' bytes, since jsonpath has no equality operator.
  if tg_op = 'UPDATE' and new.filter_cost <> old.filter_cost then
    recompiled := old;
    recompiled.filter_predicate := new.filter_predicate;
    recompiled.filter_cost := new.filter_cost;
    if new *= recompiled then
      return new;
    end if;
  end if;
  -- Held until the writer commits: versions become visible in their order.
  perform pg_advisory_xact_lock(7305452001);
  if tg_op = 'INSERT' then
    new.typed_extensions := postrider.older_node('integrations') is null;
  end if;
  if tg_op = 'INSERT' or new *<> old then
    new.updated_at := now();
  end if;
  new.version := nextval('postrider.endpoint_version');
  return new;
end $$;

create or replace function postrider.unless_large(predicate jsonpath)
returns jsonpath
language sql stable as $$
  select case when pg_column_size($1) > 2048 or pg_column_compression($1) is not null
              then 'null' else $1 end
$$;

create or replace function postrider.is_left_out(predicate jsonpath) returns boolean
language sql stable as $$
  select pg_column_size($1) <= 16 and $1::text = 'null'
$$;

create or replace function postrider.predicate_of(endpoint bigint)
returns setof jsonpath
language plpgsql stable rows 1 as $$
begin
  return query select e.filter_predicate from postrider.endpoint as e where e.id = $1;
end $$;

revoke execute on all functions in schema postrider from public;
