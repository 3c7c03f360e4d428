-- An older node reads only `node` and `partition`, and would ignore reservations.
-- While one runs, every node renews each partition, and makes no reservation.
insert into postrider.feature values ('node_leases', 150, false);

create table postrider.node_lease (
  node           uuid not null references postrider.node on delete cascade,
  beat           bigint not null check (beat between 0 and 1e18::bigint),
  heartbeat_at   timestamptz not null,
  expires_at     timestamptz not null check (expires_at < '2199-01-01Z'),
  clock_ahead_ms bigint not null,
  lock_key       bigint,
  server_started timestamptz not null,
  joining        boolean not null,
  load           real not null check (load between 0 and 1e9),
  heaviest       real not null check (heaviest between 0 and 1e9),
  tenants        text[] not null,
  claims         int[] not null,
  primary key (node, beat)
) with (autovacuum_vacuum_scale_factor = 0,
        autovacuum_vacuum_threshold = 200,
        autovacuum_analyze_threshold = 100000);

create table postrider.reservation (
  partition  smallint not null,
  epoch      bigint not null,
  node       uuid not null,
  scopes     bigint[] not null,
  expires_at timestamptz not null check (expires_at < '2200-01-01Z'),
  primary key (partition, epoch)
);

alter table postrider.history_witness
  drop constraint history_witness_pkey, add primary key (id, beats),
  reset (fillfactor), set (autovacuum_analyze_threshold = 100000);
alter table postrider.partition
  add load real not null default 0 check (load between 0 and 1e9);
-- Analyzing them every few minutes was much of an idle node's WAL.
alter table postrider.problem_scan set (autovacuum_analyze_threshold = 100000);
alter table postrider.backlog_sample set (autovacuum_analyze_threshold = 100000);
alter table postrider.source
  add node uuid, add successor uuid, add reserved_until timestamptz;

create or replace function postrider.until_node_expires() returns timestamptz
language sql immutable parallel safe as $$ select timestamptz '2199-01-01Z' $$;

create or replace function postrider.lease_of(node uuid)
returns postrider.node_lease
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off as $$
declare
  latest postrider.node_lease;
begin
  select * into latest from postrider.node_lease as l
  where l.node = $1 order by l.beat desc limit 1;
  return latest;
end $$;

create or replace function postrider.last_heartbeat(n postrider.node)
returns timestamptz
language plpgsql stable cost 1000 as $$
begin
  return coalesce((postrider.lease_of(n.id)).heartbeat_at, n.heartbeat_at);
end $$;

create or replace function postrider.lease_expiry(p postrider.partition)
returns timestamptz
language plpgsql stable as $$
begin
  if p.expires_at <> postrider.until_node_expires() then
    return p.expires_at;
  end if;
  return coalesce((postrider.lease_of(p.owner)).expires_at, '-infinity');
end $$;

create or replace function postrider.is_reserved(
  partition smallint, endpoint bigint, order_group bigint) returns boolean
language plpgsql stable as $$
begin
  return exists (select from postrider.reservation as r
                 where r.partition = $1 and r.expires_at > now()
                   and ($2 = any(r.scopes) or $3 = any(r.scopes)));
end $$;

create or replace function postrider.older_nodes(feature text, leases int default 1)
returns text[]
language plpgsql stable
set jit = off as $$
declare
  names text[];
begin
  select array(select n.name from postrider.node as n
               where n.migrations < f.first_migration
                 and not (f.api_only and n.role = 'worker')
                 and -postrider.ms_until(postrider.last_heartbeat(n)) / leases
                     < n.lease_ms
               order by n.name)
  into names from postrider.feature as f where f.name = $1;
  if not found then
    raise 'postrider: unknown feature %', quote_nullable($1)
      using errcode = 'undefined_object';
  end if;
  return names;
end $$;

create or replace function postrider.revoke_node_lease(
  node uuid, lost_lock bigint default null, is_dead boolean default false)
returns boolean
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  held node_lease := lease_of(node);
  is_early boolean := coalesce(held.expires_at > now(), false);
  has_older_node boolean := older_node('node_leases') is not null;
