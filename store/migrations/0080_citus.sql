create or replace function postrider.event_by_id(id uuid)
returns setof postrider.event
language sql stable rows 1 as $$
  select * from postrider.event as e where e.id = $1
$$;

-- `event_by_id` without the payload, which Citus would fetch even if unused.
create or replace function postrider.event_summary(event uuid)
returns table (id uuid, type text, ordering_key text, size int, deliveries int,
               erased_at timestamptz, deliver_at timestamptz,
               expires_at timestamptz)
language sql stable rows 1 as $$
  select e.id, e.type, e.ordering_key, octet_length(e.payload), e.deliveries,
         e.erased_at, e.deliver_at, e.expires_at
  from postrider.event as e where e.id = $1
$$;

create or replace function postrider.event_by_key(tenant text, key text)
returns table (event uuid, fingerprint bytea)
language sql stable rows 1 as $$
  select k.event, k.fingerprint from postrider.event_key as k
  where k.tenant = $1 collate "C" and k.key = $2 collate "C"
$$;

create or replace function postrider.delivery_by_id(home smallint, id bigint)
returns setof postrider.delivery
language sql stable rows 1 as $$
  select * from postrider.delivery as d where d.partition = $1 and d.id = $2
$$;

-- An endpoint's first `most` open deliveries from the id `first` on.
create or replace function postrider.open_deliveries(
  endpoint bigint, first bigint, most int) returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 >= $2
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $3
$$;

-- An endpoint's first `most` held deliveries.
create or replace function postrider.held_deliveries(endpoint bigint, most int)
returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.due_at = 'infinity'
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $2
$$;

-- An endpoint's first `most` retries that are due after a time.
create or replace function postrider.retrying_deliveries(
  endpoint bigint, after timestamptz, most int) returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint + 0 = $1 and d.state = 'retrying' and d.due_at > $2
    /*citus: and d.partition = any(homes) */
  order by d.due_at limit $3
$$;

-- The first `most` retrying, held or blocked deliveries of an endpoint's stream.
create or replace function postrider.stream_blockers(
  endpoint bigint, stream bigint, most int)
returns table (home smallint, id bigint, event uuid, state text,
               scheduled_as bigint, due_at timestamptz, blocked_at timestamptz,
               place bigint)
language sql stable as $$
  select d.partition, d.id, d.event, d.state, d.scheduled_as, d.due_at,
         d.blocked_at, coalesce(d.stream_order, d.id * 16384)
  from postrider.delivery as d
  where -d.endpoint = -$1 and d.stream = $2
    and d.due_at is not null and d.overtaken is null
    /*citus: and d.partition = any(homes) */
  order by 8 limit $3
$$;

-- An event's open and ended deliveries to one endpoint, with ids from `first` to
-- `last`. One that was retried through the API can appear more than once.
create or replace function postrider.event_deliveries(
  endpoint bigint, event uuid, first bigint, last bigint) returns setof bigint
language sql stable rows 1 as $$
  select d.delivery from postrider.attempt as d
  where d.endpoint = $1 and d.final and d.delivery between $3 and $4
    and d.event = $2
    /*citus: and d.partition = any(homes) */
  union all
  select d.deliveries[array_position(d.events, $2)] from postrider.success as d
  where d.endpoint = $1 and d.block between $3 >> 12 and $4 >> 12
    and $2 = any(d.events)
    /*citus: and d.partition = any(homes) */
  union all
  select d.id from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 between $3 and $4 and d.event = $2
    /*citus: and d.partition = any(homes) */
$$;

create or replace function postrider.filter_cost_of(endpoint bigint)
returns setof jsonb
language sql stable rows 1 as $$
  select e.filter_cost from postrider.endpoint as e where e.id = $1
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
        left join lateral routes_of(tenants[o] collate "C",
                                    types[o] collate "C") as r on true
        where leaders[o] = o
          and (r.endpoint is not null
               or not exists (select from tenant as t
                              where t.id = tenants[o] collate "C" offset 0))
        order by o, r.endpoint) as route;
end $$;

