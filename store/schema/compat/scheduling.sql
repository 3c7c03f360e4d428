-- Gives their times to events that this transaction has just ingested; null
-- elements of `events` are skipped. Deliveries that are not due move to
-- `scheduled_delivery`, so no reader ever sees them in the queue. That includes
-- those that were cancelled at once: their endpoint may recover in time.
create or replace function postrider.apply_schedule(
  events uuid[], deliver_ats timestamptz[], expires_ats timestamptz[])
returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  moment timestamptz := clock_timestamp();
  first bigint;
  last bigint;
  later uuid[];
  expiring uuid[];
  refusals int;
begin
  with timed as (
    update event as e
    set deliver_at = w.deliver_at, expires_at = w.expires_at
    from unnest(events, deliver_ats, expires_ats)
           as w(id, deliver_at, expires_at)
    where e.id = any(array[w.id])
      and num_nonnulls(w.deliver_at, w.expires_at) > 0
    returning e.id, e.first_delivery, e.last_delivery, e.deliveries,
              e.deliver_at > moment as is_later, e.expires_at)
  select min(first_delivery), max(last_delivery),
         array_agg(id) filter (where is_later),
         array_agg(id) filter (where is_later is not true
                                 and expires_at is not null),
         sum(deliveries) filter (where is_later)
  into first, last, later, expiring, refusals from timed;

  if expiring is not null then
    update delivery as d
    set expires = true,
        deadline = least(d.deadline,
                         expires_ats[array_position(events, d.event)])
    where d.partition = any(array(select generate_series(0, 255)::smallint))
      and d.id between first and last
      and (d.event in (select unnest(expiring))) is true;
  end if;
  if later is null then
    return;
  end if;

  with queued as (
    delete from delivery as d
    where d.partition = any(array(select generate_series(0, 255)::smallint))
      and d.id between first and last
      and (d.event in (select unnest(later))) is true
    returning d.id, d.endpoint, d.event, d.partition
  ), moved as (
    insert into scheduled_delivery (id, endpoint, event, partition, due_at)
    select q.*, deliver_ats[array_position(events, q.event)]
    from queued as q
    returning 1)
  select refusals - count(*) into refusals from moved;

  if refusals > 0 then
    with refused as (
      delete from attempt as a
      where a.delivery between first and last and a.at = now()
        and (a.event in (select unnest(later))) is true
      returning a.delivery, a.endpoint, a.event, a.partition)
    insert into scheduled_delivery (id, endpoint, event, partition, due_at)
    select r.*, deliver_ats[array_position(events, r.event)]
    from refused as r;
    delete from uncounted_outcome as u
    where u.at = now() and (u.event in (select unnest(later))) is true;
  end if;
end $$;

-- Checks and applies the times of a `publish` or `publish_many` call. `events`
-- has an element for each event, which is null for a duplicate.
create or replace function postrider.schedule_published(
  events uuid[], deliver_ats timestamptz[], expires_ats timestamptz[])
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  n int := cardinality(events);
  older text;
begin
  if n <> cardinality(deliver_ats) or n <> cardinality(expires_ats) then
    perform refuse('arrays', 'of different lengths',
                   format('give %s elements in each, or null', n));
  end if;
  deliver_ats := one_based('deliver_ats', deliver_ats);
  expires_ats := one_based('expires_ats', expires_ats);
  perform check_schedule(
            case when n > 1 then format('event %s: ', place) else '' end,
            deliver_at, expires_at)
  from unnest(deliver_ats, expires_ats) with ordinality
         as given(deliver_at, expires_at, place)
  where num_nonnulls(deliver_at, expires_at) > 0;
  if not found then
    return;
  end if;
  older := node_without_scheduling();
  if older is not null then
    raise 'postrider: deliver_at and expires_at cannot be used until node % has '
          'been upgraded or stopped', quote_literal(older)
      using errcode = 'object_not_in_prerequisite_state';
  end if;
  perform apply_schedule(events, deliver_ats, expires_ats);
end $$;

-- The name of a running node whose release predates scheduling, or null. It
-- would send another webhook-id, and drop payloads that are not due yet.
create or replace function postrider.node_without_scheduling() returns text
language sql stable as $$
  select postrider.older_node('scheduling')
$$;
