-- A type may be followed by its original name and endpoints; see `event_routes`.
create or replace function postrider.ingest(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean default false)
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
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  today text := to_char(now() at time zone 'UTC', 'YYYYMMDD');
  millis text := lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                      12, '0');
  seed bytea := uuid_send(gen_random_uuid());
  -- By event. Its leader is the first event with the same tenant and type.
  leaders int[];
  first_routes int[];
  last_routes int[];
  original_types text[];
  chosen text[];
  verdicts text[];
  ids uuid[];
  counts int[];
  first_deliveries bigint[];
  last_deliveries bigint[];
  -- By route: the subscribers of each leader in turn.
  routes record;
  owners int[];
  endpoints bigint[];
  partitions smallint[];
  key_sources text[];
  deadlines timestamptz[];
  intakes text[];
  cancel_reasons text[];
  predicates jsonpath[];
  -- By delivery, in the order of sending.
  event_of int[];
  route_of int[];
  delivery_ids bigint[];
  streams bigint[];
  total int := 0;

  next_route int := 1;
  next_skipped int;
  lo int;
  hi int;
  i int;
  filtered boolean;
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
  -- work is split into small statements, and those not needed are skipped.
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  if to_regclass('attempt_' || today) is null then
    perform make_partition('attempt', today::date);
  end if;

  select array_agg(leader order by o) into leaders
  from (select o, min(o) over (partition by tenants[o] collate "C",
                                            types[o] collate "C") as leader
        from generate_series(1, n) as o) as item;

  /*plain*/ routes := batch_routes(tenants, types, leaders); /*end*/
  /*citus: select r.* into routes
  from coordinator, batch_routes(tenants, types, leaders) as r; */
  owners := routes.owners;
  endpoints := routes.endpoints;
  partitions := routes.partitions;
  key_sources := routes.key_sources;
  deadlines := routes.deadlines;
  intakes := routes.intakes;
  cancel_reasons := routes.cancel_reasons;
  predicates := routes.predicates;
  filtered := routes.filtered;

  if strpos(array_to_string(types, '') collate "C", ' ') > 0 then
    for i in 1 .. n loop
      original_types[i] := nullif(split_part(types[i], ' ', 2), '');
      chosen[i] := nullif(split_part(types[i], '@', 2), '');
      types[i] := split_part(types[i], ' ', 1);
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
    if lo = hi and endpoints[lo] is null then
      verdicts[i] := 'unknown_tenant';
      counts[i] := 0;
      continue;
    end if;
    if filtered then
      -- Not slices: taking one copies the whole array.
      asked := '{}';
      filters := '{}';
      for r in lo .. hi loop
        continue when predicates[r] is null;
        asked := array_append(asked, endpoints[r]);
        filters := array_append(filters, predicates[r]);
      end loop;
      skipped := case when cardinality(asked) = 0 then '{}'
                      else filtered_out(
                             asked, filters,
                             types[i] || coalesce(' ' || original_types[i], ''),
                             headers[i], payloads[i], kinds[i]) end;
    end if;
    counts[i] := hi - lo + 1 - cardinality(skipped);
    if kinds[i] = 'command' and counts[i] <> 1 or chosen[i] = '{}' then
      verdicts[i] := 'not_one_receiver';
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
      from generate_series(1, n) as o
      where keys[o] is not null and ids[o] is not null
      order by 1, 2, o
      /*plain*/ on conflict do nothing returning event /*end*/
      /*citus: ) as claimed(t, k, e, f) */)
    select array_agg(o) into losers
    from generate_series(1, n) as o
    where keys[o] is not null
      and (ids[o] is null or ids[o] not in (select event from keyed));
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

  if 'cancelled' = any (intakes) then
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select delivery_ids[d], endpoints[route_of[d]], ids[event_of[d]], 0,
           partitions[route_of[d]], 0, false, true, 'cancelled',
           cancel_reasons[route_of[d]], now()
    from generate_series(1, total) as d
    where delivery_ids[d] is not null and intakes[route_of[d]] = 'cancelled';
  end if;

  insert into delivery (id, endpoint, stream, deadline, event, size, partition,
                        state, due_at)
  select delivery_ids[d], endpoints[route_of[d]], coalesce(streams[d], 0),
         deadlines[route_of[d]], ids[event_of[d]],
         /*plain*/ octet_length(payloads[event_of[d]]) /*end*/
         /*citus: sizes[event_of[d]] */, partitions[route_of[d]],
         intakes[route_of[d]],
         case intakes[route_of[d]] when 'held' then 'infinity'::timestamptz end
  from generate_series(1, total) as d
  where delivery_ids[d] is not null and intakes[route_of[d]] <> 'cancelled';

  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type,
    chosen_endpoints)
  select ids[o], tenant, coalesce(kind, 'event'), type, key,
         coalesce(content_type, 'application/json'), headers[o], ordering_key,
         correlation_id, producer, schema_version, traceparent, occurred_ats[o],
         first_deliveries[o], last_deliveries[o], counts[o], payload,
         original_types[o], chosen[o]
  /*plain*/
  from (select o, tenants[o], kinds[o], types[o], keys[o], content_types[o],
               ordering_keys[o], correlation_ids[o], producers[o],
               schema_versions[o], traceparents[o], payloads[o]
        from generate_series(1, n) as o) /*end*/
  -- On Citus, a subscript of these arrays would walk them from the start.
  /*citus:
  from (select generate_series(1, n), unnest(tenants), unnest(kinds),
               unnest(types), unnest(keys), unnest(content_types),
               unnest(ordering_keys), unnest(correlation_ids), unnest(producers),
               unnest(schema_versions), unnest(traceparents), unnest(payloads)) */
    as given(o, tenant, kind, type, key, content_type, ordering_key,
             correlation_id, producer, schema_version, traceparent, payload)
  where ids[o] is not null;
  /*citus: perform finish_publishing(); */

  if tell and num_nonnulls(variadic delivery_ids) <= 1024 then
    select array_agg(array[event_of[d], delivery_ids[d],
                           case intakes[route_of[d]]
                             when 'queued' then endpoints[route_of[d]]
                             else 0 end,
                           partitions[route_of[d]], coalesce(streams[d], 0),
                           millis_left(deadlines[route_of[d]])])
    into told
    from generate_series(1, total) as d where delivery_ids[d] is not null;
  end if;

  if losers is null then
    return query
      select o, verdicts[o], ids[o], counts[o], case o when 1 then told end
      from generate_series(1, n) as o;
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
           coalesce(first.deliveries, counts[o]), case o when 1 then told end
    from generate_series(1, n) as o
    left join lateral (
      select k.* from event_by_key(tenants[o], keys[o]) as k
      where ids[o] is null
        -- Of two in this batch the earlier one was there first.
        and coalesce(array_position(ids, k.event), 0) < o
      offset 0) as winner on true
    left join lateral (
      select e.deliveries
      from event_summary(/*citus: await_event */ (winner.event)) as e
      where winner.event is not null offset 0) as first on true;
end $$;

-- `ingest` for the rows of an outbox. A key that belongs to an event with the
-- same type and payload is a duplicate, however that event was published. With
-- `stop_at_rejection`, the rows after the first rejected one are `deferred`.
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
      from (select * from ingest(
              tenants[:n], types[:n], kinds, payloads, keys, fingerprints,
              content_types, headers, ordering_keys, correlation_ids, producers,
              schema_versions, traceparents, occurred_ats, tell)
            order by ordinal) as result;
      foreach o in array array_positions(statuses, 'key_conflict') loop
        if exists (select 1 from event as e
                   where e.id = ids[o]
                     and e.type = split_part(types[o], ' ', 1)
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
