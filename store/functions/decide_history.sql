-- Returns the current history. After a change, first decides whether sequence
-- numbers jump, once every node that ran at the time has joined the new history
-- or must have stopped sending.
create or replace function postrider.decide_history() returns postrider.history
language plpgsql set search_path = postrider, pg_temp as $$
declare
  latest history;
  absent_until timestamptz;
  last_id bigint;
  result text;
  jumped_offset numeric;
begin
  select * into strict latest from history order by number desc limit 1;
  if latest.outcome is not null then
    return latest;
  end if;
  perform pg_advisory_xact_lock(7305452081);
  select * into strict latest from history order by number desc limit 1;
  -- Leases can expire during a failover, so nodes get some time to reconnect.
  select max(greatest(
           w.seen_at + w.lease_ms * interval '1 ms',
           case when not latest.lost
                then latest.noticed_at + w.lease_ms * interval '1 ms' / 4 end))
  into absent_until
  from history_witness as w
  where w.history <> latest.id and w.lease_ms > 0
    and w.seen_at + w.lease_ms * interval '1 ms' > latest.missing_from;
  if latest.outcome is not null or absent_until > clock_timestamp() then
    return latest;
  end if;

  result := case
    when latest.confirmed and not latest.lost and absent_until is null
    then 'intact'
    -- It would not add the offset. It may still be reconnecting.
    when older_nodes('sequence_offsets',
                     case latest.cause when 'declared' then 1 else 10 end) <> '{}'
    then 'older_nodes'
    else 'jumped' end;
  last_id := coalesce(pg_sequence_last_value('postrider.delivery_id'), 0);
  -- The jump takes the oldest open delivery past every number that can have
  -- been used: a million a second from each known point, and a minute for clock
  -- differences. It grows with time and counts no period twice, so it also
  -- passes earlier jumps that were lost.
  select last_id + max(known.reached + 1000000 * (60 + greatest(0, extract(
           epoch from clock_timestamp() - greatest(known.at, latest.missing_from)))))
  into jumped_offset
  from (select h.sequence_offset, h.decided_at from history as h
        where h.outcome is not null
        union all
        select w.reached, w.reached_at from history_witness as w
        union all
        select 0, null) as known(reached, at);
  update history
  set outcome = result, decided_at = clock_timestamp(), last_delivery = last_id,
      sequence_offset = case when result <> 'jumped' then sequence_offset
                        else least(2::numeric ^ 48, jumped_offset) end
  where number = latest.number
  returning * into latest;
  return latest;
end $$;
