-- The only way to end open deliveries without recording an attempt's outcome.
-- Callers choose rows and reasons. A row is skipped if its reason no longer
-- holds, if it is locked, or if it may be in flight. Returns the ids that ended.
--
-- Only a partition's owner knows what is in flight. It passes its `node` id and
-- the partitions in which it has left out every delivery that it has loaded.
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

-- An endpoint's open deliveries that are to be cancelled: up to `most` with ids
-- above `after` if it is deleted or disabled, otherwise those in `withdrawn`.
-- Once a disabled endpoint has none left, it stops `releasing`.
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

-- The first `most` deliveries that are past their event's `expires_at`.
create or replace function postrider.overdue_deliveries(most int)
returns table (home smallint, id bigint, reason text)
language sql stable
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
  select d.partition, d.id, 'expired'::text from postrider.delivery as d
  where d.expires and d.deadline <= now() order by d.deadline limit $1
$$;

-- Held deliveries that are past their deadline or beyond their endpoint's
-- limit, among each endpoint's `most` oldest. Stops at the endpoint that brings
-- the total to `most`. Null `partitions` means all.
--
-- The limit is `paused_max` while only a pause holds them, and otherwise
-- `held_max`. At its default, `paused_max` leaves the stored `held_max` in
-- effect, which is a million too until the circuit has opened. An endpoint with
-- unlimited attempts has no limit.
create or replace function postrider.surplus_deliveries(
  partitions smallint[], most int, paused_max int)
returns table (home smallint, id bigint, reason text)
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_column
declare
  one record;
  surplus bigint;
  total int := 0;
  many int;
  /*citus: homes smallint[]; */
begin
  for one in
    select h.endpoint,
           (select case when h.state <> 'healthy' or paused_max = 1000000
                        then h.held_max
                        when h.paused then paused_max
                        -- Resumed or enabled: either limit may have applied.
                        else greatest(h.held_max, paused_max) end
            from endpoint as e
            where e.id = h.endpoint
              and e.retry not like '%attempts=unlimited%') as held_max
    from endpoint_health as h
    where (h.intake = 'held' or h.state = 'suspended')
      and (partitions is null or h.partition = any(partitions))
    order by h.endpoint
  loop
    -- Ids that lie close together can't be many rows: nothing is counted then.
    surplus := null;
    /*citus: homes := partitions_of(one.endpoint); */
    if (select max(w.id) - min(w.id) >= one.held_max
        from ((select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) limit 1)
              union all
              (select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) desc limit 1)) as w) then
      select d.id into surplus from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) desc offset one.held_max limit 1;
    end if;
    return query
      select o.partition, o.id,
             case when o.deadline <= now() then 'expired' else 'evicted' end
      from held_deliveries(one.endpoint, most) as o
      where o.deadline <= now() or o.id <= surplus;
    get diagnostics many = row_count;
    total := total + many;
    exit when total >= most;
  end loop;
end $$;
