-- The fast path: `ingest_events` for one event that needs none of its further
-- arguments.
--
-- PostgreSQL initializes the whole plan of a statement on every call, but an
-- expression only once it is reached. So the statements here are small, and
-- whatever is rare is behind an `if`.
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
