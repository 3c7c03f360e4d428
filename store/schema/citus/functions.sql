-- The functions that only a distributed database has, or has in another form.
-- This runs in `migrate distribute` and after each later migration, so it must
-- also work on the schema of 0.2.0, which lacks functions such as `has_erasure`.

-- Until migration 0132, `ingest` calls this on the coordinator, where its own
-- settings do not apply.
alter function postrider.batch_routes
  set search_path = postrider, pg_temp
  set plan_cache_mode = force_generic_plan
  set enable_hashjoin = off
  set enable_mergejoin = off
  set enable_memoize = off
  set enable_seqscan = off
  set jit = off;

-- Waits for the transactions that Citus has prepared on this server.
create or replace function postrider.await_commits() returns void
language plpgsql as $$
declare
  deadline timestamptz := clock_timestamp() + interval '2 s';
  pending text[] := array(
    select gid from pg_prepared_xacts
    where database = current_database() and starts_with(gid, 'citus_'));
begin
  while cardinality(pending) > 0 loop
    if clock_timestamp() > deadline then
      raise 'prepared transaction % is still waiting for Citus to finish it',
        pending[1] using errcode = 'lock_not_available';
    end if;
    perform pg_sleep(0.001);
    pending := array(select gid from pg_prepared_xact() where gid = any(pending));
  end loop;
end $$;

-- An idempotency key can become visible before its event does.
create or replace function postrider.await_event(event uuid) returns uuid
language plpgsql strict as $$
begin
  -- One shard is named, so the function runs on that shard's worker.
  perform case when s.n = 0 then postrider.await_commits() end
  from (select count(*) as n from postrider.event as e where e.id = $1) as s;
  return $1;
end $$;

-- A write on the coordinator makes Citus use two-phase commit even if only one
-- worker has been written to, which the producer's own tables need.
create or replace function postrider.finish_publishing() returns void
language plpgsql as $$
begin
  if citus_is_coordinator() then
    delete from postrider.coordinator where not only_row;
    if current_setting('postrider.notify', true) = 'on' then
      notify postrider;
    end if;
  end if;
end $$;

-- Citus runs `insert … select` as COPY, and does not count that as a write if
-- the transaction has read the shard. The worker would then be left out of the
-- two-phase commit. Call this first; it deletes nothing.
create or replace function postrider.declare_writes(
  partitions smallint[], new_events uuid[] default '{}') returns void
language plpgsql as $$
declare
  home smallint;
  unused uuid;
begin
  for home in
    select distinct on (get_shard_id_for_distribution_column('postrider.delivery', p)) p
    from unnest(partitions) as p where p is not null
  loop
    delete from postrider.delivery where partition = home and id = 0;
  end loop;
  for unused in
    select distinct on (get_shard_id_for_distribution_column('postrider.event', e)) e
    from unnest(new_events) as e where e is not null
  loop
    delete from postrider.event where id = unused and deliveries < 0;
  end loop;
end $$;

create or replace function postrider.has_used_shards() returns boolean
language sql as 'select (get_current_transaction_id()).transaction_number <> 0';

-- The transaction's id, and then `n` delivery ids, drawn in that order. A worker
-- has a sequence of its own, with another range.
create or replace function postrider.next_delivery_ids(n int) returns bigint[]
language plpgsql as $$
declare
  writer bigint := pg_current_xact_id()::text;
begin
  if not citus_is_coordinator() then
    raise 'delivery ids must come from the coordinator' using errcode = 'XX000';
  end if;
  return writer || array(select nextval('postrider.delivery_id')
                         from generate_series(1, n));
end $$;

-- The delete makes the coordinator prepare with the other servers. Its
-- transaction then outlives a crash, and the ids are not given out again.
create or replace function postrider.draw_delivery_ids(n int) returns bigint[]
language plpgsql as $$
declare
  drawn bigint[];
begin
  with written as (delete from postrider.coordinator where not only_row)
  select postrider.next_delivery_ids(n) into drawn from postrider.coordinator;
  perform set_config('postrider.writer', drawn[1]::text, true);
  return drawn[2:];
end $$;

-- Citus allows no `event_summary` in the FROM list of a query on shards.
create or replace function postrider.type_of_event(event uuid) returns text
language plpgsql as $$
declare
  type text;
