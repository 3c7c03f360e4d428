create type postrider.batch_route as (
  leaders        int[],
  chosen         text[],
  unknown        int[],
  owners         int[],
  endpoints      bigint[],
  partitions     smallint[],
  key_sources    text[],
  max_ages       interval[],
  intakes        text[],
  cancel_reasons text[],
  predicates     jsonpath[],
  filtered       boolean,
  published_at   timestamptz);

create or replace function postrider.immediate_stream(id bigint) returns bigint
language sql immutable parallel safe as $$ select -$1 $$;

create or replace function postrider.event_variables(
  type text, original_type text, kind text, headers jsonb) returns jsonb
language sql stable as $$
  select postrider.filter_variables($1, $4)
         || case when translate($1, '._-/:', '') <> translate($2, '._-/:', '')
                 then jsonb_build_object('kind', coalesce($3, 'event'), 'former_type', $2)
                 else jsonb_build_object('kind', coalesce($3, 'event')) end
$$;

create or replace function postrider.filter_matches(
  predicate jsonpath, cost jsonb, body jsonb, variables jsonb) returns boolean
language plpgsql immutable as $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
  matches boolean;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    if total > 2000000 then
      return null;
    end if;
  end loop;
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

create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text) returns bigint[]
language plpgsql stable as $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.event_variables(type, original_type, kind, headers);
  predicate jsonpath;
  matches boolean;
  i int := 0;
  rejected bigint[] := '{}';
begin
  -- Only a large payload or a former type needs filter_matches.
  if octet_length(payload) <= 12288 and not variables ? 'former_type' then
    foreach predicate in array predicates loop
      i := i + 1;
      if predicate is not null
         and jsonb_path_match(body, predicate, variables, true) is not true then
        rejected := array_append(rejected, endpoints[i]);
      end if;
    end loop;
    return rejected;
  end if;
  foreach predicate in array predicates loop
    i := i + 1;
    continue when predicate is null;
    select postrider.filter_matches(predicate, cost, body, variables) into matches
    from (select cost from /*citus: postrider.coordinator, */
                           postrider.filter_cost_of(endpoints[i]) as cost
          offset 0) as stored;
    if matches is null then
      raise warning 'postrider: an event of type % has too many values for an '
                    'endpoint''s filter, and is not delivered to it',
                    variables ->> 'type';
    end if;
    if matches is not true then
      rejected := array_append(rejected, endpoints[i]);
    end if;
  end loop;
  return rejected;
end $$;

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

create or replace function postrider.subscribers(
  tenant text, type text, original_type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select wanted.endpoint, e.partition, -- already sorted, unlike `e.id`
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age, coalesce(h.intake, 'queued'), e.filter_predicate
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
           e.deleted_at, e.draining_since
    from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null and e.draining_since is null
$$;

create or replace function postrider.find_routes(
  tenants text[], types text[], original_types text[], chosen text[],
  leaders int[] default null, unknown int[] default null)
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
         array_agg(predicate), count(predicate) > 0, now()
  into routes
  from (select o, r.*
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
        order by o, r.endpoint) as route;
  return routes;
end $$;

create or replace function postrider.route_events(
  tenants text[], types text[], original_types text[] default null,
  endpoint_ids text[] default null) returns postrider.batch_route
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
         tenants, types, original_types, chosen, leaders, unknown) as r;
  return routes; */
  return postrider.find_routes(tenants, types, original_types, chosen, leaders,
                               unknown);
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
  routes postrider.batch_route default null, payload_lifetimes int[] default null)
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
  states text[]; -- those of `delivery`, 'scheduled' or 'cancelled'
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
    routes := route_events(tenants, types, original_types, endpoint_ids);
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

  for i in 1 .. n loop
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
      skipped := case when cardinality(asked) = 0 then '{}'
                      else filtered_out(asked, filters, types[i], headers[i],
                                        payloads[i], kinds[i],
                                        original_types[i]) end;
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
  end loop;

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
    if 'scheduled' = any (states) then
      insert into scheduled_delivery (id, endpoint, event, partition, due_at)
      select delivery_ids[d], endpoints[route_of[d]], ids[event_of[d]],
             partitions[route_of[d]], deliver_ats[event_of[d]]
      from unnest(states) with ordinality as given(state, d) where state = 'scheduled';
    end if;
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
  where delivery_ids[d] is not null and state not in ('scheduled', 'cancelled');

  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type,
    chosen_endpoints, deliver_at, expires_at)
  select ids[o], tenant, coalesce(kind, 'event'), type, key,
         coalesce(content_type, 'application/json'), headers[o], ordering_key,
         correlation_id, producer, schema_version, traceparent, occurred_ats[o],
         first_deliveries[o], last_deliveries[o], counts[o], payload,
         original_types[o], chosen[o], deliver_ats[o], expires_ats[o]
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

