-- The uid that a Svix client has given an application in place of its tenant's
-- id; null if it removed it. An older node would not find the application by it.
create table postrider.application_uid (
  tenant text collate "C" primary key
         references postrider.tenant on delete cascade,
  uid    text collate "C" unique);
insert into postrider.feature values ('svix_uids', 106, true);

-- Whether an event's headers name this Svix channel. The text search spares most
-- events the exact test.
create or replace function postrider.has_channel(headers jsonb, channel text)
returns boolean
language sql immutable as $$
  select case when strpos(headers::text, channel) > 0
              then coalesce(postrider.filter_variables('', headers)
                              #> '{headers,svix-channels}' ? channel, false)
              else false end
$$;

-- For queries on deliveries and attempts, which Citus cannot join with events.
create or replace function postrider.event_has_channel(event uuid, channel text)
returns boolean
language plpgsql as $$
declare
  stored jsonb;
begin
  select e.headers into stored from postrider.event as e where e.id = $1;
  return postrider.has_channel(stored, channel);
end $$;

-- Keeps an application's uid from being another tenant's id, which would send
-- one's messages to the other.
create or replace function postrider.check_application_uid() returns trigger
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  taken text;
begin
  if tg_argv[0] = 'tenant' then
    perform pg_advisory_xact_lock_shared(7305452042);
    select u.uid into taken from application_uid as u
    where u.uid = new.id and u.tenant <> new.id;
  else
    perform pg_advisory_xact_lock(7305452042);
    select t.id into taken from tenant as t
    where t.id = new.uid and t.id <> new.tenant;
  end if;
  if found then
    raise unique_violation using
      message = format('`%s` is the id or Svix uid of another tenant', taken);
  end if;
  return null;
end $$;

-- A time as the API writes it, whatever the session's time zone.
create or replace function postrider.rfc3339(at timestamptz) returns text
language sql stable strict as $$
  select to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
$$;

-- Svix's operational events are published only for a pattern that starts with
-- `svix.`, so a subscription to `*` does not turn them on.
create or replace function postrider.wants_svix_event(type text) returns boolean
language plpgsql stable
set search_path = postrider, pg_temp as $$
declare
  patterns text[] := array_remove(patterns_of('svix.' || type), '*');
begin
  return exists (select from subscription as s
                 where s.tenant = 'postrider' and s.pattern = any(patterns));
end $$;

-- Publishes one of Svix's operational events about an endpoint. Its data are
-- `details` and the ids that api/svix/views.cpp shows.
create or replace function postrider.tell_svix(
  type text, endpoint bigint, details jsonb) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  ids jsonb;
begin
  if not wants_svix_event(type) then
    return;
  end if;
  select jsonb_build_object(
           'appId', coalesce(a.id, e.tenant),
           'appUid', case when u.tenant is not null then u.uid
                          when e.tenant !~ '^app_[0-9a-f]{26}$'
                          then nullif(e.tenant, a.id) end,
           'endpointId', coalesce(i.key, endpoint_public_id(e.public_id)),
           'endpointUid', e.uid)
  into ids
  from endpoint as e
  left join application_uid as u on u.tenant = e.tenant
  left join imported_application as a on a.tenant = e.tenant
  left join imported_endpoint as i
    on i.endpoint = e.id and i.key ~ '^ep_[0-9A-Za-z]{27}$'
  where e.id = endpoint and e.tenant <> 'postrider';
  if not found then
    return;
  end if;
  if starts_with(type, 'message.') then
    ids := ids - 'endpointUid';
  end if;
  perform tell_operators('svix.' || type,
                         jsonb_build_object('type', type, 'data', ids || details));
end $$;

-- Publishes `message.attempt.KIND` for attempts that this transaction records,
-- and returns how many were of a kind that has a subscriber.
create or replace function postrider.tell_svix_attempts(
  kinds text[], deliveries bigint[], endpoints bigint[], events uuid[],
  numbers smallint[], statuses smallint[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  wanted text[] := array(
    select kind from (select distinct unnest(kinds) offset 0) as k(kind)
    where wants_svix_event('message.attempt.' || kind));
  one record;
  event_key text;
  told int := 0;
begin
  for one in
    select * from unnest(kinds, deliveries, endpoints, events, numbers, statuses)
                    as g(kind, delivery, endpoint, event, number, status)
    where g.kind = any(wanted) order by g.delivery
  loop
    select e.key into event_key from event as e where e.id = one.event;
    -- Events' and attempts' ids are encoded like endpoints' and deliveries'.
    perform tell_svix('message.attempt.' || one.kind, one.endpoint, jsonb_build_object(
      'msgId', 'evt_' || substr(endpoint_public_id(one.event), 4),
      -- See core/event_key.hpp.
      'msgEventId', case when not starts_with(event_key, 'idempotency-key:')
                         then regexp_replace(event_key, '^outbox::', '') end,
      'lastAttempt', jsonb_build_object(
        'id', 'att_' || substr(
                delivery_public_id(one.delivery, one.number, one.event), 5),
        'responseStatusCode', coalesce(one.status, 0),
        'timestamp', rfc3339(now()))));
    told := told + 1;
  end loop;
  return told;
end $$;

-- Turns an audit entry about an endpoint into Svix's operational event. Every
-- way of changing an endpoint writes such an entry in its own transaction.
create or replace function postrider.tell_svix_change() returns trigger
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  type text := case when new.action in ('endpoint.created', 'endpoint.deleted')
                    then new.action else 'endpoint.updated' end;
  bits varbit := '';
  named uuid;
  changed bigint;
begin
  if not wants_svix_event(type) then
    return null;
  end if;
  -- Reverses endpoint_public_id.
  for i in 4 .. 29 loop
    bits := bits || (strpos('0123456789abcdefghjkmnpqrstvwxyz',
                            substr(new.object, i, 1)) - 1)::bit(5);
  end loop;
  named := encode(int8send(substring(bits, 3, 64)::bit(64)::int8)
                  || int8send(substring(bits, 67, 64)::bit(64)::int8), 'hex');
  select e.id into changed from endpoint as e where e.public_id = named;
  perform tell_svix(type, changed, '{}');
  return null;
end $$;

create or replace function postrider.tell_health(
  was text, now_is postrider.endpoint_health, name text) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  if was = now_is.state then
    return;
  end if;
  perform tell_operators(
    'endpoint.' || case now_is.state when 'healthy' then 'recovered'
                                     else now_is.state end,
    (select jsonb_strip_nulls(jsonb_build_object(
       'endpoint', name, 'tenant', e.tenant, 'uid', e.uid,
       'from', was, 'to', now_is.state, 'cause', now_is.cause,
       'origin', now_is.origin, 'since', now_is.since,
       'suspended_since', now_is.suspended_since,
       'next_trial_at', now_is.trial_at))
     from endpoint as e where e.id = now_is.endpoint));
  if now_is.state = 'disabled' and now_is.origin <> 'operator' then
    perform tell_svix('endpoint.disabled', now_is.endpoint, jsonb_build_object(
      'failSince', rfc3339(coalesce(now_is.suspended_since, now_is.since))));
  end if;
end $$;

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
    -- The former owner of a moved endpoint may still send. Earlier releases
    -- store that time only as `not_before`.
    and (p.id = coalesce(d.moved_to, d.partition)
         or (coalesce(h.handover_until, h.not_before) > now()) is not true)
    and (p.owner is null or p.expires_at <= now()
         or d.state = 'retrying' and d.blocked_at is null
            and d.due_at > now() + interval '1 s'
         or p.owner = node and p.id = any(screened)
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

  perform tell_svix_attempts(
    array_agg('exhausted'::text), array_agg(d.id), array_agg(d.endpoint),
    array_agg(d.event), array_agg(d.attempts), '{}')
  from unnest(asked) as d
  where d.id in (select g.id from unnest(queued.ids, queued.reasons) as g(id, reason)
                 where g.reason in ('expired', 'unusable'))
  having count(*) > 0;
  return unscheduled || queued.ids;
end $$;

revoke execute on all functions in schema postrider from public;

create trigger check_uid after insert on postrider.tenant
  for each row execute function postrider.check_application_uid('tenant');
create trigger check_uid after insert or update on postrider.application_uid
  for each row execute function postrider.check_application_uid('uid');
create trigger tell_svix_change after insert on postrider.audit_log
  for each row
  when (new.action in ('endpoint.created', 'endpoint.changed', 'endpoint.deleted',
                       'endpoint.secret_rotated', 'endpoint.enabled',
                       'endpoint.disabled'))
  execute function postrider.tell_svix_change();