-- Decides what the blocked deliveries of one strict stream wait for, after an
-- outcome in it. They are released if nothing open precedes them, or if the gap
-- timeout has passed and no predecessor is due within one more request timeout.
-- Otherwise the first becomes due at the end of the gap timeout, unless the
-- predecessor's next outcome comes first. Returns whether one was overtaken.
--
-- `ended` deliveries of the stream have just ended; the more there are, the more
-- are released at once. The gap timeout starts no earlier than `outage_end`.
create or replace function postrider.advance_stream(
  endpoint bigint, stream bigint, ended int, outage_end timestamptz,
  timeout interval) returns boolean
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_variable
declare
  moment timestamptz := clock_timestamp();
  batch int := least(8 + 8 * ended, 1024);
  one record;
  failed_partitions smallint[] := '{}';
  failed_ids bigint[] := '{}';
  next_retry timestamptz;
  gap interval;
  gap_end timestamptz;
  is_moving boolean := false;
  overtook boolean := false;
  released int := 0;
begin
  -- What was blocked before the endpoint's ordering changed waits for nothing.
  if (select e.ordering <> 'strict' from endpoint as e where e.id = endpoint) then
    update delivery as d
    set due_at = w.due_at
    from (select d.partition, d.id,
                 moment - (1024 - row_number() over (order by d.id))
                          * interval '1 us' as due_at
          from (select * from delivery as d
                where -d.endpoint = -endpoint and d.stream = stream
                  and d.due_at is not null and d.overtaken is null
                  and d.blocked_at is not null and d.state = 'retrying'
                  and d.due_at > moment
                order by coalesce(d.stream_order, d.id * 16384)
                limit batch) as d) as w
    where d.partition = any(array[w.partition]) and d.id = w.id
      and d.state = 'retrying';
    return false;
  end if;

  for one in
    select d.home as partition, m.member as endpoint, d.id, d.due_at,
           d.blocked_at
    from strict_members(endpoint) as m,
         stream_blockers(m.member, stream, batch) as d
    order by d.place limit batch
  loop
    if one.due_at <= moment or one.due_at = 'infinity' then
      -- Due, in flight or held. Its outcome calls this function again.
      exit when ended = 0 or next_retry is not null;
      is_moving := true;
      continue;
    elsif one.blocked_at is null then
      exit when is_moving;
      failed_partitions := failed_partitions || one.partition;
      failed_ids := failed_ids || one.id;
      next_retry := least(next_retry, one.due_at);
      continue;
    end if;

    if next_retry is not null then
      select e.gap_timeout_ms * interval '1 ms'
      into gap from endpoint as e where e.id = one.endpoint;
      gap_end := greatest(one.blocked_at, outage_end) + gap;
      exit when gap = '0' or next_retry <= greatest(gap_end, moment) + timeout;
      if gap_end > moment then
        update delivery as d set due_at = gap_end
        where d.partition = one.partition and d.id = one.id
          and d.due_at <> gap_end and d.due_at < 'infinity';
        exit;
      end if;
      update delivery as d set overtaken = true
      where d.partition = any(failed_partitions) and d.id = any(failed_ids);
      overtook := true;
      next_retry := null;
    end if;
    -- Due rows are read in the order of due_at.
    released := released + 1;
    update delivery as d
    set due_at = moment - (1024 - released) * interval '1 us'
    where d.partition = one.partition and d.id = one.id
      and d.due_at < 'infinity';
    is_moving := true;
  end loop;
  -- A failed batch can be longer than what was read: look past it.
  if cardinality(failed_ids) = batch and batch < 1024 then
    return advance_stream(endpoint, stream, batch, outage_end, timeout);
  end if;
  return overtook;
end $$;

-- Gives their times to events that this transaction has just ingested; null
-- elements of `events` are skipped. Deliveries that are not due move to
-- `scheduled_delivery`, so no reader ever sees them in the queue. That includes
-- those that were cancelled at once: their endpoint may recover in time.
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
                         /*plain*/
                         (select e.expires_at from event as e where e.id = d.event)
                         /*end*/
                         /*citus: expires_ats[array_position(events, d.event)] */)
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
    select q.*,
           /*plain*/ (select e.deliver_at from event as e where e.id = q.event) /*end*/
           /*citus: deliver_ats[array_position(events, q.event)] */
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
    select r.*,
           /*plain*/ (select e.deliver_at from event as e where e.id = r.event) /*end*/
           /*citus: deliver_ats[array_position(events, r.event)] */
    from refused as r;
    delete from uncounted_outcome as u
    where u.at = now() and (u.event in (select unnest(later))) is true;
  end if;
end $$;

-- Blocks the held deliveries that follow a blocked one, so that the search for
-- a circuit breaker probe does not try them one by one.
create or replace function postrider.block_held(
  endpoint bigint, stream bigint, place bigint) returns int
