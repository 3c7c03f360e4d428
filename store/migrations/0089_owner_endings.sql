-- An older owner ends no delivery that it has not read.
insert into postrider.feature values ('owner_endings', 89, false);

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
    and (p.owner is null or p.expires_at <= now()
         or d.state = 'retrying' and d.blocked_at is null
            and d.due_at > now() + interval '1 s'
         -- The former owner of a moved endpoint may send until `not_before`.
         or p.owner = node and p.id = any(screened)
            and (p.id = coalesce(d.moved_to, d.partition)
                 or (h.not_before > now()) is not true)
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
      coalesce(d.scheduled_as / 256, d.id),
      coalesce(d.scheduled_as % 256, d.partition)::int, d.event)),
    array_agg(d.endpoint), array_agg(d.event), array_agg('expired'::text))
  from unnest(asked) as d
  where d.id in (select g.id from unnest(queued.ids, queued.reasons) as g(id, reason)
                 where g.reason = 'expired')
  having count(*) > 0;
  return unscheduled || queued.ids;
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
-- `held_max`, among each endpoint's `most` oldest. Stops at the endpoint that
-- brings the total to `most`. Null `partitions` means all.
create or replace function postrider.surplus_deliveries(
  partitions smallint[], most int)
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
    select h.endpoint, h.held_max from endpoint_health as h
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
      from (select d.partition, d.id, d.deadline from delivery as d
            where d.endpoint = one.endpoint and d.due_at = 'infinity'
              /*citus: and d.partition = any(homes) */
            order by (d.id + 0) limit most) as o
      where o.deadline <= now() or o.id <= surplus;
    get diagnostics many = row_count;
    total := total + many;
    exit when total >= most;
  end loop;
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
    withdrawn_ids := array(select abs(w) from unnest(target.withdrawn) as w);
    return query
      select d.partition, d.id,
             case when -d.id = any(target.withdrawn) then 'payload_erased'
                  else 'withdrawn' end
      from delivery as d
      where d.endpoint = endpoint and d.id + 0 = any(withdrawn_ids)
        and d.id + 0 > after /*citus: and d.partition = any(homes) */
      order by d.id + 0 limit most;
    return;
  end if;

  return query
    select d.partition, d.id, target.reason from delivery as d
    where d.endpoint = endpoint and d.id + 0 > after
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

-- For nodes of earlier releases.
create or replace function postrider.trim_held(chunk int) returns int
language sql as $$
  select cardinality(postrider.end_deliveries(array_agg(s.home), array_agg(s.id),
                                              array_agg(s.reason)))
  from postrider.surplus_deliveries(null, $1) as s
$$;

-- For nodes of earlier releases.
create or replace function postrider.expire_deliveries(chunk int) returns int
language sql as $$
  select cardinality(postrider.end_deliveries(array_agg(o.home), array_agg(o.id),
                                              array_agg(o.reason)))
  from postrider.overdue_deliveries($1) as o
$$;

-- The `ep_…` id of core/public_id.cpp.
create or replace function postrider.endpoint_public_id(id uuid) returns text
language sql immutable strict parallel safe as $$
  select 'ep_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00', ('x' || replace(id::text, '-', ''))::bit(128)) as bits,
       generate_series(1, 126, 5) as i
$$;

