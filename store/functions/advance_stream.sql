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
