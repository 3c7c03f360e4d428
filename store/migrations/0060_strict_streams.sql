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
    set due_at = moment - (1024 - w.rank) * interval '1 us'
    from (select d.partition, d.id, row_number() over (order by d.id) as rank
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
    select d.* from strict_members(endpoint) as m
    cross join lateral (
      select d.partition, d.id, d.endpoint, d.due_at, d.blocked_at,
             coalesce(d.stream_order, d.id * 16384) as place
      from delivery as d
      where -d.endpoint = -m.member and d.stream = stream
        and d.due_at is not null and d.overtaken is null
      order by place limit batch) as d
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
  return overtook;
end $$;

-- Blocks the held deliveries that follow a blocked one, so that the search for
-- a circuit breaker probe does not try them one by one.
create or replace function postrider.block_held(
  endpoint bigint, stream bigint, place bigint) returns int
language sql
set enable_seqscan = off
set enable_bitmapscan = off as $$
  with followers as materialized (
    select d.partition, d.id from postrider.delivery as d
    where -d.endpoint = -$1 and d.stream = $2
      and coalesce(d.stream_order, d.id * 16384) > $3
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) limit 1000
    for no key update skip locked
  ), blocked as (
    update postrider.delivery as d
    set state = 'retrying', blocked_at = coalesce(d.blocked_at, now()),
        due_at = coalesce(d.blocked_at, now()) + interval '43800000 h'
    from followers as f
    where d.partition = any(array[f.partition]) and d.id = f.id
      and d.state = 'held'
    returning 1)
  select count(*)::int from blocked
$$;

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
        for no key update) as d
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

-- A blocked delivery has no due time, and is queued until its first attempt.
create or replace view postrider.delivery_status as
select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
       greatest(s.number + s.sent::int - case when s.number <= 0 then 0 else (
         select count(*)::int from postrider.attempt as u
         where u.delivery = s.delivery and u.number < s.number and not u.sent
           and u.final and u.outcome <> 'succeeded') end, 0) as attempts,
       s.due_at, s.ended_at,
       (select 'dlv_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from bitcat(b'00' || s.delivery::bit(48) || s.partition::int::bit(16),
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
         null::timestamptz as ended_at
  from postrider.delivery as d
  union all
  select a.delivery, a.event, a.endpoint, a.partition, a.outcome, a.reason,
         a.number, a.sent, null, a.at
  from (select distinct on (delivery) * from postrider.attempt
        where final order by delivery, number desc, at desc) as a
  where not exists (select from postrider.delivery as d
                    where d.partition = a.partition and d.id = a.delivery)) as s,
  (values ('0123456789abcdefghjkmnpqrstvwxyz')) as base32(alphabet);

revoke execute on all functions in schema postrider from public;
