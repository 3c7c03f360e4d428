-- The streams of an endpoint or order group continue above `sequence` plus the
-- history's sequence offset.
create table postrider.stream_floor (
  scope    bigint primary key,
  sequence bigint not null);

-- An array literal of endpoint keys, if the producer chose them. A replay keeps
-- to these.
alter table postrider.event add column chosen_endpoints text;

-- When, and by which transaction, it was asked to be deleted once drained.
alter table postrider.endpoint
  add column draining_since timestamptz,
  add column draining_xid xid;

alter table postrider.tenant
  add column monthly_events int,
  add check (monthly_events > 0) not valid;

-- The events of a tenant with that quota, in the last month in which it had any.
create table postrider.monthly_events (
  tenant text collate "C" primary key references postrider.tenant on delete cascade,
  month  date not null,
  events bigint not null
) with (fillfactor = 70);

-- Each comment says what an older node would do.
insert into postrider.feature values
  ('raised_sequence', 113, false), -- read its way through the skipped ids
  ('directed_events', 113, false), -- replay them to every subscriber
  ('monthly_events', 113, false);  -- not count events

-- Makes the deliveries that are created from now on have sequence numbers above
-- `last`, by skipping ids. It blocks no producer.
create or replace function postrider.raise_sequence(last bigint) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  -- `setval` would move the sequence back if producers passed the target between
  -- the check and the call. So a target this near is reached by drawing ids.
  margin constant int := 2000000;
  target bigint;
begin
  perform pg_advisory_xact_lock(7305452109);
  target := last - (select max(h.sequence_offset) from history as h);
  perform setval('delivery_id', target)
  where target - margin > coalesce(pg_sequence_last_value('delivery_id'), 0);
  while coalesce(pg_sequence_last_value('delivery_id'), 0) < target loop
    perform max(nextval('delivery_id')) from generate_series(1, least(
      10000, target - coalesce(pg_sequence_last_value('delivery_id'), 0)));
  end loop;
end $$;

-- Gives each delivery that has none the next number of its stream, in the order
-- of ids, and returns the numbers of all. A delivery that committed late is
-- placed after those that are numbered already. A stream skips the numbers of
-- every jump since its endpoint or group was created, and those up to its
-- `stream_floor`.
create or replace function postrider.number_deliveries(
  partitions smallint[], ids bigint[], scopes bigint[], streams bigint[])
returns table (id bigint, sequence bigint, stream_order bigint)
language plpgsql rows 100
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  total_offset bigint := (select h.sequence_offset from history as h
                          order by h.number desc limit 1);
begin
  -- Locks the counters, in case a former owner of the partition is here too.
  insert into stream_counter as c (scope, stream, sequence, stream_order,
                                   sequence_offset)
  select w.scope, w.stream, 0, 0, case when total_offset = 0 then 0 else (
           select coalesce(max(h.sequence_offset), 0) from history as h
           where h.noticed_at <= least(
             (select e.created_at from endpoint as e where e.id = w.scope),
             (select min(e.created_at) from endpoint as e
              where e.group_id = w.scope and e.deleted_at is null))) end
  from (select distinct * from unnest(scopes, streams)) as w(scope, stream)
  order by w.scope, w.stream
  on conflict (scope, stream) do update set sequence = c.sequence where false;

  return query
    with asked as materialized (
      select w.*, d.sequence, d.stream_order
      from unnest(partitions, ids, scopes, streams)
             as w(partition, id, scope, stream)
      cross join lateral (
        select d.sequence, d.stream_order from delivery as d
        where d.partition = w.partition and d.id = w.id
        /*plain*/ for no key update /*end*/) as d
    ), numbered as materialized (
      select a.partition, a.id, a.scope, a.stream,
             greatest(c.sequence - c.sequence_offset,
                      (select f.sequence from stream_floor as f
                       where f.scope = a.scope))
               + total_offset + row_number() over line as sequence,
             greatest(a.id * 16384, c.stream_order + row_number() over line)
               as place
      from asked as a
      cross join lateral (
        select * from stream_counter as c
        where c.scope = a.scope and c.stream = a.stream offset 0) as c
      where a.sequence is null
      window line as (partition by a.scope, a.stream order by a.id)
    ), stored as (
      update delivery as d
      set sequence = n.sequence, stream_order = nullif(n.place, n.id * 16384)
      from numbered as n
      where d.partition = any(array[n.partition]) and d.id = n.id
    ), counted as (
      update stream_counter as c
      set sequence = n.sequence, stream_order = n.place,
          sequence_offset = total_offset
      from (select scope, stream, max(sequence) as sequence, max(place) as place
            from numbered group by scope, stream) as n
      where c.scope = any(array[n.scope]) and c.stream = n.stream
    )
    select id, sequence, place from numbered
    union all
    select id, sequence, coalesce(stream_order, 0) from asked
    where sequence is not null;
