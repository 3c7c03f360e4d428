-- Publishes a batch, for nodes and SQL producers alike. Each array has an element
-- for each event, or is null. The caller has checked their form.
--
-- It routes, then writes. A caller that passes `routes` skips the first step. If
-- they have no `leaders`, each event must have its own routes, in the events'
-- order, all with an endpoint and none with a predicate.
-- An event's `endpoint_ids` are ids or uids, separated by commas.
--
-- ../README.md describes the statuses. With `tell`, the first row's `made` lists
-- the new deliveries, so that the node need not read them; see
-- store/ingest/ingester.cpp.
--
-- A batch that needs more than `max_work` is not written. Work is counted in
-- routes, and 16 µs of filtering count as one.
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
  -- The first half of an event id, with the UUID's version.
  id_head bigint := (floor(extract(epoch from moment) * 1000)::bigint << 16) + 28672;
  seed bytea := uuid_send(gen_random_uuid());
  noise bytea := ''; -- 8 random bytes for each event
  -- By event.
  leaders int[];
  first_routes int[];
  last_routes int[];
  chosen text[];
  verdicts text[]; -- null if it is accepted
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
  work_left int;
  is_too_costly boolean;
  began timestamptz;
  slow_tenants text[] := '{}'; -- their filters are deferred
  late record;
  deferred int[];
  claimed uuid[];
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

  if routes.filtered is null then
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

  if leaders is null and (verdicts is not null or 'command' = any (kinds)) then
    leaders := array(select generate_series(1, n));
  end if;
  if leaders is null then
    -- No event is refused, and each route is a delivery.
    total := cardinality(owners);
    event_of := owners;
    states := intakes;
    counts := array_fill(0, array[n]);
    for r in 1 .. total loop
      route_of[r] := r;
      counts[owners[r]] := counts[owners[r]] + 1;
    end loop;
  else
    -- Spares a hopeless batch the loop below.
    if max_work < cardinality(owners)::bigint * n and cardinality(owners) > n
       and not routes.filtered then
      select sum(size) > max_work into is_too_costly
      from (select sum(is_route) * sum(1 - is_route) as size
            from (select unnest(owners), 1 union all select unnest(leaders), 0)
              as both_kinds(leader, is_route)
            group by leader) as by_leader;
    end if;
    for r in 1 .. coalesce(cardinality(owners), 0) loop
      first_routes[owners[r]] := coalesce(first_routes[owners[r]], r);
      last_routes[owners[r]] := r;
    end loop;
  end if;

  for i in 1 .. coalesce(cardinality(leaders), 0) loop
    exit when total + filter_work > max_work or is_too_costly;
    lo := coalesce(first_routes[leaders[i]], 1);
    hi := coalesce(last_routes[leaders[i]], 0);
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
        -- A command cannot defer its filters, so it gives up the whole batch.
        work_left := case kinds[i] when 'command' then max_work - total - filter_work end;
        applied := apply_filters(asked, filters, types[i], headers[i], payloads[i],
                                 kinds[i], original_types[i], 'publish',
                                 began + work_left * interval '16 us');
        skipped := applied.rejected;
        first_unchecked := asked[applied.checked + 1];
        filter_works[i] := date_part('epoch', clock_timestamp() - began) / 16e-6;
        if first_unchecked is not null and work_left is not null then
          filter_works[i] := greatest(filter_works[i], work_left + 1);
          is_too_costly := true;
          exit;
        end if;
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
    next_skipped := 1; -- `skipped` is in the order of the routes
    for r in lo .. hi loop
      if endpoints[r] = skipped[next_skipped] then
        next_skipped := next_skipped + 1;
      else
        total := total + 1;
        event_of[total] := i;
        route_of[total] := r;
        states[total] := intakes[r];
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
             coalesce(counts[coalesce(leaders[o], o)], 0) + coalesce(filter_works[o], 0),
             null::bigint[]
      from generate_series(1, n) as o;
    return;
  end if;

  if num_nonnulls(variadic key_sources) > 0 then
    for d in 1 .. total loop
      i := event_of[d];
      if key_sources[route_of[d]] = 'event' then
        streams[d] := hashtextextended(ordering_keys[i], 0);
      elsif key_sources[route_of[d]] is not null then
        streams[d] := stream_of(key_sources[route_of[d]], ordering_keys[i],
                                headers[i], payloads[i]);
      end if;
    end loop;
  end if;

  for i in 1 .. n by 8 loop
    noise := noise || sha512(seed || int4send(i));
  end loop;
  for i in 1 .. n loop
    continue when verdicts[i] is not null;
    ids[i] := encode(int8send(id_head + (i & 4095)) -- then the variant's two bits
                     || set_bit(set_bit(substr(noise, 8 * i - 7, 8), 7, 1), 6, 0),
                     'hex')::uuid;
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
    select array(select event from keyed) into claimed;
    if cardinality(claimed) < num_nonnulls(variadic keys) then
      losers := nullif(array(
        select o from (select generate_series(1, n)) as given(o)
        where keys[o] is not null
          and (ids[o] is null or ids[o] not in (select unnest(claimed)))), '{}');
      foreach i in array coalesce(losers, '{}') loop
        if ids[i] is not null then
          verdicts[i] := 'repeat';
          ids[i] := null;
        end if;
      end loop;
    end if;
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
    insert into scheduled_delivery (id, endpoint, event, partition, due_at, owner)
    select delivery_ids[d], endpoints[route_of[d]], ids[event_of[d]],
           partitions[route_of[d]], deliver_ats[event_of[d]], tenants[event_of[d]]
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
      select o, coalesce(verdicts[o], 'accepted'), ids[o], counts[o],
             case o when 1 then told end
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
                when winner.event is null then coalesce(verdicts[o], 'accepted')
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

-- `ingest_events` for the rows of an outbox. A key that belongs to an event with
-- the same type and payload is a duplicate, however that event was published. With
-- `stop_at_rejection`, the rows after the first rejected one are `deferred`.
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
      if routes.leaders is null then
        routes := null;
      end if;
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

create or replace function postrider.millis_left(until timestamptz) returns bigint
language sql volatile as $$
  select (date_part('epoch', until - clock_timestamp()) * 1000)::bigint
$$;
