-- Moves up to `chunk` due deliveries to the queue, by due time and then in the
-- order of publishing, and returns how many. One caller works at a time, so that
-- ids follow due times; the others get 0.
create or replace function postrider.release_scheduled(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
declare
  due_ids bigint[];
  deferred bigint[];
begin
  if not pg_try_advisory_xact_lock(7305452060) then
    return 0;
  end if;
  -- A locked row is being cancelled.
  due_ids := array(
    select id from scheduled_delivery
    where tenant is null and due_at between (select schedule_floor()) and now()
    order by due_at, id limit chunk for update skip locked);
  -- None may pass its tenant's deferred deliveries.
  with waiting as materialized (
    select e.tenant, array_agg(s.id) as ids
    from scheduled_delivery as s join endpoint as e on e.id = s.endpoint
    where s.id = any(due_ids) and can_wait(e.filter_cost, e.group_id)
    group by e.tenant
  ), moved as (
    update scheduled_delivery as s set tenant = w.tenant
    from (select * from waiting where has_deferred(tenant) offset 0) as w
    where s.id = any(w.ids) returning s.id)
  select array_agg(id) into deferred from moved;
  if deferred is not null then
    due_ids := array(select unnest(due_ids) except select unnest(deferred));
  end if;
  return queue_scheduled(due_ids);
end $$;

-- Moves these rows of `scheduled_delivery` to the queue, and returns how many.
-- Each gets a new id, which puts it at the end of its stream, and is routed as a
-- new event's would be.
--
-- A generic plan would lock every day of `event`.
create or replace function postrider.queue_scheduled(due_ids bigint[]) returns int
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
  due_events uuid[] := array(select event from scheduled_delivery
                             where id = any(due_ids) order by event);
begin
  if cardinality(due_events) = 0 then
    return 0;
  end if;
  -- As in `ingest_events`: the transaction's id comes before the deliveries' ids.
  perform pg_current_xact_id();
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