create or replace function postrider.decode_types(
  tenants text[], inout types text[], out original_types text[],
  out chosen text[], out routes postrider.batch_route)
language plpgsql as $$
begin
  if strpos(array_to_string(types, '') collate "C", ' ') = 0 then
    return;
  end if;
  for i in 1 .. coalesce(cardinality(types), 0) loop
    original_types[i] := nullif(split_part(types[i], ' ', 2), '');
    chosen[i] := nullif(split_part(types[i], '@', 2), '');
    types[i] := split_part(types[i], ' ', 1);
  end loop;
  if num_nonnulls(variadic chosen) > 0 then
    select r.* into routes
    from /*citus: postrider.coordinator, */ postrider.find_routes(
           tenants, types, original_types, chosen,
           array(select generate_subscripts(types, 1))) as r;
  end if;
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
  skipped bigint;
  stream bigint;
  first bigint;
  last bigint;
  known bytea;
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
      predicates := array_append(predicates, route.predicate);
    end if;
  end loop;
  deliveries := routes;
  if not found then
    if not exists (select from tenant as t where t.id = tenant) then
      status := 'unknown_tenant';
    end if;
  elsif filtered is not null then
    foreach skipped in array filtered_out(filtered, predicates, type, headers,
                                          payload, kind, original_type) loop
      intakes[array_position(endpoints, skipped)] := null;
      deliveries := deliveries - 1;
    end loop;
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
  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type)
  values (id, tenant, coalesce(kind, 'event'), type, key,
          coalesce(content_type, 'application/json'), headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload, original_type);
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
  routes postrider.batch_route default null)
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
              routes => routes)
            order by ordinal) as result;
      foreach o in array array_positions(statuses, 'key_conflict') loop
        if exists (select 1 from event as e
                   where e.id = ids[o] and e.type = types[o]
                     and same_payload(e.payload, payloads[o])) then
          statuses[o] := 'duplicate';
        end if;
      end loop;
      exit when not stop_at_rejection;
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

create or replace function postrider.ingest(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean default false)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_events(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    $15, t.original_types, routes => t.routes);
end $$;

create or replace function postrider.ingest_scheduled(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  deliver_ats timestamptz[], expires_ats timestamptz[])
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_events(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    false, t.original_types, $15, $16, routes => t.routes);
end $$;

create or replace function postrider.ingest_directed(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  deliver_ats timestamptz[], expires_ats timestamptz[], endpoint_ids text[],
  immediates boolean[])
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_events(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    false, t.original_types, $15, $16, $17, $18, t.routes);
end $$;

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

create or replace function postrider.apply_schedule(
  events uuid[], deliver_ats timestamptz[], expires_ats timestamptz[])
returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  moment timestamptz := clock_timestamp();
  first bigint;
  last bigint;
  later uuid[];
  expiring uuid[];
  refusals int;
