-- A pack: deliveries to one endpoint that succeeded at their first attempt and
-- were recorded together. Such a delivery has no row in `attempt`. The arrays
-- are parallel, and `block` is `delivery >> 12` for every member.
create table postrider.success (
  at timestamptz not null default now(),
  block bigint not null,
  endpoint bigint not null,
  endpoint_version bigint,
  partition smallint not null,
  status smallint,
  node text,
  deliveries bigint[] not null,
  events uuid[] not null,
  durations_ms int[] not null,
  started_ms_ago int[] not null
) partition by range (at);

-- Compressing these costs more than it saves.
alter table postrider.success
  alter deliveries set storage external, alter events set storage external,
  alter durations_ms set storage external,
  alter started_ms_ago set storage external;
alter table postrider.success replica identity full;

create index success_at on postrider.success (at);
create index success_block on postrider.success (block);
create index success_endpoint on postrider.success (endpoint, block);

-- The members of packs with the columns of `attempt`, then those of their pack
-- that a query needs to find them without reading every member.
create view postrider.packed_attempt as
select s.at, m.delivery, s.endpoint, m.event, m.duration_ms, s.partition,
       0::smallint as number, s.status, true as sent, true as final,
       'succeeded'::text collate "C" as outcome,
       null::text collate "C" as reason, null::text collate "C" as error,
       s.at - m.ms_ago * interval '1 ms' as started_at, s.node,
       null::text as response, s.endpoint_version, null::bigint as sequence,
       s.block, s.deliveries, s.events
from postrider.success as s,
     lateral (select unnest(s.deliveries) as delivery,
                     unnest(s.events) as event,
                     unnest(s.durations_ms) as duration_ms,
                     unnest(s.started_ms_ago) as ms_ago) as m;

-- Every attempt, however it is stored. No index finds a packed one by delivery.
create view postrider.any_attempt as
select * from postrider.attempt
union all
select at, delivery, endpoint, event, duration_ms, partition, number, status,
       sent, final, outcome, reason, error, started_at, node, response,
       endpoint_version, sequence
from postrider.packed_attempt;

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
  elsif parent = 'success' then
    -- Statistics on array elements are slow to gather, and no query needs them.
    execute format('alter table %I alter deliveries set statistics 0,
                    alter events set statistics 0,
                    alter durations_ms set statistics 0,
                    alter started_ms_ago set statistics 0', child);
  end if;
  return true;
exception
  -- Made by another while our snapshot is older (repeatable read).
  when duplicate_table then return false;
end $$;

create or replace function postrider.make_partitions(ahead int) returns int
language plpgsql set search_path = postrider, pg_temp as $$
declare
  today date := (now() at time zone 'UTC')::date;
  made int := 0;
  parent text;
  day date;
begin
  if ahead is null or ahead not between 0 and 366 then
    raise 'ahead: % is not between 0 and 366 days', ahead
      using errcode = 'invalid_parameter_value';
  end if;
  foreach parent in array array['event', 'attempt', 'success'] loop
    for shift in -1 .. ahead loop
      day := today + shift;
      if to_regclass(partition_name(parent, day)) is null
         and make_partition(parent, day) then
        made := made + 1;
      end if;
    end loop;
  end loop;
  return made;
end $$;

-- Turns the packs of a block into one `attempt` row per delivery, and returns the
-- number of deliveries. With `holding`, only the pack that holds that delivery.
create or replace function postrider.unpack_successes(
  of_block bigint, holding bigint default null)
returns bigint
language sql
set search_path = postrider, pg_temp
set jit = off as $$
  with gone as (
    delete from success
    where block = of_block and (holding is null or holding = any (deliveries))
    returning *
  ), moved as (
    insert into attempt (at, delivery, endpoint, event, duration_ms, partition,
                         number, status, sent, final, outcome, started_at, node,
                         endpoint_version)
    select at, delivery, endpoint, event, duration_ms, partition, 0, status,
           true, true, 'succeeded', at - ms_ago * interval '1 ms', node,
           endpoint_version
    from gone, unnest(deliveries, events, durations_ms, started_ms_ago)
                 as member(delivery, event, duration_ms, ms_ago)
    returning 1)
  select count(*) from moved
$$;

select postrider.make_partition('success', day)
from pg_catalog.pg_inherits as i
join pg_catalog.pg_class as c on c.oid = i.inhrelid
cross join to_date(right(c.relname, 8), 'YYYYMMDD') as day
where i.inhparent = 'postrider.attempt'::regclass
  and day >= (now() at time zone 'UTC')::date - 1;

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
                    where d.partition = a.partition and d.id = a.delivery)
  union all
  select p.delivery, p.event, p.endpoint, p.partition, p.outcome, p.reason,
         p.number, p.sent, null, p.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = p.event and r.endpoint = p.endpoint
            and r.delivery = p.delivery)
  from postrider.packed_attempt as p) as s,
  (values ('0123456789abcdefghjkmnpqrstvwxyz')) as base32(alphabet);

revoke execute on all functions in schema postrider from public;