begin
  if lost_lock is not null and held.lock_key is distinct from lost_lock
     or is_early and lost_lock is null
     -- It would ignore the reservations.
     or is_early and not is_dead and has_older_node then
    return false;
  end if;
  -- Excludes the node's heartbeat, and finds nothing after one.
  perform from node_lease as l where l.node = node and l.beat = held.beat
  for update skip locked;
  if not found and held.node is not null then
    return false;
  end if;

  if is_early and not is_dead then
    update reservation as r set expires_at = held.expires_at
    where r.node = node and r.expires_at = until_node_expires();
    insert into reservation (partition, epoch, node, scopes, expires_at)
    select p.id, p.epoch, node, array_agg(distinct coalesce(e.group_id, e.id)),
           held.expires_at
    from partition as p join endpoint as e on e.partition = p.id
    where p.owner = node and e.ordering = 'strict' and e.deleted_at is null
    group by p.id
    on conflict on constraint reservation_pkey do update
    set scopes = excluded.scopes, expires_at = excluded.expires_at;
  else
    delete from reservation as r
    where r.node = node and (is_dead or r.expires_at = until_node_expires());
  end if;
  update partition as p set expires_at = now()
  where p.owner = node and p.expires_at > now()
    and (lost_lock is not null or p.expires_at = until_node_expires());
  update node_lease as l
  set expires_at = least(l.expires_at, now()),
      lock_key = case when not is_dead then l.lock_key end
  where l.node = node and l.beat = held.beat;
  -- An older node takes a source without changing `node`.
  if is_dead and not has_older_node then
    update source as s set expires_at = now()
    where s.node = node and s.expires_at > now();
  end if;
  return true;
end $$;

create or replace function postrider.sweep_nodes(except_node uuid, lease interval)
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  perform revoke_node_lease(holder.id)
  from (select p.owner from partition as p
        where p.expires_at = until_node_expires()
        union
        select r.node from reservation as r
        where r.expires_at = until_node_expires() offset 0) as holder(id)
  where holder.id <> except_node
    and ((lease_of(holder.id)).expires_at > now()) is not true;
  delete from reservation as r where r.expires_at <= now();
  delete from node as n
  where n.id <> except_node and last_heartbeat(n) < now() - 10 * lease;
end $$;

create or replace function postrider.renew_node_lease(
  id uuid, name text, version text, role text, processor boolean, migrations int,
  standing text, impaired text, lease_ms bigint, renews boolean,
  clock_ahead_ms bigint, lock_key bigint, joining boolean, load real,
  heaviest real, tenants text[], claims int[], calm_after interval)
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  lease interval := lease_ms * interval '1 ms';
  last_beat bigint := (lease_of(id)).beat;
  -- They look only at `node` and `partition`.
  has_older_node boolean := older_node('node_leases') is not null;
  partitions_until timestamptz :=
    case when has_older_node then now() + lease else until_node_expires() end;
begin
  insert into node (id, name, version, role, processor, migrations, standing,
                    impaired, lease_ms, clock_ahead_ms)
  values (id, name, version, role, processor, migrations, standing, impaired,
          lease_ms, clock_ahead_ms)
  on conflict do nothing;
  update node as n
  set standing = standing, impaired = impaired, heartbeat_at = now(),
      clock_ahead_ms = clock_ahead_ms
  where n.id = id
    and (has_older_node or (n.standing, n.impaired) <> (standing, impaired));

  -- Waits for `revoke_node_lease`, whose changes the next statements then see.
  update node_lease as l
  set beat = l.beat + 1, heartbeat_at = now(),
      expires_at = case when renews then now() + lease else l.expires_at end,
      clock_ahead_ms = clock_ahead_ms, lock_key = lock_key,
      server_started = pg_postmaster_start_time(), joining = joining,
      load = load, heaviest = heaviest, tenants = tenants, claims = claims
  where l.node = id and l.beat >= last_beat;
  if not found then
    insert into node_lease
    values (id, 0, now(), case when renews then now() + lease else now() end,
            clock_ahead_ms, lock_key, pg_postmaster_start_time(), joining, load,
            heaviest, tenants, claims);
  end if;

  if renews then
    -- Waits for a node that is taking one, and then finds the owner changed.
    update partition as p set expires_at = partitions_until
    where p.owner = id and p.expires_at <> partitions_until;
    update partition as p set crashes = 0, suspect_crashes = 0
    where p.owner = id and (p.crashes > 0 or p.suspect_crashes > 0)
      and p.taken_at < now() - calm_after;
  end if;
end $$;

create or replace function postrider.release_leases(
  node uuid, partitions smallint[], epochs bigint[], loads real[],
  successors text[], reserved text[]) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  given record;
  heir uuid;
begin
  for given in
    select g.partition, g.epoch, g.load, nullif(g.successor, '')::uuid as successor,
           g.scopes::bigint[] as scopes
    from unnest(partitions, epochs, loads, successors, reserved)
      as g(partition, epoch, load, successor, scopes)
  loop
    -- The lock makes a node that is leaving see the partition.
    select n.id into heir from node as n
    where n.id = given.successor and n.standing = 'working' and not n.drain
      and (lease_of(n.id)).expires_at > now()
      and not exists (select from reservation as r
                      where r.partition = given.partition and r.node = n.id)
    for key share;
    update partition as p
    set owner = heir, epoch = p.epoch + (heir is not null)::int,
        expires_at = case when heir is null then '-infinity'
                          else until_node_expires() end,
        taken_at = case when heir is null then p.taken_at else now() end,
        handling = null, load = given.load
    where p.id = given.partition and p.epoch = given.epoch and p.owner = node;

    if given.scopes = '{}' then
      delete from reservation as r
      where r.partition = given.partition and r.epoch = given.epoch
        and r.node = node;
    elsif found then
      insert into reservation
      values (given.partition, given.epoch, node, given.scopes,
              until_node_expires())
      on conflict on constraint reservation_pkey do update
      set scopes = excluded.scopes, expires_at = excluded.expires_at;
    else
      update reservation as r set scopes = given.scopes
      where r.partition = given.partition and r.epoch = given.epoch
        and r.node = node and r.scopes <> given.scopes;
    end if;
  end loop;
