-- Not in 0132, because a call that was running then may still have needed it.
drop function postrider.pass_queue;

create or replace function postrider.blocked_due_at(
  blocked_at timestamptz) returns timestamptz
language sql immutable parallel safe as $$
  select timezone('UTC', timezone('UTC', $1) + interval '43800000 h')
$$;

create or replace function postrider.stream_position(
  stream_order bigint, id bigint) returns bigint
language sql immutable parallel safe as $$ select coalesce($1, $2 * 16384) $$;

create or replace function postrider.scheduled_as(
  id bigint, partition bigint) returns bigint
language sql immutable parallel safe as $$ select $1 * 256 + $2 $$;

create or replace function postrider.public_number(
  scheduled_as bigint, id bigint) returns bigint
language sql immutable parallel safe as $$ select coalesce($1 / 256, $2) $$;

create or replace function postrider.public_partition(
  scheduled_as bigint, partition smallint) returns int
language sql immutable parallel safe as $$ select coalesce($1 % 256, $2)::int $$;

create or replace function postrider.with_uncounted_attempts(
  max_attempts smallint, attempts int) returns int
language sql immutable parallel safe as $$ select coalesce($1, 0) - $2 $$;

create or replace function postrider.withdrawn_id(entry bigint) returns bigint
language sql immutable parallel safe as $$ select abs($1) $$;

create or replace function postrider.erasure_entry(id bigint) returns bigint
language sql immutable parallel safe as $$ select -$1 $$;

create or replace function postrider.has_erasure(withdrawn bigint[]) returns boolean
language sql immutable parallel safe as $$ select 0 > any($1) $$;

create or replace function postrider.block_of(id bigint) returns bigint
language sql immutable parallel safe as $$ select $1 >> 12 $$;

create or replace function postrider.stream_blockers(
  endpoint bigint, stream bigint, most int)
returns table (home smallint, id bigint, event uuid, state text,
               scheduled_as bigint, due_at timestamptz, blocked_at timestamptz,
               place bigint)
language sql stable as $$
  select d.partition, d.id, d.event, d.state, d.scheduled_as, d.due_at,
         d.blocked_at, postrider.stream_position(d.stream_order, d.id)
  from postrider.delivery as d
  where -d.endpoint = -$1 and d.stream = $2
    and d.due_at is not null and d.overtaken is null
    /*citus: and d.partition = any(homes) */
  order by 8 limit $3
$$;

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
      and postrider.stream_position(d.stream_order, d.id) < place
      and d.due_at is not null and d.overtaken is null
    order by postrider.stream_position(d.stream_order, d.id) desc limit 1;
    exit when found;
  end loop;
  return blocker;
end $$;

create or replace function postrider.block_held(
  endpoint bigint, stream bigint, place bigint) returns int
