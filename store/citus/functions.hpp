#pragma once

namespace postrider::store::citus {

/// The functions that only a distributed database has, or has in another form.
/// Runs in `migrate distribute` and with every later migration.
inline constexpr const char* functions_sql = R"sql(
-- This runs on the coordinator, where the settings of its caller do not apply.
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

create or replace function postrider.leases_of(
  node uuid, out partitions smallint[], out epochs bigint[])
language plpgsql stable as $$
begin
  select array_agg(p.id), array_agg(p.epoch) into partitions, epochs
  from postrider.partition as p where p.owner = node;
end $$;

-- Deletes the deliveries that pass the fence, and returns their places in the
-- arrays. One statement for all would send every row to every shard.
create or replace function postrider.delete_settled(
  node uuid, partitions smallint[], epochs bigint[], ids bigint[],
  attempt_counts smallint[], endpoints bigint[], events uuid[])
returns table (place int, endpoint bigint, event uuid)
language plpgsql
set enable_hashjoin = on as $$
declare
  leases record;
  shard record;
begin
  select l.* into leases from postrider.coordinator, postrider.leases_of(node) as l;
  for shard in
    with lease as materialized (
      select l.*, get_shard_id_for_distribution_column(
                    'postrider.delivery', l.partition) as shard_id
      from unnest(leases.partitions, leases.epochs) as l(partition, epoch))
    select array_agg(distinct g.partition) as homes,
           array_agg(g.partition) as partitions, array_agg(g.id) as ids,
           array_agg(g.attempts) as attempts, array_agg(g.n::int) as places,
           array_agg(g.target) as targets, array_agg(g.subject) as subjects
    from unnest(partitions, epochs, ids, attempt_counts, endpoints, events)
           with ordinality as g(partition, epoch, id, attempts, target, subject, n)
    join lease using (partition, epoch)
    group by lease.shard_id order by lease.shard_id
  loop
    return query
      delete from postrider.delivery as d
      using unnest(shard.partitions, shard.ids, shard.attempts, shard.places,
                   shard.targets, shard.subjects)
              as g(partition, id, attempts, n, target, subject)
      where d.partition = any(shard.homes) and d.partition = any(array[g.partition])
        and d.id = g.id and d.attempts = g.attempts
        and (d.endpoint = g.target and d.event = g.subject) is not false
      returning g.n, d.endpoint, d.event;
  end loop;
end $$;

-- For nodes of 0.2.0, which name no endpoints or events.
create or replace function postrider.delete_settled(
  node uuid, partitions smallint[], epochs bigint[], ids bigint[],
  attempt_counts smallint[])
returns table (place int, endpoint bigint, event uuid)
language plpgsql
set enable_hashjoin = on as $$
begin
  return query select * from postrider.delete_settled(
    node, partitions, epochs, ids, attempt_counts, null, null);
end $$;

-- Likewise, asks each shard only for its own ids.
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
           -- Citus cannot plan a query into which this one has been inlined.
           or p.proname = 'strict_members')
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
  end loop;
end $adapt$;
revoke execute on all functions in schema postrider from public;
)sql";

} // namespace postrider::store::citus