begin
  select e.type into type from postrider.event as e where e.id = $1;
  return type;
end $$;

-- Changes the last bits of a batch's event ids so that they hash to one shard,
-- which one statement can then write or read. Finding an id takes a try for
-- each shard, so of more than 16 shards a sixteenth is used.
create or replace function postrider.ids_on_one_shard(ids uuid[]) returns uuid[]
language plpgsql strict as $$
declare
  ranges int := (select least(count(*), 16) from pg_dist_shard
                 where logicalrelid = 'postrider.event'::regclass);
  width bigint := 4294967296 / ranges;
  lowest bigint := floor(random() * ranges) * width - 2147483648;
  hashes int8range := int8range(lowest, lowest + width);
  head text;
  id uuid;
begin
  for i in array_lower(ids, 1) .. array_upper(ids, 1) loop
    continue when ids[i] is null;
    head := left(ids[i]::text, -2);
    for tail in 16 .. 255 loop
      id := (head || to_hex(tail))::uuid;
      exit when uuid_hash(id)::bigint <@ hashes;
    end loop;
    ids[i] := id;
  end loop;
  return ids;
end $$;

-- Inserts the idempotency keys that are unused, and returns their events. For
-- `insert … select … on conflict`, Citus would open a connection to each shard.
create or replace function postrider.claim_keys(
  tenants text[], keys text[], events uuid[], fingerprints bytea[])
returns setof uuid
language plpgsql strict as $$
begin
  return query execute (
    select 'insert into postrider.event_key (tenant, key, event, fingerprint) values '
           || string_agg(format('(%L,%L,%L,%L)', t, k, e, f), ','
                         order by t collate "C", k collate "C")
           || ' on conflict do nothing returning event'
    from unnest(tenants, keys, events, fingerprints) as given(t, k, e, f));
end $$;

-- What `settle_on_shards` needs from the coordinator: the node's leases, the
-- time, and which of the `failing` endpoints are deleted or have an erasure.
create or replace function postrider.settlement_facts(
  node uuid, failing bigint[], out partitions smallint[], out epochs bigint[],
  out moment timestamptz, out excluded bigint[])
language plpgsql as $$
begin
  select array_agg(p.id), array_agg(p.epoch), now()
  into partitions, epochs, moment
  from postrider.partition as p where p.owner = node;
  -- This file is also run after the migrations that precede the table.
  if to_regclass('postrider.reservation') is not null then
    select partitions || array_agg(r.partition), epochs || array_agg(r.epoch)
    into partitions, epochs
    from postrider.reservation as r
    where r.node = $1 and r.expires_at = postrider.until_node_expires();
  end if;
  excluded := array(select e.id from postrider.endpoint as e
                    where e.id = any(failing)
                      and (e.deleted_at is not null or 0 > any(e.withdrawn)));
end $$;

-- Deletes the deliveries that have `ended`, by default all, and schedules the
-- retry of the others. Returns the places of those that passed the fence. One
-- statement for all would send every row to every shard.
create or replace function postrider.settle_on_shards(
  node uuid, partitions smallint[], epochs bigint[], ids bigint[],
  attempt_counts smallint[], endpoints bigint[], events uuid[],
  ended boolean[] default null, waits_ms bigint[] default null,
  extensions_ms bigint[] default null)
returns table (place int, endpoint bigint, event uuid, sequence bigint)
language plpgsql
set enable_hashjoin = on as $$
declare
  failing bigint[] := array(select distinct g.id
                            from unnest(endpoints, ended) as g(id, ends)
                            where not g.ends);
  facts record;
  shard record;
