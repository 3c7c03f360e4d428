-- Moves up to `chunk` due deliveries to the queue, and returns how many. Each
-- tenant's go by due time and then in the order of publishing. If more are due,
-- tenants take turns. One caller works at a time, so that ids follow due times;
-- the others get 0.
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
  if cardinality(due_ids) = chunk then
    due_ids := schedule_turns(due_ids);
  end if;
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

-- Takes the ids of the first due deliveries, and returns as many in which tenants
-- have equal shares. It looks at no more tenants than that number. The session's
-- next call continues with the following ones.
--
-- With `owner = any(…)` instead of `=`, only one index gives the order.
create or replace function postrider.schedule_turns(first_ids bigint[])
returns bigint[]
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set enable_sort = off
set jit = off as $$
declare
  chunk int := cardinality(first_ids);
  floor timestamptz := schedule_floor();
  previous text := coalesce(current_setting('postrider.schedule_turn', true), '');
  owners text[];
  before_at timestamptz;
  before_id bigint;
  shares bigint[];
begin
  -- A later migration builds it.
  if not exists (select from pg_index
                 where indexrelid = to_regclass('scheduled_delivery_turns')
                   and indisvalid) then
    return first_ids;
  end if;
  -- A row without an owner may be anybody's, so no turn passes it.
  update scheduled_delivery as s
  set owner = coalesce((select e.tenant from endpoint as e where e.id = s.endpoint), '?')
  where s.id = any(array(
    select id from scheduled_delivery
    where tenant is null and owner = any('{""}') and due_at between floor and now()
    order by owner, due_at, id limit chunk for update skip locked));
  select due_at, id into before_at, before_id from scheduled_delivery
  where tenant is null and owner = any('{""}') and due_at between floor and now()
  order by owner, due_at, id limit 1;

  with recursive visited(place, owner, due_at) as (
    select 0, previous collate "C", null::timestamptz
    union all
    select v.place + 1, following.*
    from visited as v, lateral (
      select s.owner, s.due_at from scheduled_delivery as s
      where s.tenant is null and s.owner > v.owner and s.due_at >= floor
      order by s.owner, s.due_at limit 1) as following
    where v.place < chunk)
  select array_agg(owner) filter (where due_at <= now()),
         case max(place) when chunk then max(owner) else '' end
  into owners, previous from visited;
  perform set_config('postrider.schedule_turn', previous, false);

  shares := array(
    select share.id from unnest(owners) as one(owner), lateral (
      select s.id from scheduled_delivery as s
      where s.tenant is null and s.owner = any(array[one.owner collate "C"])
        and s.due_at between floor and coalesce(before_at, now())
        and (s.due_at, s.id) < (coalesce(before_at, 'infinity'), coalesce(before_id, 0))
      order by s.owner, s.due_at, s.id limit chunk / cardinality(owners)
      for update skip locked) as share);
  return shares || array(
    select id from unnest(first_ids) with ordinality as given(id, place)
    where id not in (select unnest(shares))
    order by place limit chunk - cardinality(shares));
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