-- Publishes one `delivery.exhausted` event for each, and returns how many.
create or replace function postrider.tell_exhausted(
  deliveries bigint[], names text[], endpoints bigint[], events uuid[],
  reasons text[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  types text[];
  payloads bytea[];
  n int;
begin
  if not exists (select from subscription where tenant = 'postrider') then
    return 0;
  end if;
  types := array(select (select v.type from event_summary(g.event) as v)
                 from unnest(events) with ordinality as g(event, place)
                 order by g.place);
  payloads := array(
    select convert_to(jsonb_strip_nulls(jsonb_build_object(
             'delivery', g.name, 'event', g.event, 'type', g.type,
             'endpoint', endpoint_public_id(e.public_id), 'tenant', e.tenant,
             'uid', e.uid, 'reason', g.reason))::text, 'UTF8')
    from unnest(deliveries, names, endpoints, events, types, reasons)
           as g(delivery, name, endpoint, event, type, reason)
    join endpoint as e on e.id = g.endpoint
    where e.tenant <> 'postrider'
    order by g.delivery);
  n := cardinality(payloads);
  if n > 0 then
    perform ingest(
      array_fill('postrider'::text, array[n]),
      array_fill('delivery.exhausted'::text, array[n]),
      array_fill('event'::text, array[n]), payloads, null, null,
      array_fill('application/json'::text, array[n]), null, null, null,
      array_fill('postrider'::text, array[n]), array_fill('1'::text, array[n]),
      null, array_fill(now(), array[n]));
  end if;
  return n;
end $$;

-- As `number_deliveries`, after numbering the held and blocked deliveries that
-- precede these in their streams, which would otherwise count as late commits.
-- Where that would be over `most` for one endpoint, it numbers those first and
-- leaves out the later ids, to be asked for again.
create or replace function postrider.number_in_order(
  partitions smallint[], ids bigint[], scopes bigint[], streams bigint[],
  endpoints bigint[], most int default 2000)
returns table (id bigint, sequence bigint, stream_order bigint)
language plpgsql rows 100
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  asked bigint[] := ids;
  one record;
  wanted record;
  earlier record;
  highest bigint := 9223372036854775807;
  /*citus: homes smallint[]; */
begin
  for one in
    select m.member, w.scope
    from (select distinct * from unnest(endpoints, scopes)) as w(endpoint, scope)
    cross join lateral strict_members(w.endpoint) as m
    join endpoint as e on e.id = m.member and e.stream_sequence
    group by 1, 2
  loop
    /*citus: homes := partitions_of(one.member); */
    perform from delivery as d
    where -d.endpoint = -one.member and d.due_at is not null
      and d.overtaken is null /*citus: and d.partition = any(homes) */
    limit 1;
    continue when not found;

    select array_agg(w.stream) as streams, array_agg(w.id * 16384) as uptos,
           array_agg(coalesce(
             (select c.stream_order from stream_counter as c
              where c.scope = one.scope and c.stream = w.stream), 0)) as afters,
           max(w.own_id) as own_upto
    into wanted
    from (select u.stream, max(u.id) as id,
                 max(u.id) filter (where u.endpoint = one.member) as own_id
          from unnest(asked, endpoints, scopes, streams)
                 as u(id, endpoint, scope, stream)
          where u.scope = one.scope
            and u.endpoint in (select member from strict_members(one.member))
          group by u.stream) as w;

    select array_agg(f.partition) as partitions, array_agg(f.id) as ids,
           array_agg(f.stream) as streams, count(*)::int as n, max(f.id) as last
    into earlier
    from (select d.*
          from unnest(wanted.streams, wanted.afters, wanted.uptos)
                 as w(stream, after, upto)
          /*citus: join (select partition, id, stream from delivery as d
                         where -d.endpoint = -one.member and d.due_at is not null
                           and d.overtaken is null and d.sequence is null
                           and d.partition = any(homes)) as d
                     on d.stream = w.stream and d.id * 16384 > w.after
                        and d.id * 16384 < w.upto */
          /*plain*/
          cross join lateral (
            select d.partition, d.id, d.stream from delivery as d
            where -d.endpoint = -one.member and d.stream = w.stream
              and coalesce(d.stream_order, d.id * 16384) > w.after
              and coalesce(d.stream_order, d.id * 16384) < w.upto
              and d.due_at is not null and d.overtaken is null
            order by coalesce(d.stream_order, d.id * 16384) limit most) as d
          /*end*/
          union
          -- A `fifo` group's counter passes the rows of a member that is held.
          (select d.partition, d.id, d.stream from delivery as d
           where wanted.own_upto is not null
             and d.endpoint = one.member and d.due_at = 'infinity'
             and d.id + 0 < wanted.own_upto and d.sequence is null
             and d.id * 16384
                 < wanted.uptos[array_position(wanted.streams, d.stream)]
             /*citus: and d.partition = any(homes) */
           order by d.id + 0 limit most)
          order by id limit most) as f;
    partitions := partitions || earlier.partitions;
    ids := ids || earlier.ids;
    streams := streams || earlier.streams;
    scopes := scopes || array_fill(one.scope, array[earlier.n]);
    if earlier.n = most then
      highest := least(highest, earlier.last);
    end if;
  end loop;

  select array_agg(u.partition), array_agg(u.id), array_agg(u.scope),
         array_agg(u.stream)
  into partitions, ids, scopes, streams
  from (select distinct *
        from unnest(partitions, ids, scopes, streams)
               as u(partition, id, scope, stream)
        where u.id <= highest) as u;
  return query
    select n.* from number_deliveries(partitions, ids, scopes, streams) as n
    where (n.id in (select unnest(asked))) is true;
end $$;

-- Erases the responses to these deliveries, which may quote their payload. The
-- other deliveries of a batch have copies, found by the request's times.
create or replace function postrider.erase_responses(deliveries bigint[])
returns void
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  one record;
  tolerance interval;
begin
  for one in
    select a.* from attempt as a
    where a.delivery = any(deliveries) and a.response is not null
  loop
    -- A batch's outcomes can be recorded by two statements, whose clocks differ.
    select case when e.batch is null then interval '0' else interval '1 s' end
    into tolerance from endpoint as e where e.id = one.endpoint;
    update attempt as a set response = null
    where a.endpoint = one.endpoint and a.outcome <> 'succeeded'
      and a.at between one.at - interval '10 s' and one.at + interval '10 s'
      and a.started_at between one.started_at - tolerance
                           and one.started_at + tolerance
      and a.duration_ms = one.duration_ms and a.response = one.response;
  end loop;
  update attempt as a set response = null
  where a.delivery = any(deliveries) and a.response is not null;
end $$;

revoke execute on all functions in schema postrider from public;