begin
  with timed as (
    update event as e
    set deliver_at = w.deliver_at, expires_at = w.expires_at
    from unnest(events, deliver_ats, expires_ats)
           as w(id, deliver_at, expires_at)
    where e.id = any(array[w.id])
      and num_nonnulls(w.deliver_at, w.expires_at) > 0
    returning e.id, e.first_delivery, e.last_delivery, e.deliveries,
              e.deliver_at > moment as is_later, e.expires_at)
  select min(first_delivery), max(last_delivery),
         array_agg(id) filter (where is_later),
         array_agg(id) filter (where is_later is not true
                                 and expires_at is not null),
         sum(deliveries) filter (where is_later)
  into first, last, later, expiring, refusals from timed;

  if expiring is not null then
    update delivery as d
    set expires = true,
        deadline = least(d.deadline,
                         expires_ats[array_position(events, d.event)])
    where d.partition = any(array(select generate_series(0, 255)::smallint))
      and d.id between first and last
      and (d.event in (select unnest(expiring))) is true;
  end if;
  if later is null then
    return;
  end if;

  with queued as (
    delete from delivery as d
    where d.partition = any(array(select generate_series(0, 255)::smallint))
      and d.id between first and last
      and (d.event in (select unnest(later))) is true
    returning d.id, d.endpoint, d.event, d.partition
  ), moved as (
    insert into scheduled_delivery (id, endpoint, event, partition, due_at)
    select q.*, deliver_ats[array_position(events, q.event)]
    from queued as q
    returning 1)
  select refusals - count(*) into refusals from moved;

  if refusals > 0 then
    with refused as (
      delete from attempt as a
      where a.delivery between first and last and a.at = now()
        and (a.event in (select unnest(later))) is true
      returning a.delivery, a.endpoint, a.event, a.partition)
    insert into scheduled_delivery (id, endpoint, event, partition, due_at)
    select r.*, deliver_ats[array_position(events, r.event)]
    from refused as r;
    delete from uncounted_outcome as u
    where u.at = now() and (u.event in (select unnest(later))) is true;
  end if;
end $$;

create or replace function postrider.tell_operators(type text, about jsonb) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  perform ingest_one('postrider', type, 'event',
                     convert_to(about::text, 'UTF8'), null, null,
                     'application/json', null, null, null, 'postrider', '1',
                     null, now(), false, null);
end $$;