end $$;

-- The endpoints that subscribe to a type, before their filters are applied.
create or replace function postrider.routes_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select e.id, e.partition,
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age, coalesce(h.intake, 'queued'), e.filter_predicate
  -- Distinct, since an endpoint that matches by several patterns is one.
  from (select distinct s.endpoint
        from unnest(postrider.patterns_of($2)) as asked(pattern)
        cross join lateral (
          select s.endpoint from postrider.subscription as s
          where s.tenant = $1 and s.pattern = asked.pattern offset 0) as s
       ) as wanted
  cross join lateral (
    select * from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null and e.draining_since is null
$$;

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
                      else filtered_out(asked, filters, types[i], headers[i],
                                        payloads[i], kinds[i]) end;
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
      end if;
    end loop;
  end loop;

  if num_nonnulls(variadic keys) > 0 then
    with keyed as (
      -- In one order for everybody: two batches with the same keys wait for
      -- each other but never in a circle.
      insert into event_key (tenant, key, event, fingerprint)
      select distinct on (1, 2) tenants[o] collate "C", keys[o] collate "C",
             ids[o],
             coalesce(fingerprints[o],
                      fingerprint(types[o], kinds[o], content_types[o],
                                  ordering_keys[o], headers[o], payloads[o]))
      from generate_series(1, n) as o
      where keys[o] is not null and ids[o] is not null
      order by 1, 2, o
      on conflict do nothing
      returning event)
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
  /*citus: drawn := draw_delivery_ids(total); */
  for d in 1 .. total loop
    i := event_of[d];
    continue when ids[i] is null;
    delivery_ids[d] := /*plain*/ nextval('delivery_id') /*end*/
                       /*citus: drawn[d] */;
    first_deliveries[i] := coalesce(first_deliveries[i], delivery_ids[d]);
    last_deliveries[i] := delivery_ids[d];
    if key_sources[route_of[d]] = 'event' then
      streams[d] := hashtextextended(ordering_keys[i], 0);
    elsif key_sources[route_of[d]] is not null then
      streams[d] := stream_of(key_sources[route_of[d]], ordering_keys[i],
                              headers[i], payloads[i]);
    end if;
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

-- The type may be followed by its original name, as for `patterns_of`.
create or replace function postrider.ingest_one(
  tenant text, type text, kind text, payload bytea, key text,
  fingerprint bytea, content_type text, headers jsonb, ordering_key text,
  correlation_id text, producer text, schema_version text, traceparent text,
  occurred_at timestamptz, tell boolean default false,
  out status text, out event uuid, out deliveries int, out made bigint[])
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_hashjoin = off
set enable_mergejoin = off
set enable_seqscan = off
set enable_memoize = off
set jit = off as $$
#variable_conflict use_variable
declare
  before xid8 := pg_current_xact_id(); -- as below, ahead of delivery ids
  moment timestamptz := clock_timestamp();
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  id uuid := (lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                   12, '0')
              || '7' || substr(gen_random_uuid()::text, 16))::uuid;
  endpoints bigint[];
  partitions smallint[];
  by_event boolean[];
  ages interval[];
  intakes text[];
  predicates jsonpath[];
  filtered boolean;
  skipped bigint;
  first bigint;
  last bigint;
  known bytea;
  won boolean := false;
  names text := type;