begin
  select f.* into facts
  from postrider.coordinator, postrider.settlement_facts(node, failing) as f;
  for shard in
    with lease as materialized (
      select l.*, get_shard_id_for_distribution_column(
                    'postrider.delivery', l.partition) as shard_id
      from unnest(facts.partitions, facts.epochs) as l(partition, epoch))
    select g.ends, array_agg(distinct g.partition) as homes,
           array_agg(g.partition) as partitions, array_agg(g.id) as ids,
           array_agg(g.attempts) as attempts, array_agg(g.n::int) as places,
           array_agg(g.target) as targets, array_agg(g.subject) as subjects,
           array_agg(facts.moment + g.wait * interval '1 ms') as due,
           array_agg(facts.moment + (g.wait - nullif(g.extension, 0))
                                    * interval '1 ms') as backoffs
    from unnest(partitions, epochs, ids, attempt_counts, endpoints, events,
                ended, waits_ms, extensions_ms) with ordinality
           as g(partition, epoch, id, attempts, target, subject, ends, wait,
                extension, n)
    join lease using (partition, epoch)
    where g.ends is not false or g.target <> all(facts.excluded)
    group by lease.shard_id, g.ends order by lease.shard_id, g.ends
  loop
    if shard.ends is not false then
      return query
        delete from postrider.delivery as d
        using unnest(shard.partitions, shard.ids, shard.attempts, shard.places,
                     shard.targets, shard.subjects)
                as g(partition, id, attempts, n, target, subject)
        where d.partition = any(shard.homes) and d.partition = any(array[g.partition])
          and d.id = g.id and d.attempts = g.attempts
          and (d.endpoint = g.target and d.event = g.subject) is not false
        returning g.n, d.endpoint, d.event, d.sequence;
    else
      return query
        update postrider.delivery as d
        set state = 'retrying', attempts = d.attempts + 1, due_at = g.due,
            backoff_until = g.backoff, blocked_at = null, moved_to = null
        from unnest(shard.partitions, shard.ids, shard.attempts, shard.places,
                    shard.targets, shard.subjects, shard.due, shard.backoffs)
               as g(partition, id, attempts, n, target, subject, due, backoff)
        where d.partition = any(shard.homes) and d.partition = any(array[g.partition])
          and d.id = g.id and d.attempts = g.attempts
          and (d.endpoint = g.target and d.event = g.subject) is true
        returning g.n, d.endpoint, d.event, d.sequence;
    end if;
  end loop;
end $$;

-- For nodes of 0.2.0, which name no endpoints or events.
create or replace function postrider.delete_settled(
  node uuid, partitions smallint[], epochs bigint[], ids bigint[],
  attempt_counts smallint[])
returns table (place int, endpoint bigint, event uuid)
language plpgsql as $$
begin
  return query select s.place, s.endpoint, s.event from postrider.settle_on_shards(
    node, partitions, epochs, ids, attempt_counts, null, null) as s;
end $$;

-- Asks each shard only for its own ids.
create or replace function postrider.events_by_id(
  ids uuid[], lowest uuid, highest uuid) returns setof postrider.event
language plpgsql as $$
declare
  bounds int[] := array(select shardminvalue::int from pg_dist_shard
                        where logicalrelid = 'postrider.event'::regclass order by 1);
  wanted uuid[];
begin
  for wanted in
    select array_agg(w.id) from unnest(ids) as w(id)
    group by width_bucket(worker_hash(w.id), bounds)
  loop
    return query select * from postrider.event as e
                 where e.id = any(wanted) and e.id between lowest and highest;
  end loop;
end $$;

create or replace function postrider.note_former_partition() returns trigger
language plpgsql as $$
begin
  insert into postrider.former_partition values (old.id, old.partition)
  on conflict do nothing;
  return null;
end $$;

-- The partitions that an endpoint's deliveries can be stored in.
create or replace function postrider.partitions_of(endpoint bigint)
returns smallint[]
language plpgsql stable as $$
declare
  stored record;
begin
  select e.partition, e.group_id into stored
  from postrider.endpoint as e where e.id = $1;
  if stored.group_id is null then
    return array[stored.partition];
  end if;
  return stored.partition || array(
    select f.partition from postrider.former_partition as f where f.endpoint = $1);
end $$;

-- Queues the outcomes that no node has counted, and marks them as queued.
create or replace function postrider.take_uncounted_outcomes(most int) returns void
language plpgsql as $$
declare
  ids bigint[] := array(select a.delivery from postrider.attempt as a
                        where a.node is null and a.final and not a.sent
                        order by a.delivery limit most);
begin
  if cardinality(ids) > 0 then
    with taken as (
      update postrider.attempt as a set node = ''
      where a.delivery = any(ids) and a.node is null and a.final and not a.sent
      returning a.at, a.endpoint, a.event, a.number, a.outcome, a.reason)
    insert into postrider.uncounted_outcome
      (at, endpoint, event, number, outcome, reason)
    select * from taken;
  end if;
