-- Events with `deliver_at` and `expires_at`.

alter table postrider.event
  add column deliver_at timestamptz,
  add column expires_at timestamptz;

-- Deliveries that are not due yet. The engine's reads never touch this table.
-- `id` and `partition` make up the public id.
create table postrider.scheduled_delivery (
  id        bigint primary key check (id between 1 and 281474976710655),
  endpoint  bigint not null,
  due_at    timestamptz not null check (isfinite(due_at)),
  event     uuid not null,
  partition smallint not null check (partition between 0 and 255)
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 2000);
create index scheduled_delivery_due
  on postrider.scheduled_delivery (due_at, id);
-- On `id + 0` for the same reason as delivery_endpoint.
create index scheduled_delivery_endpoint
  on postrider.scheduled_delivery (endpoint, (id + 0));

-- A scheduled delivery gets a new id when it joins the queue. `scheduled_as` is
-- its first id times 256 plus its first partition, which keep its public id the
-- same. `expires` is true if its event's `expires_at` limits the deadline.
alter table postrider.delivery
  add column scheduled_as bigint,
  add column scheduled_for timestamptz,
  add column expires boolean;

-- Like a replay, it then lies outside its event's range of ids. These columns
-- map its public id to its row and attempts, and are null for a replay.
alter table postrider.replayed
  add column partition smallint,
  add column scheduled_as bigint;

-- The rules of core/schedule.hpp.
create or replace function postrider.check_schedule(
  label text, deliver_at timestamptz, expires_at timestamptz) returns void
language plpgsql stable
set search_path = postrider, pg_temp as $$
declare
  horizon constant timestamptz := now() + interval '17520 h';
  advice constant text := 'give a finite time at most 730 days from now, or null';
begin
  if not isfinite(deliver_at) or deliver_at > horizon then
    perform refuse(label || 'deliver_at', 'is out of range', advice);
  elsif not isfinite(expires_at) or expires_at > horizon then
    perform refuse(label || 'expires_at', 'is out of range', advice);
  elsif expires_at <= deliver_at then
    perform refuse(label || 'expires_at', 'is not after deliver_at',
                   'the event could never be sent');
  end if;
end $$;

-- The name of a running node whose release predates scheduling, or null. It
-- would send another webhook-id, and drop payloads that are not due yet.
create or replace function postrider.node_without_scheduling() returns text
language sql stable as $$
  select name from postrider.node
  where migrations < 67 and -postrider.ms_until(heartbeat_at) < lease_ms
  limit 1
$$;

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
                         (select e.expires_at from event as e where e.id = d.event))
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
    select q.*, (select e.deliver_at from event as e where e.id = q.event)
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
    select r.*, (select e.deliver_at from event as e where e.id = r.event)
    from refused as r;
    delete from uncounted_outcome as u
    where u.at = now() and (u.event in (select unnest(later))) is true;
  end if;
end $$;

-- Checks and applies the times of a `publish` or `publish_batch` call. `events`
-- has an element for each event, which is null for a duplicate.
create or replace function postrider.schedule_published(
  events uuid[], deliver_ats timestamptz[], expires_ats timestamptz[])
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  n int := cardinality(events);
  older text;
begin
  if n <> cardinality(deliver_ats) or n <> cardinality(expires_ats) then
    perform refuse('arrays', 'of different lengths',
                   format('give %s elements in each, or null', n));
  end if;
  deliver_ats := one_based('deliver_ats', deliver_ats);
  expires_ats := one_based('expires_ats', expires_ats);
  perform check_schedule(
            case when n > 1 then format('event %s: ', place) else '' end,
            deliver_at, expires_at)
  from unnest(deliver_ats, expires_ats) with ordinality
         as given(deliver_at, expires_at, place)
  where num_nonnulls(deliver_at, expires_at) > 0;
  if not found then
    return;
  end if;
  older := node_without_scheduling();
  if older is not null then
    raise 'postrider: deliver_at and expires_at cannot be used until node % has '
          'been upgraded or stopped', quote_literal(older)
      using errcode = 'object_not_in_prerequisite_state';
  end if;
  perform apply_schedule(events, deliver_ats, expires_ats);
