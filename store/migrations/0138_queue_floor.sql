-- Where scans of the queue start while an old snapshot keeps finished rows in
-- its indexes (README: The floor). Empty otherwise. The sampler replaces the row
-- instead of updating it, so the index leads to it without passing old versions.
create table postrider.queue_floor (
  at        timestamptz not null default clock_timestamp(),
  -- By partition, from 0: no queued delivery has or will get an id up to this.
  ids       bigint[] not null check (cardinality(ids) = 256),
  -- No scheduled delivery is or will be due before this.
  scheduled timestamptz not null
);
alter table postrider.queue_floor replica identity full;
create index queue_floor_at on postrider.queue_floor (at);

create or replace function postrider.current_floor() returns postrider.queue_floor
language plpgsql stable
set enable_seqscan = off
set jit = off as $$
begin
  return (select f from postrider.queue_floor as f /*citus: where false */
          order by f.at desc limit 1);
end $$;

create or replace function postrider.has_floor() returns boolean
language sql stable as $$
  select (postrider.current_floor()).at is not null
$$;

create or replace function postrider.partition_floor(home smallint) returns bigint
language plpgsql stable as $$
declare
  ids bigint[] := (postrider.current_floor()).ids;
begin
  if ids is null then
    return 0;
  elsif home is null then
    return (select min(id) from unnest(ids) as id);
  end if;
  return coalesce(ids[home + 1], 0);
end $$;

create or replace function postrider.endpoint_floor(endpoint bigint) returns bigint
language plpgsql stable as $$
begin
  if not postrider.has_floor() then
    return 0;
  elsif (select count(*) = 1000
         from postrider.retrying_deliveries($1, '-infinity', 1000)) then
    return 0;
  end if;
  -- A member of an order group can have rows in a former partition.
  return coalesce((
    select postrider.partition_floor(case when e.group_id is null then e.partition end)
    from postrider.endpoint as e where e.id = $1), 0);
end $$;

create or replace function postrider.queue_start(endpoint bigint) returns bigint
language plpgsql stable as $$
declare
  floor bigint := postrider.endpoint_floor($1);
begin
  if floor = 0 then
    return 0;
  end if;
  return least(
    floor,
    (select d.id - 1 from postrider.held_deliveries($1, 1) as d),
    (select min(d.id) - 1 from postrider.retrying_deliveries($1, '-infinity', 1000) as d));
end $$;

create or replace function postrider.schedule_floor() returns timestamptz
language sql stable as $$
  select coalesce((postrider.current_floor()).scheduled, '-infinity')
$$;

create or replace function postrider.open_publishers() returns bigint[]
language sql as $$
  with locks as materialized (select * from pg_locks)
  select array(
    select x.transactionid::text::bigint from locks as x
    where x.locktype = 'transactionid' and x.mode = 'ExclusiveLock'
      and x.virtualtransaction in (
        select s.virtualtransaction from locks as s
        where s.relation = 'postrider.delivery_id'::regclass
          and s.mode = 'RowExclusiveLock'
          and s.database = (select oid from pg_database
                            where datname = current_database())))
$$;

create or replace function postrider.open_deliveries(
  endpoint bigint, first bigint, most int) returns setof postrider.delivery
language sql stable as $$
  /*plain*/
  -- Below the floor, only the partial indexes are free of finished deliveries.
  select w.*
  from (select postrider.endpoint_floor($1) offset 0) as f(id)
  cross join lateral (
    -- The two are merged, so a caller that stops early reads few held rows.
    (select (below.d).* from (
       (select d, +d.id as place from postrider.delivery as d
        where d.endpoint + 0 = $1 and d.state = 'retrying'
          and +d.id between $2 and f.id
        order by 2 limit $3)
       union all
       (select d, d.id + 0 from postrider.delivery as d
        where d.endpoint = $1 and d.due_at = 'infinity'
          and d.id + 0 between $2 and f.id
        order by 2 limit $3)) as below
     where f.id > 0 order by below.place limit $3)
    union all
    (select * from postrider.delivery as d
     where d.endpoint = $1 and d.id + 0 >= greatest($2, f.id + 1)
     order by d.id + 0 limit $3)) as w
  limit $3
  /*end*/
  /*citus:
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 >= $2 and d.partition = any(homes)
  order by d.id + 0 limit $3 */
$$;

create or replace function postrider.oldest_deliveries(after bigint, most int)
returns table (endpoint bigint, event uuid)
language plpgsql stable
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_column
declare
  floors bigint[] := (current_floor()).ids;