language sql
set enable_seqscan = off
set enable_bitmapscan = off as $$
  with followers as materialized (
    select d.partition, d.id, coalesce(d.blocked_at, now()) as blocked_at,
           postrider.blocked_due_at(coalesce(d.blocked_at, now())) as due_at
    from postrider.delivery as d
    where -d.endpoint = -$1 and d.stream = $2
      and postrider.stream_position(d.stream_order, d.id) > $3
      and d.due_at is not null and d.overtaken is null
    order by postrider.stream_position(d.stream_order, d.id) limit 1000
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
  -- A change of the settings that has not committed cannot see what this
  -- transaction has blocked, so the stream is examined again.
  if not pg_try_advisory_xact_lock_shared(7305453, ordering_lock_key(endpoint)) then
    perform wake_streams(endpoint, stream);
    return false;
  end if;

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
                order by stream_position(d.stream_order, d.id)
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
      -- A delivery is overtaken for the whole group, so the longest applies.
      select e.gap_timeout_ms * interval '1 ms' into gap
      from endpoint as e
      where e.id = any(array(select * from strict_members(endpoint)))
      order by e.gap_timeout_ms = 0 desc, e.gap_timeout_ms desc limit 1;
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
  if stream is null then
    perform pg_advisory_xact_lock(7305453, ordering_lock_key(endpoint));
  end if;
  for member in select * from strict_members(endpoint) loop
    next := coalesce(stream, -9223372036854775808);
    while next <= coalesce(stream, 9223372036854775807) loop
      select d.partition, d.id, d.stream into first from delivery as d
      where -d.endpoint = -member and d.stream >= next::bigint
        and d.stream <= coalesce(stream, 9223372036854775807)
        and d.due_at is not null and d.overtaken is null
        and d.blocked_at is not null and d.state = 'retrying'
        and d.due_at > now()
      order by d.stream, stream_position(d.stream_order, d.id) limit 1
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
             greatest(stream_position(null, a.id),
                      c.stream_order + row_number() over line) as place
      from asked as a
      cross join lateral (
        select * from stream_counter as c
        where c.scope = a.scope and c.stream = a.stream offset 0) as c
      where a.sequence is null
      window line as (partition by a.scope, a.stream order by a.id)
    ), stored as (
      update delivery as d
      set sequence = n.sequence,
          stream_order = nullif(n.place, stream_position(null, n.id))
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

create or replace function postrider.release_scheduled(chunk int) returns int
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
  due_ids bigint[];
  due_events uuid[];
begin
  if not pg_try_advisory_xact_lock(7305452060) then
    return 0;
  end if;
  -- As in `ingest_events`: the transaction's id comes before the deliveries' ids.
  perform pg_current_xact_id();
  -- A locked row is being cancelled.
  select array_agg(id), array_agg(event order by event) into due_ids, due_events
  from (select id, event from scheduled_delivery where due_at <= now()
        order by due_at, id limit chunk for update skip locked) as due;
  if due_ids is null then
    return 0;
  end if;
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

create or replace function postrider.end_deliveries(
  partitions smallint[], ids bigint[], reasons text[],
  node uuid default null, screened smallint[] default '{}') returns bigint[]
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_variable
declare
  asked delivery[];
  asked_reasons text[];
  chosen record;
  queued record;
  unscheduled bigint[];
  has_older_node boolean := older_node('owner_endings') is not null;
begin
  if coalesce(cardinality(ids), 0) = 0 then
    return '{}';
  end if;

  /*citus: perform declare_writes(array(
    select s.partition from scheduled_delivery as s where s.id = any(ids))); */
  -- Waits for a release that has taken one, which then wins.
  with gone as (
    delete from scheduled_delivery as s
    using unnest(partitions, ids, reasons) as g(partition, id, reason)
    where s.id = any(array[g.id]) and s.partition = g.partition
    returning s.*, g.reason
  ), noted as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select g.id, g.endpoint, g.event, 0, g.partition, 0, false, true,
           'cancelled', g.reason, now()
    from gone as g
  )
  select array(select g.id from gone as g) into unscheduled;

  -- A locked row has an outcome being recorded. Not waiting avoids deadlocks.
  with found as materialized (
    select d as one, g.reason
    from unnest(partitions, ids, reasons) as g(partition, id, reason)
    join delivery as d on d.partition = any(array[g.partition]) and d.id = g.id
    /*plain*/ for update of d skip locked /*end*/)
  select array_agg(f.one), array_agg(f.reason) into asked, asked_reasons
  from found as f;
  if asked is null then
    return unscheduled;
  end if;

  select array_agg(d.partition) as partitions, array_agg(d.id) as ids,
         array_agg(d.due_at) as due_ats,
         array_agg(asked_reasons[d.ordinality]) as reasons
  into chosen
  from unnest(asked) with ordinality as d
  left join lateral (
    select * from endpoint as e where e.id = d.endpoint offset 0) as e on true
  left join lateral (
    select * from endpoint_health as h where h.endpoint = d.endpoint offset 0)
    as h on true
  -- The lock delays a takeover until this commits.
  cross join lateral (
    select * from partition as p
    where p.id = coalesce(case when d.state = 'held' then e.partition end,
                          d.moved_to, d.partition)
    for key share) as p
  where case asked_reasons[d.ordinality]
          when 'expired' then d.deadline <= now()
          when 'evicted' then d.state = 'held'
          when 'endpoint_disabled' then h.state = 'disabled'
          when 'withdrawn' then node is null or d.id = any(e.withdrawn)
          else true end
    -- The former owner of a moved endpoint may still send. Earlier releases
    -- store that time only as `not_before`.
    and (p.id = coalesce(d.moved_to, d.partition)
         or (coalesce(h.handover_until, h.not_before) > now()) is not true)
    and (p.owner is null or p.expires_at <= now()
         or d.state = 'retrying' and d.blocked_at is null
            and d.due_at > now() + interval '1 s'
         or p.owner = node and p.id = any(screened)
         -- Earlier releases leave held and blocked deliveries to any node.
         or has_older_node and d.due_at > now() + interval '1 s'
            and (d.state = 'retrying'
                 or h.intake <> 'queued' and not h.releasing and not h.resuming
                    and (h.paused or (h.trial_at <= now()) is not true)));
  if chosen.ids is null then
    return unscheduled;
  end if;

  with gone as (
    delete from delivery as d
    using unnest(chosen.partitions, chosen.ids, chosen.due_ats, chosen.reasons)
            as c(partition, id, due_at, reason)
    where d.partition = any(array[c.partition]) and d.id = c.id
      and d.due_at is not distinct from c.due_at
    returning d.*, c.reason
  ), noted as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at,
                         sequence)
    select g.id, g.endpoint, g.event, 0, g.partition, g.attempts, false, true,
           case when g.reason in ('expired', 'unusable') then 'failed'
                else 'cancelled' end,
           g.reason, now(), g.sequence
    from gone as g
  )
  select array_agg(g.id) as ids, array_agg(g.reason) as reasons into queued
  from gone as g;

  -- Other deliveries may be blocked behind these, also after `ordering` changed.
  perform wake_streams(w.endpoint, w.stream)
  from (select distinct d.endpoint, d.stream from unnest(asked) as d
        where d.id in (select unnest(queued.ids))
          and (d.blocked_at is not null
               or (select e.ordering = 'strict' from endpoint as e
                   where e.id = d.endpoint))) as w;

  perform tell_exhausted(
    array_agg(d.id),
    array_agg(delivery_public_id(
      public_number(d.scheduled_as, d.id),
      public_partition(d.scheduled_as, d.partition), d.event)),
    array_agg(d.endpoint), array_agg(d.event), array_agg('expired'::text))
  from unnest(asked) as d
  where d.id in (select g.id from unnest(queued.ids, queued.reasons) as g(id, reason)
                 where g.reason = 'expired')
  having count(*) > 0;

  perform tell_svix_attempts(
    array_agg('exhausted'::text), array_agg(d.id), array_agg(d.endpoint),
    array_agg(d.event), array_agg(d.attempts), '{}')
  from unnest(asked) as d
  where d.id in (select g.id from unnest(queued.ids, queued.reasons) as g(id, reason)
                 where g.reason in ('expired', 'unusable'))
  having count(*) > 0;
  return unscheduled || queued.ids;