end $$;

-- `ingest` for a batch in which some event has `deliver_at` or `expires_at`.
-- While a node of an earlier release runs, those get the status `older_node`.
-- `made` is null: the reader finds the deliveries in the queue.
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
  accepted uuid[] := array_fill(null::uuid, array[cardinality(types)]);
begin
  if node_without_scheduling() is not null then
    for i in 1 .. cardinality(types) loop
      if num_nonnulls(deliver_ats[i], expires_ats[i]) > 0 then
        tenants[i] := ''; -- no tenant has this id, so nothing is stored
      end if;
    end loop;
  end if;
  for ordinal, status, event, deliveries in
    select i.ordinal, i.status, i.event, i.deliveries
    from ingest(tenants, types, kinds, payloads, keys, fingerprints,
                content_types, headers, ordering_keys, correlation_ids,
                producers, schema_versions, traceparents, occurred_ats) as i
  loop
    if tenants[ordinal] = '' then
      status := 'older_node';
    elsif status = 'accepted' then
      accepted[ordinal] := event;
    end if;
    return next;
  end loop;
  perform apply_schedule(accepted, deliver_ats, expires_ats);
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
    left join event as v on v.id = t.event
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
    select partition, id from delivery
    where expires and deadline <= now() order by deadline limit chunk
  ), idle as materialized (
    select d.partition, d.id
    from overdue as o
    join delivery as d on d.partition = any(array[o.partition]) and d.id = o.id
    left join endpoint_health as h on h.endpoint = d.endpoint
    where d.deadline <= now() - interval '90 s'
       or d.state = 'retrying' and d.due_at > now()
       or d.state = 'held' and not h.releasing and not h.resuming
          and (h.paused or h.trial_at is null or h.trial_at > now())
    for update of d skip locked
  ), gone as (
    delete from delivery as d using idle as i
    where d.partition = any(array[i.partition]) and d.id = i.id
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
  saved := array(select e from event as e where e.id = any(kept));
  execute format('truncate %I', child);
  insert into event select * from unnest(saved);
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
    if (select max(w.id) - min(w.id) >= one.held_max
        from ((select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
               order by (d.id + 0) limit 1)
              union all
              (select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
               order by (d.id + 0) desc limit 1)) as w) then
      select d.id into surplus from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
      order by (d.id + 0) desc offset one.held_max limit 1;
    end if;
    with oldest as (
      select d.partition, d.id, d.attempts, d.deadline <= now() as expired
      from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
      order by (d.id + 0) limit chunk
    ), chosen as (
      -- What somebody has locked is being settled.
      select d.partition, d.id, o.expired
      from oldest as o
      join delivery as d on d.partition = o.partition and d.id = o.id
      where (o.expired or o.id <= surplus) and d.due_at = 'infinity'
        and (not one.spares_oldest
             or o.id not in (select min(id) from oldest group by attempts = 0))
      for update of d skip locked
    ), gone as (
      delete from delivery as d using chosen as c
      where d.partition = c.partition and d.id = c.id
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

-- The overloads below add `deliver_at` and `expires_at`. Their `type` is of a
-- domain, which makes each a worse match than its counterpart above, so a call
-- without those arguments is never ambiguous. Likewise, the last one's `tenant`
-- makes it a worse match than the first.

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
  from publish(tenant, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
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
  from publish(tenant, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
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
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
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
  from publish(tenant::text, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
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
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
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
  from publish(tenant::text, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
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
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers::jsonb, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

-- Takes an untyped `payloads` as an unparsed array literal. A `text[]` overload
-- could not: PostgreSQL has no preference between two array types. This overload
-- and the next also take the calls that have `deliver_ats` or `expires_ats`.
create or replace function postrider.publish_batch(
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
declare
  events uuid[] := '{}';
begin
  for ordinal, event, duplicate, deliveries in
    select * from publish_batch(
      tenants, types, payload_array(payloads), keys, kinds, ordering_keys,
      headers, content_types, correlation_ids, producers, schema_versions,
      traceparents, occurred_ats)
  loop
    events := events || case when not duplicate then event end;
    return next;
  end loop;
  perform schedule_published(events, deliver_ats, expires_ats);
end $$;

-- Takes every other combination of types; see create_casts.sql.
create or replace function postrider.publish_batch(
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
declare
  events uuid[] := '{}';
begin
  for ordinal, event, duplicate, deliveries in
    select * from publish_batch(
      tenants::text[], types, payload_array(payloads), keys::text[], kinds,
      ordering_keys::text[], headers::jsonb[], content_types,
      correlation_ids::text[], producers, schema_versions::text[], traceparents,
      occurred_ats)
  loop
    events := events || case when not duplicate then event end;
    return next;
  end loop;
  perform schedule_published(events, deliver_ats, expires_ats);
end $$;

create or replace view postrider.delivery_status as
select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
       greatest(s.number + s.sent::int - case when s.number <= 0 then 0 else (
         select count(*)::int from postrider.attempt as u
         where u.delivery = s.delivery and u.number < s.number and not u.sent
           and u.final and u.outcome <> 'succeeded') end, 0) as attempts,
       s.due_at, s.ended_at,
       (select 'dlv_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from bitcat(b'00' || coalesce(s.scheduled_as / 256, s.delivery)::bit(48)
                      || coalesce(s.scheduled_as % 256, s.partition)::bit(16),
                    ('x' || right(replace(s.event::text, '-', ''), 16))::bit(64))
               as bits,
             generate_series(1, 126, 5) as i) as delivery_id,
       (select 'ep_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from postrider.endpoint as e,
             bitcat(b'00', ('x' || replace(e.public_id::text, '-', ''))::bit(128))
               as bits,
             generate_series(1, 126, 5) as i
        where e.id = s.endpoint) as endpoint_id
from (
  select d.id as delivery, d.event, d.endpoint, d.partition,
         case when d.state = 'retrying' and d.attempts = 0
                   and d.blocked_at is not null
              then 'queued' else d.state end as state,
         null::text collate "C" as reason, d.attempts as number, false as sent,
         case when d.blocked_at is null or d.state = 'held'
              then d.due_at end as due_at,
         null::timestamptz as ended_at, d.scheduled_as
  from postrider.delivery as d
  union all
  select w.id, w.event, w.endpoint, w.partition, 'scheduled', null, 0::smallint,
         false, w.due_at, null, null
  from postrider.scheduled_delivery as w
  union all
  select a.delivery, a.event, a.endpoint, a.partition, a.outcome, a.reason,
         a.number, a.sent, null, a.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = a.event and r.endpoint = a.endpoint
            and r.delivery = a.delivery)
  from (select distinct on (delivery) * from postrider.attempt
        where final order by delivery, number desc, at desc) as a
  where not exists (select from postrider.delivery as d
                    where d.partition = a.partition and d.id = a.delivery)) as s,
  (values ('0123456789abcdefghjkmnpqrstvwxyz')) as base32(alphabet);

revoke execute on all functions in schema postrider from public;

-- A role that could execute one overload can execute all of the same name.
do $$
declare
  command text;
begin
  for command in
    select distinct format(
      'grant execute on function %s to %s %s', overload.oid::regprocedure,
      acl.grantee::regrole,
      case when acl.is_grantable then 'with grant option' end)
    from pg_proc as granted
    join pg_proc as overload using (pronamespace, proname)
    cross join aclexplode(granted.proacl) as acl
    where pronamespace = 'postrider'::regnamespace
      and proname in ('publish', 'publish_batch')
      and acl.grantee not in (0, overload.proowner)
  loop
    execute command;
  end loop;
end $$;

-- The two converting overloads of publish_batch now have longer signatures. One
-- that a view or function depends on is renamed instead, which keeps it working.
do $$
declare
  former regprocedure;
begin
  for former in
    select oid from pg_proc
    where pronamespace = 'postrider'::regnamespace and proname = 'publish_batch'
      and pronargs = 13 and proargtypes[2] <> 'bytea[]'::regtype
  loop
    begin
      execute format('drop function %s', former);
    exception when dependent_objects_still_exist then
      execute format('alter function %s rename to publish_batch_unscheduled',
                     former);
    end;
  end loop;
end $$;
