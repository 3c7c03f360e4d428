-- The stream of an event at an endpoint whose ordering_key is `source`. Events
-- without the key share stream 0. No payload can make this fail.
create or replace function postrider.stream_of(
  source text, ordering_key text, headers jsonb, payload bytea) returns bigint
language plpgsql immutable as $$
declare
  key text;
  path text[];
  body text;
begin
  if source = 'event' then
    key := ordering_key;
  elsif starts_with(source, 'header:') and jsonb_typeof(headers) = 'array' then
    select h ->> 'value' into key from jsonb_array_elements(headers) as h
    where lower(h ->> 'name') = lower(substr(source, 8)) limit 1;
  elsif starts_with(source, 'json:/') then
    path := array(
      select replace(replace(step, '~1', '/'), '~0', '~')
      from regexp_split_to_table(substr(source, 7), '/') as step);
    begin
      body := ltrim(convert_from(payload, 'UTF8'), convert_from('\xefbbbf', 'UTF8'));
      key := body::json #>> path;
    exception when others then
      begin
        -- PostgreSQL rejects \u0000 and lone surrogates anywhere in the text.
        key := regexp_replace(body, '\\u(0000|d[89a-f][0-9a-f]{2})', '\\ufffd',
                              'gi')::json #>> path;
      exception when others then
        key := null;
      end;
    end;
  end if;
  return coalesce(hashtextextended(nullif(key, ''), 0), 0);
end $$;

-- The endpoints whose failed deliveries block those of this endpoint: the strict
-- members of its order group, and itself.
create or replace function postrider.strict_members(endpoint bigint)
returns table (member bigint)
language sql stable rows 2 as $$
  select $1
  union all
  select m.id
  from postrider.endpoint as e
  cross join lateral (
    select * from postrider.endpoint as m
    where m.group_id = e.group_id and m.deleted_at is null offset 0) as m
  where e.id = $1 and e.group_id is not null and m.id <> $1
    and m.ordering = 'strict' and e.ordering = 'strict'
$$;

-- The first `most` retrying, held or blocked deliveries of an endpoint's stream.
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
      and postrider.stream_position(d.stream_order, d.id) < place
      and d.due_at is not null and d.overtaken is null
    order by postrider.stream_position(d.stream_order, d.id) desc limit 1;
    exit when found;
  end loop;
  return blocker;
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

-- Makes the first blocked delivery of each stream due, or of one stream, so that
-- the partition's owner examines the stream again. Without `stream` it announces
-- a change of the settings, and waits for the outcomes that used the old ones.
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

-- With 7305453, the advisory lock on the ordering settings of an endpoint and
-- its order group. There are few, so that no transaction fills the lock table.
create or replace function postrider.ordering_lock_key(endpoint bigint)
returns int
language sql stable as $$
  select (coalesce(e.group_id, e.id) % 256)::int
  from postrider.endpoint as e where e.id = $1
$$;