language sql
set enable_seqscan = off
set enable_bitmapscan = off as $$
  with followers as materialized (
    select d.partition, d.id, coalesce(d.blocked_at, now()) as blocked_at,
           coalesce(d.blocked_at, now()) + interval '43800000 h' as due_at
    from postrider.delivery as d
    where -d.endpoint = -$1 and d.stream = $2
      and coalesce(d.stream_order, d.id * 16384) > $3
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) limit 1000
    /*plain*/ for no key update skip locked /*end*/
  ), blocked as (
    update postrider.delivery as d
    set state = 'retrying', blocked_at = f.blocked_at, due_at = f.due_at
    from followers as f
    where d.partition = any(array[f.partition]) and d.id = f.id
      and d.state = 'held'
    returning 1)
  select count(*)::int from blocked
$$;

-- A retrying, held or blocked delivery before `place` in a strict stream. The
-- endpoint's own are tried first, which saves looking up its group.
create or replace function postrider.blocker_of(
  endpoint bigint, stream bigint, place bigint) returns bigint
language plpgsql stable as $$
#variable_conflict use_variable
declare
  member bigint;
  blocker bigint;
begin
  for member in
    select m.member
    from /*citus: postrider.coordinator, */ postrider.strict_members(endpoint) as m
  loop
    select d.id into blocker from postrider.delivery as d
    where -d.endpoint = -member and d.stream = stream
      and coalesce(d.stream_order, d.id * 16384) < place
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) desc limit 1;
    exit when found;
  end loop;
  return blocker;
end $$;

-- Ends deliveries that are past their event's `expires_at`, looking at no more
-- than `chunk`, and returns how many. One that a node may be sending is left
-- until any request must have ended; a node never starts one that has expired.
create or replace function postrider.expire_deliveries(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  ids bigint[];
  names text[];
  endpoints bigint[];
  events uuid[];
  streams bigint[];
begin
  with overdue as materialized (
    select partition, id /*citus: , endpoint, deadline, state, due_at */
    from delivery
    where expires and deadline <= now() order by deadline limit chunk
  ), idle as materialized (
    select d.partition, d.id, d.due_at
    from /*citus: overdue as d */ /*plain*/ overdue as o
    join delivery as d on d.partition = any(array[o.partition]) and d.id = o.id
    /*end*/
    left join endpoint_health as h on h.endpoint = d.endpoint
    where d.deadline <= now() - interval '90 s'
       or d.state = 'retrying' and d.due_at > now()
       or d.state = 'held' and not h.releasing and not h.resuming
          and (h.paused or h.trial_at is null or h.trial_at > now())
    /*plain*/ for update of d skip locked /*end*/
  ), gone as (
    delete from delivery as d using idle as i
    where d.partition = any(array[i.partition]) and d.id = i.id
      and d.due_at is not distinct from i.due_at
    returning d.*
  ), noted as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at,
                         sequence)
    select id, endpoint, event, 0, partition, attempts, false, true, 'failed',
           'expired', now(), sequence
    from gone
  )
  select array_agg(id),
         array_agg(delivery_public_id(coalesce(scheduled_as / 256, id),
                                      coalesce(scheduled_as % 256, partition)::int,
                                      event)),
         array_agg(endpoint), array_agg(event), array_agg(stream)
  into ids, names, endpoints, events, streams from gone;
  if ids is null then
    return 0;
  end if;

  -- Other deliveries may be blocked behind these.
  perform wake_streams(w.endpoint, w.stream)
  from (select distinct * from unnest(endpoints, streams) as u(endpoint, stream)) as w
  join endpoint as e on e.id = w.endpoint and e.ordering = 'strict';
  perform tell_exhausted(ids, names, endpoints, events,
                         array_fill('expired'::text, array[cardinality(ids)]));
  return cardinality(ids);
end $$;

-- The endpoints whose filters do not match an event. A null predicate matches.
create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea) returns bigint[]
language plpgsql stable as $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.filter_variables(type, headers);
  predicate jsonpath;
  matches boolean;
  i int := 0;
  rejected bigint[] := '{}';