end $$;

create or replace function postrider.cancelled_deliveries(
  endpoint bigint, after bigint, most int)
returns table (home smallint, id bigint, reason text)
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_variable
declare
  target record;
  withdrawn_ids bigint[];
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  select e.withdrawn, h.releasing and h.state = 'disabled' as is_cancelling,
         case when e.deleted_at is not null then 'endpoint_deleted'
              when h.state = 'disabled' then 'endpoint_disabled' end as reason
  into target
  from endpoint as e left join endpoint_health as h on h.endpoint = e.id
  where e.id = endpoint;

  if target.reason is null then
    withdrawn_ids := array(select withdrawn_id(unnest(target.withdrawn)));
    return query
      select d.partition, d.id,
             case when erasure_entry(d.id) = any(target.withdrawn)
                  then 'payload_erased' else 'withdrawn' end
      from delivery as d
      where d.endpoint = endpoint and d.id + 0 = any(withdrawn_ids)
        and d.id + 0 > after /*citus: and d.partition = any(homes) */
      order by d.id + 0 limit most;
    return;
  end if;

  return query
    select d.partition, d.id, target.reason from delivery as d
    where d.endpoint = endpoint and d.id + 0 > after
      /*citus: and d.partition = any(homes) */
    order by d.id + 0 limit most;
  if not found and after = 0 and target.is_cancelling then
    -- Endpoints are locked before their health, as in `move_health`.
    perform from endpoint as e where e.id = endpoint for no key update;
    update endpoint_health as h
    set releasing = false, revision = nextval('endpoint_health_revision')
    where h.endpoint = endpoint and h.state = 'disabled' and h.releasing;
  end if;
end $$;

create or replace function postrider.surplus_deliveries(
  partitions smallint[], most int)
returns table (home smallint, id bigint, reason text)
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_column
declare
  one record;
  surplus bigint;
  total int := 0;
  many int;
  /*citus: homes smallint[]; */
begin
  for one in
    select h.endpoint,
           (select h.held_max from endpoint as e
            where e.id = h.endpoint
              and e.retry not like '%attempts=unlimited%') as held_max
    from endpoint_health as h
    where (h.intake = 'held' or h.state = 'suspended')
      and (partitions is null or h.partition = any(partitions))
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
    return query
      select o.partition, o.id,
             case when o.deadline <= now() then 'expired' else 'evicted' end
      from held_deliveries(one.endpoint, most) as o
      where o.deadline <= now() or o.id <= surplus;
    get diagnostics many = row_count;
    total := total + many;
    exit when total >= most;
  end loop;
end $$;

create or replace function postrider.event_deliveries(
  endpoint bigint, event uuid, first bigint, last bigint) returns setof bigint
language sql stable rows 1 as $$
  select d.delivery from postrider.attempt as d
  where d.endpoint = $1 and d.final and d.delivery between $3 and $4
    and d.event = $2
    /*citus: and d.partition = any(homes) */
  union all
  select d.deliveries[array_position(d.events, $2)] from postrider.success as d
  where d.endpoint = $1 and $2 = any(d.events)
    and d.block between postrider.block_of($3) and postrider.block_of($4)
    /*citus: and d.partition = any(homes) */
  union all
  select d.id from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 between $3 and $4 and d.event = $2
    /*citus: and d.partition = any(homes) */
$$;

create or replace function postrider.queue_estimates(
  out open bigint, out due bigint, out held bigint)
language sql as $$
  select greatest(pg_stat_get_live_tuples('postrider.delivery'::regclass), 0),
         greatest(due.reltuples, 0)::int8, greatest(held.reltuples, 0)::int8
  from pg_class as due, pg_class as held
  where due.oid = 'postrider.delivery_due'::regclass
    and held.oid = 'postrider.delivery_held'::regclass
$$;

revoke execute on all functions in schema postrider from public;