create or replace function postrider.tell_exhausted(
  deliveries bigint[], names text[], endpoints bigint[], events uuid[],
  reasons text[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  types text[];
  payloads bytea[];
  n int;
begin
  if not exists (select from subscription where tenant = 'postrider') then
    return 0;
  end if;
  types := array(select (select v.type from event_facts(g.event) as v)
                 from unnest(events) with ordinality as g(event, place)
                 order by g.place);
  payloads := array(
    select convert_to(jsonb_strip_nulls(jsonb_build_object(
             'delivery', g.name, 'event', g.event, 'type', g.type,
             'endpoint', endpoint_public_id(e.public_id), 'tenant', e.tenant,
             'uid', e.uid, 'reason', g.reason))::text, 'UTF8')
    from unnest(deliveries, names, endpoints, events, types, reasons)
           as g(delivery, name, endpoint, event, type, reason)
    join endpoint as e on e.id = g.endpoint
    where e.tenant <> 'postrider'
    order by g.delivery);
  n := cardinality(payloads);
  if n > 0 then
    perform ingest_events(
      array_fill('postrider'::text, array[n]),
      array_fill('delivery.exhausted'::text, array[n]),
      array_fill('event'::text, array[n]), payloads, null, null,
      array_fill('application/json'::text, array[n]), null, null, null,
      array_fill('postrider'::text, array[n]), array_fill('1'::text, array[n]),
      null, array_fill(now(), array[n]));
  end if;
  return n;
end $$;

create or replace function postrider.raise_refusal(
  label text, status text, tenant text, type text, key text, receivers int)
returns void
language plpgsql stable as $$
begin
  case status
  when 'unknown_tenant' then
    raise 'postrider: %tenant: there is no tenant %', label,
          quote_literal(left(tenant, 128))
      using errcode = 'foreign_key_violation',
            hint = 'create it first: PUT /v1/tenants/{id}, or ensure_tenant';
  when 'key_conflict' then
    raise 'postrider: %key: % was used for another event', label,
          quote_literal(key)
      using errcode = 'unique_violation',
            hint = 'a retry must have the same type, kind, payload, content '
                   'type, ordering key and headers; use a new key for a new '
                   'event';
  when 'not_one_receiver' then
    raise 'postrider: %kind: the command % has % receivers', label, type,
          receivers
      using errcode = 'check_violation',
            hint = 'a command must match exactly one endpoint: check the '
                   'subscriptions, or publish an event';
  when 'older_node' then
    raise 'postrider: deliver_at and expires_at cannot be used until node % has '
          'been upgraded or stopped', quote_literal(older_node('scheduling'))
      using errcode = 'object_not_in_prerequisite_state';
  end case;
end $$;

create or replace function postrider.submit_event(
  tenant text, type text, payload bytea, key text, kind text, ordering_key text,
  headers jsonb, content_type text, correlation_id text, producer text,
  schema_version text, traceparent text, occurred_at timestamptz,
  deliver_at timestamptz, expires_at timestamptz, endpoint_ids text[] default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
#variable_conflict use_variable
declare
  list text := array_to_string(endpoint_ids, ',');
  status text;
begin
  if num_nonnulls(deliver_at, expires_at, list) = 0 then
    select * into event, duplicate, deliveries
    from publish($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13);
    return;
  end if;
  perform check_event('' collate "default", $1, $2, $3, $4, $5, $6, $8, $9, $10,
                      $11, $12);
  if cardinality(endpoint_ids) not between 1 and 100 then
    perform refuse('endpoint_ids',
                   format('has %s elements', cardinality(endpoint_ids)),
                   'pass 1 to 100; postrider.publish reaches all subscribers');
  end if;
  perform refuse('endpoint_ids',
                 quote_nullable(left(name, 64)) || ' is not an id or uid',
                 'pass one ep_ id or uid in each element')
  from unnest(endpoint_ids) as name
  where (name collate "C" ~ '^[A-Za-z0-9_.:-]+$') is not true;
  perform check_schema('' collate "default", type, t.validate, t.rules, payload,
                       content_type)
  from event_type as t where t.name = type collate "C" and t.validate <> 'off';
  if headers is not null then
    headers := checked_headers('', headers);
  end if;
  select i.status, i.event, i.deliveries into status, event, deliveries
  from ingest_events(
    array[tenant] collate "default", array[type], array[kind], array[payload],
    array[key],
    array[case when list is not null then sha256(
      fingerprint(type, kind, content_type, ordering_key, headers, payload)
      || convert_to(list, 'UTF8')) end],
    array[content_type], array[headers], array[ordering_key],
    array[correlation_id], array[producer], array[schema_version],
    array[traceparent], array[occurred_at],
    deliver_ats => array[nullif(deliver_at, 'infinity')], -- refused below
    expires_ats => array[expires_at], endpoint_ids => array[list]) as i;
  duplicate := status = 'duplicate';
  if status = 'unknown_endpoint' then
    raise 'postrider: endpoint_ids: tenant % has no endpoint %',
          quote_literal(tenant), quote_literal(left(endpoint_ids[deliveries], 256))
      using errcode = 'foreign_key_violation',
            hint = 'an endpoint that is being deleted takes no more events';
  elsif status = 'older_node' and list is not null then
    raise 'postrider: publish_to cannot be used until node % has been upgraded '
          'or stopped', quote_literal(older_node('directed_events'))
      using errcode = 'object_not_in_prerequisite_state';
  elsif status not in ('accepted', 'duplicate') then
    perform raise_refusal('', status, tenant, type, key, deliveries);
  end if;
  perform check_schedule('', deliver_at, expires_at);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload bytea, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
#variable_conflict use_variable
declare
  validate text;
  rules jsonb;
  stored jsonb;
  checked boolean;
  result record;
begin
  checked := check_event('' collate "default", tenant, type, payload, key, kind,
                         ordering_key, content_type, correlation_id, producer,
                         schema_version, traceparent) is not null;
  select t.validate, t.rules into validate, rules from event_type as t
  where t.name = type collate "C" and t.validate <> 'off';
  if validate is not null then
    perform check_schema('' collate "default", type, validate, rules, payload,
                         content_type);
  end if;
  if headers is not null then
    stored := checked_headers('', headers);
  end if;
  result := ingest_one(tenant collate "default", type, kind, payload, key, null,
                       content_type, stored, ordering_key, correlation_id,
                       producer, schema_version, traceparent, occurred_at, false,
                       null);
  event := result.event;
  duplicate := result.status = 'duplicate';
  deliveries := result.deliveries;
  if result.status not in ('accepted', 'duplicate') then
    perform raise_refusal('', result.status, tenant, type, key, deliveries);
  end if;
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload text, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  result record := publish(tenant, type, convert_to(payload, 'UTF8'), key, kind,
                           ordering_key, headers, content_type, correlation_id,
                           producer, schema_version, traceparent, occurred_at);
begin
  event := result.event;
  duplicate := result.duplicate;
  deliveries := result.deliveries;
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload json, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1, $2, payload_bytes($3), $4, $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload jsonb, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1, $2, payload_bytes($3), $4, $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload anycompatible, key text default null,
  kind text default 'event', ordering_key text default null,
  headers json default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1, $2, payload_bytes($3), $4, $5, $6,
               $7::jsonb, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload anycompatible, key anyelement,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1, $2, payload_bytes($3), key_text($4), $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant bigint, type text, payload anycompatible, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1::text, $2, payload_bytes($3), $4, $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant bigint, type text, payload anycompatible, key anyelement,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1::text, $2, payload_bytes($3), key_text($4), $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant uuid, type text, payload anycompatible, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1::text, $2, payload_bytes($3), $4, $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant uuid, type text, payload anycompatible, key anyelement,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish($1::text, $2, payload_bytes($3), key_text($4), $5, $6,
               $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish(
  tenant text, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1, $2, payload_bytes($3), $4, $5, $6,
                    $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish(
  tenant text, type postrider.argument, payload anycompatible,
  key anyelement, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1, $2, payload_bytes($3), key_text($4), $5, $6,
                    $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish(
  tenant bigint, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1::text, $2, payload_bytes($3), $4, $5, $6,
                    $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish(
  tenant bigint, type postrider.argument, payload anycompatible,
  key anyelement, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1::text, $2, payload_bytes($3), key_text($4), $5, $6,
                    $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish(
  tenant uuid, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1::text, $2, payload_bytes($3), $4, $5, $6,
                    $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish(
  tenant uuid, type postrider.argument, payload anycompatible,
  key anyelement, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1::text, $2, payload_bytes($3), key_text($4), $5, $6,
                    $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish(
  tenant postrider.argument, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers json default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from submit_event($1::text, $2, payload_bytes($3), $4, $5, $6,
                    $7::jsonb, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish_to(
  tenant text, endpoint_ids text[], type text, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
declare
  names text[] collate "C" := array(
    select distinct btrim(name, E' \t\r\n') collate "C"
    from unnest(endpoint_ids) as name order by 1);
begin
  select * into event, duplicate, deliveries
  from submit_event($1 collate "default", $3, payload_bytes($4), $5, $6, $7, $8,
                    $9, $10, $11, $12, $13, $14, $15, $16, names);
end $$;

create or replace function postrider.submit_events(
  tenants text[], types text[], payloads bytea[], keys text[], kinds text[],
  ordering_keys text[], headers jsonb[], content_types text[],
  correlation_ids text[], producers text[], schema_versions text[],
  traceparents text[], occurred_ats timestamptz[], deliver_ats timestamptz[],
  expires_ats timestamptz[])
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql rows 500
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
#variable_conflict use_variable
declare
  n int := coalesce(cardinality(tenants), 0);
  stored jsonb[];
  judged record;
begin
  if not n = all (array[
       coalesce(cardinality(types), 0), coalesce(cardinality(payloads), 0),
       coalesce(cardinality(keys), n), coalesce(cardinality(kinds), n),
       coalesce(cardinality(ordering_keys), n),
       coalesce(cardinality(headers), n),
       coalesce(cardinality(content_types), n),
       coalesce(cardinality(correlation_ids), n),
       coalesce(cardinality(producers), n),
       coalesce(cardinality(schema_versions), n),
       coalesce(cardinality(traceparents), n),
       coalesce(cardinality(occurred_ats), n),
       coalesce(cardinality(deliver_ats), n),
       coalesce(cardinality(expires_ats), n)]) then
    perform refuse('arrays', 'of different lengths',
                   format('give %s elements in each, or null', n));
  end if;
  tenants := one_based('tenants', tenants);
  types := one_based('types', types);
  payloads := one_based('payloads', payloads);
  keys := one_based('keys', keys);
  kinds := one_based('kinds', kinds);
  ordering_keys := one_based('ordering_keys', ordering_keys);
  headers := one_based('headers', headers);
  content_types := one_based('content_types', content_types);
  correlation_ids := one_based('correlation_ids', correlation_ids);
  producers := one_based('producers', producers);
  schema_versions := one_based('schema_versions', schema_versions);
  traceparents := one_based('traceparents', traceparents);
  occurred_ats := one_based('occurred_ats', occurred_ats);
  deliver_ats := one_based('deliver_ats', deliver_ats);
  expires_ats := one_based('expires_ats', expires_ats);
  for i in 1 .. n loop
    perform check_event(
      format('event %s: ', i) collate "default", tenants[i], types[i],
      payloads[i], keys[i], coalesce(kinds[i], 'event'), ordering_keys[i],
      coalesce(content_types[i], 'application/json'), correlation_ids[i],
      producers[i], schema_versions[i], traceparents[i]);
    if headers[i] is not null then
      stored[i] := checked_headers(format('event %s: ', i), headers[i]);
    end if;
  end loop;
  for judged in
    select given.place, t.validate, t.rules
    from unnest(types) with ordinality as given(type, place)
    join event_type as t
      on t.name = given.type collate "C" and t.validate <> 'off'
    order by given.place
  loop
    perform check_schema(
      format('event %s: ', judged.place) collate "default", types[judged.place],
      judged.validate, judged.rules, payloads[judged.place],
      coalesce(content_types[judged.place], 'application/json'));
  end loop;
  return query
    select r.ordinal, r.event, r.status = 'duplicate', r.deliveries
    from ingest_events(
      tenants collate "default", types, kinds, payloads, keys, null,
      content_types, stored, ordering_keys, correlation_ids, producers,
      schema_versions, traceparents, occurred_ats, expires_ats => expires_ats,
      deliver_ats => array_replace(deliver_ats, 'infinity', null) -- refused below
    ) as r
    where case when r.status in ('accepted', 'duplicate') then true
               else raise_refusal(format('event %s: ', r.ordinal), r.status,
                                  tenants[r.ordinal], types[r.ordinal],
                                  keys[r.ordinal], r.deliveries) is null end;
  if num_nonnulls(deliver_ats, expires_ats) > 0 then
    perform check_schedule(case n when 1 then '' else format('event %s: ', i) end,
                           deliver_ats[i], expires_ats[i])
    from generate_series(1, n) as i
    where coalesce(deliver_ats[i], expires_ats[i]) is not null;
  end if;
end $$;

create or replace function postrider.publish_many(
  tenants text[], types text[], payloads bytea[], keys text[] default null,
  kinds text[] default null, ordering_keys text[] default null,
  headers jsonb[] default null, content_types text[] default null,
  correlation_ids text[] default null, producers text[] default null,
  schema_versions text[] default null, traceparents text[] default null,
  occurred_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from submit_events(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, null, null);
end $$;

create or replace function postrider.publish_many(
  tenants text[], types text[], payloads text, keys text[] default null,
  kinds text[] default null, ordering_keys text[] default null,
  headers jsonb[] default null, content_types text[] default null,
  correlation_ids text[] default null, producers text[] default null,
  schema_versions text[] default null, traceparents text[] default null,
  occurred_ats timestamptz[] default null,
  deliver_ats timestamptz[] default null, expires_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from submit_events(
    $1, $2, payload_array($3), $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish_many(
  tenants postrider.argument[], types text[], payloads anycompatible,
  keys postrider.argument[] default null, kinds text[] default null,
  ordering_keys postrider.argument[] default null,
  headers postrider.argument[] default null,
  content_types text[] default null,
  correlation_ids postrider.argument[] default null,
  producers text[] default null,
  schema_versions postrider.argument[] default null,
  traceparents text[] default null, occurred_ats timestamptz[] default null,
  deliver_ats timestamptz[] default null, expires_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from submit_events(
    $1::text[], $2, payload_array($3), $4::text[], $5, $6::text[], $7::jsonb[], $8,
    $9::text[], $10, $11::text[], $12, $13, $14, $15);
end $$;

create or replace function postrider.event_facts(id uuid)
returns table (type text, key text, deliveries int, first_delivery bigint,
               last_delivery bigint)
language plpgsql stable strict rows 1
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan as $$
begin
  return query
    select e.type, e.key, e.deliveries, e.first_delivery, e.last_delivery
    from event as e where e.id = $1;
end $$;

revoke execute on all functions in schema postrider from public;