end $$;

create or replace function postrider.watch_nodes(watcher uuid)
returns table (digest text, node uuid, name text, lock_key bigint,
               is_locked boolean, same_server boolean, is_leased boolean)
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_column
begin
  return query
  with nodes as materialized (
    select n.id, n.name, l.lock_key, l.server_started, l.expires_at,
           concat(n.id, n.standing, n.drain, n.impaired, l.joining,
                  l.expires_at > now(), l.tenants = '{}') as state
    from node as n, lease_of(n.id) as l)
  select md5(concat(leased, reserved, members)), other.id, other.name,
         other.lock_key, not pg_try_advisory_xact_lock_shared(other.lock_key),
         other.server_started = pg_postmaster_start_time(),
         other.expires_at > now()
  from (select sum(epoch), count(owner) filter (where expires_at > now())
        from partition) as leased
  cross join (select count(*), sum(cardinality(scopes)) from reservation
              where expires_at > now()) as reserved
  cross join (select string_agg(state, ' ' order by id) from nodes) as members
  left join nodes as other on other.id <> watcher and other.lock_key is not null;
end $$;

create or replace function postrider.show_node_leases() returns trigger
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  update node as n set heartbeat_at = last_heartbeat(n)
  where n.id in (select o.id from node as o
                 where o.heartbeat_at < last_heartbeat(o)
                 for no key update skip locked);
  -- The owner may be renewing its lease at this moment.
  update partition as p
  set expires_at = case when lease_expiry(p) <= now() then now()
                        else lease_expiry(p) + (lease_expiry(p) - now()) end
  where p.id in (select o.id from partition as o
                 where o.expires_at = until_node_expires()
                 for no key update skip locked);
  return new;
end $$;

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
    and ((p.owner is null or p.expires_at <= now()
          or p.owner = node and p.id = any(screened))
         and not is_reserved(p.id, e.id, e.group_id)
         or d.state = 'retrying' and d.blocked_at is null
            and d.due_at > now() + interval '1 s'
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

create or replace function postrider.move_health(
  node uuid, epoch bigint, endpoint bigint, known bigint, name text,
  state text, cause text, origin text, rung int, trial_in interval,
  in_incident boolean, retire_after interval, pause_for interval,
  shedding boolean, held_max int, releasing boolean)
returns bigint
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  was postrider.endpoint_health;
  fresh postrider.endpoint_health;
  here smallint;
begin
  -- First the endpoint, which every change of its health locks: two that make
  -- its first row take turns.
  select e.partition into here from endpoint as e
  where e.id = endpoint for no key update;
  -- One that is taken over meanwhile waits for this to end.
  perform from partition as p
  where p.id = here and p.owner = node and p.epoch = epoch for key share;
  if not found and not exists (
      select from reservation as r
      where r.partition = here and r.epoch = epoch and r.node = node
        and r.expires_at = until_node_expires() and endpoint = any(r.scopes)) then
    return null;
  end if;
  select * into was from endpoint_health as h
  where h.endpoint = endpoint for update;
  if coalesce(was.revision, 0) <> known
     or was.state = 'disabled' and state <> 'disabled' then
    return null;
  end if;
  fresh := was;
  fresh.endpoint := endpoint;
  fresh.partition := here;
  if was.state is distinct from state then
    fresh.since := now();
    fresh.cause := cause;
    fresh.origin := origin;
    fresh.note := '';
  end if;
  fresh.state := state;
  fresh.rung := rung;
  -- Up to a tenth later: endpoints that fell ill together are not tried
  -- together.
  fresh.trial_at := now() + trial_in * (1 + random() / 10);
  fresh.suspended_since :=
    case when in_incident then coalesce(was.suspended_since, now()) end;
  fresh.retire_at := case when state = 'suspended'
                          then fresh.suspended_since + retire_after end;
  fresh.not_before := now() + pause_for;
  fresh.shedding := shedding;
  fresh.held_max := held_max;
  fresh.releasing := releasing;
  fresh.resuming := false;
  return put_health(coalesce(was.state, 'healthy'), fresh, name);
end $$;

create trigger show_node_leases before insert on postrider.node
  for each row when (new.migrations < 150)
  execute function postrider.show_node_leases();

revoke execute on all functions in schema postrider from public;