end $$;

-- When the oldest writing transaction on any worker began, by this server's clock.
-- The coordinator does not see a worker's batch until it draws its delivery ids.
create or replace function postrider.oldest_write_on_workers() returns timestamptz
language plpgsql as $$
begin
  return min(case when r.success then now() - r.result::float8 * interval '1 s'
                  else '-infinity' end)
  from run_command_on_workers($worker$
    select coalesce(extract(epoch from now() - min(xact_start)), 0)
    from pg_stat_activity
    where datname = current_database() and backend_xid is not null$worker$) as r;
end $$;

-- The statistics of `delivery` and two of its indexes, summed over the shards.
create or replace function postrider.queue_estimates(
  out open bigint, out due bigint, out held bigint)
language plpgsql as $$
begin
  select coalesce(sum(n[1]), 0), coalesce(sum(n[2]), 0), coalesce(sum(n[3]), 0)
  into open, due, held
  from run_command_on_workers($worker$
    select array[sum(pg_stat_get_live_tuples(c.oid)) filter (where kind = 'delivery'),
                 sum(greatest(reltuples, 0)::int8) filter (where kind = 'delivery_due'),
                 sum(greatest(reltuples, 0)::int8) filter (where kind = 'delivery_held')]
    from pg_dist_shard as s
    join pg_dist_placement as p using (shardid)
    join pg_dist_local_group using (groupid)
    cross join unnest(array['delivery', 'delivery_due', 'delivery_held']) as kind
    join pg_class as c on c.oid = to_regclass(format('postrider.%s_%s', kind, shardid))
    where s.logicalrelid = 'postrider.delivery'::regclass$worker$) as r,
    lateral (select case when r.success then r.result::bigint[] end) as parsed(n);
end $$;

-- Adapts the functions that read or write distributed tables. Citus cannot plan
-- them with unknown parameters, so they get custom plans, and those in SQL
-- become PL/pgSQL. `homes` in one of those stands for the partitions of the
-- endpoint that is its first argument.
do $adapt$
declare
  f record;
begin
  for f in
    select p.oid, p.oid::regprocedure as signature, p.proname, p.prosrc,
           p.proretset, l.lanname
    from pg_proc as p join pg_language as l on l.oid = p.prolang
    where p.pronamespace = 'postrider'::regnamespace
      and (p.prosrc ~ '\m(from|join|into|update)\s+(postrider\.)?(delivery|attempt|success|event|event_key|coordinator)\M'
           -- Citus cannot plan a query into which these have been inlined.
           or p.proname in ('strict_members', 'filter_cost_of'))
  loop
    if f.lanname = 'sql' then
      execute format(
        'create or replace function postrider.%I(%s) returns %s language plpgsql
         set search_path = postrider, pg_temp as %L',
        f.proname, pg_get_function_arguments(f.oid), pg_get_function_result(f.oid),
        concat(e'#variable_conflict use_column\ndeclare\n',
               case when f.prosrc ~ '\mhomes\M'
                    then 'homes smallint[] := partitions_of($1);' end,
               case when f.proretset then format('begin return query %s; end', f.prosrc)
                    else format('result %s; begin %s into result; return result; end',
                                pg_get_function_result(f.oid), f.prosrc) end));
    end if;
    execute format('alter function %s volatile
                    set plan_cache_mode = auto
                    set datestyle = iso, mdy
                    set intervalstyle = postgres
                    set citus.enable_deadlock_prevention = off
                    set citus.max_adaptive_executor_pool_size = 1
                    set citus.allow_nested_distributed_execution = on', f.signature);
    -- Parsing a payload starts a subtransaction, which Citus repeats on every
    -- server that has joined the transaction. So none joins before the first write.
    if f.proname in ('ingest', 'ingest_events') then
      execute format('alter function %s set citus.select_opens_transaction_block = off',
                     f.signature);
    end if;
  end loop;
  -- These read such tables only through a view or another function.
  for f in
    select oid::regprocedure as signature from pg_proc
    where pronamespace = 'postrider'::regnamespace
      and proname in ('delivery_status_of', 'other_deliveries')
  loop
    execute format('alter function %s reset plan_cache_mode reset enable_seqscan',
                   f.signature);
  end loop;
end $adapt$;
revoke execute on all functions in schema postrider from public;
