-- The `expires_at` of what lasts as long as its owner's `node_lease`. It is a
-- distant time, so that a reader who does not know this takes it for valid.
create or replace function postrider.until_node_expires() returns timestamptz
language sql immutable parallel safe as $$ select timestamptz '2199-01-01Z' $$;

-- A row of nulls if the node has none, as those of earlier releases.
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

-- When a partition's lease ends unless it is renewed. While any node runs,
-- `expires_at > now()` says the same, at most a heartbeat late.
create or replace function postrider.lease_expiry(p postrider.partition)
returns timestamptz
language plpgsql stable as $$
begin
  if p.expires_at <> postrider.until_node_expires() then
    return p.expires_at;
  end if;
  return coalesce((postrider.lease_of(p.owner)).expires_at, '-infinity');
end $$;

-- Whether a former owner of the partition may be sending to the endpoint.
create or replace function postrider.is_reserved(
  partition smallint, endpoint bigint, order_group bigint) returns boolean
language plpgsql stable as $$
begin
  return exists (select from postrider.reservation as r
                 where r.partition = $1 and r.expires_at > now()
                   and ($2 = any(r.scopes) or $3 = any(r.scopes)));
end $$;

-- Lets others take a node's partitions, if its lease has expired or still names
-- the `lost_lock`. Unless the node `is_dead` for certain, its strict endpoints
-- stay reserved for the rest of its lease. A node that returns keeps whatever has
-- not been taken. Returns whether it did anything.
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

-- The stale-claim sweep: frees what belongs to expired nodes, and forgets those
-- that have been silent for ten times `lease`.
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

-- A node's heartbeat. As long as nothing changes, it writes only `node_lease`.
-- Unless it `renews`, it only shows that the process runs. A partition whose
-- owner has kept it for `calm_after` forgets its crashes.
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

-- Gives up leases that the node still has under these epochs, each to its
-- successor if that is working. Each of `reserved` is an array of scopes, which
-- stay reserved for the node until it releases that lease again without them.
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

-- What a node polls between its heartbeats. It writes nothing. There is a row
-- for each other node that has a lock, or else one without a node. `digest`
-- changes with anything that a heartbeat would act on.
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

-- Nodes of release 0.3.0 and earlier know nothing of `node_lease`. So each of
-- their heartbeats copies it to where they look, until its owner has noticed
-- them and does that itself, or for good if it has crashed.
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
