-- Registers a node as a witness of the current history, which it begins if the
-- server is not the recorded one or has lost what the node saw. `survived` says
-- whether all that the node saw until `last_seen` is still there; both are null
-- for a node that has just started. Sequence numbers were at most `reached` when
-- its previous history began, at `reached_at`; a restore can erase that history.
create or replace function postrider.join_history(
  witness uuid, beats bigint, lease_ms bigint, cluster text, objects text,
  timeline bigint, survived boolean, last_seen timestamptz, reached bigint,
  reached_at timestamptz)
returns postrider.history
language plpgsql set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  latest history;
  cause text;
begin
  perform pg_advisory_xact_lock(7305452081);
  select * into strict latest from history as h order by h.number desc limit 1;
  if latest.objects <> objects or latest.cluster <> cluster
     or latest.timeline > timeline then
    cause := 'restore';
  elsif latest.timeline < timeline then
    cause := 'failover';
  elsif not survived and not exists (
      select from history as h
      where h.outcome is null
         or h.outcome <> 'intact' and h.decided_at > last_seen
            and (h.outcome <> 'jumped' or h.sequence_offset
                 >= reached + 1000000 * extract(
                      epoch from last_seen - greatest(reached_at, h.missing_from)))) then
    cause := 'rewind';
  end if;
  if cause is not null then
    -- Another node may have written since the change, so later times are no
    -- evidence.
    latest := begin_history(cause, cluster, objects, timeline, coalesce(
      (select max(t.at)
       from (select w.seen_at from history_witness as w
             union all select h.decided_at from history as h) as t(at)
       where t.at <= coalesce(last_seen, 'infinity')), last_seen));
  end if;

  update history as h
  set cluster = coalesce(h.cluster, cluster), objects = objects,
      timeline = coalesce(h.timeline, timeline),
      lost = h.lost or h.outcome is null and survived is false,
      confirmed = h.confirmed or h.outcome is null and survived is true
  where h.number = latest.number and (h.outcome is null or h.objects is null);

  delete from history_witness as w where w.id = witness;
  insert into history_witness (id, history, beats, lease_ms, reached, reached_at)
  values (witness, latest.id, beats, lease_ms, reached, reached_at);
  latest := decide_history();
  if latest.outcome is not null then
    delete from history_witness as w
    where w.lease_ms = 0 or w.seen_at < now() - interval '7 days';
  end if;
  return latest;
end $$;

-- Records that the database may have lost committed transactions, and returns
-- the new row. All that was committed before `intact_until` is still there.
-- The caller holds the advisory lock 7305452081.
create or replace function postrider.begin_history(
  cause text, cluster text, objects text, timeline bigint,
  intact_until timestamptz) returns postrider.history
language plpgsql set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  undecided_from timestamptz;
  begun history;
begin
  -- Nothing was sent under an undecided history, so the new one replaces it.
  delete from history as h where h.outcome is null
  returning h.missing_from into undecided_from;
  delete from queue_floor; -- restored rows may be below it
  insert into history (number, cause, cluster, objects, timeline, missing_from,
                       lost, sequence_offset)
  select max(h.number) + 1, cause, cluster, objects, timeline,
         greatest(least(intact_until, undecided_from), '1970-01-01Z'),
         cause <> 'failover' or undecided_from is not null,
         max(h.sequence_offset)
  from history as h
  returning * into begun;
  return begun;
end $$;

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

-- Whether the event exists, and no other event's delivery has that id. A replay
-- or a scheduled delivery draws its id long after its event was committed.
create or replace function postrider.has_event(event uuid, delivery bigint)
returns boolean
language plpgsql stable set search_path = postrider, pg_temp as $$
begin
  return exists (select from event as v where v.id = $1)
    and not exists (select from delivery as d
                    where d.partition = any(array(select p.id from partition as p))
                      and d.id = $2 and d.event <> $1);
end $$;
