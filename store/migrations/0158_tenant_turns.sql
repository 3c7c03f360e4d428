alter table postrider.scheduled_delivery
  add column owner text collate "C" not null default '';

alter table postrider.operation
  add column filtered_event uuid,
  add column checked_endpoints bigint[],
  add column rejected_endpoints bigint[];

create type postrider.filter_progress as (
  finished boolean, checked bigint[], rejected bigint[]);

drop function postrider.apply_filters;

create or replace function postrider.apply_filters(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text, mode text,
  until timestamptz default null,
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
    exit when until is not null and checked > 0 and clock_timestamp() > until;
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
      exit when mode = 'publish' and comparisons <= 2000000
            and clock_timestamp() + comparisons / 4 * interval '1 us' > until;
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

create or replace function postrider.continue_filters(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea, kind text, original_type text, checked bigint[],
  rejected bigint[], until timestamptz) returns postrider.filter_progress
language plpgsql stable as $$
declare
  applied record;
  finished boolean;
begin
  if checked is not null then
    rejected := array(select unnest(rejected) intersect select unnest(endpoints));
    select coalesce(array_agg(endpoint), '{}'), coalesce(array_agg(predicate), '{}')
    into endpoints, predicates
    from unnest(endpoints, predicates) as given(endpoint, predicate)
    where endpoint not in (select unnest(checked));
  end if;
  applied := postrider.apply_filters(endpoints, predicates, type, headers, payload,
                                     kind, original_type, 'all', until);
  finished := applied.checked = cardinality(endpoints);
  return (finished, case when not finished then checked || endpoints[:applied.checked] end,
          rejected || applied.rejected);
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
  work_left int;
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

create or replace function postrider.schedule_turns(first_ids bigint[])
returns bigint[]
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set enable_sort = off
set jit = off as $$
declare
  chunk int := cardinality(first_ids);
  floor timestamptz := schedule_floor();
  previous text := coalesce(current_setting('postrider.schedule_turn', true), '');
  owners text[];
  before_at timestamptz;
  before_id bigint;
  shares bigint[];
begin
  -- A later migration builds it.
  if not exists (select from pg_index
                 where indexrelid = to_regclass('scheduled_delivery_turns')
                   and indisvalid) then
    return first_ids;
  end if;
  -- A row without an owner may be anybody's, so no turn passes it.
  update scheduled_delivery as s
  set owner = coalesce((select e.tenant from endpoint as e where e.id = s.endpoint), '?')
  where s.id = any(array(
    select id from scheduled_delivery
    where tenant is null and owner = any('{""}') and due_at between floor and now()
    order by owner, due_at, id limit chunk for update skip locked));
  select due_at, id into before_at, before_id from scheduled_delivery
  where tenant is null and owner = any('{""}') and due_at between floor and now()
  order by owner, due_at, id limit 1;

  with recursive visited(place, owner, due_at) as (
    select 0, previous collate "C", null::timestamptz
    union all
    select v.place + 1, following.*
    from visited as v, lateral (
      select s.owner, s.due_at from scheduled_delivery as s
      where s.tenant is null and s.owner > v.owner and s.due_at >= floor
      order by s.owner, s.due_at limit 1) as following
    where v.place < chunk)
  select array_agg(owner) filter (where due_at <= now()),
         case max(place) when chunk then max(owner) else '' end
  into owners, previous from visited;
  perform set_config('postrider.schedule_turn', previous, false);

  shares := array(
    select share.id from unnest(owners) as one(owner), lateral (
      select s.id from scheduled_delivery as s
      where s.tenant is null and s.owner = any(array[one.owner collate "C"])
        and s.due_at between floor and coalesce(before_at, now())
        and (s.due_at, s.id) < (coalesce(before_at, 'infinity'), coalesce(before_id, 0))
      order by s.owner, s.due_at, s.id limit chunk / cardinality(owners)
      for update skip locked) as share);
  return shares || array(
    select id from unnest(first_ids) with ordinality as given(id, place)
    where id not in (select unnest(shares))
    order by place limit chunk - cardinality(shares));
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
  if cardinality(due_ids) = chunk then
    due_ids := schedule_turns(due_ids);
  end if;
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

revoke execute on all functions in schema postrider from public;