begin
  type := split_part(names, ' ', 1);
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  kind := coalesce(kind, 'event');
  content_type := coalesce(content_type, 'application/json');
  if key is not null and fingerprint is null then
    fingerprint := fingerprint(type, kind, content_type, ordering_key,
                               headers, payload);
  end if;

  -- Once for all that follows, so that a command has the one receiver that it
  -- was counted to have.
  select array_agg(r.endpoint), array_agg(r.partition), array_agg(r.by_event),
         array_agg(r.max_age), array_agg(r.intake), array_agg(r.predicate),
         count(r.predicate) > 0
  into endpoints, partitions, by_event, ages, intakes, predicates, filtered
  from (select * from routes_of(tenant, names) order by endpoint) as r;
  deliveries := coalesce(cardinality(endpoints), 0);
  if filtered then
    foreach skipped in array filtered_out(endpoints, predicates, type, headers,
                                          payload, kind) loop
      -- Without an intake, neither insert below takes it.
      intakes[array_position(endpoints, skipped)] := null;
      deliveries := deliveries - 1;
    end loop;
  end if;
  if deliveries = 0
     and not exists (select from tenant as t where t.id = tenant) then
    status := 'unknown_tenant';
  elsif kind = 'command' and deliveries <> 1 then
    status := 'not_one_receiver';
  elsif key is not null then
    insert into event_key (tenant, key, event, fingerprint)
    values (tenant, key, id, fingerprint) on conflict do nothing;
    won := found;
  else
    won := true;
  end if;

  if not won then
    select k.event, k.fingerprint into event, known
    from event_key as k where k.tenant = tenant and k.key = key;
    if event is not null then
      status := case when known = fingerprint
                     then 'duplicate' else 'key_conflict' end;
      /*citus: perform await_event(event); */
      select e.deliveries into deliveries from event as e where e.id = event;
      deliveries := coalesce(deliveries, 0);
    elsif status is null then
      status := run_again(); -- the key was purged meanwhile
    end if;
    return;
  end if;

  if deliveries > 0 then
    with queued as (
      insert into delivery (endpoint, stream, deadline, event, size, partition,
                            state, due_at)
      select r.endpoint,
             case when r.by_event and ordering_key is not null
                  then hashtextextended(ordering_key, 0)
                  when r.by_event is null
                  then stream_of((select e.ordering_key from endpoint as e
                                  where e.id = r.endpoint),
                                 ordering_key, headers, payload)
                  else 0 end,
             now() + r.max_age, id, octet_length(payload), r.partition,
             r.intake,
             case when r.intake = 'held' then 'infinity'::timestamptz end
      from unnest(endpoints, partitions, by_event, ages, intakes)
        as r(endpoint, partition, by_event, max_age, intake)
      where r.intake <> 'cancelled'
      -- Citus cannot start the savepoints of `stream_of` while it sends rows.
      /*citus: order by 1, 2 */
      returning delivery.id, delivery.endpoint, delivery.partition,
                delivery.stream, delivery.state, delivery.deadline)
    select min(q.id), max(q.id),
           case when tell and count(*) <= 1024
                then array_agg(array[1, q.id,
                                     case q.state when 'queued' then q.endpoint
                                          else 0 end,
                                     q.partition, q.stream,
                                     millis_left(q.deadline)]) end
    into first, last, made from queued as q;
    if 'cancelled' = any (intakes) then
      if to_regclass(partition_name('attempt', utc_day())) is null then
        perform make_partition('attempt', utc_day());
      end if;
      with refused as (
        insert into attempt (delivery, endpoint, event, duration_ms, partition,
                             number, sent, final, outcome, reason, started_at)
        select nextval('delivery_id'), r.endpoint, id, 0, r.partition, 0,
               false, true, 'cancelled', cancel_reason(r.endpoint), now()
        from unnest(endpoints, partitions, intakes)
          as r(endpoint, partition, intake)
        where r.intake = 'cancelled'
        returning attempt.delivery)
      select least(first, min(delivery)), greatest(last, max(delivery)),
             case when tell
                  then made || array_agg(array[1, delivery, 0, 0, 0, 0]) end
      into first, last, made from refused;
    end if;
  end if;
  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type)
  values (id, tenant, kind, type, key, content_type, headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload,
          nullif(split_part(names, ' ', 2), ''));
  /*citus: perform finish_publishing(); */
  status := 'accepted';
  event := id;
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

-- Lets the queued deliveries of an event that this transaction has just ingested
-- pass their endpoints' backlog: each is due now, in a stream of its own. See
-- core/ordering/immediate.hpp. An endpoint that promises an order is left out.
create or replace function postrider.pass_queue(published uuid) returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
declare
  homes smallint[] := array(select generate_series(0, 255));
  moment timestamptz := clock_timestamp();
  first bigint;
  last bigint;
  keys bigint[];
begin
  select e.first_delivery, e.last_delivery into first, last
  from event as e where e.id = published;
  select array_agg(d.endpoint) into keys from delivery as d
  where d.partition = any(homes) and d.id between first and last
    and (d.event = published) is true;
  select array_agg(e.id), array_agg(e.partition) into keys, homes
  from endpoint as e
  where e.id = any(keys) and e.ordering <> 'strict'
    and not e.commit_order and not e.stream_sequence;
  if keys is not null then
    update delivery as d set state = 'retrying', due_at = moment, stream = -d.id
    where d.partition = any(homes) and d.id between first and last
      and (d.event = published and d.endpoint = any(keys)
           and d.state = 'queued') is true;
  end if;
end $$;

-- `ingest_scheduled` for a batch in which some event passes the queue or has
-- `endpoint_ids`: ids or uids, separated by commas. If one of those is unknown,
-- the status is `unknown_endpoint` and `deliveries` is its place, from 1.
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
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  too_early boolean := older_node('directed_events') is not null;
  chosen bigint[];
  unknown int[];
