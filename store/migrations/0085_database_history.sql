-- One row for each period in which the database lost no committed transaction.
-- The server's columns are null until a node has seen it, or if it does not tell.
create table postrider.history (
  number          bigint primary key check (number between 1 and 2147483647),
  id              uuid not null default gen_random_uuid(),
  cause           text not null,
  cluster         text,
  objects         text,
  timeline        bigint,
  noticed_at      timestamptz not null default clock_timestamp()
                  check (noticed_at between '1970-01-01Z' and '9999-01-01Z'),
  -- What was committed after this time in the previous history may be lost.
  missing_from    timestamptz
                  check (missing_from between '1970-01-01Z' and '9999-01-01Z'),
  -- Something is known to be lost; a node has found all of its own work.
  lost            boolean not null default false,
  confirmed       boolean not null default false,
  -- Null while the nodes that ran before are awaited.
  outcome         text check (outcome in ('intact', 'jumped', 'older_nodes')),
  decided_at      timestamptz
                  check (decided_at between '1970-01-01Z' and '9999-01-01Z'),
  last_delivery   bigint not null default 0,
  -- The sum of all jumps so far.
  sequence_offset bigint not null default 0
                  check (sequence_offset between 0 and 281474976710656)
);
-- This may be a restored backup, so it starts when a node last did something.
insert into postrider.history (number, cause, outcome, decided_at)
select 1, 'install', 'intact', coalesce(
  greatest((select max(heartbeat_at) from postrider.node
            where heartbeat_at between '1970-01-01Z' and now()),
           (select max(taken_at) from postrider.partition
            where taken_at between '1970-01-01Z' and now())),
  now());

-- Each process counts its heartbeats here, and so notices when commits vanish.
create table postrider.history_witness (
  id             uuid primary key,
  history        uuid not null,
  beats          bigint not null,
  -- 0 once it has stopped.
  lease_ms       bigint not null check (lease_ms between 0 and 31536000000),
  seen_at        timestamptz not null default clock_timestamp()
                 check (seen_at between '1970-01-01Z' and '9999-01-01Z'),
  server_started timestamptz not null default pg_postmaster_start_time()
) with (fillfactor = 20, autovacuum_vacuum_scale_factor = 0,
        autovacuum_vacuum_threshold = 200);

-- The history's offset when the stream was last numbered.
alter table postrider.stream_counter
  add column sequence_offset bigint not null default 0,
  add check (sequence_offset between 0 and 281474976710656) not valid;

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
    when exists (select from node
                 where migrations < 85
                   and lease_ms > -ms_until(heartbeat_at)
                       / case latest.cause when 'declared' then 1 else 10 end)
    then 'older_nodes'
    else 'jumped' end;
  last_id := coalesce(pg_sequence_last_value('postrider.delivery_id'), 0);
  -- The jump takes the oldest open delivery past every number that can have
  -- been used, at a million a second and with a minute for clock differences.
  -- It grows with time, so it also passes an earlier jump that was lost.
  update history
  set outcome = result, decided_at = clock_timestamp(), last_delivery = last_id,
      sequence_offset = case when result <> 'jumped' then sequence_offset
        else least(2::numeric ^ 48, sequence_offset + last_id + 1000000 * (
          60 + greatest(0, extract(epoch from clock_timestamp() - missing_from))))
        end
  where number = latest.number
  returning * into latest;
  return latest;
end $$;

-- Registers a node as a witness of the current history, which it begins if the
-- server is not the recorded one or has lost what the node saw. `survived` says
-- whether all that the node saw until `last_seen` is still there; both are null
-- for a node that has just started.
create or replace function postrider.join_history(
  witness uuid, beats bigint, lease_ms bigint, cluster text, objects text,
  timeline bigint, survived boolean, last_seen timestamptz)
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
         or h.outcome <> 'intact' and h.decided_at > last_seen) then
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

  insert into history_witness as w (id, history, beats, lease_ms)
  values (witness, latest.id, beats, lease_ms)
  on conflict on constraint history_witness_pkey do update
  set history = excluded.history, beats = excluded.beats,
      seen_at = excluded.seen_at, server_started = excluded.server_started;
  latest := decide_history();
  if latest.outcome is not null then
    delete from history_witness as w
    where w.lease_ms = 0 or w.seen_at < now() - interval '7 days';
  end if;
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

-- What is added to a delivery's id to make its sequence number: the offset in
-- force at its first attempt, so that retries keep their number. Without an
-- unpacked attempt, the offset in force at `otherwise`.
create or replace function postrider.sequence_offset(
  home smallint, id bigint, otherwise timestamptz) returns bigint
language plpgsql stable set search_path = postrider, pg_temp as $$
declare
  first_attempt timestamptz;
begin
  if not exists (select from history as h where h.sequence_offset > 0) then
    return 0;
  end if;
  select min(a.started_at) filter (where a.sent) into first_attempt
  from attempt as a where a.partition = $1 and a.delivery = $2;
  return (select coalesce(max(h.sequence_offset), 0) from history as h
          where h.decided_at <= coalesce(first_attempt, otherwise));
end $$;

-- Gives each delivery that has none the next number of its stream, in the order
-- of ids, and returns the numbers of all. A delivery that committed late is
-- placed after those that are numbered already. A stream skips the numbers of
-- every jump since its endpoint or group was created.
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
             c.sequence + total_offset - c.sequence_offset
               + row_number() over line as sequence,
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

revoke execute on all functions in schema postrider from public;