begin
  -- Too few values to reach the limit of filter_matches.
  if octet_length(payload) <= 12288 then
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
                    'endpoint''s filter, and is not delivered to it', type;
    end if;
    if matches is not true then
      rejected := array_append(rejected, endpoints[i]);
    end if;
  end loop;
  return rejected;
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
                                        payloads[i]) end;
    end if;
    counts[i] := hi - lo + 1 - cardinality(skipped);
    if kinds[i] = 'command' and counts[i] <> 1 then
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
    first_delivery, last_delivery, deliveries, payload)
  select ids[o], tenant, coalesce(kind, 'event'), type, key,
         coalesce(content_type, 'application/json'), headers[o], ordering_key,
         correlation_id, producer, schema_version, traceparent, occurred_ats[o],
         first_deliveries[o], last_deliveries[o], counts[o], payload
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
begin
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
  from (select * from routes_of(tenant, type) order by endpoint) as r;
  deliveries := coalesce(cardinality(endpoints), 0);
  if filtered then
    foreach skipped in array filtered_out(endpoints, predicates, type, headers,
                                          payload) loop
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
    first_delivery, last_delivery, deliveries, payload)
  values (id, tenant, kind, type, key, content_type, headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload);
  /*citus: perform finish_publishing(); */
  status := 'accepted';
  event := id;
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
      select array_agg(status order by ordinal),
             array_agg(event order by ordinal),
             array_agg(deliveries order by ordinal), max(made)
      into statuses, ids, counts, told
      from ingest(tenants[:n], types[:n], kinds, payloads, keys, fingerprints,
                  content_types, headers, ordering_keys, correlation_ids,
                  producers, schema_versions, traceparents, occurred_ats, tell);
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

create or replace function postrider.make_partition(parent text, day date)
returns boolean
language plpgsql set search_path = postrider, pg_temp as $$
declare
  child text := partition_name(parent, day);
  here constant regnamespace := 'postrider';
  start timestamptz := day::timestamp at time zone 'UTC';
  stop timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
  if parent not in ('event', 'attempt', 'success') then
    raise '% has no time partitions', parent
      using errcode = 'invalid_parameter_value';
  end if;
  /*citus: if not citus_is_coordinator() then
    return (select success and result = 't' from run_command_on_coordinator(
              format('select postrider.make_partition(%L, %L)', parent, day)));
  end if; */
  -- Two makers of one day take turns; the second finds it.
  perform pg_advisory_xact_lock(7305452003);
  if exists (select from pg_class
             where relname = child and relnamespace = here) then
    return false;
  end if;
  -- Nothing is ever updated or deleted here and the whole is dropped before
  -- its ids grow old, so vacuuming after inserts would be wasted reading.
  execute format(
    'create table %I (like %I including all) with (
       autovacuum_vacuum_insert_threshold = -1,
       toast.autovacuum_vacuum_insert_threshold = -1)', child, parent);
  if parent = 'success' then
    -- Statistics on array elements are slow to gather, and no query needs them.
    execute format('alter table %I alter deliveries set statistics 0,
                    alter events set statistics 0,
                    alter durations_ms set statistics 0,
                    alter started_ms_ago set statistics 0', child);
  end if;
  if parent = 'event' then
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, uuid_at(start), uuid_at(stop));
  else
    -- Attempts have no primary key, and a partition does not inherit this.
    execute format('alter table %I replica identity full', child);
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, start, stop);
  end if;
  if parent = 'attempt' then
    perform make_partition('success', day);
  end if;
  return true;
exception
  -- Made by another while our snapshot is older (repeatable read).
  when duplicate_table then return false;
end $$;

-- Gives each delivery that has none the next number of its stream, in the order
-- of ids, and returns the numbers of all. A delivery that committed late is
-- placed after those that are numbered already.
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
begin
  -- Locks the counters, in case a former owner of the partition is here too.
  insert into stream_counter as c (scope, stream, sequence, stream_order)
  select distinct scope, stream, 0, 0
  from unnest(scopes, streams) as w(scope, stream) order by scope, stream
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
             c.sequence + row_number() over line as sequence,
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
      set sequence = n.sequence, stream_order = n.place
      from (select scope, stream, max(sequence) as sequence, max(place) as place
            from numbered group by scope, stream) as n
      where c.scope = any(array[n.scope]) and c.stream = n.stream
    )
    select id, sequence, place from numbered
    union all
    select id, sequence, coalesce(stream_order, 0) from asked
    where sequence is not null;
end $$;