begin
  for i in 1 .. cardinality(types) loop
    if too_early and (endpoint_ids[i] is not null or immediates[i]) then
      tenants[i] := ''; -- which `ingest_scheduled` reports as `older_node`
    elsif endpoint_ids[i] is not null then
      chosen := array(select endpoint_key(tenants[i], name)
                      from unnest(string_to_array(endpoint_ids[i], ',')) as name);
      unknown[i] := array_position(chosen, null);
      -- `ingest` rejects an empty list, unless the event is a duplicate.
      types[i] := types[i] || '  @' || array(
        select distinct k from unnest(chosen) as k
        where unknown[i] is null order by k)::text;
    end if;
  end loop;
  for ordinal, status, event, deliveries in
    select i.ordinal, i.status, i.event, i.deliveries
    from ingest_scheduled(tenants, types, kinds, payloads, keys, fingerprints,
                          content_types, headers, ordering_keys, correlation_ids,
                          producers, schema_versions, traceparents, occurred_ats,
                          deliver_ats, expires_ats) as i
  loop
    if status = 'not_one_receiver' and unknown[ordinal] is not null then
      status := 'unknown_endpoint';
      deliveries := unknown[ordinal];
    elsif status = 'accepted' and immediates[ordinal] then
      perform pass_queue(event);
    end if;
    return next;
  end loop;
end $$;

-- `publish` for chosen endpoints of the tenant. See publish.sql for the settings
-- and `collate`.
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
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
#variable_conflict use_variable
declare
  bytes bytea := payload_bytes(payload);
  names text[] collate "C" := array(
    select distinct btrim(name, E' \t\r\n') collate "C"
    from unnest(endpoint_ids) as name order by 1);
  list text := array_to_string(names, ',');
  stored jsonb;
  status text;
begin
  perform check_event('' collate "default", tenant, type, bytes, key, kind,
                      ordering_key, content_type, correlation_id, producer,
                      schema_version, traceparent);
  if cardinality(names) not between 1 and 100 then
    perform refuse('endpoint_ids', format('has %s elements', cardinality(names)),
                   'pass 1 to 100; postrider.publish reaches all subscribers');
  end if;
  perform refuse('endpoint_ids',
                 quote_nullable(left(name, 64)) || ' is not an id or uid',
                 'pass one ep_ id or uid in each element')
  from unnest(names) as name where (name ~ '^[A-Za-z0-9_.:-]+$') is not true;
  perform check_schema('' collate "default", type, t.validate, t.rules, bytes,
                       content_type)
  from event_type as t where t.name = type collate "C" and t.validate <> 'off';
  if headers is not null then
    stored := checked_headers('', headers);
  end if;
  select i.status, i.event, i.deliveries into status, event, deliveries
  from ingest_directed(
    array[tenant] collate "default", array[type], array[kind], array[bytes],
    array[key],
    array[sha256(fingerprint(type, kind, content_type, ordering_key, stored, bytes)
                 || convert_to(list, 'UTF8'))],
    array[content_type], array[stored], array[ordering_key],
    array[correlation_id], array[producer], array[schema_version],
    array[traceparent], array[occurred_at], null, null, array[list], null) as i;
  duplicate := status = 'duplicate';
  if status = 'unknown_endpoint' then
    raise 'postrider: endpoint_ids: tenant % has no endpoint %',
          quote_literal(tenant), quote_literal(left(names[deliveries], 256))
      using errcode = 'foreign_key_violation',
            hint = 'an endpoint that is being deleted takes no more events';
  elsif status = 'older_node' and tenant <> '' then
    raise 'postrider: publish_to cannot be used until node % has been upgraded '
          'or stopped', quote_literal(older_node('directed_events'))
      using errcode = 'object_not_in_prerequisite_state';
  elsif status not in ('accepted', 'duplicate') then
    perform raise_refusal('', case tenant when '' then 'unknown_tenant'
                                   else status end, tenant, type, key, deliveries);
  end if;
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

-- Of up to `most` endpoints that wait for their deletion, those with nothing left
-- to deliver. A transaction that was open at the request may still commit a
-- delivery, and is waited for up to an hour.
create or replace function postrider.drained_endpoints(most int)
returns setof bigint
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  key bigint;
  -- At random, so that endpoints with a long backlog do not crowd out others.
  keys bigint[] := array(
    select e.id from endpoint as e
    where e.draining_since < now() - interval '1 s' and e.deleted_at is null
      and (e.draining_since < now() - interval '1 h'
           or age(e.draining_xid) > (
             select coalesce(max(age(a.backend_xid)), -1)
             from pg_stat_activity as a where a.datname = current_database()))
    order by random() limit most);
begin
  -- Deliveries move from the schedule to the queue, so it is read first.
  foreach key in array keys loop
    continue when exists (select from scheduled_delivery where endpoint = key);
    /*citus: perform await_commits(); */
    continue when exists (select from open_deliveries(key, 0, 1));
    return next key;
  end loop;
end $$;

revoke execute on all functions in schema postrider from public;

do $$
begin
  if to_regrole('postrider_producer') is not null then
    grant execute on function postrider.publish_to to postrider_producer;
  end if;
end $$;