begin
  if floors is null then
    return query select * from first_deliveries(after, most);
    return;
  end if;
  /*plain*/
  return query
    with recursive held(endpoint) as (
      select after
      union all
      select (select d.endpoint from delivery as d
              where d.due_at = 'infinity' and d.endpoint > h.endpoint
              order by d.endpoint limit 1)
      from held as h where h.endpoint is not null
    ), retrying(endpoint) as (
      select after
      union all
      select (select d.endpoint from delivery as d
              where d.state = 'retrying' and d.endpoint + 0 > r.endpoint
              order by d.endpoint + 0 limit 1)
      from retrying as r where r.endpoint is not null
    ), recent as materialized (
      select f.place - 1 as partition, f.id as floor,
             array(select d.endpoint from delivery as d
                   where d.partition = (f.place - 1)::smallint and d.id > f.id
                   order by d.id limit 20) as endpoints
      from unnest(floors) with ordinality as f(id, place)
      where f.id < (select pg_sequence_last_value('delivery_id'))
    ), candidates as (
      (select * from held limit most + 1)
      union (select * from retrying limit most + 1)
      union select unnest(endpoints) from recent
      -- Any endpoint of a partition with more rows may have some.
      union select e.id from endpoint as e
            where e.partition = any(array(select partition::smallint from recent
                                          where cardinality(endpoints) = 20))
    )
    select c.endpoint, oldest.event
    from (select * from candidates where endpoint > after order by 1) as c
    cross join lateral (
      select w.event
      from (select id, event from held_deliveries(c.endpoint, 1)
            union all
            select id, event from retrying_deliveries(c.endpoint, '-infinity', 20)
            union all
            (select d.id, d.event from delivery as d
             where d.endpoint = c.endpoint
               and d.id + 0 > (select floors[e.partition + 1] from endpoint as e
                               where e.id = c.endpoint)
             order by d.id + 0 limit 1)) as w
      order by w.id limit 1) as oldest
    order by c.endpoint limit most;
  /*end*/
end $$;

create or replace function postrider.cancelled_deliveries(
  endpoint bigint, after bigint, most int)
returns table (home smallint, id bigint, reason text)
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_variable
declare
  target record;
  withdrawn_ids bigint[];
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  select e.withdrawn, h.releasing and h.state = 'disabled' as is_cancelling,
         case when e.deleted_at is not null then 'endpoint_deleted'
              when h.state = 'disabled' then 'endpoint_disabled' end as reason
  into target
  from endpoint as e left join endpoint_health as h on h.endpoint = e.id
  where e.id = endpoint;

  if target.reason is null then
    withdrawn_ids := array(select withdrawn_id(unnest(target.withdrawn)));
    return query
      select d.partition, d.id,
             case when erasure_entry(d.id) = any(target.withdrawn)
                  then 'payload_erased' else 'withdrawn' end
      from delivery as d
      where d.endpoint = endpoint and d.id + 0 = any(withdrawn_ids)
        and d.id + 0 > after /*citus: and d.partition = any(homes) */
      order by d.id + 0 limit most;
    return;
  end if;

  return query
    select d.partition, d.id, target.reason from delivery as d
    where d.endpoint = endpoint
      and d.id + 0 > greatest(after /*plain*/, (select queue_start(endpoint)) /*end*/)
      /*citus: and d.partition = any(homes) */
    order by d.id + 0 limit most;
  if not found and after = 0 and target.is_cancelling then
    -- Endpoints are locked before their health, as in `move_health`.
    perform from endpoint as e where e.id = endpoint for no key update;
    update endpoint_health as h
    set releasing = false, revision = nextval('endpoint_health_revision')
    where h.endpoint = endpoint and h.state = 'disabled' and h.releasing;
  end if;
end $$;

create or replace function postrider.release_scheduled(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  released int;
  due_ids bigint[];
  due_events uuid[];
begin
  if not pg_try_advisory_xact_lock(7305452060) then
    return 0;
  end if;
  -- As in `ingest_events`: the transaction's id comes before the deliveries' ids.
  perform pg_current_xact_id();
  -- A locked row is being cancelled.
  select array_agg(id), array_agg(event order by event) into due_ids, due_events
  from (select id, event from scheduled_delivery
        where due_at between (select schedule_floor()) and now()
        order by due_at, id limit chunk for update skip locked) as due;
  if due_ids is null then
    return 0;
  end if;
  with taken as (
    delete from scheduled_delivery as s where s.id = any(due_ids) returning s.*
  ), routed as materialized (
    select t.*, e.partition as new_partition, v.expires_at,
           coalesce(octet_length(v.payload), 0) as size,
           least(t.due_at + e.max_age, v.expires_at) as deadline,
           stream_of(e.ordering_key, v.ordering_key, v.headers, v.payload)
             as stream,
           coalesce(h.intake, 'queued') as intake,
           case when e.id is null or e.deleted_at is not null
                then 'endpoint_deleted'
                when h.intake = 'cancelled' then cancel_reason(e.id) end
             as refusal
    from taken as t
    left join endpoint as e on e.id = t.endpoint
    left join endpoint_health as h on h.endpoint = t.endpoint
    /*plain*/
    left join lateral (
      select * from event
      where id = t.event
        and id between due_events[1] and due_events[cardinality(due_events)]
      offset 0) as v on true /*end*/
    /*citus: left join (select * from event where id = any(due_events) offset 0)
      as v on v.id = t.event */
  ), numbered as materialized (
    select nextval('delivery_id') as new_id, r.*
    from (select * from routed where refusal is null order by due_at, id) as r
  ), queued as (
    insert into delivery (id, endpoint, stream, deadline, event, size, partition,
                          state, due_at, scheduled_as, scheduled_for, expires)
    select new_id, endpoint, stream, deadline, event, size, new_partition,
           intake, case when intake = 'held' then 'infinity'::timestamptz end,
           scheduled_as(id, partition), due_at,
           case when expires_at is not null then true end
    from numbered
  ), noted as (
    insert into replayed (event, endpoint, delivery, partition, scheduled_as)
    select event, endpoint, new_id, new_partition, scheduled_as(id, partition)
    from numbered
  ), refused as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select id, endpoint, event, 0, partition, 0, false, true, 'cancelled',
           refusal, now()
    from routed where refusal is not null
  )
  select count(*) into released from routed;
  return released;
end $$;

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

revoke execute on all functions in schema postrider from public;