-- Moves up to `chunk` due deliveries to the queue, by due time and then in the
-- order of publishing, and returns how many. Each gets a new id, which puts it
-- at the end of its stream, and is routed as a new event's would be. One caller
-- works at a time, so that ids follow due times; the others get 0.
create or replace function postrider.release_scheduled(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  released int;
begin
  if not pg_try_advisory_xact_lock(7305452060) then
    return 0;
  end if;
  -- As in ingest: the transaction's id comes before the deliveries' ids.
  perform pg_current_xact_id();
  with taken as (
    -- A locked row is being cancelled.
    delete from scheduled_delivery as s
    where s.id = any(array(
      select id from scheduled_delivery where due_at <= now()
      order by due_at, id limit chunk for update skip locked))
    returning s.*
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
    left join /*plain*/ event /*end*/
      /*citus: (select * from event
                where id = any(array(select event from taken)) offset 0) */
      as v on v.id = t.event
  ), numbered as materialized (
    select nextval('delivery_id') as new_id, r.*
    from (select * from routed where refusal is null order by due_at, id) as r
  ), queued as (
    insert into delivery (id, endpoint, stream, deadline, event, size, partition,
                          state, due_at, scheduled_as, scheduled_for, expires)
    select new_id, endpoint, stream, deadline, event, size, new_partition,
           intake, case when intake = 'held' then 'infinity'::timestamptz end,
           id * 256 + partition, due_at,
           case when expires_at is not null then true end
    from numbered
  ), noted as (
    insert into replayed (event, endpoint, delivery, partition, scheduled_as)
    select event, endpoint, new_id, new_partition, id * 256 + partition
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

create or replace function postrider.rescue_held() returns int
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off as $$
declare
  found_some int := 0;
  one record;
begin
  for one in
    -- From one endpoint to the next, over however many rows each has.
    with recursive having_held as (
      /*citus: select distinct endpoint from delivery where due_at = 'infinity'
               offset 0 */
      /*plain*/
      (select endpoint from delivery where due_at = 'infinity'
       order by endpoint, (id + 0) limit 1)
      union all
      select (select d.endpoint from delivery as d
              where d.due_at = 'infinity' and d.endpoint > h.endpoint
              order by d.endpoint, (d.id + 0) limit 1)
      from having_held as h where h.endpoint is not null /*end*/)
    select e.id, e.partition
    from having_held as w
    join endpoint as e on e.id = w.endpoint
    left join endpoint_health as h on h.endpoint = e.id
    where (coalesce(h.intake, 'queued') = 'queued'
           or e.deleted_at is not null or h.state = 'disabled')
      and not coalesce(h.releasing, false)
  loop
    insert into endpoint_health as h (endpoint, partition, releasing, revision)
    values (one.id, one.partition, true, nextval('endpoint_health_revision'))
    on conflict (endpoint) do update
      set releasing = true, revision = excluded.revision;
    found_some := found_some + 1;
  end loop;
  return found_some;
end $$;

-- Removes all events of a day but `kept`, and frees their space at once. The
-- kept ones are held in memory meanwhile.
create or replace function postrider.shrink_day(day date, kept uuid[])
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  child text := partition_name('event', day);
  saved event[];
begin
  execute format('lock table %I', child);
  saved := array(select e::event
                 from (select * from event where id = any(kept) offset 0) as e);
  execute format('truncate %I', child);
  insert into event select * from unnest(saved);
end $$;

create or replace function postrider.tell_exhausted(
  deliveries bigint[], names text[], endpoints bigint[], events uuid[],
  reasons text[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  one record;
  told int := 0;
begin
  if not exists (select from subscription where tenant = 'postrider') then
    return 0;
  end if;
  for one in
    select g.*, e.tenant, e.uid, v.type
    from unnest(deliveries, names, endpoints, events, reasons)
           as g(delivery, name, endpoint, event, reason)
    join endpoint as e on e.id = g.endpoint
    left join event_summary(g.event) as v on true
    where e.tenant <> 'postrider'
    limit 1000
  loop
    perform tell_operators(
      'delivery.exhausted',
      jsonb_strip_nulls(jsonb_build_object(
        'delivery', one.name, 'event', one.event, 'type', one.type,
        'tenant', one.tenant, 'uid', one.uid, 'reason', one.reason)));
    told := told + 1;
  end loop;
  return told;
end $$;

create or replace function postrider.tenant_created() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  has_keys boolean := exists (select 1 from event_key where tenant = new.id);
  first_event uuid := (select id from event order by id limit 1);
begin
  if exists (select from audit_log where tenant = new.id)
     or exists (select from endpoint where tenant = new.id)
     or has_keys
     or exists (select from kept_answer where caller = new.id)
     or exists (select from operation where tenant = new.id)
     -- Events can outlive the audit entries that name their tenant.
     or first_event
        < uuid_at((select coalesce(min(at), now()) from audit_log)) then
    perform detach_deleted_tenant(new.id, new.created_at);
  end if;
  return null;
end $$;

create or replace function postrider.trim_held(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off as $$
declare
  one record;
  surplus bigint;
  ended int := 0;
  many int;
  expired_ids bigint[];
  expired_names text[];
  expired_events uuid[];
  /*citus: homes smallint[]; */
begin
  for one in
    -- A due probe may be in flight: the oldest, or the oldest unattempted.
    select h.endpoint, h.held_max,
           coalesce(h.trial_at <= now(), false) as spares_oldest
    from endpoint_health as h
    where h.intake = 'held' or h.state = 'suspended'
    order by h.endpoint
  loop
    -- Ids that lie close together can't be many rows: nothing is counted then.
    surplus := null;
    /*citus: homes := partitions_of(one.endpoint); */
    if (select max(w.id) - min(w.id) >= one.held_max
        from ((select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) limit 1)
              union all
              (select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) desc limit 1)) as w) then
      select d.id into surplus from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) desc offset one.held_max limit 1;
    end if;
    with oldest as (
      select d.partition, d.id, d.attempts, d.deadline <= now() as expired
      from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) limit chunk
    ), chosen as (
      -- What somebody has locked is being settled.
      select d.partition, d.id, o.expired
      from oldest as o
      join delivery as d on d.partition = o.partition and d.id = o.id
      where (o.expired or o.id <= surplus) and d.due_at = 'infinity'
        and (not one.spares_oldest
             or o.id not in (select min(id) from oldest group by attempts = 0))
      /*plain*/ for update of d skip locked /*end*/
    ), gone as (
      delete from delivery as d using chosen as c
      where d.partition = c.partition and d.id = c.id and d.due_at = 'infinity'
      returning d.*, c.expired
    ), noted as (
      insert into attempt (delivery, endpoint, event, duration_ms, partition,
                           number, sent, final, outcome, reason, started_at)
      select id, endpoint, event, 0, partition, attempts, false, true,
             case when expired then 'failed' else 'cancelled' end,
             case when expired then 'expired' else 'evicted' end, now()
      from gone
    )
    select count(*), array_agg(id) filter (where expired),
           array_agg(delivery_public_id(
                       coalesce(scheduled_as / 256, id),
                       coalesce(scheduled_as % 256, partition)::int, event))
             filter (where expired),
           array_agg(event) filter (where expired)
    into many, expired_ids, expired_names, expired_events from gone;
    if expired_ids is not null then
      perform tell_exhausted(
        expired_ids, expired_names,
        array_fill(one.endpoint, array[cardinality(expired_ids)]),
        expired_events,
        array_fill('expired'::text, array[cardinality(expired_ids)]));
    end if;
    ended := ended + many;
  end loop;
  return ended;
end $$;

-- Makes the first blocked delivery of each stream due, or of one stream, so that
-- the partition's owner examines the stream again.
create or replace function postrider.wake_streams(
  endpoint bigint, stream bigint default null) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  member bigint;
  first record;
  next numeric;
  moment timestamptz;
begin
  for member in select * from strict_members(endpoint) loop
    next := coalesce(stream, -9223372036854775808);
    while next <= coalesce(stream, 9223372036854775807) loop
      select d.partition, d.id, d.stream into first from delivery as d
      where -d.endpoint = -member and d.stream >= next::bigint
        and d.stream <= coalesce(stream, 9223372036854775807)
        and d.due_at is not null and d.overtaken is null
        and d.blocked_at is not null and d.state = 'retrying'
        and d.due_at > now()
      order by d.stream, coalesce(d.stream_order, d.id * 16384) limit 1
      /*plain*/ for no key update skip locked /*end*/;
      exit when not found;
      moment := clock_timestamp();
      update delivery as d set due_at = moment
      where d.partition = first.partition and d.id = first.id
        and d.state = 'retrying';
      next := first.stream::numeric + 1;
    end loop;
  end loop;
end $$;

revoke execute on all functions in schema postrider from public;
