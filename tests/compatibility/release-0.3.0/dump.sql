-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

CREATE SCHEMA postrider;

CREATE DOMAIN postrider.argument AS text;

CREATE TYPE postrider.schema_result AS (
	fault text[],
	steps bigint,
	covered text[]
);

CREATE CAST (smallint[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE CAST (integer[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE CAST (bigint[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE CAST (json[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE CAST (jsonb[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE CAST (numeric[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE CAST (uuid[] AS postrider.argument[]) WITH INOUT AS IMPLICIT;

CREATE FUNCTION postrider.add_counts(a bigint[], b bigint[]) RETURNS bigint[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select array_agg(least(greatest(x, 0), 1099511627776)
                   + least(greatest(y, 0), 1099511627776) order by place)
  from unnest(a, b) with ordinality as both_of(x, y, place)
$$;

CREATE FUNCTION postrider.advance_stream(endpoint bigint, stream bigint, ended integer, outage_end timestamp with time zone, timeout interval) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
  moment timestamptz := clock_timestamp();
  batch int := least(8 + 8 * ended, 1024);
  one record;
  failed_partitions smallint[] := '{}';
  failed_ids bigint[] := '{}';
  next_retry timestamptz;
  gap interval;
  gap_end timestamptz;
  is_moving boolean := false;
  overtook boolean := false;
  released int := 0;
begin
  -- A change of the settings that has not committed cannot see what this
  -- transaction has blocked, so the stream is examined again.
  if not pg_try_advisory_xact_lock_shared(7305453, ordering_lock_key(endpoint)) then
    perform wake_streams(endpoint, stream);
    return false;
  end if;

  -- What was blocked before the endpoint's ordering changed waits for nothing.
  if (select e.ordering <> 'strict' from endpoint as e where e.id = endpoint) then
    update delivery as d
    set due_at = w.due_at
    from (select d.partition, d.id,
                 moment - (1024 - row_number() over (order by d.id))
                          * interval '1 us' as due_at
          from (select * from delivery as d
                where -d.endpoint = -endpoint and d.stream = stream
                  and d.due_at is not null and d.overtaken is null
                  and d.blocked_at is not null and d.state = 'retrying'
                  and d.due_at > moment
                order by coalesce(d.stream_order, d.id * 16384)
                limit batch) as d) as w
    where d.partition = any(array[w.partition]) and d.id = w.id
      and d.state = 'retrying';
    return false;
  end if;

  for one in
    select d.home as partition, m.member as endpoint, d.id, d.due_at,
           d.blocked_at
    from strict_members(endpoint) as m,
         stream_blockers(m.member, stream, batch) as d
    order by d.place limit batch
  loop
    if one.due_at <= moment or one.due_at = 'infinity' then
      -- Due, in flight or held. Its outcome calls this function again.
      exit when ended = 0 or next_retry is not null;
      is_moving := true;
      continue;
    elsif one.blocked_at is null then
      exit when is_moving;
      failed_partitions := failed_partitions || one.partition;
      failed_ids := failed_ids || one.id;
      next_retry := least(next_retry, one.due_at);
      continue;
    end if;

    if next_retry is not null then
      -- A delivery is overtaken for the whole group, so the longest applies.
      select e.gap_timeout_ms * interval '1 ms' into gap
      from endpoint as e
      where e.id = any(array(select * from strict_members(endpoint)))
      order by e.gap_timeout_ms = 0 desc, e.gap_timeout_ms desc limit 1;
      gap_end := greatest(one.blocked_at, outage_end) + gap;
      exit when gap = '0' or next_retry <= greatest(gap_end, moment) + timeout;
      if gap_end > moment then
        update delivery as d set due_at = gap_end
        where d.partition = one.partition and d.id = one.id
          and d.due_at <> gap_end and d.due_at < 'infinity';
        exit;
      end if;
      update delivery as d set overtaken = true
      where d.partition = any(failed_partitions) and d.id = any(failed_ids);
      overtook := true;
      next_retry := null;
    end if;
    -- Due rows are read in the order of due_at.
    released := released + 1;
    update delivery as d
    set due_at = moment - (1024 - released) * interval '1 us'
    where d.partition = one.partition and d.id = one.id
      and d.due_at < 'infinity';
    is_moving := true;
  end loop;
  -- A failed batch can be longer than what was read: look past it.
  if cardinality(failed_ids) = batch and batch < 1024 then
    return advance_stream(endpoint, stream, batch, outage_end, timeout);
  end if;
  return overtook;
end $$;

CREATE FUNCTION postrider.api_key_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  update postrider.api_key_generation set generation = generation + 1;
  return null;
end $$;

CREATE FUNCTION postrider.apply_schedule(events uuid[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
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
                         /*plain*/
                         (select e.expires_at from event as e where e.id = d.event)
                         /*end*/
                         /*citus: expires_ats[array_position(events, d.event)] */)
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
    select q.*,
           /*plain*/ (select e.deliver_at from event as e where e.id = q.event) /*end*/
           /*citus: deliver_ats[array_position(events, q.event)] */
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
    select r.*,
           /*plain*/ (select e.deliver_at from event as e where e.id = r.event) /*end*/
           /*citus: deliver_ats[array_position(events, r.event)] */
    from refused as r;
    delete from uncounted_outcome as u
    where u.at = now() and (u.event in (select unnest(later))) is true;
  end if;
end $$;

CREATE FUNCTION postrider.batch_routes(tenants text[], types text[], leaders integer[], OUT owners integer[], OUT endpoints bigint[], OUT partitions smallint[], OUT key_sources text[], OUT deadlines timestamp with time zone[], OUT intakes text[], OUT cancel_reasons text[], OUT predicates jsonpath[], OUT filtered boolean) RETURNS record
    LANGUAGE plpgsql
    AS $$
#variable_conflict use_column
begin
  select array_agg(o), array_agg(endpoint), array_agg(partition),
         array_agg(case when by_event then 'event'
                        when by_event is null
                        then (select e.ordering_key from endpoint as e
                              where e.id = route.endpoint) end),
         array_agg(now() + max_age), array_agg(intake),
         array_agg(case intake when 'cancelled' then cancel_reason(endpoint) end),
         array_agg(predicate), count(predicate) > 0
  into owners, endpoints, partitions, key_sources, deadlines, intakes,
       cancel_reasons, predicates, filtered
  from (select o, r.*
        from generate_subscripts(leaders, 1) as o
        left join lateral event_routes(tenants[o] collate "C",
                                       types[o] collate "C") as r on true
        where leaders[o] = o
          and (r.endpoint is not null
               or not exists (select from tenant as t
                              where t.id = tenants[o] collate "C" offset 0))
        order by o, r.endpoint) as route;
end $$;


SET default_tablespace = '';

SET default_table_access_method = heap;

CREATE TABLE postrider.history (
    number bigint NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    cause text NOT NULL,
    cluster text,
    objects text,
    timeline bigint,
    noticed_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    missing_from timestamp with time zone,
    lost boolean DEFAULT false NOT NULL,
    confirmed boolean DEFAULT false NOT NULL,
    outcome text,
    decided_at timestamp with time zone,
    last_delivery bigint DEFAULT 0 NOT NULL,
    sequence_offset bigint DEFAULT 0 NOT NULL,
    CONSTRAINT history_decided_at_check CHECK (((decided_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (decided_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT history_missing_from_check CHECK (((missing_from >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (missing_from <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT history_noticed_at_check CHECK (((noticed_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (noticed_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT history_number_check CHECK (((number >= 1) AND (number <= 2147483647))),
    CONSTRAINT history_outcome_check CHECK ((outcome = ANY (ARRAY['intact'::text, 'jumped'::text, 'older_nodes'::text]))),
    CONSTRAINT history_sequence_offset_check CHECK (((sequence_offset >= 0) AND (sequence_offset <= '281474976710656'::bigint)))
);

CREATE FUNCTION postrider.begin_history(cause text, cluster text, objects text, timeline bigint, intact_until timestamp with time zone) RETURNS postrider.history
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  undecided_from timestamptz;
  begun history;
begin
  -- Nothing was sent under an undecided history, so the new one replaces it.
  delete from history as h where h.outcome is null
  returning h.missing_from into undecided_from;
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

CREATE FUNCTION postrider.block_held(endpoint bigint, stream bigint, place bigint) RETURNS integer
    LANGUAGE sql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $_$
  with followers as materialized (
    select d.partition, d.id, coalesce(d.blocked_at, now()) as blocked_at,
           coalesce(d.blocked_at, now()) + interval '43800000 h' as due_at
    from postrider.delivery as d
    where -d.endpoint = -$1 and d.stream = $2
      and coalesce(d.stream_order, d.id * 16384) > $3
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) limit 1000
    /*plain*/ for no key update skip locked /*end*/
  ), blocked as (
    update postrider.delivery as d
    set state = 'retrying', blocked_at = f.blocked_at, due_at = f.due_at
    from followers as f
    where d.partition = any(array[f.partition]) and d.id = f.id
      and d.state = 'held'
    returning 1)
  select count(*)::int from blocked
$_$;

CREATE FUNCTION postrider.blocker_of(endpoint bigint, stream bigint, place bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
#variable_conflict use_variable
declare
  member bigint;
  blocker bigint;
begin
  for member in
    select m.member
    from /*citus: postrider.coordinator, */ postrider.strict_members(endpoint) as m
  loop
    select d.id into blocker from postrider.delivery as d
    where -d.endpoint = -member and d.stream = stream
      and coalesce(d.stream_order, d.id * 16384) < place
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) desc limit 1;
    exit when found;
  end loop;
  return blocker;
end $$;

CREATE FUNCTION postrider.cancel_reason(endpoint bigint) RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
  select case when h.state = 'suspended' then 'shed'
              else 'endpoint_disabled' end
  from endpoint_health as h where h.endpoint = $1
$_$;

CREATE FUNCTION postrider.cancelled_deliveries(endpoint bigint, after bigint, most integer) RETURNS TABLE(home smallint, id bigint, reason text)
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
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

CREATE FUNCTION postrider.check_application_uid() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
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

CREATE FUNCTION postrider.check_event(label text, tenant text, type text, payload bytea, key text, kind text, ordering_key text, content_type text, correlation_id text, producer text, schema_version text, traceparent text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
declare
  checked boolean; -- an assignment is cheaper than `perform`
begin
  if tenant is null then
    perform refuse(label || 'tenant', 'is null', 'pass the tenant ID');
  end if;
  if type is null or type = '' or length(type) > 255
     or type ~ '[^A-Za-z0-9_./:-]' or '.' || type || '.' like '%..%' then
    perform refuse(label || 'type', coalesce(quote_literal(left(type, 64))
                                             || ' is not a valid event type',
                                             'is null'),
                   'use letters, digits and _ - / :, separated by '
                   'dots, such as order.created; at most 255 characters');
  end if;
  if kind is null or kind not in ('event', 'command') then
    perform refuse(label || 'kind', coalesce(quote_literal(left(kind, 64)),
                                             'null') || ' is not a valid kind',
                   'use event or command');
  end if;
  if key = '' or length(key) > 256 or key ~ '[^\x21-\x7e]' then
    perform refuse(label || 'key', 'invalid idempotency key',
                   'use 1 to 256 visible ASCII characters without spaces');
  end if;
  if content_type = 'application/json' then
    null; -- the usual one
  elsif content_type is null or length(content_type) > 255 or content_type
     !~ '^[!#$%&''*+.^_`|~0-9A-Za-z-]+/[!#$%&''*+.^_`|~0-9A-Za-z-]+ *(;[\x20-\x7e]*)?$'
  then
    perform refuse(label || 'content_type', 'not a media type',
                   'use a type such as application/json or text/plain');
  end if;
  if coalesce(traceparent, ordering_key, correlation_id, producer,
              schema_version) is not null then
    if traceparent !~ '^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$' then
      perform refuse(label || 'traceparent', 'not a W3C traceparent',
                     'use 00-<32 hexadecimal>-<16 hexadecimal>-<2 hexadecimal>');
    end if;
    if ordering_key is not null then
      perform check_name(label || 'ordering_key', ordering_key);
    end if;
    if correlation_id is not null then
      perform check_name(label || 'correlation_id', correlation_id);
    end if;
    if producer is not null then
      perform check_name(label || 'producer', producer);
    end if;
    if schema_version is not null then
      perform check_name(label || 'schema_version', schema_version);
    end if;
  end if;
  checked := check_payload(label, payload, content_type) is not null;
end $_$;

CREATE FUNCTION postrider.check_name(field text, value text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $$
begin
  if value = '' or length(value) > 255 or value ~ '[\x01-\x1f\x7f]' then
    perform refuse(field, 'empty, too long, or contains a control character',
                   'use 1 to 255 characters, or null');
  end if;
end $$;

CREATE FUNCTION postrider.check_payload(label text, payload bytea, content_type text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
declare
  field text := label || 'payload';
  parsed json;
begin
  if payload is null then
    perform refuse(field, 'is null',
                   'pass a payload; for JSON null, pass the text ''null''');
  elsif octet_length(payload) > 1048576 then
    perform refuse(field, format('%s bytes', octet_length(payload)),
                   'at most 1048576 bytes: send a reference instead');
  elsif content_type = 'application/json'
        or content_type ~* '^application/([a-z0-9.+-]+\+)?json *(;|$)' then
    begin
      parsed := convert_from(payload, 'UTF8')::json;
    exception
      when invalid_text_representation or character_not_in_repertoire
           or untranslatable_character then
        if substr(payload, 1, 3) = decode('efbbbf', 'hex') then
          perform refuse(field, 'not valid JSON: starts with a byte order mark',
                         'remove it; payloads are delivered byte for byte');
        end if;
        perform refuse(field, 'not valid JSON: ' || sqlerrm,
                       'pass UTF-8 JSON, or set another content_type');
      when statement_too_complex then
        perform refuse(field, 'nested too deeply', 'flatten the JSON');
    end;
  end if;
end $_$;

CREATE FUNCTION postrider.check_schedule(label text, deliver_at timestamp with time zone, expires_at timestamp with time zone) RETURNS void
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  horizon constant timestamptz := now() + interval '17520 h';
  advice constant text := 'give a finite time at most 730 days from now, or null';
begin
  if not isfinite(deliver_at) or deliver_at > horizon then
    perform refuse(label || 'deliver_at', 'is out of range', advice);
  elsif not isfinite(expires_at) or expires_at > horizon then
    perform refuse(label || 'expires_at', 'is out of range', advice);
  elsif expires_at <= deliver_at then
    perform refuse(label || 'expires_at', 'is not after deliver_at',
                   'the event could never be sent');
  end if;
end $$;

CREATE FUNCTION postrider.check_schema(label text, type text, validate text, rules jsonb, payload bytea, content_type text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $$
declare
  fault text[] := payload_fault(rules, payload, content_type);
  problem text;
begin
  if fault is null then
    return;
  end if;
  problem := format('postrider: %spayload: %s%s', label,
                    case fault[1] when '' then '' else fault[1] || ' ' end,
                    fault[3]);
  if validate = 'warn' then
    raise warning '%', problem
      using detail = format('in the schema of %s: %s', type, fault[2]);
  else
    raise '%', problem
      using errcode = 'check_violation',
            detail = format('in the schema of %s: %s', type, fault[2]),
            hint = 'GET /v1/event-types/{name} shows the schema';
  end if;
end $$;

CREATE FUNCTION postrider.checked_headers(label text, given jsonb) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
declare
  field text := label || 'headers';
  name text;
  value jsonb;
  stored jsonb := '[]';
  seen text[] := '{}';
begin
  if given = 'null' then
    return null;
  elsif jsonb_typeof(given) <> 'object' then
    perform refuse(field, 'not a JSON object',
                   'pass {"name": "value", ...} or null');
  end if;
  for name, value in select * from jsonb_each(given) loop
    if name !~ '^[!#$%&''*+.^_`|~0-9A-Za-z-]{1,128}$' then
      perform refuse(field, format('the name %L is not a header name', name),
                     'use letters, digits and hyphens, at most 128');
    elsif lower(name) ~ ('^(webhook-.*|x-postrider-.*|connection|'
                         'content-length|content-type|expect|host|'
                         'http2-settings|keep-alive|proxy-connection|te|'
                         'traceparent|trailer|transfer-encoding|upgrade|'
                         'user-agent)$') then
      perform refuse(field, format('%L is set by postrider', name),
                     'remove this header');
    elsif jsonb_typeof(value) <> 'string' then
      perform refuse(field, format('the value of %L is not a string', name),
                     'pass every value as a JSON string');
    elsif value #>> '{}' !~ '^[\x20-\x7e\t]*$'
          or length(value #>> '{}') > 4096 then
      perform refuse(field,
                     format('the value of %L is invalid', name),
                     'use visible ASCII, at most 4096 characters');
    end if;
    if lower(name) = any (seen) then
      perform refuse(field, format('%L appears twice', name),
                     'header names are case-insensitive');
    end if;
    seen := seen || lower(name);
    stored := stored || jsonb_build_object('name', name, 'value', value);
  end loop;
  if jsonb_array_length(stored) > 64 then
    perform refuse(field, 'more than 64', 'send at most 64 headers');
  end if;
  return case when stored = '[]' then null else stored end;
end $_$;

CREATE FUNCTION postrider.create_casts() RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  source regtype;
begin
  foreach source in array
    '{int2[],int4[],int8[],numeric[],uuid[],json[],jsonb[]}'::regtype[]
  loop
    if not exists (select from pg_cast where castsource = source
                   and casttarget = 'argument[]'::regtype) then
      execute format('create cast (%s as argument[]) with inout as implicit',
                     source);
    end if;
  end loop;
end $$;

CREATE FUNCTION postrider.dead_lettered_endpoints(since timestamp with time zone) RETURNS TABLE(endpoint bigint)
    LANGUAGE sql STABLE
    AS $_$
  select distinct a.endpoint from postrider.attempt as a
  where a.outcome <> 'succeeded' and a.at >= $1
    and a.outcome = 'failed' and a.final
$_$;

CREATE FUNCTION postrider.decide_history() RETURNS postrider.history
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  latest history;
  absent_until timestamptz;
  last_id bigint;
  result text;
  jumped_offset numeric;
begin
  select * into strict latest from history order by number desc limit 1;
  if latest.outcome is not null then
    return latest;
  end if;
  perform pg_advisory_xact_lock(7305452081);
  select * into strict latest from history order by number desc limit 1;
  -- Leases can expire during a failover, so nodes get some time to reconnect.
  select max(greatest(
           w.seen_at + w.lease_ms * interval '1 ms',
           case when not latest.lost
                then latest.noticed_at + w.lease_ms * interval '1 ms' / 4 end))
  into absent_until
  from history_witness as w
  where w.history <> latest.id and w.lease_ms > 0
    and w.seen_at + w.lease_ms * interval '1 ms' > latest.missing_from;
  if latest.outcome is not null or absent_until > clock_timestamp() then
    return latest;
  end if;

  result := case
    when latest.confirmed and not latest.lost and absent_until is null
    then 'intact'
    -- It would not add the offset. It may still be reconnecting.
    when older_nodes('sequence_offsets',
                     case latest.cause when 'declared' then 1 else 10 end) <> '{}'
    then 'older_nodes'
    else 'jumped' end;
  last_id := coalesce(pg_sequence_last_value('postrider.delivery_id'), 0);
  -- The jump takes the oldest open delivery past every number that can have
  -- been used: a million a second from each known point, and a minute for clock
  -- differences. It grows with time and counts no period twice, so it also
  -- passes earlier jumps that were lost.
  select last_id + max(known.reached + 1000000 * (60 + greatest(0, extract(
           epoch from clock_timestamp() - greatest(known.at, latest.missing_from)))))
  into jumped_offset
  from (select h.sequence_offset, h.decided_at from history as h
        where h.outcome is not null
        union all
        select w.reached, w.reached_at from history_witness as w
        union all
        select 0, null) as known(reached, at);
  update history
  set outcome = result, decided_at = clock_timestamp(), last_delivery = last_id,
      sequence_offset = case when result <> 'jumped' then sequence_offset
                        else least(2::numeric ^ 48, jumped_offset) end
  where number = latest.number
  returning * into latest;
  return latest;
end $$;

CREATE TABLE postrider.delivery (
    id bigint NOT NULL,
    endpoint bigint NOT NULL,
    stream bigint NOT NULL,
    deadline timestamp with time zone NOT NULL,
    due_at timestamp with time zone,
    event uuid NOT NULL,
    size integer NOT NULL,
    partition smallint NOT NULL,
    attempts smallint DEFAULT 0 NOT NULL,
    max_attempts smallint,
    state text DEFAULT 'queued'::text NOT NULL COLLATE pg_catalog."C",
    auth_retried boolean DEFAULT false NOT NULL,
    blocked_at timestamp with time zone,
    overtaken boolean,
    sequence bigint,
    stream_order bigint,
    moved_to smallint,
    scheduled_as bigint,
    scheduled_for timestamp with time zone,
    expires boolean,
    backoff_until timestamp with time zone
)
WITH (fillfactor='85', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.2', autovacuum_vacuum_insert_scale_factor='0.5');

CREATE FUNCTION postrider.delivery_by_id(home smallint, id bigint) RETURNS SETOF postrider.delivery
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select * from postrider.delivery as d where d.partition = $1 and d.id = $2
$_$;

CREATE FUNCTION postrider.delivery_public_id(delivery bigint, partition integer, event uuid) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  select 'dlv_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00' || delivery::bit(48) || partition::bit(16),
              ('x' || right(replace(event::text, '-', ''), 16))::bit(64)) as bits,
       generate_series(1, 126, 5) as i
$$;

CREATE FUNCTION postrider.delivery_status_of(id bigint) RETURNS TABLE(delivery bigint, event uuid, endpoint bigint, partition smallint, state text, reason text, attempts integer, due_at timestamp with time zone, ended_at timestamp with time zone, delivery_id text, endpoint_id text)
    LANGUAGE plpgsql STABLE STRICT SECURITY DEFINER ROWS 1
    SET search_path TO 'postrider', 'pg_temp'
    SET jit TO 'off'
    AS $_$
begin
  return query
    select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
           s.attempts, s.due_at, s.ended_at, s.delivery_id, s.endpoint_id
    from delivery_status_by_block as s
    where s.block = $1 >> 12 and s.delivery = $1;
end $_$;

CREATE FUNCTION postrider.detach_deleted_tenant(reused text, created timestamp with time zone) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  -- Not a valid id, so no tenant or API key can ever have it.
  former constant text := reused || '~deleted';
begin
  -- Events have no index by tenant, so queries tell them apart by id.
  insert into tenant_reuse (tenant, first_event)
  values (reused, uuid_at(created))
  on conflict (tenant) do update set first_event = excluded.first_event;
  delete from event_key where tenant = reused and created_at < created;
  delete from kept_answer where caller = reused and began_at < created;
  -- Waits for nodes that are storing the old endpoints' statistics under this id.
  if exists (select from endpoint where tenant = reused) then
    perform pg_advisory_xact_lock(7305452022);
  end if;
  delete from tally where tenant = reused and at < created
    and not exists (select from endpoint as e
                    where e.id = tally.endpoint and e.created_at >= created);
  update operation
  set tenant = former, ended_at = coalesce(ended_at, now()),
      state = case state when 'running' then 'cancelled' else state end
  where tenant = reused and created_at < created;
  -- Deliveries, attempts and dead letters follow their endpoint.
  update endpoint set tenant = former
  where tenant = reused and deleted_at is not null and created_at < created;
end $$;

CREATE FUNCTION postrider.directed_routes(tenant text, keys text) RETURNS TABLE(endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text, predicate jsonpath)
    LANGUAGE plpgsql STABLE ROWS 1
    AS $_$
begin
  return query
    select e.id, e.partition,
           case e.ordering_key when 'event' then true when 'endpoint' then false end,
           e.max_age,
           coalesce((select h.intake from postrider.endpoint_health as h
                     where h.endpoint = e.id), 'queued'),
           null::jsonpath
    from unnest($2::bigint[]) as chosen(id)
    cross join lateral (
      select * from postrider.endpoint as e where e.id = chosen.id offset 0) as e
    where e.tenant = $1 collate "C" and e.deleted_at is null
      and e.draining_since is null;
end $_$;

CREATE FUNCTION postrider.drained_endpoints(most integer) RETURNS SETOF bigint
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  key bigint;
  -- At random, so that endpoints with a long backlog do not crowd out others.
  keys bigint[] := array(
    select e.id from endpoint as e
    where e.draining_since < now() - interval '1 s' and e.deleted_at is null
      and (e.draining_since < now() - interval '1 h'
           or age(e.draining_xid) > (
             select coalesce(max(age(a.backend_xid)), -1)
             from pg_stat_activity as a where a.datname = current_database())
           /*citus: and e.draining_since + interval '1 s'
                        < (select oldest_write_on_workers()) */)
    order by random() limit most);
begin
  -- Deliveries move from the schedule to the queue, so it is read first.
  foreach key in array keys loop
    continue when exists (select from scheduled_delivery where endpoint = key);
    /*citus: perform await_commits(); */
    continue when exists (select from open_deliveries(key, 0, 1));
    return next key;
  end loop;
end $$;

CREATE FUNCTION postrider.end_deliveries(partitions smallint[], ids bigint[], reasons text[], node uuid DEFAULT NULL::uuid, screened smallint[] DEFAULT '{}'::smallint[]) RETURNS bigint[]
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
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

CREATE FUNCTION postrider.endpoint_health_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  update endpoint set version = version where id = new.endpoint;
  return null;
end $$;

CREATE FUNCTION postrider.endpoint_key(tenant text, name text) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $_$
declare
  bits varbit := '';
  wanted uuid;
  key bigint;
begin
  if length(name) = 29 and name ~* '^ep_[0-7][0-9a-hjkmnp-tv-z]+$' then
    for i in 4 .. 29 loop
      bits := bits || (strpos('0123456789abcdefghjkmnpqrstvwxyz',
                              lower(substr(name, i, 1))) - 1)::bit(5);
    end loop;
    wanted := encode(int8send(substring(bits, 3, 64)::bigint)
                     || int8send(substring(bits, 67, 64)::bigint), 'hex');
    select e.id into key
    from (select * from postrider.endpoint where public_id = wanted offset 0) as e
    where e.tenant = $1 and e.deleted_at is null and e.draining_since is null;
  end if;
  if key is null then
    select e.id into key from postrider.endpoint as e
    where e.tenant = $1 and e.uid = $2
      and e.deleted_at is null and e.draining_since is null;
  end if;
  return key;
end $_$;

CREATE FUNCTION postrider.endpoint_losses(endpoint bigint, since timestamp with time zone, most integer) RETURNS TABLE(lost bigint, failed_at timestamp with time zone, expired_unsent boolean)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
  horizon timestamptz := now() + interval '2 h';
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  return query
  select count(*), max(a.at) filter (where a.outcome = 'failed'),
         max(a.at) filter (where a.outcome = 'failed')
           = max(a.at) filter (where a.reason = 'expired' and not a.sent)
  from (select a.at, a.outcome, a.reason, a.sent,
               not exists (select from delivery as o
                           where o.partition = a.partition and o.id = a.delivery)
               and not exists (select from attempt as l
                               where l.delivery = a.delivery and l.final
                                 /*citus: and l.partition = a.partition */
                                 and l.number > a.number and l.at < horizon
                                 and l.at > a.at - interval '2 h')
               and not exists (select from replayed as r
                               where r.event = a.event and r.endpoint = a.endpoint
                                 and r.delivery > a.delivery) as is_missed
        from attempt as a
        where a.endpoint between endpoint and endpoint
          and a.outcome <> 'succeeded' and a.at >= since and a.final
          and a.at < horizon /*citus: and a.partition = any(homes) */
          and (a.outcome = 'failed'
               or a.reason in ('endpoint_disabled', 'shed', 'evicted'))
        order by a.endpoint desc, a.at desc limit most) as a
  where a.is_missed;
end $$;

CREATE FUNCTION postrider.endpoint_public_id(id uuid) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  select 'ep_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00', ('x' || replace(id::text, '-', ''))::bit(128)) as bits,
       generate_series(1, 126, 5) as i
$$;

CREATE FUNCTION postrider.endpoint_stamp() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  recompiled postrider.endpoint;
begin
  -- Compiling the same filter again is no change to the endpoint. `*=` compares
  -- the rows' bytes, since jsonpath has no equality operator.
  if tg_op = 'UPDATE' and new.filter_cost <> old.filter_cost then
    recompiled := old;
    recompiled.filter_predicate := new.filter_predicate;
    recompiled.filter_cost := new.filter_cost;
    if new *= recompiled then
      return new;
    end if;
  end if;
  -- Held until the writer commits: versions become visible in their order.
  perform pg_advisory_xact_lock(7305452001);
  if tg_op = 'INSERT' then
    new.typed_extensions := postrider.older_node('integrations') is null;
  end if;
  if tg_op = 'INSERT' or new *<> old then
    new.updated_at := now();
  end if;
  new.version := nextval('postrider.endpoint_version');
  return new;
end $$;

CREATE FUNCTION postrider.endpoint_url_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  insert into endpoint_url values (new.id, new.version, new.url)
  on conflict do nothing;
  return null;
end $$;

CREATE FUNCTION postrider.ensure_tenant(tenant text, name text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    SET standard_conforming_strings TO 'on'
    AS $_$
declare
  wanted text collate "C" := $1;
  label text collate "default" := coalesce($2, '');
begin
  if wanted is null or wanted !~ '^[A-Za-z0-9_.:-]+$' or length(wanted) > 256
     or wanted in ('.', '..') then
    perform refuse('tenant', format('%L is not a valid id', left(wanted, 64)),
                   'use 1 to 256 characters from A-Z a-z 0-9 _ - . :');
  elsif wanted = 'postrider' then
    perform refuse('tenant', '''postrider'' is reserved for operational events',
                   'choose another id');
  elsif octet_length(label) > 255 then
    perform refuse('name', 'longer than 255 bytes', 'shorten it');
  end if;
  if exists (select from tenant as t where t.id = wanted) then
    return false;
  end if;
  if wanted !~ '^[A-Za-z0-9_-]{1,128}$' and older_node('names') is not null then
    raise object_not_in_prerequisite_state using
      message = 'postrider: tenant: an id with . or : or over 128 characters '
                'cannot be used until every node has been upgraded or stopped';
  end if;
  insert into tenant (id, name) values (wanted, label) on conflict do nothing;
  if not found then
    return false;
  end if;
  -- Nodes could still accept the deleted tenant's API keys.
  if exists (select from tenant_reuse as r
             where r.tenant = wanted and r.cached_until > now()) then
    raise object_in_use using
      message = format('postrider: tenant: %L has just been deleted', wanted),
      hint = 'try again in a new transaction, 6 s after the deletion';
  end if;
  insert into audit_log (actor, name, action, object, tenant, after)
  values ('sql', session_user, 'tenant.created', wanted, wanted,
          jsonb_build_object('name', label));
  return true;
end $_$;

CREATE FUNCTION postrider.epoch_ms(moment timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  select case when moment < '0001-01-01 00:00+00' then -62135596800000
              when moment >= '10000-01-01 00:00+00' then 253402300799999
              else floor(extract(epoch from moment) * 1000)::bigint end
$$;

CREATE FUNCTION postrider.erase_responses(deliveries bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  one record;
  tolerance interval;
begin
  for one in
    select a.* from attempt as a
    where a.delivery = any(deliveries) and a.response is not null
  loop
    -- A batch's outcomes can be recorded by two statements, whose clocks differ.
    -- An endpoint that has changed may have had batches then.
    select case when e.batch is null
                     and (e.version = one.endpoint_version
                          or e.updated_at = e.created_at)
                then interval '0' else interval '1 s' end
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

CREATE TABLE postrider.event (
    id uuid NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    content_type text NOT NULL,
    headers jsonb,
    ordering_key text,
    correlation_id text,
    producer text,
    schema_version text,
    traceparent text,
    occurred_at timestamp with time zone,
    first_delivery bigint,
    last_delivery bigint,
    deliveries integer NOT NULL,
    payload bytea NOT NULL,
    erased_at timestamp with time zone,
    deliver_at timestamp with time zone,
    expires_at timestamp with time zone,
    original_type text COLLATE pg_catalog."C",
    chosen_endpoints text,
    CONSTRAINT event_kind_check CHECK ((kind = ANY (ARRAY['event'::text, 'command'::text])))
)
PARTITION BY RANGE (id);
ALTER TABLE ONLY postrider.event ALTER COLUMN payload SET COMPRESSION lz4;

CREATE FUNCTION postrider.event_by_id(id uuid) RETURNS SETOF postrider.event
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select * from postrider.event as e where e.id = $1
$_$;

CREATE FUNCTION postrider.event_by_key(tenant text, key text) RETURNS TABLE(event uuid, fingerprint bytea)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select k.event, k.fingerprint from postrider.event_key as k
  where k.tenant = $1 collate "C" and k.key = $2 collate "C"
$_$;

CREATE FUNCTION postrider.event_deliveries(endpoint bigint, event uuid, first bigint, last bigint) RETURNS SETOF bigint
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select d.delivery from postrider.attempt as d
  where d.endpoint = $1 and d.final and d.delivery between $3 and $4
    and d.event = $2
    /*citus: and d.partition = any(homes) */
  union all
  select d.deliveries[array_position(d.events, $2)] from postrider.success as d
  where d.endpoint = $1 and d.block between $3 >> 12 and $4 >> 12
    and $2 = any(d.events)
    /*citus: and d.partition = any(homes) */
  union all
  select d.id from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 between $3 and $4 and d.event = $2
    /*citus: and d.partition = any(homes) */
$_$;

CREATE FUNCTION postrider.event_has_channel(event uuid, channel text) RETURNS boolean
    LANGUAGE plpgsql
    AS $_$
declare
  stored jsonb;
begin
  select e.headers into stored from postrider.event as e where e.id = $1;
  return postrider.has_channel(stored, channel);
end $_$;

CREATE FUNCTION postrider.event_routes(tenant text, names text) RETURNS TABLE(endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text, predicate jsonpath)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select * from postrider.routes_of($1, $2) where strpos($2, '@') = 0
  union all
  select * from postrider.directed_routes($1, split_part($2, '@', 2))
  where strpos($2, '@') > 0
$_$;

CREATE FUNCTION postrider.event_summary(event uuid) RETURNS TABLE(id uuid, type text, ordering_key text, size integer, deliveries integer, erased_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select e.id, e.type, e.ordering_key, octet_length(e.payload), e.deliveries,
         e.erased_at, e.deliver_at, e.expires_at
  from postrider.event as e where e.id = $1
$_$;

CREATE FUNCTION postrider.event_type_stamp() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  fresh bigint;
begin
  update event_type_generation set generation = generation + 1
  returning generation into fresh;
  if tg_op in ('DELETE', 'TRUNCATE') then
    return old;
  end if;
  new.version := fresh;
  new.updated_at := now();
  return new;
end $$;

CREATE FUNCTION postrider.expire_deliveries(chunk integer) RETURNS integer
    LANGUAGE sql
    AS $_$
  select cardinality(postrider.end_deliveries(array_agg(o.home), array_agg(o.id),
                                              array_agg(o.reason)))
  from postrider.overdue_deliveries($1) as o
$_$;

CREATE FUNCTION postrider.failure(status smallint, error text, reason text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select case
    when status between 300 and 399 then 'redirect_refused'
    when status = 410 then 'gone_410'
    when status = 429 then 'http_429'
    when status between 400 and 499 then 'http_4xx'
    when status >= 500 then 'http_5xx'
    else coalesce(error, reason, 'internal')
  end
$$;

CREATE FUNCTION postrider.failure_streak(endpoint bigint, reset timestamp with time zone) RETURNS TABLE(began_at timestamp with time zone, status smallint, error text)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
  failed_at timestamptz;
  succeeded_at timestamptz;
  packed_at timestamptz;
  earliest timestamptz;
  examined int;
  seen bigint;
  -- Spares the lookups in the empty tables of the coming days.
  horizon timestamptz := now() + interval '2 h';
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  -- With `between`, only an index that starts with the endpoint gives the order.
  select a.at, a.status, coalesce(a.error, a.reason)
  into failed_at, status, error
  from (select a.at, a.status, a.error, a.reason, a.outcome, a.sent
        from attempt as a
        where a.endpoint between endpoint and endpoint and a.at < horizon
          and a.outcome <> 'succeeded' /*citus: and a.partition = any(homes) */
        order by a.endpoint desc, a.at desc limit 1000) as a
  where a.outcome = 'failed' and (a.sent or a.reason is distinct from 'expired')
  order by a.at desc limit 1;
  if not found then
    return;
  end if;

  -- No index orders successes by time. The latest deliveries usually have the
  -- latest, but a retry or a stream that was blocked succeeds after newer ones.
  foreach examined in array array[20, 2000] loop
    select max(a.at) filter (where a.outcome = 'succeeded'), count(*), min(a.at)
    into succeeded_at, seen, earliest
    from (select a.at, a.outcome from attempt as a
          where a.endpoint between endpoint and endpoint and a.final
            and a.at < horizon /*citus: and a.partition = any(homes) */
          order by a.endpoint desc, a.delivery desc limit examined) as a;
    exit when succeeded_at >= failed_at or seen < examined;
  end loop;
  -- A longer streak is taken to begin where the search ended.
  if succeeded_at is null and seen = examined then
    succeeded_at := earliest - interval '1 us';
  end if;
  select max(s.at) into packed_at
  from (select s.at from success as s
        where s.endpoint between endpoint and endpoint and s.at < horizon
          /*citus: and s.partition = any(homes) */
        order by s.endpoint desc, s.block desc limit 200) as s;
  succeeded_at := coalesce(greatest(succeeded_at, packed_at), '-infinity');

  if failed_at > greatest(succeeded_at, reset) then
    select greatest(a.started_at, succeeded_at, reset) into began_at
    from (select a.at, a.started_at, a.number, a.reason, a.outcome, a.sent
          from attempt as a
          where a.endpoint between endpoint and endpoint
            and a.outcome <> 'succeeded' and a.at > greatest(succeeded_at, reset)
            and a.at < horizon /*citus: and a.partition = any(homes) */
          order by a.endpoint, a.at limit 1000) as a
    where a.outcome = 'failed' and (a.number = 0 or reset > succeeded_at)
      and (a.sent or a.reason is distinct from 'expired')
    order by a.at limit 1;
  end if;
  return next;
end $$;

CREATE FUNCTION postrider.filter_cost_of(endpoint bigint) RETURNS SETOF jsonb
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select e.filter_cost from postrider.endpoint as e where e.id = $1
$_$;

CREATE FUNCTION postrider.filter_matches(predicate jsonpath, cost jsonb, body jsonb, variables jsonb) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE
    AS $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    if total > 2000000 then
      return null;
    end if;
  end loop;
  return jsonb_path_match(body, predicate, variables, true) is true;
exception when others then
  return null;
end $$;

CREATE FUNCTION postrider.filter_payload(payload bytea) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$
begin
  return convert_from(payload, 'UTF8')::jsonb;
exception when others then
  return postrider.repaired_json(payload);
end $$;

CREATE FUNCTION postrider.filter_variables(type text, headers jsonb) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$
declare
  by_name jsonb;
begin
  if jsonb_typeof(headers) = 'array' then
    select jsonb_object_agg(
             name, case name when 'svix-channels'
                        then to_jsonb(regexp_split_to_array(value, ' *, *'))
                        else to_jsonb(value) end)
    into by_name
    from jsonb_array_elements(headers) as item(h),
         lateral (select lower((h ->> 'name') collate "C") as name,
                         h ->> 'value' as value) as one
    where name is not null;
  end if;
  return jsonb_build_object('type', type, 'headers', coalesce(by_name, '{}'));
end $$;

CREATE FUNCTION postrider.filtered_out(endpoints bigint[], predicates jsonpath[], type text, headers jsonb, payload bytea) RETURNS bigint[]
    LANGUAGE sql STABLE
    AS $_$
  select postrider.filtered_out($1, $2, $3, $4, $5, null)
$_$;

CREATE FUNCTION postrider.filtered_out(endpoints bigint[], predicates jsonpath[], type text, headers jsonb, payload bytea, kind text) RETURNS bigint[]
    LANGUAGE plpgsql STABLE
    AS $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.filter_variables(type, headers)
                     || jsonb_build_object('kind', coalesce(kind, 'event'));
  predicate jsonpath;
  matches boolean;
  i int := 0;
  rejected bigint[] := '{}';
begin
  -- Too few values to reach the limit of filter_matches.
  if octet_length(payload) <= 12288 then
    foreach predicate in array predicates loop
      i := i + 1;
      if predicate is not null
         and jsonb_path_match(body, predicate, variables, true) is not true then
        rejected := array_append(rejected, endpoints[i]);
      end if;
    end loop;
    return rejected;
  end if;
  foreach predicate in array predicates loop
    i := i + 1;
    continue when predicate is null;
    select postrider.filter_matches(predicate, cost, body, variables) into matches
    from (select cost from /*citus: postrider.coordinator, */
                           postrider.filter_cost_of(endpoints[i]) as cost
          offset 0) as stored;
    if matches is null then
      raise warning 'postrider: an event of type % has too many values for an '
                    'endpoint''s filter, and is not delivered to it', type;
    end if;
    if matches is not true then
      rejected := array_append(rejected, endpoints[i]);
    end if;
  end loop;
  return rejected;
end $$;

CREATE FUNCTION postrider.fingerprint(type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) RETURNS bytea
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  select sha256(
    convert_to(jsonb_build_array(type, coalesce(kind, 'event'),
                                 coalesce(content_type, 'application/json'),
                                 ordering_key, headers)::text, 'UTF8')
    || payload)
$$;

CREATE FUNCTION postrider.first_deliveries(after bigint, most integer) RETURNS TABLE(endpoint bigint, event uuid)
    LANGUAGE sql STABLE
    AS $_$
  /*plain*/
  with recursive heads as (
    (select d.endpoint, d.event from postrider.delivery as d
     where d.endpoint > $1 order by d.endpoint, d.id + 0 limit 1)
    union all
    select n.* from heads as h cross join lateral (
      select d.endpoint, d.event from postrider.delivery as d
      where d.endpoint > h.endpoint order by d.endpoint, d.id + 0 limit 1) as n)
  select * from heads limit $2
  /*end*/
  /*citus:
  select d.endpoint, min(d.event::text collate "C")::uuid
  from postrider.delivery as d where d.endpoint > $1
  group by d.endpoint order by d.endpoint limit $2 */
$_$;

CREATE FUNCTION postrider.forget_health_changes() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  delete from health_change where endpoint = new.id;
  return null;
end $$;

CREATE FUNCTION postrider.forget_problem() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  delete from problem where endpoint = new.id;
  return null;
end $$;

CREATE FUNCTION postrider.has_channel(headers jsonb, channel text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  select case when strpos(headers::text, channel) > 0
              then coalesce(postrider.filter_variables('', headers)
                              #> '{headers,svix-channels}' ? channel, false)
              else false end
$$;

CREATE FUNCTION postrider.has_event(event uuid, delivery bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
begin
  return exists (select from event as v where v.id = $1)
    and not exists (select from delivery as d
                    where d.partition = any(array(select p.id from partition as p))
                      and d.id = $2 and d.event <> $1);
end $_$;

CREATE FUNCTION postrider.held_deliveries(endpoint bigint, most integer) RETURNS SETOF postrider.delivery
    LANGUAGE sql STABLE
    AS $_$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.due_at = 'infinity'
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $2
$_$;

CREATE FUNCTION postrider.ingest(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean DEFAULT false) RETURNS TABLE(ordinal integer, status text, event uuid, deliveries integer, made bigint[])
    LANGUAGE plpgsql ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_memoize TO 'off'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
  -- The reader takes a delivery for late only if its transaction was running,
  -- with an id, when a higher delivery id was seen: so the transaction's id
  -- comes first, then the deliveries' ids.
  before xid8 := pg_current_xact_id();
  n int := coalesce(cardinality(types), 0);
  moment timestamptz := clock_timestamp();
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  today text := to_char(now() at time zone 'UTC', 'YYYYMMDD');
  millis text := lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                      12, '0');
  seed bytea := uuid_send(gen_random_uuid());
  -- By event. Its leader is the first event with the same tenant and type.
  leaders int[];
  first_routes int[];
  last_routes int[];
  original_types text[];
  chosen text[];
  verdicts text[];
  ids uuid[];
  counts int[];
  first_deliveries bigint[];
  last_deliveries bigint[];
  -- By route: the subscribers of each leader in turn.
  routes record;
  owners int[];
  endpoints bigint[];
  partitions smallint[];
  key_sources text[];
  deadlines timestamptz[];
  intakes text[];
  cancel_reasons text[];
  predicates jsonpath[];
  -- By delivery, in the order of sending.
  event_of int[];
  route_of int[];
  delivery_ids bigint[];
  streams bigint[];
  total int := 0;

  next_route int := 1;
  next_skipped int;
  lo int;
  hi int;
  i int;
  filtered boolean;
  asked bigint[];
  filters jsonpath[];
  skipped bigint[] := '{}';
  losers int[];
  told bigint[];
  /*citus: drawn bigint[];
  -- A producer's read outside a transaction block leaves no trace. On a worker
  -- the caller is a node, which has at most tried this batch before.
  may_have_read boolean := citus_is_coordinator() or has_used_shards();
  sizes int[] := array(select octet_length(unnest(payloads))); */
begin
  -- A statement pays for starting every node of its plan on every call. So the
  -- work is split into small statements, and those not needed are skipped.
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  if to_regclass('attempt_' || today) is null then
    perform make_partition('attempt', today::date);
  end if;

  select array_agg(leader order by o) into leaders
  from (select o, min(o) over (partition by tenants[o] collate "C",
                                            types[o] collate "C") as leader
        from generate_series(1, n) as o) as item;

  /*plain*/ routes := batch_routes(tenants, types, leaders); /*end*/
  /*citus: select r.* into routes
  from coordinator, batch_routes(tenants, types, leaders) as r; */
  owners := routes.owners;
  endpoints := routes.endpoints;
  partitions := routes.partitions;
  key_sources := routes.key_sources;
  deadlines := routes.deadlines;
  intakes := routes.intakes;
  cancel_reasons := routes.cancel_reasons;
  predicates := routes.predicates;
  filtered := routes.filtered;

  if strpos(array_to_string(types, '') collate "C", ' ') > 0 then
    for i in 1 .. n loop
      original_types[i] := nullif(split_part(types[i], ' ', 2), '');
      chosen[i] := nullif(split_part(types[i], '@', 2), '');
      types[i] := split_part(types[i], ' ', 1);
    end loop;
  end if;

  for i in 1 .. n loop
    if leaders[i] = i then
      first_routes[i] := next_route;
      while owners[next_route] = i loop
        next_route := next_route + 1;
      end loop;
      last_routes[i] := next_route - 1;
    end if;
    lo := first_routes[leaders[i]];
    hi := last_routes[leaders[i]];
    if lo = hi and endpoints[lo] is null then
      verdicts[i] := 'unknown_tenant';
      counts[i] := 0;
      continue;
    end if;
    if filtered then
      -- Not slices: taking one copies the whole array.
      asked := '{}';
      filters := '{}';
      for r in lo .. hi loop
        continue when predicates[r] is null;
        asked := array_append(asked, endpoints[r]);
        filters := array_append(filters, predicates[r]);
      end loop;
      skipped := case when cardinality(asked) = 0 then '{}'
                      else filtered_out(asked, filters, types[i], headers[i],
                                        payloads[i], kinds[i]) end;
    end if;
    counts[i] := hi - lo + 1 - cardinality(skipped);
    if kinds[i] = 'command' and counts[i] <> 1 or chosen[i] = '{}' then
      verdicts[i] := 'not_one_receiver';
      continue;
    end if;
    verdicts[i] := 'accepted';
    ids[i] := (millis || '7' || substr(to_hex(4096 + (i & 4095)), 2) || '8'
               || substr(encode(sha256(seed || int4send(i)), 'hex'), 1, 15)
              )::uuid;
    next_skipped := 1; -- `skipped` is in the order of the routes
    for r in lo .. hi loop
      if endpoints[r] = skipped[next_skipped] then
        next_skipped := next_skipped + 1;
      else
        total := total + 1;
        event_of[total] := i;
        route_of[total] := r;
        if key_sources[r] = 'event' then
          streams[total] := hashtextextended(ordering_keys[i], 0);
        elsif key_sources[r] is not null then
          streams[total] := stream_of(key_sources[r], ordering_keys[i],
                                      headers[i], payloads[i]);
        end if;
      end if;
    end loop;
  end loop;

  /*citus: ids := ids_on_one_shard(ids); */

  if num_nonnulls(variadic keys) > 0 then
    with keyed as (
      -- In one order for everybody: two batches with the same keys wait for
      -- each other but never in a circle.
      /*plain*/ insert into event_key (tenant, key, event, fingerprint) /*end*/
      /*citus: select claim_keys(array_agg(t), array_agg(k), array_agg(e),
                                 array_agg(f)) as event from ( */
      select distinct on (1, 2) tenants[o] collate "C", keys[o] collate "C",
             ids[o],
             coalesce(fingerprints[o],
                      fingerprint(types[o], kinds[o], content_types[o],
                                  ordering_keys[o], headers[o], payloads[o]))
      from generate_series(1, n) as o
      where keys[o] is not null and ids[o] is not null
      order by 1, 2, o
      /*plain*/ on conflict do nothing returning event /*end*/
      /*citus: ) as claimed(t, k, e, f) */)
    select array_agg(o) into losers
    from generate_series(1, n) as o
    where keys[o] is not null
      and (ids[o] is null or ids[o] not in (select event from keyed));
    foreach i in array coalesce(losers, '{}') loop
      if ids[i] is not null then
        verdicts[i] := 'repeat';
        ids[i] := null;
      end if;
    end loop;
  end if;

  -- Ids drawn before a wait for this lock would commit far behind the cursor.
  /*plain*/ lock table delivery in row exclusive mode; /*end*/
  /*citus: if may_have_read then
    perform declare_writes(partitions, ids);
  end if;
  drawn := draw_delivery_ids(total); */
  for d in 1 .. total loop
    i := event_of[d];
    continue when ids[i] is null;
    delivery_ids[d] := /*plain*/ nextval('delivery_id') /*end*/
                       /*citus: drawn[d] */;
    first_deliveries[i] := coalesce(first_deliveries[i], delivery_ids[d]);
    last_deliveries[i] := delivery_ids[d];
  end loop;

  if 'cancelled' = any (intakes) then
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select delivery_ids[d], endpoints[route_of[d]], ids[event_of[d]], 0,
           partitions[route_of[d]], 0, false, true, 'cancelled',
           cancel_reasons[route_of[d]], now()
    from generate_series(1, total) as d
    where delivery_ids[d] is not null and intakes[route_of[d]] = 'cancelled';
  end if;

  insert into delivery (id, endpoint, stream, deadline, event, size, partition,
                        state, due_at)
  select delivery_ids[d], endpoints[route_of[d]], coalesce(streams[d], 0),
         deadlines[route_of[d]], ids[event_of[d]],
         /*plain*/ octet_length(payloads[event_of[d]]) /*end*/
         /*citus: sizes[event_of[d]] */, partitions[route_of[d]],
         intakes[route_of[d]],
         case intakes[route_of[d]] when 'held' then 'infinity'::timestamptz end
  from generate_series(1, total) as d
  where delivery_ids[d] is not null and intakes[route_of[d]] <> 'cancelled';

  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type,
    chosen_endpoints)
  select ids[o], tenant, coalesce(kind, 'event'), type, key,
         coalesce(content_type, 'application/json'), headers[o], ordering_key,
         correlation_id, producer, schema_version, traceparent, occurred_ats[o],
         first_deliveries[o], last_deliveries[o], counts[o], payload,
         original_types[o], chosen[o]
  /*plain*/
  from (select o, tenants[o], kinds[o], types[o], keys[o], content_types[o],
               ordering_keys[o], correlation_ids[o], producers[o],
               schema_versions[o], traceparents[o], payloads[o]
        from generate_series(1, n) as o) /*end*/
  -- On Citus, a subscript of these arrays would walk them from the start.
  /*citus:
  from (select generate_series(1, n), unnest(tenants), unnest(kinds),
               unnest(types), unnest(keys), unnest(content_types),
               unnest(ordering_keys), unnest(correlation_ids), unnest(producers),
               unnest(schema_versions), unnest(traceparents), unnest(payloads)) */
    as given(o, tenant, kind, type, key, content_type, ordering_key,
             correlation_id, producer, schema_version, traceparent, payload)
  where ids[o] is not null;
  /*citus: perform finish_publishing(); */

  if tell and num_nonnulls(variadic delivery_ids) <= 1024 then
    select array_agg(array[event_of[d], delivery_ids[d],
                           case intakes[route_of[d]]
                             when 'queued' then endpoints[route_of[d]]
                             else 0 end,
                           partitions[route_of[d]], coalesce(streams[d], 0),
                           millis_left(deadlines[route_of[d]])])
    into told
    from generate_series(1, total) as d where delivery_ids[d] is not null;
  end if;

  if losers is null then
    return query
      select o, verdicts[o], ids[o], counts[o], case o when 1 then told end
      from generate_series(1, n) as o;
    return;
  end if;

  -- A new statement sees the winners of the keys, of this batch and of others
  -- that have committed meanwhile. A key decides before anything else: a
  -- command is not refused for a receiver that has gone since it was accepted.
  return query
    select o,
           case when winner.event is null and verdicts[o] = 'repeat'
                -- The key was purged between the two statements.
                then run_again()
                when winner.event is null then verdicts[o]
                when winner.fingerprint
                     = coalesce(fingerprints[o],
                                fingerprint(types[o], kinds[o],
                                            content_types[o],
                                            ordering_keys[o], headers[o],
                                            payloads[o]))
                  or same_content(winner.fingerprint, fingerprints[o], types[o],
                                  kinds[o], content_types[o], ordering_keys[o],
                                  headers[o], payloads[o])
                then 'duplicate' else 'key_conflict' end,
           coalesce(winner.event, ids[o]),
           coalesce(first.deliveries, counts[o]), case o when 1 then told end
    from generate_series(1, n) as o
    left join lateral (
      select k.* from event_by_key(tenants[o], keys[o]) as k
      where ids[o] is null
        -- Of two in this batch the earlier one was there first.
        and coalesce(array_position(ids, k.event), 0) < o
      offset 0) as winner on true
    left join lateral (
      select e.deliveries
      from event_summary(/*citus: await_event */ (winner.event)) as e
      where winner.event is not null offset 0) as first on true;
end $$;

CREATE FUNCTION postrider.ingest_directed(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[], endpoint_ids text[], immediates boolean[]) RETURNS TABLE(ordinal integer, status text, event uuid, deliveries integer, made bigint[])
    LANGUAGE plpgsql ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  too_early boolean := older_node('directed_events') is not null;
  chosen bigint[];
  unknown int[];
begin
  for i in 1 .. cardinality(types) loop
    if too_early and (endpoint_ids[i] is not null or immediates[i]) then
      tenants[i] := ''; -- which `ingest_scheduled` reports as `older_node`
    elsif endpoint_ids[i] is not null then
      chosen := array(select endpoint_key(tenants[i], name)
                      from unnest(string_to_array(endpoint_ids[i], ',')) as name);
      unknown[i] := array_position(chosen, null);
      -- `ingest` rejects an empty list, unless the event is a duplicate.
      types[i] := types[i] || '  @' || array(
        select distinct k from unnest(chosen) as k
        where unknown[i] is null order by k)::text;
    end if;
  end loop;
  for ordinal, status, event, deliveries in
    select i.ordinal, i.status, i.event, i.deliveries
    from ingest_scheduled(tenants, types, kinds, payloads, keys, fingerprints,
                          content_types, headers, ordering_keys, correlation_ids,
                          producers, schema_versions, traceparents, occurred_ats,
                          deliver_ats, expires_ats) as i
  loop
    if status = 'not_one_receiver' and unknown[ordinal] is not null then
      status := 'unknown_endpoint';
      deliveries := unknown[ordinal];
    elsif status = 'accepted' and immediates[ordinal] then
      perform pass_queue(event);
    end if;
    return next;
  end loop;
end $$;

CREATE FUNCTION postrider.ingest_one(tenant text, type text, kind text, payload bytea, key text, fingerprint bytea, content_type text, headers jsonb, ordering_key text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, tell boolean DEFAULT false, OUT status text, OUT event uuid, OUT deliveries integer, OUT made bigint[]) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_memoize TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
  before xid8 := pg_current_xact_id(); -- as in `ingest`, ahead of delivery ids
  moment timestamp := clock_timestamp() at time zone 'UTC';
  id uuid := lpad(to_hex(floor(date_part('epoch', moment) * 1000)::bigint), 12, '0')
             || '7' || substr(gen_random_uuid()::text, 16);
  names text := type;
  route record;
  routes int := 0;
  -- By route. One that its filter rejects has no intake.
  endpoints bigint[];
  partitions smallint[];
  by_event boolean[];
  deadlines timestamptz[];
  intakes text[];
  ids bigint[];
  streams bigint[];
  -- The endpoints that have a filter.
  filtered bigint[];
  predicates jsonpath[];
  skipped bigint;
  stream bigint;
  first bigint;
  last bigint;
  known bytea;
begin
  type := split_part(names, ' ', 1);
  if to_regclass(to_char(moment, '"event_"YYYYMMDD')) is null then
    perform make_partition('event', moment::date);
  end if;

  -- Once for all that follows, so that a command has the one receiver that it
  -- was counted to have.
  for route in select * from routes_of(tenant, names) order by endpoint loop
    routes := routes + 1;
    endpoints[routes] := route.endpoint;
    partitions[routes] := route.partition;
    by_event[routes] := route.by_event;
    deadlines[routes] := now() + route.max_age;
    intakes[routes] := route.intake;
    if route.predicate is not null then
      filtered := array_append(filtered, route.endpoint);
      predicates := array_append(predicates, route.predicate);
    end if;
  end loop;
  deliveries := routes;
  if not found then
    if not exists (select from tenant as t where t.id = tenant) then
      status := 'unknown_tenant';
    end if;
  elsif filtered is not null then
    foreach skipped in array filtered_out(filtered, predicates, type, headers,
                                          payload, kind) loop
      intakes[array_position(endpoints, skipped)] := null;
      deliveries := deliveries - 1;
    end loop;
  end if;
  if kind = 'command' and deliveries <> 1 then
    status := coalesce(status, 'not_one_receiver');
  end if;

  if key is not null then
    if fingerprint is null then
      fingerprint := fingerprint(type, kind, content_type, ordering_key,
                                 headers, payload);
    end if;
    if status is null then
      insert into event_key (tenant, key, event, fingerprint)
      values (tenant, key, id, fingerprint) on conflict do nothing;
    end if;
    -- A key that is in use decides before any other refusal.
    if status is not null or not found then
      select k.event, k.fingerprint into event, known
      from event_key as k where k.tenant = tenant and k.key = key;
      if found then
        status := case when known = fingerprint
                         or same_content(known, fingerprint, type, kind,
                                         content_type, ordering_key, headers,
                                         payload)
                       then 'duplicate' else 'key_conflict' end;
        /*citus: perform await_event(event); */
        select e.deliveries into deliveries from event as e where e.id = event;
        deliveries := coalesce(deliveries, 0);
      elsif status is null then
        status := run_again(); -- the key was purged meanwhile
      end if;
    end if;
  end if;
  if status is not null then
    return;
  end if;

  if routes = 1 and intakes[1] <> 'cancelled' and by_event[1] is not null then
    -- The usual single route needs neither a loop nor a scan.
    stream := coalesce(case when route.by_event
                            then hashtextextended(ordering_key, 0) end, 0);
    insert into delivery as d (id, endpoint, stream, deadline, event, size,
                               partition, state, due_at)
    values (nextval('delivery_id'), route.endpoint, stream, deadlines[1], id,
            octet_length(payload), route.partition, route.intake,
            case when route.intake = 'held' then 'infinity'::timestamptz end)
    returning d.id, d.id into first, last;
    if tell then
      made := array[[1, last,
                     case route.intake when 'queued' then route.endpoint else 0 end,
                     route.partition, stream, millis_left(deadlines[1])]];
    end if;
  elsif deliveries > 0 then
    /*plain*/ lock table delivery in row exclusive mode; /*end*/ -- see `ingest`
    /*citus: perform declare_writes(partitions); */
    for r in 1 .. routes loop
      continue when intakes[r] is null;
      last := nextval('delivery_id');
      first := coalesce(first, last);
      ids[r] := last;
      if by_event[r] then
        streams[r] := hashtextextended(ordering_key, 0);
      elsif by_event[r] is null then
        streams[r] := stream_of((select e.ordering_key from endpoint as e
                                 where e.id = endpoints[r]),
                                ordering_key, headers, payload);
      end if;
    end loop;
    insert into delivery (id, endpoint, stream, deadline, event, size,
                          partition, state, due_at)
    select ids[r], endpoints[r], coalesce(streams[r], 0), deadlines[r], id,
           octet_length(payload), partitions[r], intakes[r],
           case when intakes[r] = 'held' then 'infinity'::timestamptz end
    from generate_series(1, routes) as r where intakes[r] <> 'cancelled';
    if tell and deliveries <= 1024 then
      made := array(
        select array[1, ids[r],
                     case intakes[r] when 'queued' then endpoints[r] else 0 end,
                     partitions[r], coalesce(streams[r], 0),
                     millis_left(deadlines[r])]
        from generate_series(1, routes) as r where ids[r] is not null);
    end if;
    if 'cancelled' = any (intakes) then
      if to_regclass(partition_name('attempt', utc_day())) is null then
        perform make_partition('attempt', utc_day());
      end if;
      insert into attempt (delivery, endpoint, event, duration_ms, partition,
                           number, sent, final, outcome, reason, started_at)
      select ids[r], endpoints[r], id, 0, partitions[r], 0, false, true,
             'cancelled', cancel_reason(endpoints[r]), now()
      from unnest(array_positions(intakes, 'cancelled')) as r;
    end if;
  end if;
  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload, original_type)
  values (id, tenant, coalesce(kind, 'event'), type, key,
          coalesce(content_type, 'application/json'), headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload,
          nullif(split_part(names, ' ', 2), ''));
  /*citus: perform finish_publishing(); */
  status := 'accepted';
  event := id;
end $$;

CREATE FUNCTION postrider.ingest_rows(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean, stop_at_rejection boolean) RETURNS TABLE(ordinal integer, status text, event uuid, deliveries integer, made bigint[])
    LANGUAGE plpgsql ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_column
declare
  n int := cardinality(types);
  statuses text[];
  ids uuid[];
  counts int[];
  told bigint[];
  o int;
  rejected int;
begin
  loop
    begin
      select array_agg(status), array_agg(event), array_agg(deliveries), max(made)
      into statuses, ids, counts, told
      from (select * from ingest(
              tenants[:n], types[:n], kinds, payloads, keys, fingerprints,
              content_types, headers, ordering_keys, correlation_ids, producers,
              schema_versions, traceparents, occurred_ats, tell)
            order by ordinal) as result;
      foreach o in array array_positions(statuses, 'key_conflict') loop
        if exists (select 1 from event as e
                   where e.id = ids[o]
                     and e.type = split_part(types[o], ' ', 1)
                     and same_payload(e.payload, payloads[o])) then
          statuses[o] := 'duplicate';
        end if;
      end loop;
      exit when not stop_at_rejection;
      select min(place) into rejected
      from unnest(statuses) with ordinality as result(word, place)
      where word not in ('accepted', 'duplicate');
      exit when rejected is null or rejected = n;
      -- Rolls this block back; the next pass ends at the rejected row.
      n := rejected;
      raise sqlstate 'PR900';
    exception when sqlstate 'PR900' then
      null;
    end;
  end loop;
  return query
    select place::int, coalesce(word, 'deferred'), id, coalesce(size, 0),
           case place when 1 then told end
    from unnest(types, statuses, ids, counts)
         with ordinality as result(type, word, id, size, place);
end $$;

CREATE FUNCTION postrider.ingest_scheduled(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) RETURNS TABLE(ordinal integer, status text, event uuid, deliveries integer, made bigint[])
    LANGUAGE plpgsql ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  accepted uuid[] := array_fill(null::uuid, array[cardinality(types)]);
begin
  if node_without_scheduling() is not null then
    for i in 1 .. cardinality(types) loop
      if num_nonnulls(deliver_ats[i], expires_ats[i]) > 0 then
        tenants[i] := ''; -- no tenant has this id, so nothing is stored
      end if;
    end loop;
  end if;
  for ordinal, status, event, deliveries in
    select i.ordinal, i.status, i.event, i.deliveries
    from ingest(tenants, types, kinds, payloads, keys, fingerprints,
                content_types, headers, ordering_keys, correlation_ids,
                producers, schema_versions, traceparents, occurred_ats) as i
  loop
    if tenants[ordinal] = '' then
      status := 'older_node';
    elsif status = 'accepted' then
      accepted[ordinal] := event;
    end if;
    return next;
  end loop;
  perform apply_schedule(accepted, deliver_ats, expires_ats);
end $$;

CREATE FUNCTION postrider.join_history(witness uuid, beats bigint, lease_ms bigint, cluster text, objects text, timeline bigint, survived boolean, last_seen timestamp with time zone, reached bigint, reached_at timestamp with time zone) RETURNS postrider.history
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  latest history;
  cause text;
begin
  perform pg_advisory_xact_lock(7305452081);
  select * into strict latest from history as h order by h.number desc limit 1;
  if latest.objects <> objects or latest.cluster <> cluster
     or latest.timeline > timeline then
    cause := 'restore';
  elsif latest.timeline < timeline then
    cause := 'failover';
  elsif not survived and not exists (
      select from history as h
      where h.outcome is null
         or h.outcome <> 'intact' and h.decided_at > last_seen
            and (h.outcome <> 'jumped' or h.sequence_offset
                 >= reached + 1000000 * extract(
                      epoch from last_seen - greatest(reached_at, h.missing_from)))) then
    cause := 'rewind';
  end if;
  if cause is not null then
    -- Another node may have written since the change, so later times are no
    -- evidence.
    latest := begin_history(cause, cluster, objects, timeline, coalesce(
      (select max(t.at)
       from (select w.seen_at from history_witness as w
             union all select h.decided_at from history as h) as t(at)
       where t.at <= coalesce(last_seen, 'infinity')), last_seen));
  end if;

  update history as h
  set cluster = coalesce(h.cluster, cluster), objects = objects,
      timeline = coalesce(h.timeline, timeline),
      lost = h.lost or h.outcome is null and survived is false,
      confirmed = h.confirmed or h.outcome is null and survived is true
  where h.number = latest.number and (h.outcome is null or h.objects is null);

  insert into history_witness as w (id, history, beats, lease_ms, reached,
                                    reached_at)
  values (witness, latest.id, beats, lease_ms, reached, reached_at)
  on conflict on constraint history_witness_pkey do update
  set history = excluded.history, beats = excluded.beats,
      reached = excluded.reached, reached_at = excluded.reached_at,
      seen_at = excluded.seen_at, server_started = excluded.server_started;
  latest := decide_history();
  if latest.outcome is not null then
    delete from history_witness as w
    where w.lease_ms = 0 or w.seen_at < now() - interval '7 days';
  end if;
  return latest;
end $$;

CREATE FUNCTION postrider.key_text(key anyelement) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
begin
  if pg_typeof(coalesce(key, null)) <> all (
       '{int2,int4,int8,numeric,uuid,text,varchar}'::regtype[]) then
    perform refuse('key', format('has type %s', pg_typeof(key)),
                   'pass text, an integer or a uuid');
  end if;
  return key::text;
end $$;

CREATE FUNCTION postrider.later_ends(home smallint, id bigint, number smallint, at timestamp with time zone) RETURNS SETOF smallint
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select a.number from postrider.attempt as a
  where a.delivery = $2 and a.final and a.number > $3
    and a.at > $4 - interval '2 h'
    /*citus: and a.partition = $1 */
$_$;

CREATE FUNCTION postrider.make_partition(parent text, day date) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  child text := partition_name(parent, day);
  here constant regnamespace := 'postrider';
  start timestamptz := day::timestamp at time zone 'UTC';
  stop timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
  if parent not in ('event', 'attempt', 'success') then
    raise '% has no time partitions', parent
      using errcode = 'invalid_parameter_value';
  end if;
  /*citus: if not citus_is_coordinator() then
    return (select success and result = 't' from run_command_on_coordinator(
              format('select postrider.make_partition(%L, %L)', parent, day)));
  end if; */
  -- Two makers of one day take turns; the second finds it.
  perform pg_advisory_xact_lock(7305452003);
  if exists (select from pg_class
             where relname = child and relnamespace = here) then
    return false;
  end if;
  -- Nothing is ever updated or deleted here and the whole is dropped before
  -- its ids grow old, so vacuuming after inserts would be wasted reading.
  execute format(
    'create table %I (like %I including all) with (
       autovacuum_vacuum_insert_threshold = -1,
       toast.autovacuum_vacuum_insert_threshold = -1)', child, parent);
  if parent = 'success' then
    -- Statistics on array elements are slow to gather, and no query needs them.
    execute format('alter table %I alter deliveries set statistics 0,
                    alter events set statistics 0,
                    alter durations_ms set statistics 0,
                    alter started_ms_ago set statistics 0', child);
  end if;
  if parent = 'event' then
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, uuid_at(start), uuid_at(stop));
  else
    -- Attempts have no primary key, and a partition does not inherit this.
    execute format('alter table %I replica identity full', child);
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, start, stop);
  end if;
  if parent = 'attempt' then
    perform make_partition('success', day);
  end if;
  return true;
exception
  -- Made by another while our snapshot is older (repeatable read).
  when duplicate_table then return false;
end $$;

CREATE FUNCTION postrider.make_partitions(ahead integer) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  today date := (now() at time zone 'UTC')::date;
  made int := 0;
  parent text;
  day date;
begin
  perform refuse_release_without_packs();
  if ahead is null or ahead not between 0 and 366 then
    raise 'ahead: % is not between 0 and 366 days', ahead
      using errcode = 'invalid_parameter_value';
  end if;
  foreach parent in array array['event', 'attempt', 'success'] loop
    for shift in -1 .. ahead loop
      day := today + shift;
      if to_regclass(partition_name(parent, day)) is null
         and make_partition(parent, day) then
        made := made + 1;
      end if;
    end loop;
  end loop;
  return made;
end $$;

CREATE FUNCTION postrider.millis_left(until timestamp with time zone) RETURNS bigint
    LANGUAGE sql
    AS $$
  select (date_part('epoch', until - clock_timestamp()) * 1000)::bigint
$$;

CREATE FUNCTION postrider.move_health(node uuid, epoch bigint, endpoint bigint, known bigint, name text, state text, cause text, origin text, rung integer, trial_in interval, in_incident boolean, retire_after interval, pause_for interval, shedding boolean, held_max integer, releasing boolean) RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  was postrider.endpoint_health;
  fresh postrider.endpoint_health;
  here smallint;
begin
  -- First the endpoint, which every change of its health locks: two that make
  -- its first row take turns.
  select e.partition into here from endpoint as e
  where e.id = endpoint for no key update;
  -- One that is taken over meanwhile waits for this to end.
  perform from partition as p
  where p.id = here and p.owner = node and p.epoch = epoch for key share;
  if not found then
    return null;
  end if;
  select * into was from endpoint_health as h
  where h.endpoint = endpoint for update;
  if coalesce(was.revision, 0) <> known
     or was.state = 'disabled' and state <> 'disabled' then
    return null;
  end if;
  fresh := was;
  fresh.endpoint := endpoint;
  fresh.partition := here;
  if was.state is distinct from state then
    fresh.since := now();
    fresh.cause := cause;
    fresh.origin := origin;
    fresh.note := '';
  end if;
  fresh.state := state;
  fresh.rung := rung;
  -- Up to a tenth later: endpoints that fell ill together are not tried
  -- together.
  fresh.trial_at := now() + trial_in * (1 + random() / 10);
  fresh.suspended_since :=
    case when in_incident then coalesce(was.suspended_since, now()) end;
  fresh.retire_at := case when state = 'suspended'
                          then fresh.suspended_since + retire_after end;
  fresh.not_before := now() + pause_for;
  fresh.shedding := shedding;
  fresh.held_max := held_max;
  fresh.releasing := releasing;
  fresh.resuming := false;
  return put_health(coalesce(was.state, 'healthy'), fresh, name);
end $$;

CREATE FUNCTION postrider.ms_until(moment timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  select case when moment < now() - interval '876000 h' then -3153600000000
              when moment > now() + interval '876000 h' then 3153600000000
              else (extract(epoch from moment - now()) * 1000)::bigint end
$$;

CREATE FUNCTION postrider.node_without_scheduling() RETURNS text
    LANGUAGE sql STABLE
    AS $$
  select postrider.older_node('scheduling')
$$;

CREATE FUNCTION postrider.number_deliveries(partitions smallint[], ids bigint[], scopes bigint[], streams bigint[]) RETURNS TABLE(id bigint, sequence bigint, stream_order bigint)
    LANGUAGE plpgsql ROWS 100
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
  total_offset bigint := (select h.sequence_offset from history as h
                          order by h.number desc limit 1);
begin
  -- Locks the counters, in case a former owner of the partition is here too.
  insert into stream_counter as c (scope, stream, sequence, stream_order,
                                   sequence_offset)
  select w.scope, w.stream, 0, 0, case when total_offset = 0 then 0 else (
           select coalesce(max(h.sequence_offset), 0) from history as h
           where h.noticed_at <= least(
             (select e.created_at from endpoint as e where e.id = w.scope),
             (select min(e.created_at) from endpoint as e
              where e.group_id = w.scope and e.deleted_at is null))) end
  from (select distinct * from unnest(scopes, streams)) as w(scope, stream)
  order by w.scope, w.stream
  on conflict (scope, stream) do update set sequence = c.sequence where false;

  return query
    with asked as materialized (
      select w.*, d.sequence, d.stream_order
      from unnest(partitions, ids, scopes, streams)
             as w(partition, id, scope, stream)
      cross join lateral (
        select d.sequence, d.stream_order from delivery as d
        where d.partition = w.partition and d.id = w.id
        /*plain*/ for no key update /*end*/) as d
    ), numbered as materialized (
      select a.partition, a.id, a.scope, a.stream,
             greatest(c.sequence - c.sequence_offset,
                      (select f.sequence from stream_floor as f
                       where f.scope = a.scope))
               + total_offset + row_number() over line as sequence,
             greatest(a.id * 16384, c.stream_order + row_number() over line)
               as place
      from asked as a
      cross join lateral (
        select * from stream_counter as c
        where c.scope = a.scope and c.stream = a.stream offset 0) as c
      where a.sequence is null
      window line as (partition by a.scope, a.stream order by a.id)
    ), stored as (
      update delivery as d
      set sequence = n.sequence, stream_order = nullif(n.place, n.id * 16384)
      from numbered as n
      where d.partition = any(array[n.partition]) and d.id = n.id
    ), counted as (
      update stream_counter as c
      set sequence = n.sequence, stream_order = n.place,
          sequence_offset = total_offset
      from (select scope, stream, max(sequence) as sequence, max(place) as place
            from numbered group by scope, stream) as n
      where c.scope = any(array[n.scope]) and c.stream = n.stream
    )
    select id, sequence, place from numbered
    union all
    select id, sequence, coalesce(stream_order, 0) from asked
    where sequence is not null;
end $$;

CREATE FUNCTION postrider.number_in_order(partitions smallint[], ids bigint[], scopes bigint[], streams bigint[], endpoints bigint[], committed bigint, most integer DEFAULT 2000) RETURNS TABLE(id bigint, sequence bigint, stream_order bigint)
    LANGUAGE plpgsql ROWS 100
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
  asked bigint[] := ids;
  one record;
  wanted record;
  earlier record;
  unread record;
  deferred bigint[] := '{}';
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
      and d.sequence is null and d.overtaken is not true
      /*citus: and d.partition = any(homes) */
    limit 1;
    continue when not found;

    select array_agg(w.stream) as streams, array_agg(w.id) as uptos
    into wanted
    from (select u.stream, max(u.id) as id
          from unnest(asked, endpoints, scopes, streams)
                 as u(id, endpoint, scope, stream)
          where u.scope = one.scope
            and u.endpoint in (select member from strict_members(one.member))
          group by u.stream) as w;

    select array_agg(f.partition) as partitions, array_agg(f.id) as ids,
           array_agg(f.stream) as streams, count(*)::int as n, max(f.id) as last
    into earlier
    from (select d.*
          from unnest(wanted.streams, wanted.uptos) as w(stream, upto)
          /*citus: join (select partition, id, stream from delivery as d
                         where -d.endpoint = -one.member and d.due_at is not null
                           and d.sequence is null and d.overtaken is not true
                           and d.partition = any(homes)) as d
                     on d.stream = w.stream and d.id < w.upto */
          /*plain*/
          cross join lateral (
            select d.partition, d.id, d.stream from delivery as d
            where -d.endpoint = -one.member and d.stream = w.stream
              and d.id + 0 < w.upto and d.due_at is not null
              and d.sequence is null and d.overtaken is not true
            order by d.id + 0 limit most) as d
          /*end*/
          order by id limit most) as f;
    partitions := partitions || earlier.partitions;
    ids := ids || earlier.ids;
    streams := streams || earlier.streams;
    scopes := scopes || array_fill(one.scope, array[earlier.n]);
    if earlier.n = most then
      highest := least(highest, earlier.last);
    end if;
  end loop;

  for one in
    select e.id as member, e.ordering, w.scope, w.upto
    from (select u.scope, max(u.id) as upto
          from unnest(ids, scopes) with ordinality as u(id, scope, n)
          where u.n > cardinality(asked) and u.id > committed and u.id <= highest
            and u.id not in (select unnest(asked))
          group by u.scope) as w
    cross join lateral (
      select e.id, e.ordering, e.stream_sequence from endpoint as e
      where e.id = w.scope and e.group_id is null
      union all
      select e.id, e.ordering, e.stream_sequence from endpoint as e
      where e.group_id = w.scope and e.deleted_at is null) as e
    where e.stream_sequence and e.ordering <> 'none'
  loop
    /*citus: homes := partitions_of(one.member); */
    for unread in
      select d.stream, min(d.id) as id from delivery as d
      where d.endpoint = one.member
        and d.id + 0 > committed and d.id + 0 < one.upto
        and d.sequence is null and d.overtaken is not true
        and (d.due_at is null or one.ordering = 'strict')
        and d.stream = any(streams) and d.id <> all(ids)
        /*citus: and d.partition = any(homes) */
      group by d.stream
    loop
      deferred := deferred || array(
        with later as (
          select u.id from unnest(ids, scopes, streams) as u(id, scope, stream)
          where u.scope = one.scope and u.stream = unread.stream
            and u.id > unread.id)
        select id from later
        where id >= (select min(id) from later
                     where id not in (select unnest(asked))));
    end loop;
  end loop;

  select array_agg(u.partition), array_agg(u.id), array_agg(u.scope),
         array_agg(u.stream)
  into partitions, ids, scopes, streams
  from (select distinct *
        from unnest(partitions, ids, scopes, streams)
               as u(partition, id, scope, stream)
        where u.id <= highest and u.id <> all(deferred)) as u;
  return query
    select n.* from number_deliveries(partitions, ids, scopes, streams) as n
    where (n.id in (select unnest(asked))) is true;
end $$;

CREATE FUNCTION postrider.older_node(feature text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $_$
begin
  /*citus:
  if not citus_is_coordinator() then
    return (select o.names[1]
            from postrider.coordinator, postrider.older_nodes($1) as o(names));
  end if; */
  return (postrider.older_nodes($1))[1];
end $_$;

CREATE FUNCTION postrider.older_nodes(feature text, leases integer DEFAULT 1) RETURNS text[]
    LANGUAGE plpgsql STABLE
    SET jit TO 'off'
    AS $_$
declare
  names text[];
begin
  select array(select n.name from postrider.node as n
               where n.migrations < f.first_migration
                 and not (f.api_only and n.role = 'worker')
                 and -postrider.ms_until(n.heartbeat_at) / leases < n.lease_ms
               order by n.name)
  into names from postrider.feature as f where f.name = $1;
  if not found then
    raise 'postrider: unknown feature %', quote_nullable($1)
      using errcode = 'undefined_object';
  end if;
  return names;
end $_$;

CREATE FUNCTION postrider.one_based(field text, given anyarray) RETURNS anyarray
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $$
begin
  if array_ndims(given) > 1 then
    perform refuse(field, format('has %s dimensions', array_ndims(given)),
                   'pass one element per event, and a JSON array as a string');
  elsif array_lower(given, 1) <> 1 then
    return given[:];
  end if;
  return given;
end $$;

CREATE FUNCTION postrider.open_deliveries(endpoint bigint, first bigint, most integer) RETURNS SETOF postrider.delivery
    LANGUAGE sql STABLE
    AS $_$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 >= $2
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $3
$_$;

CREATE FUNCTION postrider.operate_health(endpoint bigint, name text, action text, note text) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  was postrider.endpoint_health;
  fresh postrider.endpoint_health;
  moment timestamptz;
begin
  select e.partition into fresh.partition from endpoint as e
  where e.id = endpoint and e.deleted_at is null for no key update;
  if not found then
    return false;
  end if;
  select * into was from endpoint_health as h
  where h.endpoint = endpoint for update;
  if found then
    fresh := was;
  else
    fresh.endpoint := endpoint;
    fresh.state := 'healthy';
    fresh.since := now();
    fresh.origin := 'engine';
    fresh.paused := false;
    fresh.releasing := false;
  end if;
  case action
  when 'pause' then
    fresh.paused := true;
    fresh.paused_at := coalesce(fresh.paused_at, now());
    fresh.pause_note := note;
  when 'resume' then
    if not fresh.paused then
      return true;
    end if;
    fresh.paused := false;
    fresh.paused_at := null;
    fresh.pause_note := '';
    fresh.releasing := fresh.releasing or fresh.state = 'healthy';
    fresh.resuming := fresh.state = 'healthy';
  when 'disable', 'enable' then
    -- What is open goes out, or is cancelled. A healthy endpoint that is enabled
    -- holds nothing meanwhile, and so keeps its place in its order group.
    -- Earlier releases close the circuit only when they see `resuming`.
    if action = 'disable' or fresh.state <> 'healthy'
       or older_node('owner_endings') is not null then
      fresh.releasing := true;
      fresh.resuming := action = 'enable';
    end if;
    fresh.state := case action when 'enable' then 'healthy'
                               else 'disabled' end;
    fresh.since := now();
    fresh.cause := 'operator';
    fresh.origin := 'operator';
    fresh.note := note;
    fresh.rung := 0;
    fresh.trial_at := null;
    fresh.suspended_since := null;
    fresh.retire_at := null;
    fresh.not_before :=
      case when was.handover_until > now() then was.handover_until end;
    fresh.shedding := false;
  end case;
  -- A pause is the operator's until the caller marks it as the portal's.
  if action in ('pause', 'resume') and was.paused_by_portal then
    update endpoint_health as h set paused_by_portal = false
    where h.endpoint = endpoint;
  end if;
  -- Ends the wait that Retry-After added to retries. Blocked rows are due later.
  if action = 'enable' then
    moment := clock_timestamp();
    with postponed as materialized (
      select d.partition, d.id from delivery as d
      where d.endpoint + 0 = endpoint and d.state = 'retrying'
        and d.due_at > now() and d.due_at < now() + interval '1 year'
        and d.backoff_until < d.due_at
      /*plain*/ for no key update skip locked /*end*/)
    update delivery as d set due_at = greatest(d.backoff_until, moment)
    from postponed as p
    where d.partition = any(array[p.partition]) and d.id = p.id
      and d.state = 'retrying';
  end if;
  perform put_health(coalesce(was.state, 'healthy'), fresh, name);
  return true;
end $$;

CREATE FUNCTION postrider.ordering_lock_key(endpoint bigint) RETURNS integer
    LANGUAGE sql STABLE
    AS $_$
  select (coalesce(e.group_id, e.id) % 256)::int
  from postrider.endpoint as e where e.id = $1
$_$;

CREATE FUNCTION postrider.other_deliveries(endpoint bigint, event uuid, id bigint) RETURNS TABLE(delivery bigint, delivery_id text, state text, is_open boolean)
    LANGUAGE plpgsql STABLE ROWS 2
    SET search_path TO 'postrider', 'pg_temp'
    SET jit TO 'off'
    AS $_$
declare
  ids bigint[];
begin
  select array(select r.delivery from replayed as r
               where r.event = $2 and r.endpoint = $1
               order by r.delivery desc limit 20) into ids;
  return query
    select s.delivery, s.delivery_id, s.state, s.ended_at is null
    from (select unnest(ids)
          union
          select d.id from event_by_id($2) as v,
            event_deliveries($1, $2, v.first_delivery, v.last_delivery) as d(id))
           as o(id),
         delivery_status_of(o.id) as s
    where o.id <> $3;
end $_$;

CREATE FUNCTION postrider.overdue_deliveries(most integer) RETURNS TABLE(home smallint, id bigint, reason text)
    LANGUAGE sql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $_$
  select d.partition, d.id, 'expired'::text from postrider.delivery as d
  where d.expires and d.deadline <= now() order by d.deadline limit $1
$_$;

CREATE FUNCTION postrider.partition_name(parent text, day date) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  select format('%s_%s', parent, to_char(day, 'YYYYMMDD'))
$$;

CREATE FUNCTION postrider.pass_queue(published uuid) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
declare
  homes smallint[] := array(select generate_series(0, 255));
  moment timestamptz := clock_timestamp();
  first bigint;
  last bigint;
  keys bigint[];
begin
  select e.first_delivery, e.last_delivery into first, last
  from event as e where e.id = published;
  select array_agg(d.endpoint) into keys from delivery as d
  where d.partition = any(homes) and d.id between first and last
    and (d.event = published) is true;
  select array_agg(e.id), array_agg(e.partition) into keys, homes
  from endpoint as e
  where e.id = any(keys) and e.ordering <> 'strict'
    and not e.commit_order and not e.stream_sequence;
  if keys is not null then
    update delivery as d set state = 'retrying', due_at = moment, stream = -d.id
    where d.partition = any(homes) and d.id between first and last
      and (d.event = published and d.endpoint = any(keys)
           and d.state = 'queued') is true;
  end if;
end $$;

CREATE FUNCTION postrider.patterns_of(type text) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
declare
  patterns text[] := string_to_array(type, ' ');
  segment text;
  prefix text := '';
begin
  foreach segment in array string_to_array(
      replace(replace(replace(type, '.', e'.\n'), '/', e'/\n'), ':', e':\n'),
      e'\n') loop
    patterns := array_append(patterns, prefix || '*');
    prefix := split_part(prefix || segment, ' ', -1);
  end loop;
  return patterns;
end $$;

CREATE FUNCTION postrider.payload_array(payloads anyelement) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    SET standard_conforming_strings TO 'on'
    SET array_nulls TO 'on'
    AS $_$
declare
  given regtype := pg_typeof(coalesce(payloads, null));
  untyped boolean := given = any ('{text,varchar}'::regtype[]);
  texts text[] collate "C";
begin
  if given = 'bytea[]'::regtype then
    return payloads;
  elsif not untyped and given <> all (
          '{text[],varchar[],json[],jsonb[]}'::regtype[]) then
    perform refuse('payloads', format('has type %s', given),
                   'pass an array of text, bytea, json or jsonb');
  end if;
  texts := one_based('payloads', payloads::text[]);
  return array(
    select case when untyped and starts_with(element, '\x')
                     and element ~ '^\\x(?:[0-9A-Fa-f]{2}|[ \t\r\n])*$'
                then element::bytea else convert_to(element, 'UTF8') end
    from unnest(texts) as element);
end $_$;

CREATE FUNCTION postrider.payload_bytes(payload anyelement) RETURNS bytea
    LANGUAGE plpgsql STABLE
    AS $$
declare
  given regtype := pg_typeof(coalesce(payload, null));
begin
  if given = 'bytea'::regtype then
    return payload;
  elsif given <> all ('{text,varchar,bpchar,json,jsonb}'::regtype[]) then
    perform refuse('payload', format('has type %s', given),
                   'pass text, bytea, json or jsonb; to_jsonb converts a row');
  end if;
  return convert_to(payload::text, 'UTF8');
end $$;

CREATE FUNCTION postrider.payload_fault(rules jsonb, payload bytea, content_type text) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
begin
  if content_type !~* '^application/([^ ;]+\+)?json *(;|$)' then
    return array['', '', 'must be JSON: the type has a schema'];
  end if;
  return schema_fault(rules, convert_from(payload, 'UTF8')::jsonb);
exception
  when untranslatable_character or invalid_text_representation
       or character_not_in_repertoire or numeric_value_out_of_range then
    return array['', '', 'must not contain \u0000, unpaired surrogates or '
                         'out-of-range numbers'];
  when program_limit_exceeded then
    return array['', '', sqlerrm];
end $_$;

CREATE FUNCTION postrider.publish(tenant bigint, type text, payload anycompatible, key anyelement, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant bigint, type text, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key, kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload anycompatible, key anyelement, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key_text(key), kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers json DEFAULT NULL::json, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key, kind, ordering_key,
               headers::jsonb, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload bytea, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    SET standard_conforming_strings TO 'on'
    SET "TimeZone" TO 'UTC'
    AS $$
#variable_conflict use_variable
declare
  validate text;
  rules jsonb;
  stored jsonb;
  checked boolean;
  result record;
begin
  checked := check_event('' collate "default", tenant, type, payload, key, kind,
                         ordering_key, content_type, correlation_id, producer,
                         schema_version, traceparent) is not null;
  select t.validate, t.rules into validate, rules from event_type as t
  where t.name = type collate "C" and t.validate <> 'off';
  if validate is not null then
    perform check_schema('' collate "default", type, validate, rules, payload,
                         content_type);
  end if;
  if headers is not null then
    stored := checked_headers('', headers);
  end if;
  result := ingest_one(tenant collate "default", type, kind, payload, key, null,
                       content_type, stored, ordering_key, correlation_id,
                       producer, schema_version, traceparent, occurred_at);
  event := result.event;
  duplicate := result.status = 'duplicate';
  deliveries := result.deliveries;
  if result.status not in ('accepted', 'duplicate') then
    perform raise_refusal('', result.status, tenant, type, key, deliveries);
  end if;
end $$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload json, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key, kind, ordering_key,
               headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload jsonb, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key, kind, ordering_key,
               headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload text, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  result record := publish(tenant, type, convert_to(payload, 'UTF8'), key, kind,
                           ordering_key, headers, content_type, correlation_id,
                           producer, schema_version, traceparent, occurred_at);
begin
  event := result.event;
  duplicate := result.duplicate;
  deliveries := result.deliveries;
end $$;

CREATE FUNCTION postrider.publish(tenant uuid, type text, payload anycompatible, key anyelement, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant uuid, type text, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key, kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

CREATE FUNCTION postrider.publish(tenant bigint, type postrider.argument, payload anycompatible, key anyelement, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish(tenant bigint, type postrider.argument, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type postrider.argument, payload anycompatible, key anyelement, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish(tenant text, type postrider.argument, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish(tenant uuid, type postrider.argument, payload anycompatible, key anyelement, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish(tenant uuid, type postrider.argument, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish(tenant postrider.argument, type postrider.argument, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers json DEFAULT NULL::json, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers::jsonb, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

CREATE FUNCTION postrider.publish_batch(tenants text[], types text[], payloads bytea[], keys text[] DEFAULT NULL::text[], kinds text[] DEFAULT NULL::text[], ordering_keys text[] DEFAULT NULL::text[], headers jsonb[] DEFAULT NULL::jsonb[], content_types text[] DEFAULT NULL::text[], correlation_ids text[] DEFAULT NULL::text[], producers text[] DEFAULT NULL::text[], schema_versions text[] DEFAULT NULL::text[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
begin
  return query select * from publish_many(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13);
end $_$;

CREATE FUNCTION postrider.publish_batch(tenants text[], types text[], payloads text, keys text[] DEFAULT NULL::text[], kinds text[] DEFAULT NULL::text[], ordering_keys text[] DEFAULT NULL::text[], headers jsonb[] DEFAULT NULL::jsonb[], content_types text[] DEFAULT NULL::text[], correlation_ids text[] DEFAULT NULL::text[], producers text[] DEFAULT NULL::text[], schema_versions text[] DEFAULT NULL::text[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], deliver_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], expires_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
begin
  return query select * from publish_many(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $_$;

CREATE FUNCTION postrider.publish_batch(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[] DEFAULT NULL::postrider.argument[], kinds text[] DEFAULT NULL::text[], ordering_keys postrider.argument[] DEFAULT NULL::postrider.argument[], headers postrider.argument[] DEFAULT NULL::postrider.argument[], content_types text[] DEFAULT NULL::text[], correlation_ids postrider.argument[] DEFAULT NULL::postrider.argument[], producers text[] DEFAULT NULL::text[], schema_versions postrider.argument[] DEFAULT NULL::postrider.argument[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], deliver_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], expires_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
begin
  return query select * from publish_many(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $_$;

CREATE FUNCTION postrider.publish_many(tenants text[], types text[], payloads bytea[], keys text[] DEFAULT NULL::text[], kinds text[] DEFAULT NULL::text[], ordering_keys text[] DEFAULT NULL::text[], headers jsonb[] DEFAULT NULL::jsonb[], content_types text[] DEFAULT NULL::text[], correlation_ids text[] DEFAULT NULL::text[], producers text[] DEFAULT NULL::text[], schema_versions text[] DEFAULT NULL::text[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    SET standard_conforming_strings TO 'on'
    SET "TimeZone" TO 'UTC'
    AS $$
#variable_conflict use_variable
declare
  n int := coalesce(cardinality(tenants), 0);
  stored jsonb[];
  answer record;
  judged record;
begin
  if not n = all (array[
       coalesce(cardinality(types), 0), coalesce(cardinality(payloads), 0),
       coalesce(cardinality(keys), n), coalesce(cardinality(kinds), n),
       coalesce(cardinality(ordering_keys), n),
       coalesce(cardinality(headers), n),
       coalesce(cardinality(content_types), n),
       coalesce(cardinality(correlation_ids), n),
       coalesce(cardinality(producers), n),
       coalesce(cardinality(schema_versions), n),
       coalesce(cardinality(traceparents), n),
       coalesce(cardinality(occurred_ats), n)]) then
    perform refuse('arrays', 'of different lengths',
                   format('give %s elements in each, or null', n));
  end if;
  tenants := one_based('tenants', tenants);
  types := one_based('types', types);
  payloads := one_based('payloads', payloads);
  keys := one_based('keys', keys);
  kinds := one_based('kinds', kinds);
  ordering_keys := one_based('ordering_keys', ordering_keys);
  headers := one_based('headers', headers);
  content_types := one_based('content_types', content_types);
  correlation_ids := one_based('correlation_ids', correlation_ids);
  producers := one_based('producers', producers);
  schema_versions := one_based('schema_versions', schema_versions);
  traceparents := one_based('traceparents', traceparents);
  occurred_ats := one_based('occurred_ats', occurred_ats);
  for i in 1 .. n loop
    perform check_event(
      format('event %s: ', i) collate "default", tenants[i], types[i],
      payloads[i], keys[i], coalesce(kinds[i], 'event'), ordering_keys[i],
      coalesce(content_types[i], 'application/json'), correlation_ids[i],
      producers[i], schema_versions[i], traceparents[i]);
    if headers[i] is not null then
      stored[i] := checked_headers(format('event %s: ', i), headers[i]);
    end if;
  end loop;
  for judged in
    select given.place, t.validate, t.rules
    from unnest(types) with ordinality as given(type, place)
    join event_type as t
      on t.name = given.type collate "C" and t.validate <> 'off'
    order by given.place
  loop
    perform check_schema(
      format('event %s: ', judged.place) collate "default", types[judged.place],
      judged.validate, judged.rules, payloads[judged.place],
      coalesce(content_types[judged.place], 'application/json'));
  end loop;
  for answer in
    select * from ingest(tenants collate "default", types, kinds, payloads,
                         keys, null, content_types, stored, ordering_keys,
                         correlation_ids, producers, schema_versions,
                         traceparents, occurred_ats)
  loop
    ordinal := answer.ordinal;
    event := answer.event;
    duplicate := answer.status = 'duplicate';
    deliveries := answer.deliveries;
    if answer.status not in ('accepted', 'duplicate') then
      perform raise_refusal(format('event %s: ', ordinal), answer.status,
                            tenants[ordinal], types[ordinal], keys[ordinal],
                            deliveries);
    end if;
    return next;
  end loop;
end $$;

CREATE FUNCTION postrider.publish_many(tenants text[], types text[], payloads text, keys text[] DEFAULT NULL::text[], kinds text[] DEFAULT NULL::text[], ordering_keys text[] DEFAULT NULL::text[], headers jsonb[] DEFAULT NULL::jsonb[], content_types text[] DEFAULT NULL::text[], correlation_ids text[] DEFAULT NULL::text[], producers text[] DEFAULT NULL::text[], schema_versions text[] DEFAULT NULL::text[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], deliver_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], expires_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  events uuid[] := '{}';
begin
  for ordinal, event, duplicate, deliveries in
    select * from publish_many(
      tenants, types, payload_array(payloads), keys, kinds, ordering_keys,
      headers, content_types, correlation_ids, producers, schema_versions,
      traceparents, occurred_ats)
  loop
    events := events || case when not duplicate then event end;
    return next;
  end loop;
  perform schedule_published(events, deliver_ats, expires_ats);
end $$;

CREATE FUNCTION postrider.publish_many(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[] DEFAULT NULL::postrider.argument[], kinds text[] DEFAULT NULL::text[], ordering_keys postrider.argument[] DEFAULT NULL::postrider.argument[], headers postrider.argument[] DEFAULT NULL::postrider.argument[], content_types text[] DEFAULT NULL::text[], correlation_ids postrider.argument[] DEFAULT NULL::postrider.argument[], producers text[] DEFAULT NULL::text[], schema_versions postrider.argument[] DEFAULT NULL::postrider.argument[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], deliver_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], expires_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  events uuid[] := '{}';
begin
  for ordinal, event, duplicate, deliveries in
    select * from publish_many(
      tenants::text[], types, payload_array(payloads), keys::text[], kinds,
      ordering_keys::text[], headers::jsonb[], content_types,
      correlation_ids::text[], producers, schema_versions::text[], traceparents,
      occurred_ats)
  loop
    events := events || case when not duplicate then event end;
    return next;
  end loop;
  perform schedule_published(events, deliver_ats, expires_ats);
end $$;

CREATE FUNCTION postrider.publish_to(tenant text, endpoint_ids text[], type text, payload anycompatible, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, deliver_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    SET standard_conforming_strings TO 'on'
    SET "TimeZone" TO 'UTC'
    AS $_$
#variable_conflict use_variable
declare
  bytes bytea := payload_bytes(payload);
  names text[] collate "C" := array(
    select distinct btrim(name, E' \t\r\n') collate "C"
    from unnest(endpoint_ids) as name order by 1);
  list text := array_to_string(names, ',');
  stored jsonb;
  status text;
begin
  perform check_event('' collate "default", tenant, type, bytes, key, kind,
                      ordering_key, content_type, correlation_id, producer,
                      schema_version, traceparent);
  if cardinality(names) not between 1 and 100 then
    perform refuse('endpoint_ids', format('has %s elements', cardinality(names)),
                   'pass 1 to 100; postrider.publish reaches all subscribers');
  end if;
  perform refuse('endpoint_ids',
                 quote_nullable(left(name, 64)) || ' is not an id or uid',
                 'pass one ep_ id or uid in each element')
  from unnest(names) as name where (name ~ '^[A-Za-z0-9_.:-]+$') is not true;
  perform check_schema('' collate "default", type, t.validate, t.rules, bytes,
                       content_type)
  from event_type as t where t.name = type collate "C" and t.validate <> 'off';
  if headers is not null then
    stored := checked_headers('', headers);
  end if;
  select i.status, i.event, i.deliveries into status, event, deliveries
  from ingest_directed(
    array[tenant] collate "default", array[type], array[kind], array[bytes],
    array[key],
    array[sha256(fingerprint(type, kind, content_type, ordering_key, stored, bytes)
                 || convert_to(list, 'UTF8'))],
    array[content_type], array[stored], array[ordering_key],
    array[correlation_id], array[producer], array[schema_version],
    array[traceparent], array[occurred_at], null, null, array[list], null) as i;
  duplicate := status = 'duplicate';
  if status = 'unknown_endpoint' then
    raise 'postrider: endpoint_ids: tenant % has no endpoint %',
          quote_literal(tenant), quote_literal(left(names[deliveries], 256))
      using errcode = 'foreign_key_violation',
            hint = 'an endpoint that is being deleted takes no more events';
  elsif status = 'older_node' and tenant <> '' then
    raise 'postrider: publish_to cannot be used until node % has been upgraded '
          'or stopped', quote_literal(older_node('directed_events'))
      using errcode = 'object_not_in_prerequisite_state';
  elsif status not in ('accepted', 'duplicate') then
    perform raise_refusal('', case tenant when '' then 'unknown_tenant'
                                   else status end, tenant, type, key, deliveries);
  end if;
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $_$;

CREATE TABLE postrider.endpoint_health (
    endpoint bigint NOT NULL,
    partition smallint NOT NULL,
    state text DEFAULT 'healthy'::text NOT NULL COLLATE pg_catalog."C",
    since timestamp with time zone DEFAULT now() NOT NULL,
    cause text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    origin text DEFAULT 'engine'::text NOT NULL COLLATE pg_catalog."C",
    note text DEFAULT ''::text NOT NULL,
    rung smallint DEFAULT 0 NOT NULL,
    trial_at timestamp with time zone,
    suspended_since timestamp with time zone,
    retire_at timestamp with time zone,
    not_before timestamp with time zone,
    paused boolean DEFAULT false NOT NULL,
    paused_at timestamp with time zone,
    pause_note text DEFAULT ''::text NOT NULL,
    shedding boolean DEFAULT false NOT NULL,
    held_max integer DEFAULT 1000000 NOT NULL,
    releasing boolean DEFAULT false NOT NULL,
    resuming boolean DEFAULT false NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    intake text GENERATED ALWAYS AS (
CASE
    WHEN ((state = 'disabled'::text) OR ((state = 'suspended'::text) AND shedding)) THEN 'cancelled'::text
    WHEN (paused OR resuming OR (state <> 'healthy'::text)) THEN 'held'::text
    ELSE 'queued'::text
END) STORED NOT NULL COLLATE pg_catalog."C",
    paused_by_portal boolean DEFAULT false NOT NULL,
    handover_until timestamp with time zone,
    CONSTRAINT endpoint_health_check CHECK (((state = 'suspended'::text) <= (suspended_since IS NOT NULL))),
    CONSTRAINT endpoint_health_check1 CHECK (((state = ANY (ARRAY['degraded'::text, 'suspended'::text])) OR (trial_at IS NULL))),
    CONSTRAINT endpoint_health_held_max_check CHECK ((held_max > 0)),
    CONSTRAINT endpoint_health_origin_check CHECK ((origin = ANY (ARRAY['engine'::text, 'receiver'::text, 'operator'::text]))),
    CONSTRAINT endpoint_health_rung_check CHECK ((rung >= 0)),
    CONSTRAINT endpoint_health_state_check CHECK ((state = ANY (ARRAY['healthy'::text, 'degraded'::text, 'suspended'::text, 'disabled'::text])))
);

CREATE FUNCTION postrider.put_health(was text, fresh postrider.endpoint_health, name text) RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  insert into endpoint_health as h (
    endpoint, partition, state, since, cause, origin, note, rung, trial_at,
    suspended_since, retire_at, not_before, paused, paused_at, pause_note,
    shedding, held_max, releasing, resuming, revision)
  values (fresh.endpoint, fresh.partition, fresh.state,
          coalesce(fresh.since, now()), coalesce(fresh.cause, ''),
          coalesce(fresh.origin, 'engine'), coalesce(fresh.note, ''),
          coalesce(fresh.rung, 0), fresh.trial_at, fresh.suspended_since,
          fresh.retire_at, fresh.not_before, coalesce(fresh.paused, false),
          fresh.paused_at, coalesce(fresh.pause_note, ''),
          coalesce(fresh.shedding, false),
          coalesce(fresh.held_max, 1000000), coalesce(fresh.releasing, false),
          coalesce(fresh.resuming, false), nextval('endpoint_health_revision'))
  on conflict (endpoint) do update set
    state = excluded.state, since = excluded.since, cause = excluded.cause,
    origin = excluded.origin, note = excluded.note, rung = excluded.rung,
    trial_at = excluded.trial_at,
    suspended_since = excluded.suspended_since,
    retire_at = excluded.retire_at, not_before = excluded.not_before,
    paused = excluded.paused, paused_at = excluded.paused_at,
    pause_note = excluded.pause_note, shedding = excluded.shedding,
    held_max = excluded.held_max, releasing = excluded.releasing,
    resuming = excluded.resuming, revision = excluded.revision
  returning * into fresh;
  perform tell_health(was, fresh, name);
  return fresh.revision;
end $$;

CREATE FUNCTION postrider.queue_uncounted_outcome() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  insert into postrider.uncounted_outcome
    (at, endpoint, event, number, outcome, reason)
  values (new.at, new.endpoint, new.event, new.number, new.outcome, new.reason);
  return null;
end $$;

CREATE FUNCTION postrider.raise_refusal(label text, status text, tenant text, type text, key text, receivers integer) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $$
begin
  case status
  when 'unknown_tenant' then
    raise 'postrider: %tenant: there is no tenant %', label,
          quote_literal(left(tenant, 128))
      using errcode = 'foreign_key_violation',
            hint = 'create it first: PUT /v1/tenants/{id}, or ensure_tenant';
  when 'key_conflict' then
    raise 'postrider: %key: % was used for another event', label,
          quote_literal(key)
      using errcode = 'unique_violation',
            hint = 'a retry must have the same type, kind, payload, content '
                   'type, ordering key and headers; use a new key for a new '
                   'event';
  when 'not_one_receiver' then
    raise 'postrider: %kind: the command % has % receivers', label, type,
          receivers
      using errcode = 'check_violation',
            hint = 'a command must match exactly one endpoint: check the '
                   'subscriptions, or publish an event';
  end case;
end $$;

CREATE FUNCTION postrider.raise_sequence(last bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  -- `setval` would move the sequence back if producers passed the target between
  -- the check and the call. So a target this near is reached by drawing ids.
  margin constant int := 2000000;
  target bigint;
begin
  perform pg_advisory_xact_lock(7305452109);
  target := last - (select max(h.sequence_offset) from history as h);
  perform setval('delivery_id', target)
  where target - margin > coalesce(pg_sequence_last_value('delivery_id'), 0);
  while coalesce(pg_sequence_last_value('delivery_id'), 0) < target loop
    perform max(nextval('delivery_id')) from generate_series(1, least(
      10000, target - coalesce(pg_sequence_last_value('delivery_id'), 0)));
  end loop;
end $$;

CREATE FUNCTION postrider.receivers(tenants text[], types text[]) RETURNS TABLE(tenant text, type text, endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text)
    LANGUAGE sql STABLE ROWS 500
    AS $_$
  select tenant, type, endpoint, partition, by_event, max_age, intake
  from postrider.routes($1, $2)
$_$;

CREATE FUNCTION postrider.receivers_of(tenant text, type text) RETURNS TABLE(endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select endpoint, partition, by_event, max_age, intake
  from postrider.routes_of($1, $2)
$_$;

CREATE FUNCTION postrider.record_health_change() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  was constant text := coalesce(old.state, 'healthy');
  was_paused constant boolean := coalesce(old.paused, false);
begin
  if (was, was_paused) = (new.state, new.paused)
     or exists (select from endpoint
                where id = new.endpoint and deleted_at is not null) then
    return null;
  end if;
  if was <> new.state then
    insert into health_change (endpoint, was, became, cause, origin, reason)
    values (new.endpoint, was, new.state, new.cause, new.origin, new.note);
  end if;
  if was_paused <> new.paused then
    insert into health_change (endpoint, was, became, cause, origin, reason)
    values (new.endpoint,
            case when was_paused then 'paused' else new.state end,
            case when was_paused then new.state else 'paused' end,
            'operator', 'operator', new.pause_note);
  end if;
  delete from health_change
  where endpoint = new.endpoint
    and id <= (select id from health_change where endpoint = new.endpoint
               order by id desc offset 100 limit 1);
  return null;
end $$;

CREATE FUNCTION postrider.refuse(field text, problem text, advice text) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  raise 'postrider: %: %', field, problem
    using errcode = 'invalid_parameter_value', hint = advice;
end $$;

CREATE FUNCTION postrider.refuse_release_without_packs() RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
begin
  if current_query() is distinct from 'select postrider.make_partitions($1::int)'
  then
    return;
  end if;
  if exists (select from success) then
    raise 'postrider 0.1.0 cannot run on this database: it has packed successes, '
          'which 0.1.0 would report as missing. Run a newer release, or unpack '
          'them: see "Rolling back" in its docs/upgrading.md'
      using errcode = 'insufficient_privilege';
  end if;
end $_$;

CREATE FUNCTION postrider.release_scheduled(chunk integer) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
  released int;
begin
  if not pg_try_advisory_xact_lock(7305452060) then
    return 0;
  end if;
  -- As in ingest: the transaction's id comes before the deliveries' ids.
  perform pg_current_xact_id();
  with taken as (
    -- A locked row is being cancelled.
    delete from scheduled_delivery as s
    where s.id = any(array(
      select id from scheduled_delivery where due_at <= now()
      order by due_at, id limit chunk for update skip locked))
    returning s.*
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
    left join /*plain*/ event /*end*/
      /*citus: (select * from event
                where id = any(array(select event from taken)) offset 0) */
      as v on v.id = t.event
  ), numbered as materialized (
    select nextval('delivery_id') as new_id, r.*
    from (select * from routed where refusal is null order by due_at, id) as r
  ), queued as (
    insert into delivery (id, endpoint, stream, deadline, event, size, partition,
                          state, due_at, scheduled_as, scheduled_for, expires)
    select new_id, endpoint, stream, deadline, event, size, new_partition,
           intake, case when intake = 'held' then 'infinity'::timestamptz end,
           id * 256 + partition, due_at,
           case when expires_at is not null then true end
    from numbered
  ), noted as (
    insert into replayed (event, endpoint, delivery, partition, scheduled_as)
    select event, endpoint, new_id, new_partition, id * 256 + partition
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

CREATE FUNCTION postrider.repaired_json(payload bytea) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    SET standard_conforming_strings TO 'on'
    AS $_$
declare
  body text collate "C";
begin
  if substr(payload, 1, 3) = '\xefbbbf' then
    payload := substr(payload, 4);
  end if;
  -- After this, every backslash starts an escape. \U marks surrogate pairs.
  body := replace(convert_from(payload, 'UTF8'), '\\', '\u005c');
  body := regexp_replace(body, '\\u([dD][89abAB]..)\\u([dD][c-fC-F]..)',
                         '\\U\1\\U\2', 'g');
  body := regexp_replace(body, '\\u(?:0000|[dD][89a-fA-F]..)', '\\ufffd', 'g');
  body := replace(body, '\U', '\u');
  begin
    return body::jsonb;
  exception when numeric_value_out_of_range then
    return regexp_replace(body, '([0-9][eE][+-]?)[0-9]{5,}(\s*(?:[],}]|$))',
                          '\19999\2', 'g')::jsonb;
  end;
exception when others then
  return '{}';
end $_$;

CREATE FUNCTION postrider.rescue_held() RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
declare
  found_some int := 0;
  one record;
begin
  for one in
    -- From one endpoint to the next, over however many rows each has.
    with recursive having_held as (
      /*citus: select distinct endpoint from delivery where due_at = 'infinity'
               offset 0 */
      /*plain*/
      (select endpoint from delivery where due_at = 'infinity'
       order by endpoint, (id + 0) limit 1)
      union all
      select (select d.endpoint from delivery as d
              where d.due_at = 'infinity' and d.endpoint > h.endpoint
              order by d.endpoint, (d.id + 0) limit 1)
      from having_held as h where h.endpoint is not null /*end*/)
    select e.id, e.partition
    from having_held as w
    join endpoint as e on e.id = w.endpoint
    left join endpoint_health as h on h.endpoint = e.id
    where (coalesce(h.intake, 'queued') = 'queued'
           or e.deleted_at is not null or h.state = 'disabled')
      and not coalesce(h.releasing, false)
  loop
    insert into endpoint_health as h (endpoint, partition, releasing, revision)
    values (one.id, one.partition, true, nextval('endpoint_health_revision'))
    on conflict (endpoint) do update
      set releasing = true, revision = excluded.revision;
    found_some := found_some + 1;
  end loop;
  return found_some;
end $$;

CREATE FUNCTION postrider.retrying_deliveries(endpoint bigint, after timestamp with time zone, most integer) RETURNS SETOF postrider.delivery
    LANGUAGE sql STABLE
    AS $_$
  select * from postrider.delivery as d
  where d.endpoint + 0 = $1 and d.state = 'retrying' and d.due_at > $2
    /*citus: and d.partition = any(homes) */
  order by d.due_at limit $3
$_$;

CREATE FUNCTION postrider.rfc3339(at timestamp with time zone) RETURNS text
    LANGUAGE sql STABLE STRICT
    AS $$
  select to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
$$;

CREATE FUNCTION postrider.ring() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  -- As one for each transaction, however many statements do it.
  notify postrider;
  return null;
end $$;

CREATE FUNCTION postrider.routes(tenants text[], types text[]) RETURNS TABLE(tenant text, type text, endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text, predicate jsonpath)
    LANGUAGE plpgsql STABLE ROWS 500
    SET enable_nestloop TO 'on'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_memoize TO 'off'
    AS $$
#variable_conflict use_column
begin
  -- A tenant without subscribers has one row of nulls; an unknown one has none.
  return query
    with pair as materialized (
      select distinct t.id as tenant, u.type collate "C" as type
      from unnest(tenants, types) as u(tenant, type)
      cross join lateral (
        select t.id from tenant as t
        where t.id = u.tenant collate "C" offset 0) as t)
    select pair.tenant, pair.type, r.*
    from pair left join lateral event_routes(pair.tenant, pair.type) as r
      on true;
end $$;

CREATE FUNCTION postrider.routes_of(tenant text, type text) RETURNS TABLE(endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text, predicate jsonpath)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select wanted.endpoint, e.partition, -- already sorted, unlike `e.id`
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age, coalesce(h.intake, 'queued'), e.filter_predicate
  -- Distinct, since an endpoint that matches by several patterns is one.
  from (select distinct s.endpoint
        from (select unnest(postrider.patterns_of($2))) as asked(pattern)
        cross join lateral (
          select s.endpoint from postrider.subscription as s
          where s.tenant = $1 and s.pattern = asked.pattern offset 0) as s
       ) as wanted
  cross join lateral (
    select e.partition, e.ordering_key, e.max_age, e.filter_predicate,
           e.deleted_at, e.draining_since
    from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null and e.draining_since is null
$_$;

CREATE FUNCTION postrider.run_again() RETURNS text
    LANGUAGE plpgsql
    AS $$
begin
  raise 'an idempotency key was modified concurrently: retry the transaction'
    using errcode = 'serialization_failure';
end $$;

CREATE FUNCTION postrider.same_content(stored bytea, given bytea, type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  parts bytea[] := array[
    convert_to(type, 'UTF8'), convert_to(coalesce(kind, 'event'), 'UTF8'), payload,
    convert_to(coalesce(content_type, 'application/json'), 'UTF8'),
    convert_to(coalesce(ordering_key, ''), 'UTF8')];
  forms bytea[];
begin
  parts := parts || array(
    select convert_to(part, 'UTF8')
    from jsonb_array_elements(headers) as h,
         lower(h ->> 'name' collate "C") as name,
         unnest(array[name, h ->> 'value']) with ordinality as p(part, place)
    order by name collate "C", place);
  forms := array[
    -- `checked_headers` lists them in the order of a jsonb object's keys.
    fingerprint(type, kind, content_type, ordering_key,
                (select jsonb_agg(h order by length(h ->> 'name'),
                                             h ->> 'name' collate "C")
                 from jsonb_array_elements(headers) as h), payload),
    (select sha256(string_agg(convert_to(length(part) || ':', 'UTF8') || part, ''
                              order by place))
     from unnest(parts) with ordinality as p(part, place))];
  return stored = any (forms) and coalesce(given, forms[1]) = any (forms);
end $$;

CREATE FUNCTION postrider.same_payload(a bytea, b bytea) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
begin
  if a = b then
    return true;
  end if;
  return convert_from(a, 'UTF8')::jsonb = convert_from(b, 'UTF8')::jsonb;
exception when data_exception or program_limit_exceeded then
  return false;
end $$;

CREATE FUNCTION postrider.schedule_published(events uuid[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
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

CREATE FUNCTION postrider.schema_fault(rule jsonb, value jsonb) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
declare
  -- The empty path detoasts the value once, instead of on every access.
  rules jsonb := rule #> '{}';
  payload jsonb := value #> '{}';
  is_table boolean := rules -> 0 = '2';
  result postrider.schema_result;
begin
  result := schema_walk(
    rules, case when is_table then '1' else rules end, payload, 1, false,
    case when is_table or rules #>> '{0,3}' = 'metered'
         then least(250000 + 32 * pg_column_size(payload)::int8, 2000000)
         else 9223372036854775807 end);
  return result.fault;
end $$;

CREATE FUNCTION postrider.schema_fault_below(name text, fault text[]) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select array['/' || replace(replace(left(name, 64), '~', '~0'), '/', '~1')
                   || fault[1], fault[2], fault[3]]
$$;

CREATE FUNCTION postrider.schema_match_steps(pattern jsonb, subject text) RETURNS bigint
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select coalesce((pattern -> 'steps')::int8, 1)
         + coalesce((pattern -> 'passes')::int8, 1) * (octet_length(subject) / 2)
$$;

CREATE FUNCTION postrider.schema_matches(rules jsonb, pattern jsonb, subject text) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
-- The automata are described in core/schema/pattern_automaton.hpp.
declare
  automata jsonb;
  automaton jsonb;
  bounds int[];
  columns jsonb;
  transitions jsonb;
  state int;
  letter text;
begin
  if jsonb_typeof(pattern) = 'string' then
    return subject ~ ((pattern #>> '{}') collate "C");
  end if;
  automata := rules -> (pattern -> 'entry')::int;
  <<passes>>
  for i in 0 .. jsonb_array_length(automata) - 1 loop
    automaton := automata -> i;
    bounds := translate(automaton ->> 'bounds', '[]', '{}')::int[];
    columns := automaton -> 'columns';
    transitions := automaton -> 'table';
    state := 0;
    foreach letter in array string_to_array(
      case when (automaton -> 'backward')::boolean then reverse(subject)
           else subject end, null)
    loop
      state := (transitions -> (
        state + (columns -> (width_bucket(ascii(letter), bounds) - 1))::int))::int;
      continue passes when state < 0;
    end loop;
    if (transitions -> state)::int >= 0 then
      return false;
    end if;
  end loop;
  return true;
end $$;

CREATE FUNCTION postrider.schema_walk(rules jsonb, rule jsonb, value jsonb, depth integer, collect boolean, steps bigint) RETURNS postrider.schema_result
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
-- Applies one rule (core/schema/payload_checks.hpp) to one value. The order of
-- evaluation and the steps charged must equal core/schema/payload_rules.cpp.
#variable_conflict use_variable
declare
  kind text := jsonb_typeof(value);
  one jsonb;
  what text;
  given jsonb;
  good boolean;
  fault text[];
  covered text[]; -- names or indexes, if `collect`
  result postrider.schema_result;
  child jsonb;
  name text;
  names text[];
  subrule jsonb;
  skipped jsonb;
  patterns jsonb;
  matched boolean;
  passed int;
  size int;
begin
  if jsonb_typeof(rule) = 'number' then
    rule := rules -> rule::int;
    collect := collect or (rule #>> '{-1,0}' = 'unevaluated') is true;
  end if;
  steps := steps - 2 - pg_column_size(rule) / 8192;
  if depth > 300 and steps >= 0 then
    raise program_limit_exceeded
      using message = 'is nested too deeply to validate';
  end if;
  <<checks>>
  for i in 0 .. jsonb_array_length(rule) - 1 loop
    steps := steps - 1;
    exit when steps < 0;
    one := rule -> i;
    what := one ->> 0;
    given := one -> 1;
    case what
    when 'type' then
      good := given ? kind or case when kind = 'number' and given ? 'integer'
                              then value::numeric = trunc(value::numeric)
                              else false end;
    when 'required' then
      good := kind <> 'object' or value ? (given #>> '{}');
    when 'property' then
      child := value -> (given ->> 0);
      continue when child is null;
      -- PL/pgSQL takes a slow path for an expression that is already running,
      -- so leaves get a call site of their own.
      if jsonb_typeof(child) in ('object', 'array') then
        result := schema_walk(rules, given -> 1, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
      else
        result := schema_walk(rules, given -> 1, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
      end if;
      steps := result.steps;
      if result.fault is not null then
        fault := schema_fault_below(given ->> 0, result.fault);
        exit;
      elsif collect then
        covered := covered || (given ->> 0);
      end if;
    when 'enum' then
      if kind in ('object', 'array') then
        steps := steps - pg_column_size(given) / 16;
        good := exists (select from jsonb_array_elements(given) as e(known)
                        where e.known = value);
      else
        steps := steps - pg_column_size(given) / 1024;
        good := given @> value;
      end if;
    when 'pattern' then
      continue when kind <> 'string';
      steps := steps - schema_match_steps(given, value #>> '{}');
      exit when steps < 0;
      good := schema_matches(rules, given, value #>> '{}');
    when 'minimum' then
      good := kind <> 'number' or value >= given;
    when 'maximum' then
      good := kind <> 'number' or value <= given;
    when 'min_items' then
      good := kind <> 'array' or jsonb_array_length(value) >= given::int;
    when 'min_length', 'max_length' then
      continue when kind <> 'string';
      steps := steps - pg_column_size(value) / 256;
      size := length(value #>> '{}');
      good := case what when 'min_length' then size >= given::int
                        else size <= given::int end;
    when 'items', 'item' then
      continue when kind <> 'array';
      subrule := given -> 1;
      for j in (given -> 0)::int .. jsonb_array_length(value) - 1 loop
        child := value -> j;
        result := schema_walk(rules, subrule, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
        steps := result.steps;
        if result.fault is not null then
          fault := schema_fault_below(j::text, result.fault);
          exit checks;
        elsif collect then
          covered := covered || j::text;
        end if;
        exit when what = 'item';
      end loop;
    when 'others', 'like', 'names', 'unevaluated' then
      continue when kind <> case what when 'unevaluated' then given ->> 0
                                      else 'object' end;
      if kind = 'object' then
        names := array(select jsonb_object_keys(value));
      else
        names := array(
          select generate_series(0, jsonb_array_length(value) - 1)::text);
      end if;
      steps := steps - 4 - pg_column_size(value) / 1024
               - cardinality(names)::int8 * (1 + pg_column_size(given) / 4096);
      skipped := case what when 'others' then given -> 0 end;
      if what = 'unevaluated' and covered is not null then
        steps := steps - cardinality(covered) / 4;
        skipped := jsonb_object(covered, covered);
      end if;
      exit when steps < 0;
      patterns := case what when 'others' then given -> 1
                            when 'like' then given - 1 else '[]' end;
      foreach name in array names loop
        continue when skipped ? name;
        matched := false;
        for j in 0 .. jsonb_array_length(patterns) - 1 loop
          steps := steps - schema_match_steps(patterns -> j, name);
          exit checks when steps < 0;
          matched := schema_matches(rules, patterns -> j, name);
          exit when matched;
        end loop;
        continue when matched <> (what = 'like');
        child := case what when 'names' then to_jsonb(name)
                           else value #> array[name] end;
        result := schema_walk(
          rules, case what when 'names' then given else given -> -1 end, child,
          depth + 1, false, steps - pg_column_size(child) / 256);
        steps := result.steps;
        if result.fault is not null then
          fault := schema_fault_below(name, result.fault);
          exit checks;
        elsif collect and what <> 'names' then
          covered := covered || name;
        end if;
      end loop;
    when 'any', 'one' then
      passed := 0;
      for j in 0 .. jsonb_array_length(given) - 1 loop
        result := schema_walk(rules, given -> j, value, depth + 1, collect, steps);
        steps := result.steps;
        continue when result.fault is not null;
        passed := passed + 1;
        if collect then
          covered := covered || result.covered;
          steps := steps - coalesce(cardinality(covered), 0) / 32;
        end if;
        exit when case what when 'any' then not collect else passed > 1 end;
      end loop;
      good := passed = 1 or (passed > 1 and what = 'any');
    when 'all', 'with', 'if' then
      continue when what = 'with' and value -> (given ->> 0) is null;
      subrule := case what when 'all' then given when 'with' then given -> 1
                           else given -> 0 end;
      -- `if` takes two rounds: the condition, then the branch.
      loop
        result := schema_walk(rules, subrule, value, depth + 1, collect, steps);
        steps := result.steps;
        if collect and result.fault is null then
          covered := covered || result.covered;
          steps := steps - coalesce(cardinality(covered), 0) / 32;
        end if;
        exit when what <> 'if';
        what := 'all';
        subrule := given -> case when result.fault is null then 1 else 2 end;
      end loop;
      fault := result.fault;
      exit when fault is not null;
    when 'not' then
      result := schema_walk(rules, given, value, depth + 1, false, steps);
      steps := result.steps;
      good := result.fault is not null;
    when 'contains', 'count' then
      continue when kind <> 'array';
      size := jsonb_array_length(value);
      if what = 'contains' then
        given := jsonb_build_array(1, size, given);
      end if;
      passed := 0;
      for j in 0 .. size - 1 loop
        child := value -> j;
        result := schema_walk(rules, given -> 2, child, depth + 1, false,
                              steps - pg_column_size(child) / 256);
        steps := result.steps;
        continue when result.fault is not null;
        passed := passed + 1;
        if collect then
          covered := covered || j::text;
        end if;
        exit when passed > (given -> 1)::int
                  or (not collect and (given -> 1)::int >= size
                      and passed >= (given -> 0)::int);
      end loop;
      good := passed between (given -> 0)::int and (given -> 1)::int;
    when 'max_items' then
      good := kind <> 'array' or jsonb_array_length(value) <= given::int;
    when 'above' then
      good := kind <> 'number' or value > given;
    when 'below' then
      good := kind <> 'number' or value < given;
    when 'multiple' then
      continue when kind <> 'number';
      steps := steps - case when abs(value::numeric) >= 1e1000 then 500 else 0 end;
      good := mod(value::numeric, given::numeric) = 0;
    when 'distinct' then
      continue when kind <> 'array';
      steps := steps - 4 - pg_column_size(value) / 4;
      good := (select count(distinct e.item) = count(*)
               from jsonb_array_elements(value) as e(item));
    when 'min_members', 'max_members' then
      continue when kind <> 'object';
      steps := steps - pg_column_size(value) / 256;
      size := (select count(*) from jsonb_object_keys(value));
      good := case what when 'min_members' then size >= given::int
                        else size <= given::int end;
    when 'needs' then
      good := kind <> 'object' or not value ? (given ->> 0)
              or value ? (given ->> 1);
    when 'never' then
      good := false;
    end case;
    if not good then
      fault := array['', one ->> 2, one ->> 3];
      exit;
    end if;
  end loop;
  if steps < 0 then
    raise program_limit_exceeded
      using message = 'needs too many steps to validate';
  end if;
  return (fault, steps, covered)::postrider.schema_result;
end $$;

CREATE FUNCTION postrider.sequence_offset(home smallint, id bigint, otherwise timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
declare
  first_attempt timestamptz;
begin
  if not exists (select from history as h where h.sequence_offset > 0) then
    return 0;
  end if;
  select min(a.started_at) filter (where a.sent) into first_attempt
  from attempt as a where a.partition = $1 and a.delivery = $2;
  return (select coalesce(max(h.sequence_offset), 0) from history as h
          where h.decided_at <= coalesce(first_attempt, otherwise));
end $_$;

CREATE FUNCTION postrider.shrink_day(day date, kept uuid[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  child text := partition_name('event', day);
  saved event[];
begin
  execute format('lock table %I', child);
  -- An assignment would make `saved` a parameter, whose type Citus cannot send.
  select array_agg(e::event) into saved
  from (select * from event where id = any(kept) offset 0) as e;
  execute format('truncate %I', child);
  insert into event select * from unnest(saved);
end $$;

CREATE FUNCTION postrider.stream_blockers(endpoint bigint, stream bigint, most integer) RETURNS TABLE(home smallint, id bigint, event uuid, state text, scheduled_as bigint, due_at timestamp with time zone, blocked_at timestamp with time zone, place bigint)
    LANGUAGE sql STABLE
    AS $_$
  select d.partition, d.id, d.event, d.state, d.scheduled_as, d.due_at,
         d.blocked_at, coalesce(d.stream_order, d.id * 16384)
  from postrider.delivery as d
  where -d.endpoint = -$1 and d.stream = $2
    and d.due_at is not null and d.overtaken is null
    /*citus: and d.partition = any(homes) */
  order by 8 limit $3
$_$;

CREATE FUNCTION postrider.stream_of(source text, ordering_key text, headers jsonb, payload bytea) RETURNS bigint
    LANGUAGE plpgsql IMMUTABLE
    AS $$
declare
  key text;
  path text[];
  body text;
begin
  if source = 'event' then
    key := ordering_key;
  elsif starts_with(source, 'header:') and jsonb_typeof(headers) = 'array' then
    select h ->> 'value' into key from jsonb_array_elements(headers) as h
    where lower(h ->> 'name') = lower(substr(source, 8)) limit 1;
  elsif starts_with(source, 'json:/') then
    path := array(
      select replace(replace(step, '~1', '/'), '~0', '~')
      from regexp_split_to_table(substr(source, 7), '/') as step);
    begin
      body := ltrim(convert_from(payload, 'UTF8'), convert_from('\xefbbbf', 'UTF8'));
      key := body::json #>> path;
    exception when others then
      begin
        -- PostgreSQL rejects \u0000 and lone surrogates anywhere in the text.
        key := regexp_replace(body, '\\u(0000|d[89a-f][0-9a-f]{2})', '\\ufffd',
                              'gi')::json #>> path;
      exception when others then
        key := null;
      end;
    end;
  end if;
  return coalesce(hashtextextended(nullif(key, ''), 0), 0);
end $$;

CREATE FUNCTION postrider.strict_members(endpoint bigint) RETURNS TABLE(member bigint)
    LANGUAGE sql STABLE ROWS 2
    AS $_$
  select $1
  union all
  select m.id
  from postrider.endpoint as e
  cross join lateral (
    select * from postrider.endpoint as m
    where m.group_id = e.group_id and m.deleted_at is null offset 0) as m
  where e.id = $1 and e.group_id is not null and m.id <> $1
    and m.ordering = 'strict' and e.ordering = 'strict'
$_$;

CREATE FUNCTION postrider.surplus_deliveries(partitions smallint[], most integer) RETURNS TABLE(home smallint, id bigint, reason text)
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET jit TO 'off'
    AS $$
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
           (select h.held_max from endpoint as e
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

CREATE FUNCTION postrider.tell_exhausted(deliveries bigint[], names text[], endpoints bigint[], events uuid[], reasons text[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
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

CREATE FUNCTION postrider.tell_health(was text, now_is postrider.endpoint_health, name text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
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
      'failSince', rfc3339(coalesce(
        (select max(c.at) from health_change as c
         where c.endpoint = now_is.endpoint and c.was = 'healthy'
           and c.became <> 'paused'),
        now_is.since))));
  end if;
end $$;

CREATE FUNCTION postrider.tell_operators(type text, about jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  perform ingest_one('postrider', type, 'event',
                     convert_to(about::text, 'UTF8'), null, null,
                     'application/json', null, null, null, 'postrider', '1',
                     null, now());
end $$;

CREATE FUNCTION postrider.tell_svix(type text, endpoint bigint, details jsonb) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $_$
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
end $_$;

CREATE FUNCTION postrider.tell_svix_attempts(kinds text[], deliveries bigint[], endpoints bigint[], events uuid[], numbers smallint[], statuses smallint[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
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

CREATE FUNCTION postrider.tell_svix_change() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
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

CREATE FUNCTION postrider.tenant_created() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  has_keys boolean := exists (select 1 from event_key where tenant = new.id);
  first_event uuid := (select id from event order by id limit 1);
begin
  if exists (select from audit_log where tenant = new.id)
     or exists (select from endpoint where tenant = new.id)
     or has_keys
     or exists (select from kept_answer where caller = new.id)
     or exists (select from operation where tenant = new.id)
     -- Events can outlive the audit entries that name their tenant.
     or first_event
        < uuid_at((select coalesce(min(at), now()) from audit_log)) then
    perform detach_deleted_tenant(new.id, new.created_at);
  end if;
  return null;
end $$;

CREATE FUNCTION postrider.trim_held(chunk integer) RETURNS integer
    LANGUAGE sql
    AS $_$
  select cardinality(postrider.end_deliveries(array_agg(s.home), array_agg(s.id),
                                              array_agg(s.reason)))
  from postrider.surplus_deliveries(null, $1) as s
$_$;

CREATE FUNCTION postrider.unpack_successes(of_block bigint, holding bigint DEFAULT NULL::bigint) RETURNS bigint
    LANGUAGE sql
    SET search_path TO 'postrider', 'pg_temp'
    SET jit TO 'off'
    AS $$
  with gone as (
    delete from success
    where block = of_block and (holding is null or holding = any (deliveries))
    returning *
  ), moved as (
    insert into attempt (at, delivery, endpoint, event, duration_ms, partition,
                         number, status, sent, final, outcome, started_at, node,
                         endpoint_version)
    select at, delivery, endpoint, event, duration_ms, partition, 0, status,
           true, true, 'succeeded', at - ms_ago * interval '1 ms', node,
           endpoint_version
    from gone, unnest(deliveries, events, durations_ms, started_ms_ago)
                 as member(delivery, event, duration_ms, ms_ago)
    returning 1)
  select count(*) from moved
$$;

CREATE FUNCTION postrider.utc_day() RETURNS date
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  select (now() at time zone 'UTC')::date
$$;

CREATE FUNCTION postrider.uuid_at(moment timestamp with time zone) RETURNS uuid
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  select (lpad(to_hex(greatest(postrider.epoch_ms(moment), 0)), 12, '0')
          || repeat('0', 20))::uuid
$$;

CREATE FUNCTION postrider.wake_streams(endpoint bigint, stream bigint DEFAULT NULL::bigint) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  member bigint;
  first record;
  next numeric;
  moment timestamptz;
begin
  if stream is null then
    perform pg_advisory_xact_lock(7305453, ordering_lock_key(endpoint));
  end if;
  for member in select * from strict_members(endpoint) loop
    next := coalesce(stream, -9223372036854775808);
    while next <= coalesce(stream, 9223372036854775807) loop
      select d.partition, d.id, d.stream into first from delivery as d
      where -d.endpoint = -member and d.stream >= next::bigint
        and d.stream <= coalesce(stream, 9223372036854775807)
        and d.due_at is not null and d.overtaken is null
        and d.blocked_at is not null and d.state = 'retrying'
        and d.due_at > now()
      order by d.stream, coalesce(d.stream_order, d.id * 16384) limit 1
      /*plain*/ for no key update skip locked /*end*/;
      exit when not found;
      moment := clock_timestamp();
      update delivery as d set due_at = moment
      where d.partition = first.partition and d.id = first.id
        and d.state = 'retrying';
      next := first.stream::numeric + 1;
    end loop;
  end loop;
end $$;

CREATE FUNCTION postrider.wants_svix_event(type text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  patterns text[] := array_remove(patterns_of('svix.' || type), '*');
begin
  return exists (select from subscription as s
                 where s.tenant = 'postrider' and s.pattern = any(patterns));
end $$;

CREATE FUNCTION postrider.webhook_source_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  -- The lock makes versions commit in order, so a node that reads those above
  -- its last one misses none.
  perform pg_advisory_xact_lock(7305452060);
  new.version := nextval('webhook_source_version');
  if new.tenant is null or new.secrets is null then
    new.secrets := null;
    new.previous_until := null;
    new.settings := '{}';
    new.managed := false;
    delete from webhook_rejection where source = new.id;
  end if;
  return new;
end $$;

CREATE AGGREGATE postrider.sum_counts(bigint[]) (
    SFUNC = postrider.add_counts,
    STYPE = bigint[],
    INITCOND = '{}'
);

CREATE TABLE postrider.attempt (
    at timestamp with time zone DEFAULT now() NOT NULL,
    delivery bigint NOT NULL,
    endpoint bigint NOT NULL,
    event uuid NOT NULL,
    duration_ms integer NOT NULL,
    partition smallint NOT NULL,
    number smallint NOT NULL,
    status smallint,
    sent boolean NOT NULL,
    final boolean NOT NULL,
    outcome text NOT NULL COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C",
    error text COLLATE pg_catalog."C",
    started_at timestamp with time zone NOT NULL,
    node text,
    response text,
    endpoint_version bigint,
    sequence bigint,
    CONSTRAINT attempt_outcome_check CHECK ((outcome = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text])))
)
PARTITION BY RANGE (at);

ALTER TABLE ONLY postrider.attempt REPLICA IDENTITY FULL;

CREATE TABLE postrider.success (
    at timestamp with time zone DEFAULT now() NOT NULL,
    block bigint NOT NULL,
    endpoint bigint NOT NULL,
    endpoint_version bigint,
    partition smallint NOT NULL,
    status smallint,
    node text,
    deliveries bigint[] NOT NULL,
    events uuid[] NOT NULL,
    durations_ms integer[] NOT NULL,
    started_ms_ago integer[] NOT NULL
)
PARTITION BY RANGE (at);
ALTER TABLE ONLY postrider.success ALTER COLUMN deliveries SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success ALTER COLUMN events SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success ALTER COLUMN durations_ms SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success ALTER COLUMN started_ms_ago SET STORAGE EXTERNAL;

ALTER TABLE ONLY postrider.success REPLICA IDENTITY FULL;

CREATE VIEW postrider.packed_attempt AS
 SELECT s.at,
    m.delivery,
    s.endpoint,
    m.event,
    m.duration_ms,
    s.partition,
    (0)::smallint AS number,
    s.status,
    true AS sent,
    true AS final,
    ('succeeded'::text COLLATE "C") AS outcome,
    (NULL::text COLLATE "C") AS reason,
    (NULL::text COLLATE "C") AS error,
    (s.at - ((m.ms_ago)::double precision * '00:00:00.001'::interval)) AS started_at,
    s.node,
    NULL::text AS response,
    s.endpoint_version,
    NULL::bigint AS sequence,
    s.block,
    s.deliveries,
    s.events
   FROM postrider.success s,
    LATERAL ( SELECT unnest(s.deliveries) AS delivery,
            unnest(s.events) AS event,
            unnest(s.durations_ms) AS duration_ms,
            unnest(s.started_ms_ago) AS ms_ago) m;

CREATE VIEW postrider.any_attempt AS
 SELECT attempt.at,
    attempt.delivery,
    attempt.endpoint,
    attempt.event,
    attempt.duration_ms,
    attempt.partition,
    attempt.number,
    attempt.status,
    attempt.sent,
    attempt.final,
    attempt.outcome,
    attempt.reason,
    attempt.error,
    attempt.started_at,
    attempt.node,
    attempt.response,
    attempt.endpoint_version,
    attempt.sequence
   FROM postrider.attempt
UNION ALL
 SELECT packed_attempt.at,
    packed_attempt.delivery,
    packed_attempt.endpoint,
    packed_attempt.event,
    packed_attempt.duration_ms,
    packed_attempt.partition,
    packed_attempt.number,
    packed_attempt.status,
    packed_attempt.sent,
    packed_attempt.final,
    packed_attempt.outcome,
    packed_attempt.reason,
    packed_attempt.error,
    packed_attempt.started_at,
    packed_attempt.node,
    packed_attempt.response,
    packed_attempt.endpoint_version,
    packed_attempt.sequence
   FROM postrider.packed_attempt;

CREATE TABLE postrider.api_key (
    id bigint NOT NULL,
    public_id uuid NOT NULL,
    digest bytea NOT NULL,
    name text DEFAULT ''::text NOT NULL,
    scopes text[] NOT NULL,
    tenant text COLLATE pg_catalog."C",
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    CONSTRAINT api_key_check CHECK (((tenant IS NULL) OR (NOT ('admin'::text = ANY (scopes))))),
    CONSTRAINT api_key_digest_check CHECK ((octet_length(digest) = 32)),
    CONSTRAINT api_key_scopes_check CHECK (((cardinality(scopes) > 0) AND (scopes <@ ARRAY['ingest'::text, 'read'::text, 'manage'::text, 'admin'::text])))
);

CREATE TABLE postrider.api_key_generation (
    only_row boolean DEFAULT true NOT NULL,
    generation bigint DEFAULT 0 NOT NULL,
    CONSTRAINT api_key_generation_only_row_check CHECK (only_row)
);

ALTER TABLE postrider.api_key ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.api_key_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.application_uid (
    tenant text NOT NULL COLLATE pg_catalog."C",
    uid text COLLATE pg_catalog."C"
);

CREATE TABLE postrider.attempt_20210712 (
    at timestamp with time zone DEFAULT now() NOT NULL,
    delivery bigint NOT NULL,
    endpoint bigint NOT NULL,
    event uuid NOT NULL,
    duration_ms integer NOT NULL,
    partition smallint NOT NULL,
    number smallint NOT NULL,
    status smallint,
    sent boolean NOT NULL,
    final boolean NOT NULL,
    outcome text NOT NULL COLLATE pg_catalog."C",
    reason text COLLATE pg_catalog."C",
    error text COLLATE pg_catalog."C",
    started_at timestamp with time zone NOT NULL,
    node text,
    response text,
    endpoint_version bigint,
    sequence bigint,
    CONSTRAINT attempt_outcome_check CHECK ((outcome = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text])))
)
WITH (autovacuum_vacuum_insert_threshold='-1', toast.autovacuum_vacuum_insert_threshold='-1');

ALTER TABLE ONLY postrider.attempt_20210712 REPLICA IDENTITY FULL;

CREATE TABLE postrider.audit_log (
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    actor text NOT NULL COLLATE pg_catalog."C",
    name text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    request text DEFAULT ''::text NOT NULL,
    action text NOT NULL COLLATE pg_catalog."C",
    object text NOT NULL COLLATE pg_catalog."C",
    tenant text COLLATE pg_catalog."C",
    before jsonb,
    after jsonb
);

ALTER TABLE postrider.audit_log ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.audit_log_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.backlog_age (
    at timestamp with time zone NOT NULL,
    max_ms bigint NOT NULL
);

CREATE TABLE postrider.backlog_sample (
    id boolean DEFAULT true NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    oldest_ms bigint NOT NULL,
    deliveries bigint[] NOT NULL,
    endpoints bigint[] NOT NULL,
    CONSTRAINT backlog_sample_id_check CHECK (id)
)
WITH (fillfactor='20');

CREATE TABLE postrider.config_definition (
    resource text NOT NULL COLLATE pg_catalog."C",
    applied bigint[] NOT NULL,
    known bigint[] NOT NULL
);

CREATE TABLE postrider.config_source (
    name text NOT NULL COLLATE pg_catalog."C",
    declared bigint[] NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE postrider.daily_bytes (
    tenant text NOT NULL COLLATE pg_catalog."C",
    day date NOT NULL,
    bytes bigint NOT NULL
)
WITH (fillfactor='70');

CREATE SEQUENCE postrider.delivery_id
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

ALTER SEQUENCE postrider.delivery_id OWNED BY postrider.delivery.id;

CREATE TABLE postrider.endpoint (
    id bigint NOT NULL,
    public_id uuid NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    uid text COLLATE pg_catalog."C",
    version bigint DEFAULT 0 NOT NULL,
    partition smallint NOT NULL,
    url text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    ordering text DEFAULT 'fifo'::text NOT NULL,
    ordering_key text DEFAULT 'endpoint'::text NOT NULL,
    retry text DEFAULT 'default'::text NOT NULL,
    max_age interval DEFAULT '96:00:00'::interval NOT NULL,
    headers jsonb DEFAULT '[]'::jsonb NOT NULL,
    max_in_flight integer DEFAULT 32 NOT NULL,
    timeout_ms integer,
    connect_timeout_ms integer,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    deleted_at timestamp with time zone,
    rate double precision,
    retry_statuses text,
    health_policy text DEFAULT 'default'::text NOT NULL,
    signature text DEFAULT 'v1'::text NOT NULL,
    auth text DEFAULT ''::text NOT NULL,
    certificate text DEFAULT ''::text NOT NULL,
    withdrawn bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    metadata jsonb,
    gap_timeout_ms integer DEFAULT 60000 NOT NULL,
    order_group text COLLATE pg_catalog."C",
    group_id bigint,
    commit_order boolean DEFAULT false NOT NULL,
    stream_sequence boolean DEFAULT false NOT NULL,
    format text DEFAULT 'raw'::text NOT NULL,
    profile text,
    managed boolean DEFAULT false NOT NULL,
    health_rules text,
    target text,
    filter text,
    filter_predicate jsonpath,
    filter_cost jsonb,
    batch text,
    http2 boolean DEFAULT true NOT NULL,
    method text DEFAULT 'POST'::text NOT NULL,
    template text,
    profile_fields text,
    auth_from_url boolean DEFAULT false NOT NULL,
    draining_since timestamp with time zone,
    draining_xid xid,
    typed_extensions boolean DEFAULT false NOT NULL,
    CONSTRAINT endpoint_connect_timeout_ms_check CHECK (((connect_timeout_ms >= 100) AND (connect_timeout_ms <= 60000))),
    CONSTRAINT endpoint_headers_check CHECK ((jsonb_typeof(headers) = 'array'::text)),
    CONSTRAINT endpoint_max_age_check CHECK ((max_age > '00:00:00'::interval)),
    CONSTRAINT endpoint_max_in_flight_check CHECK (((max_in_flight >= 1) AND (max_in_flight <= 1000))),
    CONSTRAINT endpoint_rate_check CHECK (((rate > (0)::double precision) AND (rate <= (100000)::double precision))),
    CONSTRAINT endpoint_timeout_ms_check CHECK (((timeout_ms >= 1000) AND (timeout_ms <= 60000)))
);

CREATE TABLE postrider.replayed (
    event uuid NOT NULL,
    endpoint bigint NOT NULL,
    delivery bigint NOT NULL,
    partition smallint,
    scheduled_as bigint
);

CREATE TABLE postrider.scheduled_delivery (
    id bigint NOT NULL,
    endpoint bigint NOT NULL,
    due_at timestamp with time zone NOT NULL,
    event uuid NOT NULL,
    partition smallint NOT NULL,
    CONSTRAINT scheduled_delivery_due_at_check CHECK (isfinite(due_at)),
    CONSTRAINT scheduled_delivery_id_check CHECK (((id >= 1) AND (id <= '281474976710655'::bigint))),
    CONSTRAINT scheduled_delivery_partition_check CHECK (((partition >= 0) AND (partition <= 255)))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000');

CREATE VIEW postrider.delivery_status_by_block AS
 SELECT s.delivery,
    s.event,
    s.endpoint,
    s.partition,
    s.state,
    s.reason,
    GREATEST(s.attempts, 0) AS attempts,
    s.due_at,
    s.ended_at,
    ('dlv_'::text || translate((convert_from(substr(varbit_send((regexp_replace(((((('00'::"bit")::bit varying || ((COALESCE((s.scheduled_as / 256), s.delivery))::bit(48))::bit varying) || ((COALESCE((s.scheduled_as % (256)::bigint), (s.partition)::bigint))::bit(16))::bit varying) || ((('x'::text || "right"(replace((s.event)::text, '-'::text, ''::text), 16)))::bit(64))::bit varying))::text, '.....'::text, '010\&'::text, 'g'::text))::bit varying), 5), 'UTF8'::name) COLLATE "default"), (('@ABCDEFGHIJKLMNOPQRSTUVWXYZ['::text || chr(92)) || ']^_'::text), '0123456789abcdefghjkmnpqrstvwxyz'::text)) AS delivery_id,
    ( SELECT ('ep_'::text || translate((convert_from(substr(varbit_send((regexp_replace(((('00'::"bit")::bit varying || ((('x'::text || replace((e.public_id)::text, '-'::text, ''::text)))::bit(128))::bit varying))::text, '.....'::text, '010\&'::text, 'g'::text))::bit varying), 5), 'UTF8'::name) COLLATE "default"), (('@ABCDEFGHIJKLMNOPQRSTUVWXYZ['::text || chr(92)) || ']^_'::text), '0123456789abcdefghjkmnpqrstvwxyz'::text))
           FROM postrider.endpoint e
          WHERE (e.id = s.endpoint)) AS endpoint_id,
    s.block
   FROM ( SELECT d.id AS delivery,
            d.event,
            d.endpoint,
            d.partition,
                CASE
                    WHEN ((d.state = 'retrying'::text) AND (d.attempts = 0) AND (d.blocked_at IS NOT NULL)) THEN 'queued'::text
                    ELSE d.state
                END AS state,
            (NULL::text COLLATE "C") AS reason,
            (d.attempts -
                CASE
                    WHEN (d.attempts <= 0) THEN 0
                    ELSE ( SELECT (count(*))::integer AS count
                       FROM postrider.attempt u
                      WHERE ((u.delivery = d.id) AND (u.number < d.attempts) AND (NOT u.sent) AND u.final AND (u.outcome <> 'succeeded'::text)))
                END) AS attempts,
                CASE
                    WHEN ((d.blocked_at IS NULL) OR (d.state = 'held'::text)) THEN d.due_at
                    ELSE NULL::timestamp with time zone
                END AS due_at,
            NULL::timestamp with time zone AS ended_at,
            d.scheduled_as,
            (d.id >> 12) AS block
           FROM postrider.delivery d
        UNION ALL
         SELECT w.id,
            w.event,
            w.endpoint,
            w.partition,
            'scheduled'::text,
            NULL::text,
            0,
            w.due_at,
            NULL::timestamp with time zone,
            NULL::bigint,
            (w.id >> 12)
           FROM postrider.scheduled_delivery w
        UNION ALL
         SELECT a.delivery,
            a.event,
            a.endpoint,
            a.partition,
            a.outcome,
            a.reason,
            ((a.number + (a.sent)::integer) -
                CASE
                    WHEN (a.number <= 0) THEN 0
                    ELSE ( SELECT (count(*))::integer AS count
                       FROM postrider.attempt u
                      WHERE ((u.delivery = a.delivery) AND (u.number < a.number) AND (NOT u.sent) AND u.final AND (u.outcome <> 'succeeded'::text)))
                END),
            NULL::timestamp with time zone,
            a.at,
            ( SELECT r.scheduled_as
                   FROM postrider.replayed r
                  WHERE ((r.event = a.event) AND (r.endpoint = a.endpoint) AND (r.delivery = a.delivery))) AS scheduled_as,
            (a.delivery >> 12)
           FROM ( SELECT DISTINCT ON (attempt.delivery) attempt.at,
                    attempt.delivery,
                    attempt.endpoint,
                    attempt.event,
                    attempt.duration_ms,
                    attempt.partition,
                    attempt.number,
                    attempt.status,
                    attempt.sent,
                    attempt.final,
                    attempt.outcome,
                    attempt.reason,
                    attempt.error,
                    attempt.started_at,
                    attempt.node,
                    attempt.response,
                    attempt.endpoint_version,
                    attempt.sequence
                   FROM postrider.attempt
                  WHERE attempt.final
                  ORDER BY attempt.delivery, attempt.number DESC, attempt.at DESC) a
          WHERE (NOT (EXISTS ( SELECT
                   FROM postrider.delivery d
                  WHERE ((d.partition = a.partition) AND (d.id = a.delivery)))))
        UNION ALL
         SELECT p.delivery,
            p.event,
            k.endpoint,
            k.partition,
            'succeeded'::text,
            NULL::text,
            1,
            NULL::timestamp with time zone,
            k.at,
            ( SELECT r.scheduled_as
                   FROM postrider.replayed r
                  WHERE ((r.event = p.event) AND (r.endpoint = k.endpoint) AND (r.delivery = p.delivery))) AS scheduled_as,
            k.block
           FROM postrider.success k,
            LATERAL ( SELECT unnest(k.deliveries) AS unnest,
                    unnest(k.events) AS unnest) p(delivery, event)) s;

CREATE VIEW postrider.delivery_status AS
 SELECT delivery_status_by_block.delivery,
    delivery_status_by_block.event,
    delivery_status_by_block.endpoint,
    delivery_status_by_block.partition,
    delivery_status_by_block.state,
    delivery_status_by_block.reason,
    delivery_status_by_block.attempts,
    delivery_status_by_block.due_at,
    delivery_status_by_block.ended_at,
    delivery_status_by_block.delivery_id,
    delivery_status_by_block.endpoint_id
   FROM postrider.delivery_status_by_block;

CREATE SEQUENCE postrider.endpoint_health_revision
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

ALTER TABLE postrider.endpoint ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.endpoint_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.endpoint_secret (
    id bigint NOT NULL,
    endpoint bigint NOT NULL,
    sealed bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    kind text DEFAULT 'v1'::text NOT NULL COLLATE pg_catalog."C"
);

ALTER TABLE postrider.endpoint_secret ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.endpoint_secret_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.endpoint_url (
    endpoint bigint NOT NULL,
    version bigint NOT NULL,
    url text NOT NULL
);

CREATE SEQUENCE postrider.endpoint_version
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

CREATE TABLE postrider.event_20210712 (
    id uuid NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    content_type text NOT NULL,
    headers jsonb,
    ordering_key text,
    correlation_id text,
    producer text,
    schema_version text,
    traceparent text,
    occurred_at timestamp with time zone,
    first_delivery bigint,
    last_delivery bigint,
    deliveries integer NOT NULL,
    payload bytea NOT NULL,
    erased_at timestamp with time zone,
    deliver_at timestamp with time zone,
    expires_at timestamp with time zone,
    original_type text COLLATE pg_catalog."C",
    chosen_endpoints text,
    CONSTRAINT event_kind_check CHECK ((kind = ANY (ARRAY['event'::text, 'command'::text])))
)
WITH (autovacuum_vacuum_insert_threshold='-1', toast.autovacuum_vacuum_insert_threshold='-1');
ALTER TABLE ONLY postrider.event_20210712 ALTER COLUMN payload SET COMPRESSION lz4;

CREATE TABLE postrider.event_key (
    tenant text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    event uuid NOT NULL,
    fingerprint bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE postrider.event_type (
    name text NOT NULL COLLATE pg_catalog."C",
    description text DEFAULT ''::text NOT NULL,
    validate text DEFAULT 'off'::text NOT NULL,
    schema json,
    rules jsonb,
    unchecked text[] DEFAULT '{}'::text[] NOT NULL,
    sample json,
    version bigint NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    archived boolean DEFAULT false NOT NULL,
    svix_fields json,
    managed boolean DEFAULT false NOT NULL,
    CONSTRAINT event_type_check CHECK (((schema IS NULL) = (rules IS NULL))),
    CONSTRAINT event_type_check1 CHECK (((validate = 'off'::text) OR (rules IS NOT NULL))),
    CONSTRAINT event_type_rules_check CHECK ((jsonb_typeof(rules) = 'array'::text)),
    CONSTRAINT event_type_validate_check CHECK ((validate = ANY (ARRAY['off'::text, 'warn'::text, 'reject'::text])))
);
ALTER TABLE ONLY postrider.event_type ALTER COLUMN rules SET STORAGE EXTERNAL;

CREATE TABLE postrider.event_type_generation (
    only_row boolean DEFAULT true NOT NULL,
    generation bigint DEFAULT 0 NOT NULL,
    CONSTRAINT event_type_generation_only_row_check CHECK (only_row)
);

CREATE TABLE postrider.failing_endpoint (
    endpoint bigint NOT NULL,
    failed_at timestamp with time zone NOT NULL,
    score bigint NOT NULL
)
WITH (fillfactor='70');

CREATE TABLE postrider.feature (
    name text NOT NULL,
    first_migration integer NOT NULL,
    api_only boolean DEFAULT false NOT NULL
);

CREATE TABLE postrider.fine_tally (
    at timestamp with time zone NOT NULL,
    counts bigint[] NOT NULL
)
WITH (fillfactor='70');

CREATE TABLE postrider.health_change (
    endpoint bigint NOT NULL,
    id bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    was text NOT NULL,
    became text NOT NULL,
    cause text NOT NULL,
    origin text NOT NULL,
    reason text NOT NULL
);

ALTER TABLE postrider.health_change ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.health_change_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.history_witness (
    id uuid NOT NULL,
    history uuid NOT NULL,
    beats bigint NOT NULL,
    lease_ms bigint NOT NULL,
    seen_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    server_started timestamp with time zone DEFAULT pg_postmaster_start_time() NOT NULL,
    reached bigint DEFAULT 0 NOT NULL,
    reached_at timestamp with time zone,
    CONSTRAINT history_witness_lease_ms_check CHECK (((lease_ms >= 0) AND (lease_ms <= '31536000000'::bigint))),
    CONSTRAINT history_witness_reached_at_check CHECK (((reached_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (reached_at <= '9999-01-01 00:00:00+00'::timestamp with time zone))),
    CONSTRAINT history_witness_seen_at_check CHECK (((seen_at >= '1970-01-01 00:00:00+00'::timestamp with time zone) AND (seen_at <= '9999-01-01 00:00:00+00'::timestamp with time zone)))
)
WITH (fillfactor='20', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='200');

CREATE TABLE postrider.imported_application (
    id text NOT NULL COLLATE pg_catalog."C",
    tenant text NOT NULL COLLATE pg_catalog."C"
);

CREATE TABLE postrider.imported_endpoint (
    tenant text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    endpoint bigint NOT NULL
);

CREATE TABLE postrider.incident (
    endpoint bigint NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    stage text DEFAULT 'pending'::text NOT NULL COLLATE pg_catalog."C",
    since timestamp with time zone NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL,
    quiet_since timestamp with time zone,
    checked_at timestamp with time zone
);

CREATE TABLE postrider.kept_answer (
    caller text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    fingerprint bytea NOT NULL,
    began_at timestamp with time zone DEFAULT now() NOT NULL,
    answer bytea
);

CREATE TABLE postrider.migration (
    number integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    "least" integer DEFAULT 0 NOT NULL
);

CREATE TABLE postrider.monthly_events (
    tenant text NOT NULL COLLATE pg_catalog."C",
    month date NOT NULL,
    events bigint NOT NULL
)
WITH (fillfactor='70');

CREATE TABLE postrider.node (
    id uuid NOT NULL,
    name text NOT NULL,
    started_at timestamp with time zone DEFAULT now() NOT NULL,
    heartbeat_at timestamp with time zone DEFAULT now() NOT NULL,
    version text DEFAULT ''::text NOT NULL,
    role text DEFAULT 'all'::text NOT NULL,
    standing text DEFAULT 'working'::text NOT NULL,
    drain boolean DEFAULT false NOT NULL,
    lease_ms bigint DEFAULT 20000 NOT NULL,
    clock_ahead_ms bigint DEFAULT 0 NOT NULL,
    migrations integer DEFAULT 0 NOT NULL,
    processor boolean DEFAULT false NOT NULL,
    impaired text DEFAULT 'no'::text NOT NULL,
    CONSTRAINT node_impaired_check CHECK ((impaired = ANY (ARRAY['no'::text, 'partly'::text, 'delivery'::text]))),
    CONSTRAINT node_role_check CHECK ((role = ANY (ARRAY['all'::text, 'api'::text, 'worker'::text]))),
    CONSTRAINT node_standing_check CHECK ((standing = ANY (ARRAY['working'::text, 'leaving'::text, 'stalled'::text])))
)
WITH (fillfactor='20', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='200');

CREATE TABLE postrider.node_bottleneck (
    node uuid NOT NULL,
    sampled_at timestamp with time zone NOT NULL,
    endpoints bigint[] NOT NULL,
    causes text[] NOT NULL
)
WITH (fillfactor='20', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='200');

CREATE TABLE postrider.notice (
    endpoint bigint NOT NULL,
    id bigint NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    cause text NOT NULL,
    remedy text NOT NULL,
    affected bigint NOT NULL,
    more boolean NOT NULL,
    since timestamp with time zone NOT NULL,
    disables_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);

ALTER TABLE postrider.notice ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.notice_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.operation (
    id bigint NOT NULL,
    public_id uuid NOT NULL,
    kind text NOT NULL COLLATE pg_catalog."C",
    state text DEFAULT 'running'::text NOT NULL COLLATE pg_catalog."C",
    tenant text COLLATE pg_catalog."C",
    which text NOT NULL COLLATE pg_catalog."C",
    endpoints bigint[],
    event uuid,
    type text COLLATE pg_catalog."C",
    error text COLLATE pg_catalog."C",
    since timestamp with time zone,
    until timestamp with time zone,
    rate double precision NOT NULL,
    after_event uuid DEFAULT '00000000-0000-0000-0000-000000000000'::uuid NOT NULL,
    after_delivery bigint DEFAULT 0 NOT NULL,
    upto_delivery bigint NOT NULL,
    total bigint,
    done bigint DEFAULT 0 NOT NULL,
    skipped bigint DEFAULT 0 NOT NULL,
    next_at timestamp with time zone DEFAULT now() NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    ended_at timestamp with time zone,
    due_at timestamp with time zone,
    status_class smallint,
    CONSTRAINT operation_check CHECK (((state = 'running'::text) = (ended_at IS NULL))),
    CONSTRAINT operation_rate_check CHECK (((rate > (0)::double precision) AND (rate <= (10000)::double precision))),
    CONSTRAINT operation_state_check CHECK ((state = ANY (ARRAY['running'::text, 'done'::text, 'cancelled'::text, 'failed'::text]))),
    CONSTRAINT operation_which_check CHECK ((which = ANY (ARRAY['failed'::text, 'cancelled'::text, 'succeeded'::text, 'missing'::text, 'any'::text])))
)
WITH (fillfactor='50');

ALTER TABLE postrider.operation ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.operation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.partition (
    id smallint NOT NULL,
    owner uuid,
    epoch bigint DEFAULT 0 NOT NULL,
    expires_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL,
    taken_at timestamp with time zone,
    crashes integer DEFAULT 0 NOT NULL,
    handling bigint,
    suspect bigint,
    suspect_crashes integer DEFAULT 0 NOT NULL,
    CONSTRAINT partition_ranges CHECK ((((epoch >= 0) AND (epoch <= ('1000000000000000000'::numeric)::bigint)) AND ((crashes >= 0) AND (crashes <= ('1000000000'::numeric)::integer)) AND ((suspect_crashes >= 0) AND (suspect_crashes <= ('1000000000'::numeric)::integer)) AND (expires_at < '2200-01-01 00:00:00+00'::timestamp with time zone)))
)
WITH (fillfactor='10', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');

CREATE TABLE postrider.portal_link (
    id bigint NOT NULL,
    public_id uuid NOT NULL,
    digest bytea NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    read_only boolean NOT NULL,
    session text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT portal_link_digest_check CHECK ((octet_length(digest) = 32))
);

ALTER TABLE postrider.portal_link ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.portal_link_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.problem (
    endpoint bigint DEFAULT 0 NOT NULL,
    source text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    tenant text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    state text NOT NULL COLLATE pg_catalog."C",
    cause text NOT NULL COLLATE pg_catalog."C",
    severity smallint NOT NULL,
    since timestamp with time zone NOT NULL,
    waiting bigint DEFAULT 0 NOT NULL,
    lost bigint DEFAULT 0 NOT NULL,
    more boolean DEFAULT false NOT NULL,
    detail text DEFAULT ''::text NOT NULL,
    blocked_by text DEFAULT ''::text NOT NULL,
    checked_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT problem_lost_check CHECK (((lost >= 0) AND ((lost)::numeric <= '1000000000000'::numeric))),
    CONSTRAINT problem_waiting_check CHECK (((waiting >= 0) AND ((waiting)::numeric <= '1000000000000'::numeric)))
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0.2');

ALTER TABLE postrider.problem ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.problem_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.problem_scan (
    id boolean DEFAULT true NOT NULL,
    scanned_at timestamp with time zone,
    completed_at timestamp with time zone,
    next_at timestamp with time zone DEFAULT now() NOT NULL,
    after_endpoint bigint DEFAULT 0 NOT NULL,
    CONSTRAINT problem_scan_id_check CHECK (id)
)
WITH (fillfactor='20');

CREATE TABLE postrider.recipient (
    tenant text NOT NULL COLLATE pg_catalog."C",
    address text NOT NULL COLLATE pg_catalog."C",
    sent_through bigint NOT NULL,
    last_notice bigint NOT NULL,
    noticed_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone NOT NULL,
    failures integer DEFAULT 0 NOT NULL
);

CREATE TABLE postrider.source (
    name text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    owner uuid,
    owner_name text NOT NULL,
    epoch bigint DEFAULT 1 NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    reported_at timestamp with time zone DEFAULT now() NOT NULL,
    state text NOT NULL,
    lag_ms bigint DEFAULT 0 NOT NULL,
    retained_wal bigint,
    error text,
    error_at timestamp with time zone,
    slot_position bigint,
    slot_epoch bigint,
    slot_lost_at timestamp with time zone,
    slot_loss text
);

CREATE TABLE postrider.source_failure (
    number bigint NOT NULL,
    source text NOT NULL COLLATE pg_catalog."C",
    row_id bytea NOT NULL,
    reason text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL,
    requested text,
    type bytea,
    payload bytea,
    tenant bytea,
    ordering_key bytea,
    kind bytea,
    headers bytea,
    occurred_ms bigint,
    read_error bytea,
    content_type bytea,
    CONSTRAINT source_failure_requested_check CHECK ((requested = ANY (ARRAY['retry'::text, 'discard'::text])))
);

ALTER TABLE postrider.source_failure ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.source_failure_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.source_row (
    event uuid NOT NULL,
    source text NOT NULL COLLATE pg_catalog."C",
    row_id text NOT NULL,
    failed boolean DEFAULT false NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    reset_failures integer DEFAULT 0 NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='10000');

CREATE TABLE postrider.starting_schema (
    version integer NOT NULL
);

CREATE TABLE postrider.stream_counter (
    scope bigint NOT NULL,
    stream bigint NOT NULL,
    sequence bigint NOT NULL,
    stream_order bigint NOT NULL,
    sequence_offset bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='70');

CREATE TABLE postrider.stream_floor (
    scope bigint NOT NULL,
    sequence bigint NOT NULL
);

CREATE TABLE postrider.subscription (
    tenant text NOT NULL COLLATE pg_catalog."C",
    pattern text NOT NULL COLLATE pg_catalog."C",
    endpoint bigint NOT NULL
);

CREATE TABLE postrider.success_20210712 (
    at timestamp with time zone DEFAULT now() NOT NULL,
    block bigint NOT NULL,
    endpoint bigint NOT NULL,
    endpoint_version bigint,
    partition smallint NOT NULL,
    status smallint,
    node text,
    deliveries bigint[] NOT NULL,
    events uuid[] NOT NULL,
    durations_ms integer[] NOT NULL,
    started_ms_ago integer[] NOT NULL
)
WITH (autovacuum_vacuum_insert_threshold='-1', toast.autovacuum_vacuum_insert_threshold='-1');
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN deliveries SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN deliveries SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN events SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN events SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN durations_ms SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN durations_ms SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN started_ms_ago SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210712 ALTER COLUMN started_ms_ago SET STORAGE EXTERNAL;

ALTER TABLE ONLY postrider.success_20210712 REPLICA IDENTITY FULL;

CREATE TABLE postrider.tally (
    tenant text NOT NULL COLLATE pg_catalog."C",
    endpoint bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    counts bigint[] NOT NULL
)
WITH (fillfactor='70');

CREATE TABLE postrider.tenant (
    id text NOT NULL COLLATE pg_catalog."C",
    name text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    max_in_flight integer,
    rate double precision,
    version bigint DEFAULT 1 NOT NULL,
    ingest_rate double precision,
    daily_bytes bigint,
    metadata jsonb,
    managed boolean DEFAULT false NOT NULL,
    monthly_events integer,
    contacts text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT tenant_daily_bytes_check CHECK (((daily_bytes >= 1) AND (daily_bytes <= '1125899906842624'::bigint))),
    CONSTRAINT tenant_ingest_rate_check CHECK (((ingest_rate >= (0.001)::double precision) AND (ingest_rate <= (1000000)::double precision))),
    CONSTRAINT tenant_max_in_flight_check CHECK (((max_in_flight >= 1) AND (max_in_flight <= 100000))),
    CONSTRAINT tenant_rate_check CHECK (((rate > (0)::double precision) AND (rate <= (1000000)::double precision)))
);

CREATE TABLE postrider.tenant_reuse (
    tenant text NOT NULL COLLATE pg_catalog."C",
    first_event uuid,
    cached_until timestamp with time zone
);

CREATE TABLE postrider.uncounted_outcome (
    id bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    endpoint bigint NOT NULL,
    event uuid NOT NULL,
    number smallint NOT NULL,
    outcome text NOT NULL,
    reason text
);

ALTER TABLE postrider.uncounted_outcome ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.uncounted_outcome_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.webhook_acceptance (
    source text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone NOT NULL
);

CREATE TABLE postrider.webhook_rejection (
    number bigint NOT NULL,
    source text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    count bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    address text NOT NULL,
    request_id text NOT NULL
);

ALTER TABLE postrider.webhook_rejection ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME postrider.webhook_rejection_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE postrider.webhook_source (
    id text NOT NULL COLLATE pg_catalog."C",
    tenant text COLLATE pg_catalog."C",
    settings jsonb NOT NULL,
    secrets bytea,
    previous_until timestamp with time zone,
    managed boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    version bigint NOT NULL,
    CONSTRAINT webhook_source_settings_check CHECK ((jsonb_typeof(settings) = 'object'::text))
);

CREATE SEQUENCE postrider.webhook_source_version
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

CREATE TABLE public.outbox (
    id text NOT NULL,
    type text,
    aggregateid text,
    payload text,
    published_at timestamp with time zone
);

ALTER TABLE ONLY postrider.attempt ATTACH PARTITION postrider.attempt_20210712 FOR VALUES FROM ('2021-07-12 00:00:00+00') TO ('2021-07-13 00:00:00+00');

ALTER TABLE ONLY postrider.event ATTACH PARTITION postrider.event_20210712 FOR VALUES FROM ('017a9803-7000-0000-0000-000000000000') TO ('017a9d29-cc00-0000-0000-000000000000');

ALTER TABLE ONLY postrider.success ATTACH PARTITION postrider.success_20210712 FOR VALUES FROM ('2021-07-12 00:00:00+00') TO ('2021-07-13 00:00:00+00');

ALTER TABLE ONLY postrider.delivery ALTER COLUMN id SET DEFAULT nextval('postrider.delivery_id'::regclass);

INSERT INTO postrider.api_key OVERRIDING SYSTEM VALUE VALUES
	(1, '017a9cc9-076d-7063-8564-3ff96eeaf9ea', '\x20082df7722321a1e4fe5b903bbff1b658ee80027751b91881f9aaccd7b59a7a', 'admin', '{admin}', NULL, '2021-07-12 22:14:18.22044+00', NULL),
	(2, '017a9cc9-0782-7932-8071-4b0f79b26b48', '\xac1d227ff56dd898b94ae35e5a45c7030eaff0163dea536a526397acd0947a5e', 'ingest', '{ingest}', 'acme', '2021-07-12 22:14:18.240433+00', NULL),
	(3, '017a9cc9-0794-71f2-98c8-b2e17cefa16e', '\x2380677f7fb424dfa89fa71071c164de82c53f90c2df605df6f73dcdbcfba8e4', 'read', '{read}', NULL, '2021-07-12 22:14:18.256229+00', '2200-01-01 00:00:00+00');

INSERT INTO postrider.api_key_generation VALUES
	(true, 3);

INSERT INTO postrider.application_uid VALUES
	('imported', 'renamed');

INSERT INTO postrider.attempt_20210712 VALUES
	('2021-07-12 22:13:57.45431+00', 9936776013, 13, '017a9cc8-b5f9-7f95-9ca6-4ee9204ca86c', 6, 13, 0, 429, true, false, 'failed', NULL, NULL, '2021-07-12 22:13:57.43531+00', 'compatibility', NULL, 37, NULL),
	('2021-07-12 22:13:57.507753+00', 9936776014, 14, '017a9cc8-b5fe-7791-b481-e6a114f3dc7d', 12, 14, 0, 400, true, true, 'failed', 'rejected', NULL, '2021-07-12 22:13:57.386753+00', 'compatibility', NULL, 39, NULL),
	('2021-07-12 22:13:58.028241+00', 9936776014, 14, '017a9cc8-b5fe-7791-b481-e6a114f3dc7d', 5, 14, 1, 400, true, true, 'failed', 'rejected', NULL, '2021-07-12 22:13:58.017241+00', 'compatibility', NULL, 39, NULL),
	('2021-07-12 22:14:14.08431+00', 9936776026, 18, '017a9cc8-f314-7636-ae18-d514f245776e', 16, 18, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-12 22:14:13.08931+00', 'compatibility', NULL, 58, NULL),
	('2021-07-12 22:14:14.08431+00', 9936776027, 19, '017a9cc8-f37d-797f-8103-7affddc2e247', 10, 19, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-12 22:14:13.15531+00', 'compatibility', NULL, 60, NULL),
	('2021-07-12 22:14:14.08431+00', 9936776019, 15, '017a9cc8-f28d-7001-8c62-c0099ad65202', 19, 15, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:14:13.06531+00', 'compatibility', NULL, 52, 1),
	('2021-07-12 22:14:14.08431+00', 9936776022, 16, '017a9cc8-f2aa-7001-8833-6a5641a0b5d3', 23, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:14:13.44731+00', 'compatibility', NULL, 54, NULL),
	('2021-07-12 22:14:14.08431+00', 9936776023, 16, '017a9cc8-f2aa-7002-86db-7d613521e919', 23, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:14:13.44731+00', 'compatibility', NULL, 54, NULL),
	('2021-07-12 22:14:14.08431+00', 9936776024, 16, '017a9cc8-f2aa-7003-8fcd-af9ee7393e88', 23, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:14:13.44731+00', 'compatibility', NULL, 54, NULL),
	('2021-07-12 22:14:18.964638+00', 9936776268, 26, '017a9cc9-0a12-77ce-a9ec-6d4e06c61ac7', 28, 26, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-12 22:14:18.930638+00', 'compatibility', NULL, 74, NULL),
	('2021-07-12 22:14:19.12974+00', 9936776269, 29, '017a9cc9-0ace-71e9-96e6-f94f9879d5a6', 13, 29, 0, 400, true, true, 'failed', 'rejected', NULL, '2021-07-12 22:14:19.11074+00', 'compatibility', NULL, 80, NULL),
	('2021-07-12 22:14:19.376198+00', 9936776270, 30, '017a9cc9-0bdd-7dbe-851a-b8352abb6b42', 6, 30, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:14:19.366198+00', 'compatibility', NULL, 82, NULL),
	('2021-07-12 22:14:19.484476+00', 9936776271, 28, '017a9cc9-0c41-700e-9ead-63207a08f848', 7, 28, 0, 410, true, true, 'failed', 'gone', NULL, '2021-07-12 22:14:19.466476+00', 'compatibility', NULL, 78, NULL);

INSERT INTO postrider.audit_log OVERRIDING SYSTEM VALUE VALUES
	(1, '2021-07-12 22:13:54.554579+00', 'sql', 'postgres', '', '', 'tenant.created', 'org:eu.17', 'org:eu.17', NULL, '{"name": ""}'),
	(2, '2021-07-12 22:13:55.779988+00', 'configuration', '', '127.0.0.1', 'req_g60tsgvtxdyse1fedm5jb2xnea', 'tenant.changed', 'org:eu.17', 'org:eu.17', '{"contacts": []}', '{"contacts": ["ops@example.com"]}'),
	(3, '2021-07-12 22:13:55.839664+00', 'configuration', '', '127.0.0.1', 'req_cw1edv4xfjr132qk0gddmvrmj2', 'tenant.created', 'quota', 'quota', NULL, '{"name": "", "rate": null, "contacts": [], "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null, "monthly_events": 1}'),
	(4, '2021-07-12 22:13:55.962368+00', 'configuration', '', '127.0.0.1', 'req_vfqadqpm9xy2fvt99bkfa6zrv9', 'event_type.created', 'orders/line-item', NULL, NULL, '{"validate": "reject"}'),
	(5, '2021-07-12 22:13:56.017493+00', 'configuration', '', '127.0.0.1', 'req_gsmsjdr15r7t90n529mtw3jb23', 'tenant.created', 'imported', 'imported', NULL, '{"name": "Imported", "rate": null, "contacts": [], "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null, "monthly_events": null}'),
	(6, '2021-07-12 22:13:56.017493+00', 'configuration', '', '127.0.0.1', 'req_gsmsjdr15r7t90n529mtw3jb23', 'endpoint.created', 'ep_01faechc6qem5r1v1b531zy0vf', 'imported', NULL, '{"uid": "", "url": "http://127.0.0.1/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "5s 5m 30m 2h 5h 10h 10h jitter=20%", "state": "healthy", "types": ["never.published"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "svix", "metadata": {}, "ordering": "none", "template": "", "signature": "v1 svix", "timeout_ms": 30000, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "300-599", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(7, '2021-07-12 22:13:56.017493+00', 'configuration', '', '127.0.0.1', 'req_gsmsjdr15r7t90n529mtw3jb23', 'endpoint.paused', 'ep_01faechc6qem5r1v1b531zy0vf', 'imported', NULL, NULL),
	(8, '2021-07-12 22:13:56.128219+00', 'configuration', '', '127.0.0.1', 'req_1sphv0hwvp8h9c79vwktxeqhs0', 'tenant.changed', 'imported', 'imported', '{"svix_uid": "imported"}', '{"svix_uid": "renamed"}'),
	(9, '2021-07-12 22:13:56.145628+00', 'configuration', '', '127.0.0.1', 'req_v9f4x1yxegt53z758sper9we65', 'endpoint.created', 'ep_01faechc9jf2c8xa55v604n8q3', 'org:eu.17', NULL, '{"uid": "hook:templated", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["templated"], "filter": "", "format": "raw", "method": "PUT", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": {"body": {"n": "${payload.n}", "text": "Number ${payload.n}"}, "headers": {"X-Topic": "${type}", "Authorization": "********"}}, "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(10, '2021-07-12 22:13:56.187138+00', 'configuration', '', '127.0.0.1', 'req_hwg3vc3zc3t27tb6qkd44dvsea', 'endpoint.paused', 'ep_01faechc9jf2c8xa55v604n8q3', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(11, '2021-07-12 22:13:56.314774+00', 'configuration', '', '127.0.0.1', 'req_vxe65k6202xz4ezd2zj4sf5k49', 'endpoint.created', 'ep_01faechcewe82twh09s9tc307j', 'org:eu.17', NULL, '{"uid": "hook:signed", "url": "http://127.0.0.1:38845/…", "auth": {"type": "basic", "password": "********", "username": "ann"}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["signed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "github header=X-Sig sha1 signed=${method}\\n${body}", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(12, '2021-07-12 22:13:56.345071+00', 'configuration', '', '127.0.0.1', 'req_tdmhhv214ae4115c6vtnqd78h0', 'endpoint.paused', 'ep_01faechcewe82twh09s9tc307j', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(13, '2021-07-12 22:13:56.436225+00', 'configuration', '', '127.0.0.1', 'req_8r75n3fegqcc8y64gwt7n5f7y0', 'endpoint.created', 'ep_01faechcjnf6pb3zpb2c2bbew8', 'org:eu.17', NULL, '{"uid": "hook:declared", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["declared"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {"X-Acme-Version": "2"}, "profile": "acme-v1", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 3, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(14, '2021-07-12 22:13:56.469092+00', 'configuration', '', '127.0.0.1', 'req_c37pqfjaf05g1xjh53emrpsv58', 'endpoint.paused', 'ep_01faechcjnf6pb3zpb2c2bbew8', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(15, '2021-07-12 22:13:56.520845+00', 'configuration', '', '127.0.0.1', 'req_31mwf57swx8hcx2nv6dyx8z54b', 'endpoint.created', 'ep_01faechcnafgmvk0pmw2w6yt1g', 'org:eu.17', NULL, '{"uid": "hook:unlimited", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1s 2s 5s attempts=unlimited max_age=365d", "state": "healthy", "types": ["unlimited"], "filter": "", "format": "envelope-typed", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "outbox-relay", "metadata": {}, "ordering": "strict", "template": "", "signature": "v1", "timeout_ms": 5000, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 0, "retry_statuses": "300-599", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(16, '2021-07-12 22:13:56.556074+00', 'configuration', '', '127.0.0.1', 'req_0w0w3hr48emb5s4nmhagrhgyk7', 'endpoint.paused', 'ep_01faechcnafgmvk0pmw2w6yt1g', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(17, '2021-07-12 22:13:56.619662+00', 'configuration', '', '127.0.0.1', 'req_574rgyr1kxj76tyd1dpmdcsge2', 'endpoint.created', 'ep_01faechcrde878gskqe72fac2d', 'org:eu.17', NULL, '{"uid": "hook:filtered", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["filtered"], "filter": {"kind": ["event"], "payload": {"ip": [{"cidr": "10.0.0.0/8"}]}}, "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(18, '2021-07-12 22:13:56.661705+00', 'configuration', '', '127.0.0.1', 'req_pc0xc24tq7bf0903tfv51x8209', 'endpoint.paused', 'ep_01faechcrde878gskqe72fac2d', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(19, '2021-07-12 22:13:56.719738+00', 'configuration', '', '127.0.0.1', 'req_exae7qxtm5f99c5543zhxvbj87', 'endpoint.created', 'ep_01faechcvjfkkv747v15b2vky1', 'org:eu.17', NULL, '{"uid": "hook:numbered", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["numbered"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": true, "client_certificate": "", "connect_timeout_ms": 0}'),
	(20, '2021-07-12 22:13:56.752553+00', 'configuration', '', '127.0.0.1', 'req_9azv5hn6rtqqdq7qzhe946czz0', 'endpoint.paused', 'ep_01faechcvjfkkv747v15b2vky1', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(21, '2021-07-12 22:13:56.802018+00', 'configuration', '', '127.0.0.1', 'req_xrdbemmhgk66b9e54bhwhqew11', 'endpoint.created', 'ep_01faechcy3frrt5n24sae442gy', 'org:eu.17', NULL, '{"uid": "hook:chosen", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["never.published"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(22, '2021-07-12 22:13:56.82994+00', 'configuration', '', '127.0.0.1', 'req_ds4yc7tmvcfz6xryyrxwgm8622', 'endpoint.paused', 'ep_01faechcy3frrt5n24sae442gy', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(23, '2021-07-12 22:13:56.87216+00', 'configuration', '', '127.0.0.1', 'req_crqfawhhcxcsew3fwnrg0ackte', 'endpoint.created', 'ep_01faechd09efjrqeghkfcqv28q', 'org:eu.17', NULL, '{"uid": "hook:draining", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["draining"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(24, '2021-07-12 22:13:56.897258+00', 'configuration', '', '127.0.0.1', 'req_5akbycvjghar1gbrxankz8mmt3', 'endpoint.paused', 'ep_01faechd09efjrqeghkfcqv28q', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(25, '2021-07-12 22:13:56.938579+00', 'configuration', '', '127.0.0.1', 'req_zvq85mm3nssk07apqac5909bb5', 'endpoint.created', 'ep_01faechd2hexp9bb2hqzn1g672', 'org:eu.17', NULL, '{"uid": "hook:extensions", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["extensions"], "filter": "", "format": "cloudevents", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(26, '2021-07-12 22:13:56.985071+00', 'configuration', '', '127.0.0.1', 'req_vp3secmr6bh4832fs33k7awjvf', 'endpoint.paused', 'ep_01faechd2hexp9bb2hqzn1g672', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(27, '2021-07-12 22:13:57.04082+00', 'configuration', '', '127.0.0.1', 'req_ph7zq0s3mqm5cjps0m3r8ngmh6', 'endpoint.created', 'ep_01faechd5jf21vzmc5dzarg5kg', 'org:eu.17', NULL, '{"uid": "hook:compressed", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["compressed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(28, '2021-07-12 22:13:57.068887+00', 'configuration', '', '127.0.0.1', 'req_t2qces0psceae2w43348x2mz24', 'endpoint.paused', 'ep_01faechd5jf21vzmc5dzarg5kg', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(29, '2021-07-12 22:13:57.113967+00', 'configuration', '', '127.0.0.1', 'req_jvcx3wc18vbf70mvzyya078451', 'endpoint.created', 'ep_01faechd7wfyx9b2ddt70ew676', 'org:eu.17', NULL, '{"uid": "hook:outbox", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["orders/line-item"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(30, '2021-07-12 22:13:57.137872+00', 'configuration', '', '127.0.0.1', 'req_wz96f1jz7nre3kphtdss175sz8', 'endpoint.paused', 'ep_01faechd7wfyx9b2ddt70ew676', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(31, '2021-07-12 22:13:57.196224+00', 'configuration', '', '127.0.0.1', 'req_4jhkeqrzhze2b0thh6qhztwjjb', 'endpoint.created', 'ep_01faechdahe9bt23t2w33g5nt2', 'org:eu.17', NULL, '{"uid": "hook:throttled", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h on=429 1s", "state": "healthy", "types": ["throttled"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(50, '2021-07-12 22:14:13.170861+00', 'configuration', '', '127.0.0.1', 'req_ph2q0qngy4kp0b0dw6rs7vyvv9', 'portal_link.created', 'pl_01faechwxnebh8gvskz1vggwmg', 'features', NULL, '{"read_only": false, "expires_in_seconds": 3600}'),
	(51, '2021-07-12 22:14:13.183199+00', 'configuration', '', '127.0.0.1', 'req_z5q55k1n0w0ge4cpepn0f5qtgf', 'portal_link.revoked', 'pl_01faechwxnebh8gvskz1vggwmg', 'features', NULL, '{"count": 1, "grace_seconds": 0}'),
	(32, '2021-07-12 22:13:57.236811+00', 'configuration', '', '127.0.0.1', 'req_f7nq8bjhzsa0fed6wzvqg36pmc', 'endpoint.created', 'ep_01faechdbpef9azdef23hh90mp', 'org:eu.17', NULL, '{"uid": "hook:rejecting", "url": "http://127.0.0.1:38845/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["rejecting"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(33, '2021-07-12 22:13:57.262471+00', 'configuration', '', '127.0.0.1', 'req_jdysv7cynv6ydj35c8pstc5r82', 'sequence.raised', 'sequence', NULL, '{"last": 63223995}', '{"last": 10000000000}'),
	(34, '2021-07-12 22:13:57.298552+00', 'configuration', '', '127.0.0.1', 'req_9whx66xpxh413hy84zqjs4fkq3', 'endpoint.sequence_raised', 'ep_01faechcvjfkkv747v15b2vky1', 'org:eu.17', '{"last": 0}', '{"last": 5000}'),
	(35, '2021-07-12 22:13:57.400502+00', 'configuration', '', '127.0.0.1', 'req_pj262r72fr566rj7rged6ayw55', 'source.created', 'partner:eu', 'org:eu.17', NULL, '{"provider": "hmac", "signature": "header=X-Sig signed=${delivery_id}:${body} id_header=X-Id"}'),
	(36, '2021-07-12 22:13:57.584752+00', 'configuration', '', '127.0.0.1', 'req_dc02thjy0c9y4qsr8z5zzn27g4', 'endpoint.changed', 'ep_01faechcjnf6pb3zpb2c2bbew8', 'org:eu.17', '{"order_group": ""}', '{"order_group": "app"}'),
	(37, '2021-07-12 22:13:57.64424+00', 'configuration', '', '127.0.0.1', 'req_n5dypgc6yvrn2hfbfqeh201k9a', 'endpoint.changed', 'ep_01faechc9jf2c8xa55v604n8q3', 'org:eu.17', '{"order_group": ""}', '{"order_group": "app"}'),
	(38, '2021-07-12 22:13:57.704505+00', 'configuration', '', '127.0.0.1', 'req_8zbfeb1sd0fg9t9zttdght2fsf', 'endpoint.deletion_requested', 'ep_01faechd09efjrqeghkfcqv28q', 'org:eu.17', NULL, NULL),
	(39, '2021-07-12 22:13:57.825086+00', 'configuration', '', '127.0.0.1', 'req_4gf2zpegem1f5nx9dw5d4b9qe1', 'recovery.created', 'op_01faechdz8efkvqhsbvamf4nwa', 'org:eu.17', NULL, NULL),
	(40, '2021-07-12 22:14:12.560984+00', 'configuration', '', '127.0.0.1', 'req_t7z3yy9xaxk6dg0s0q38ehv026', 'tenant.created', 'features', 'features', NULL, '{"name": "", "rate": null, "contacts": [], "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null, "monthly_events": null}'),
	(41, '2021-07-12 22:14:12.605071+00', 'configuration', '', '127.0.0.1', 'req_yse7pebzzz4pc3jpr7gpcnr8z8', 'endpoint.created', 'ep_01faechwbyekfbsfmjyf2e75he', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h", "state": "healthy", "types": ["blocked"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "strict", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "app", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 0, "retry_statuses": "", "stream_sequence": true, "client_certificate": "", "connect_timeout_ms": 0}'),
	(42, '2021-07-12 22:14:12.652104+00', 'configuration', '', '127.0.0.1', 'req_4qbfmjzdvnbh7ssz0ww90r2q21', 'endpoint.created', 'ep_01faechwdfe5ev4dva26ap71cd', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 10, "max_wait_ms": 500}, "http2": true, "retry": "1h", "state": "healthy", "types": ["batched"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(43, '2021-07-12 22:14:12.698534+00', 'configuration', '', '127.0.0.1', 'req_0mfnaym8bjd59xmvc29a3ddxv5', 'endpoint.created', 'ep_01faechwexf6gtsxh1g45kcwn7', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["scheduled"], "filter": "", "format": "envelope", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(44, '2021-07-12 22:14:12.721067+00', 'configuration', '', '127.0.0.1', 'req_ns5kpp9mcgry9wfjxqrxs8tva6', 'endpoint.created', 'ep_01faechwfqfvwakvpjvwnzxxhw', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["filtered"], "filter": {"payload": {"n": [{"numeric": [">", 1]}]}}, "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(45, '2021-07-12 22:14:12.74538+00', 'configuration', '', '127.0.0.1', 'req_pzyw0jar5khma435w1vbfcrz77', 'endpoint.created', 'ep_01faechwgce0kv73p0ex5ttg2q', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["push"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(46, '2021-07-12 22:14:13.024288+00', 'configuration', '', '127.0.0.1', 'req_w2hb74t32424ce73dq6snsk42d', 'source.created', 'github', 'features', NULL, '{"provider": "github"}'),
	(47, '2021-07-12 22:14:13.091134+00', 'configuration', '', '127.0.0.1', 'req_bkyxftmgycj36bd3e3fj4288fe', 'source.secret_rotated', 'github', 'features', NULL, NULL),
	(48, '2021-07-12 22:14:13.126352+00', 'configuration', '', '127.0.0.1', 'req_bqeczd8zgwt6ft857v0kkjp8qf', 'portal_link.created', 'pl_01faechwwkeaj8z4q8mh78e3p7', 'features', NULL, '{"read_only": false, "expires_in_seconds": 3600}'),
	(49, '2021-07-12 22:14:13.15458+00', 'configuration', '', '127.0.0.1', 'req_8gkn1kcv6sxke99cykz9zetc81', 'portal_link.created', 'pl_01faechwx5f0erh48739t8arpy', 'features', NULL, '{"read_only": true, "expires_in_seconds": 3600}'),
	(52, '2021-07-12 22:14:14.32777+00', 'configuration', '', '127.0.0.1', 'req_h53bhk29svsydjysgbkey5c2fa', 'endpoint.created', 'ep_01faechy1rev28wa6mpe2ks3f5', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(53, '2021-07-12 22:14:14.357963+00', 'configuration', '', '127.0.0.1', 'req_q9y3vt612f6z8nfpvtzmpgczg2', 'endpoint.created', 'ep_01faechy2pfqjb3k1jcv027r2a', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(54, '2021-07-12 22:14:14.388975+00', 'configuration', '', '127.0.0.1', 'req_k241xdxbhm8vfv1ksftascpy6e', 'endpoint.created', 'ep_01faechy3pfmw8d7hbhd38aqcx', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(55, '2021-07-12 22:14:14.412772+00', 'configuration', '', '127.0.0.1', 'req_61vvbz5bta2z1v2rk3sbjvddc4', 'endpoint.created', 'ep_01faechy4de3ys17tmnyvpa15t', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(56, '2021-07-12 22:14:14.472809+00', 'configuration', '', '127.0.0.1', 'req_66n4j9hft5vz2nzydpfg98xed3', 'endpoint.created', 'ep_01faechy69f5arpsdpnn6w0x6r', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(57, '2021-07-12 22:14:14.496889+00', 'configuration', '', '127.0.0.1', 'req_6hrhgec69evf11rdmn9vtrtad7', 'endpoint.created', 'ep_01faechy71fw48067qp18d7eg1', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:44181/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(58, '2021-07-12 22:14:18.131172+00', 'configuration', '', '127.0.0.1', 'req_jw4kqs0qhnaq0vb1bdrgr8qjca', 'tenant.created', 'acme', 'acme', NULL, '{"name": "Acme", "rate": 500.0, "contacts": [], "metadata": {}, "daily_bytes": 10000000, "ingest_rate": 1000.0, "max_in_flight": 50, "monthly_events": null}'),
	(59, '2021-07-12 22:14:18.199537+00', 'configuration', '', '127.0.0.1', 'req_k76yc5r03wmranjg6sabgzrqya', 'event_type.created', 'invoice.paid', NULL, NULL, '{"validate": "reject"}'),
	(60, '2021-07-12 22:14:18.22044+00', 'configuration', '', '127.0.0.1', 'req_dza86ap360p78yw2anh85cf813', 'api_key.created', 'key_01faecj1vde1hras1zz5qenyfa', NULL, NULL, '{"name": "admin", "scopes": ["admin"], "tenant": null, "expires_at_seconds": null}'),
	(61, '2021-07-12 22:14:18.240433+00', 'configuration', '', '127.0.0.1', 'req_x37jazvbn6de9qj3x8h7rc4nca', 'api_key.created', 'key_01faecj1w2f4s80wab1xwv4tt8', 'acme', NULL, '{"name": "ingest", "scopes": ["ingest"], "tenant": "acme", "expires_at_seconds": null}'),
	(62, '2021-07-12 22:14:18.256229+00', 'configuration', '', '127.0.0.1', 'req_mycgxdm5d1zb5172h47emjkmt3', 'api_key.created', 'key_01faecj1wme7s9hj5jw5yez8be', NULL, NULL, '{"name": "read", "scopes": ["read"], "tenant": null, "expires_at_seconds": 7258118400}'),
	(63, '2021-07-12 22:14:18.271846+00', 'configuration', '', '127.0.0.1', 'req_0vtwwdcxgb2p6ank1mxxa0s736', 'endpoint.created', 'ep_01faecj1x5fp0vhz64tbtzstjm', 'acme', NULL, '{"uid": "succeeded", "url": "https://127.0.0.1:36989/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.succeeded"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(64, '2021-07-12 22:14:18.351168+00', 'configuration', '', '127.0.0.1', 'req_8339ghm36t917hangfnf01459f', 'endpoint.created', 'ep_01faecj1zfevda1rr17wmkhprj', 'acme', NULL, '{"uid": "paused", "url": "https://127.0.0.1:36989/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.paused"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(65, '2021-07-12 22:14:18.380193+00', 'configuration', '', '127.0.0.1', 'req_zx8pcdg2sxsg31v4y5e2vf5me8', 'endpoint.created', 'ep_01faecj20cf4zs0v4hvf9eyckn', 'acme', NULL, '{"uid": "suspended", "url": "https://127.0.0.1:36989/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.suspended"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(66, '2021-07-12 22:14:18.429274+00', 'configuration', '', '127.0.0.1', 'req_vbfdvgmjjk7pax4me16t5kxg0a', 'endpoint.created', 'ep_01faecj21xe0gvpyj49jf1y19s', 'acme', NULL, '{"uid": "failed", "url": "https://127.0.0.1:36989/…", "auth": {"type": "bearer", "token": "********"}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.failed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(67, '2021-07-12 22:14:18.477798+00', 'configuration', '', '127.0.0.1', 'req_j8ptsdzex1dm44mj9zq2nndne7', 'endpoint.created', 'ep_01faecj23eeays2jk1c9xbywdk', 'acme', NULL, '{"uid": "retrying", "url": "https://127.0.0.1:36989/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h 2h", "state": "healthy", "types": ["order.retrying"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(68, '2021-07-12 22:14:18.560265+00', 'configuration', '', '127.0.0.1', 'req_dbkbeb65enx44fk2875m97s7g8', 'endpoint.created', 'ep_01faecj268e0z9643d4v643tre', 'acme', NULL, '{"uid": "queued", "url": "https://127.0.0.1:36989/…", "auth": {"type": "basic", "password": "********", "username": "user"}, "rate": 250.5, "batch": "", "http2": true, "retry": "1s 5s attempts=9 jitter=10% max_age=48h", "state": "healthy", "types": ["order.queued"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {"X-Region": "eu", "X-Api-Key": "********"}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1 v1a header=X-Signature prefix=sha256=", "timeout_ms": 19000, "description": "Every field is set", "order_group": "", "commit_order": false, "ordering_key": "event", "health_policy": "shop", "max_in_flight": 7, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "429,500-599,!501", "stream_sequence": false, "client_certificate": "-----BEGIN CERTIFICATE-----\nMIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ\nBgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw\nMFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX\nK6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw\nBTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ\n2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg\njY1VAQ==\n-----END CERTIFICATE-----\n", "connect_timeout_ms": 18500}'),
	(69, '2021-07-12 22:14:18.704403+00', 'configuration', '', '127.0.0.1', 'req_nr6raa9wkj6f6qz8k0qyjbxzt0', 'endpoint.secret_rotated', 'ep_01faecj268e0z9643d4v643tre', 'acme', NULL, '{"grace_seconds": 86400}'),
	(70, '2021-07-12 22:14:18.742287+00', 'configuration', '', '127.0.0.1', 'req_g68ae4yda0x1102kjnkkewty1f', 'endpoint.paused', 'ep_01faecj1zfevda1rr17wmkhprj', 'acme', '{"paused": false, "paused_reason": ""}', '{"paused": true, "paused_reason": "Maintenance"}'),
	(71, '2021-07-12 22:14:22.701439+00', 'configuration', '', '127.0.0.1', 'req_2kkevktgf5t422jn1kts9kdmc7', 'endpoint.secret_shown', 'ep_01faecj1x5fp0vhz64tbtzstjm', 'acme', NULL, NULL),
	(72, '2021-07-12 22:14:22.738231+00', 'configuration', '', '127.0.0.1', 'req_6m3nxjm3ck19ft81j7e3js8q23', 'endpoint.secret_shown', 'ep_01faecj1zfevda1rr17wmkhprj', 'acme', NULL, NULL),
	(73, '2021-07-12 22:14:22.787643+00', 'configuration', '', '127.0.0.1', 'req_dzh0yy1m5m6j29cn767ygq2g5a', 'endpoint.secret_shown', 'ep_01faecj20cf4zs0v4hvf9eyckn', 'acme', NULL, NULL),
	(74, '2021-07-12 22:14:22.821425+00', 'configuration', '', '127.0.0.1', 'req_zf4jtc6t1wkwe8ta0y0g7rbbm4', 'endpoint.secret_shown', 'ep_01faecj21xe0gvpyj49jf1y19s', 'acme', NULL, NULL),
	(75, '2021-07-12 22:14:22.849326+00', 'configuration', '', '127.0.0.1', 'req_p5jtnaftznx31sejzz7fgej4zb', 'endpoint.secret_shown', 'ep_01faecj23eeays2jk1c9xbywdk', 'acme', NULL, NULL),
	(76, '2021-07-12 22:14:22.8812+00', 'configuration', '', '127.0.0.1', 'req_58mfbrqk85zt39cwq5rdqswr01', 'endpoint.secret_shown', 'ep_01faecj268e0z9643d4v643tre', 'acme', NULL, NULL);

INSERT INTO postrider.backlog_age VALUES
	('2021-07-12 22:14:00+00', 0),
	('2021-07-12 22:14:10+00', 0);

INSERT INTO postrider.backlog_sample VALUES
	(true, '2021-07-12 22:14:10.49696+00', 0, '{}', '{}');

INSERT INTO postrider.config_source VALUES
	('compatibility:/tmp/tmpf5f0st9m', '{}', '2021-07-12 22:13:54.889258+00');

INSERT INTO postrider.daily_bytes VALUES
	('acme', '2021-07-12', 305);

INSERT INTO postrider.delivery VALUES
	(9936776006, 2, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5cb-7ca6-a37d-92d54a5b4af6', 26, 2, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776007, 3, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5d6-7436-bb7b-1c66a072ca46', 26, 3, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776008, 4, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5da-7fa5-970f-5b466f3d6a84', 26, 4, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776009, 5, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5dd-7cbc-891c-65db60784d61', 26, 5, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776010, 6, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5e2-758e-a8f5-ac496a020cc2', 26, 6, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776011, 7, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5ed-7efd-b67d-8399d4152b16', 26, 7, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776012, 9, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b5f2-70cd-86fc-34228a129f05', 26, 9, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776015, 10, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b60c-70f8-b665-28be4871b65c', 8, 10, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776016, 11, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b63e-7b7c-a38b-60fd7f1a8844', 47, 11, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776017, 8, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b66a-7001-8599-d6539388f680', 26, 8, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776018, 12, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc8-b70e-7001-822f-93f7eea55919', 7, 12, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776013, 13, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-b5f9-7f95-9ca6-4ee9204ca86c', 26, 13, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2021-07-12 22:13:58.45431+00'),
	(9936776019, 15, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-f28d-7001-8c62-c0099ad65202', 8, 15, 1, NULL, 'retrying', false, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776020, 15, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-f28d-7002-8061-49919426c7d4', 8, 15, 0, NULL, 'retrying', false, '2021-07-12 22:14:14.08431+00', NULL, 2, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776021, 15, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-f28d-7003-8578-5966b5279ea6', 8, 15, 0, NULL, 'retrying', false, '2021-07-12 22:14:14.08431+00', NULL, 3, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776022, 16, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-f2aa-7001-8833-6a5641a0b5d3', 8, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776023, 16, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-f2aa-7002-86db-7d613521e919', 8, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776024, 16, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cc8-f2aa-7003-8fcd-af9ee7393e88', 8, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776270, 30, 0, '2200-01-01 00:00:00+00', '2021-07-12 23:14:19.376198+00', '017a9cc9-0bdd-7dbe-851a-b8352abb6b42', 49, 30, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776272, 28, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc9-0cc7-7ed9-b2bf-1d0866595a8f', 49, 28, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776273, 27, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cc9-0d26-75d4-8f32-f1203730a38b', 49, 27, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776274, 31, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a9cc9-11c7-7754-8af0-789e9f84f7c0', 49, 31, 0, NULL, 'queued', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9936776275, 31, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a9cc9-125c-7fe7-88f8-5b6a3e21ee63', 256, 31, 0, NULL, 'queued', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO postrider.endpoint OVERRIDING SYSTEM VALUE VALUES
	(1, '017a9cc8-b0d7-750b-80ec-2b28c3ff036f', 'imported', NULL, 2, 1, 'http://127.0.0.1/', '', 'none', 'endpoint', '5s 5m 30m 2h 5h 10h 10h jitter=20%', '96:00:00', '[]', 32, 30000, NULL, '2021-07-12 22:13:56.017493+00', '2021-07-12 22:13:56.017493+00', NULL, NULL, '300-599', 'default', 'v1 svix', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', 'svix', false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, 'profile ordering gap_timeout_seconds format retry retry_statuses health_policy signature timeout_seconds connect_timeout_seconds', false, NULL, NULL, true),
	(3, '017a9cc8-b1dc-7205-ae44-09ca74c180f2', 'org:eu.17', 'hook:signed', 8, 3, 'http://127.0.0.1:38845/signed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.314774+00', '2021-07-12 22:13:56.314774+00', NULL, NULL, NULL, 'default', 'github header=X-Sig sha1 signed=${method}\n${body}', '{"password":"********","type":"basic","username":"ann"}', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, true, NULL, NULL, true),
	(5, '017a9cc8-b2aa-7c29-b982-d4e0b86f6830', 'org:eu.17', 'hook:unlimited', 14, 5, 'http://127.0.0.1:38845/unlimited', '', 'strict', 'endpoint', '1s 2s 5s attempts=unlimited max_age=365d', '8760:00:00', '[]', 32, 5000, NULL, '2021-07-12 22:13:56.520845+00', '2021-07-12 22:13:56.520845+00', NULL, NULL, '300-599', 'default', 'v1', '', '', '{}', NULL, 0, NULL, NULL, false, false, 'envelope-typed', 'outbox-relay', false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, 'profile ordering gap_timeout_seconds format retry retry_statuses health_policy timeout_seconds connect_timeout_seconds', false, NULL, NULL, true),
	(6, '017a9cc8-b30d-720e-8866-7771c4f5304d', 'org:eu.17', 'hook:filtered', 17, 6, 'http://127.0.0.1:38845/filtered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.619662+00', '2021-07-12 22:13:56.619662+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, '{"kind":["event"],"payload":{"ip":[{"cidr":"10.0.0.0/8"}]}}', '(exists ($"kind"[*]?(@ == "event")) && exists ($[*]."ip"[*]?(@ like_regex "^0{0,2}(?:1[0-0])\\.0{0,2}(?:[0-9]|1[0-9]|2[0-9]|3[0-9]|4[0-9]|5[0-9]|6[0-9]|7[0-9]|8[0-9]|9[0-9]|1[0-9][0-9]|20[0-9]|21[0-9]|22[0-9]|23[0-9]|24[0-9]|25[0-5])\\.0{0,2}(?:[0-9]|1[0-9]|2[0-9]|3[0-9]|4[0-9]|5[0-9]|6[0-9]|7[0-9]|8[0-9]|9[0-9]|1[0-9][0-9]|20[0-9]|21[0-9]|22[0-9]|23[0-9]|24[0-9]|25[0-5])\\.0{0,2}(?:[0-9]|1[0-9]|2[0-9]|3[0-9]|4[0-9]|5[0-9]|6[0-9]|7[0-9]|8[0-9]|9[0-9]|1[0-9][0-9]|20[0-9]|21[0-9]|22[0-9]|23[0-9]|24[0-9]|25[0-5])$" flag "s")))', '{"\"revision 2\"": 0, "$kind[*][*][*]": 1, "$[*].\"ip\"[*][*][*]": 8}', NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(7, '017a9cc8-b372-7ce7-b390-fb09562dcfc1', 'org:eu.17', 'hook:numbered', 20, 7, 'http://127.0.0.1:38845/numbered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.719738+00', '2021-07-12 22:13:56.719738+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, true, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(8, '017a9cc8-b3c3-7e31-a2d4-44ca9c420a1e', 'org:eu.17', 'hook:chosen', 23, 8, 'http://127.0.0.1:38845/chosen', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.802018+00', '2021-07-12 22:13:56.802018+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(10, '017a9cc8-b451-776c-95ac-51bfea1818e2', 'org:eu.17', 'hook:extensions', 29, 10, 'http://127.0.0.1:38845/extensions', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.938579+00', '2021-07-12 22:13:56.938579+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'cloudevents', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(11, '017a9cc8-b4b2-7883-bfd1-856fd5881670', 'org:eu.17', 'hook:compressed', 32, 11, 'http://127.0.0.1:38845/compressed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:57.04082+00', '2021-07-12 22:13:57.04082+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(12, '017a9cc8-b4fc-7fba-9589-add1c0ee18e6', 'org:eu.17', 'hook:outbox', 35, 12, 'http://127.0.0.1:38845/outbox', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:57.113967+00', '2021-07-12 22:13:57.113967+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(14, '017a9cc8-b576-73d2-afb5-cf10e3148296', 'org:eu.17', 'hook:rejecting', 39, 14, 'http://127.0.0.1:38845/rejecting', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:57.236811+00', '2021-07-12 22:13:57.236811+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(13, '017a9cc8-b551-7257-a10f-42e0c702d742', 'org:eu.17', 'hook:throttled', 40, 13, 'http://127.0.0.1:38845/throttled', '', 'fifo', 'endpoint', '1h on=429 1s', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:57.196224+00', '2021-07-12 22:13:57.196224+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(4, '017a9cc8-b255-79ac-b1fe-cb1304b5bb88', 'org:eu.17', 'hook:declared', 43, 4, 'http://127.0.0.1:38845/declared', '', 'fifo', 'endpoint', 'default', '96:00:00', '[{"name": "X-Acme-Version", "value": "2"}]', 3, NULL, NULL, '2021-07-12 22:13:56.436225+00', '2021-07-12 22:13:57.584752+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, 'app', -41, false, false, 'raw', 'acme-v1', false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, 'profile max_in_flight headers/X-Acme-Version', false, NULL, NULL, true),
	(2, '017a9cc8-b132-7898-8ea8-a5d9804aa2e3', 'org:eu.17', 'hook:templated', 47, 4, 'http://127.0.0.1:38845/templated', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.145628+00', '2021-07-12 22:13:57.64424+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, 'app', -41, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'PUT', '{"headers":{"X-Topic":"${type}","Authorization":"********"},"body":{"text":"Number ${payload.n}","n":"${payload.n}"}}', NULL, false, NULL, NULL, true),
	(9, '017a9cc8-b409-73e5-8bba-119bd97d8917', 'org:eu.17', 'hook:draining', 48, 9, 'http://127.0.0.1:38845/draining', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:13:56.87216+00', '2021-07-12 22:13:57.704505+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, '2021-07-12 22:13:57.704505+00', '989', true),
	(15, '017a9cc8-f17e-74de-bcbe-92f3c4e3962e', 'features', NULL, 52, 15, 'https://127.0.0.1:44181/blocked', '', 'strict', 'endpoint', '1h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:12.605071+00', '2021-07-12 22:14:12.605071+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 0, 'app', -50, false, true, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(16, '017a9cc8-f1af-715d-b237-6a119563858d', 'features', NULL, 54, 16, 'https://127.0.0.1:44181/batched', '', 'fifo', 'endpoint', '1h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:12.652104+00', '2021-07-12 22:14:12.652104+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":10,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(17, '017a9cc8-f1dd-79a1-acf6-21810b3672a7', 'features', NULL, 56, 17, 'https://127.0.0.1:44181/scheduled', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:12.698534+00', '2021-07-12 22:14:12.698534+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'envelope', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(18, '017a9cc8-f1f7-7ef8-a9ee-d2df2bfef63c', 'features', NULL, 58, 18, 'https://127.0.0.1:44181/filtered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:12.721067+00', '2021-07-12 22:14:12.721067+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, '{"payload":{"n":[{"numeric":[">",1]}]}}', 'exists ($[*]."n"[*]?(@ > 1))', '{"\"revision 2\"": 0, "$[*].\"n\"[*][*][*]": 1}', NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(19, '017a9cc8-f20c-7027-b38e-c0774bad4057', 'features', NULL, 60, 19, 'https://127.0.0.1:44181/push', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:12.74538+00', '2021-07-12 22:14:12.74538+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(20, '017a9cc8-f838-76c4-8e28-d4b3853c8de5', 'features', NULL, 62, 20, 'https://127.0.0.1:44181/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:14.32777+00', '2021-07-12 22:14:14.32777+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(21, '017a9cc8-f856-7de4-b1cc-3266c023e04a', 'features', NULL, 64, 21, 'https://127.0.0.1:44181/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:14.357963+00', '2021-07-12 22:14:14.357963+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(22, '017a9cc8-f876-7d38-869e-2b8b46855d9d', 'features', NULL, 66, 22, 'https://127.0.0.1:44181/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:14.388975+00', '2021-07-12 22:14:14.388975+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(23, '017a9cc8-f88d-70fd-909f-54afb76504ba', 'features', NULL, 68, 23, 'https://127.0.0.1:44181/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:14.412772+00', '2021-07-12 22:14:14.412772+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(24, '017a9cc8-f8c9-7955-8b65-b6ad4dc074d8', 'features', NULL, 70, 24, 'https://127.0.0.1:44181/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:14.472809+00', '2021-07-12 22:14:14.472809+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(25, '017a9cc8-f8e1-7f08-8018-f7b050d3ba01', 'features', NULL, 72, 25, 'https://127.0.0.1:44181/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:14.496889+00', '2021-07-12 22:14:14.496889+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(26, '017a9cc9-07a5-7d81-b8fc-c4d2f5fcea54', 'acme', 'succeeded', 74, 26, 'https://127.0.0.1:36989/succeeded', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:18.271846+00', '2021-07-12 22:14:18.271846+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(29, '017a9cc9-083d-7021-bb7a-444c9e1f0539', 'acme', 'failed', 80, 29, 'https://127.0.0.1:36989/failed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:18.429274+00', '2021-07-12 22:14:18.429274+00', NULL, NULL, NULL, 'default', 'v1', '{"token":"********","type":"bearer"}', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(30, '017a9cc9-086e-72bd-914a-61627abf71b3', 'acme', 'retrying', 82, 30, 'https://127.0.0.1:36989/retrying', '', 'fifo', 'endpoint', '1h 2h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:18.477798+00', '2021-07-12 22:14:18.477798+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(31, '017a9cc9-08c8-703e-9310-6d26cc41eb0e', 'acme', 'queued', 85, 31, 'https://127.0.0.1:36989/queued', 'Every field is set', 'fifo', 'event', '1s 5s attempts=9 jitter=10% max_age=48h', '48:00:00', '[{"name": "X-Region", "value": "eu"}, {"name": "X-Api-Key", "value": "********"}]', 7, 19000, 18500, '2021-07-12 22:14:18.560265+00', '2021-07-12 22:14:18.560265+00', NULL, 250.5, '429,500-599,!501', 'shop', 'v1 v1a header=X-Signature prefix=sha256=', '{"password":"********","type":"basic","username":"user"}', '-----BEGIN CERTIFICATE-----
MIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ
BgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw
MFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX
K6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw
BTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB
Af8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ
2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg
jY1VAQ==
-----END CERTIFICATE-----
', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(27, '017a9cc9-07ef-76da-a0e3-013f2938db12', 'acme', 'paused', 86, 27, 'https://127.0.0.1:36989/paused', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:18.351168+00', '2021-07-12 22:14:18.351168+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(28, '017a9cc9-080c-793f-906c-91dbd2ef3275', 'acme', 'suspended', 89, 28, 'https://127.0.0.1:36989/suspended', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:14:18.380193+00', '2021-07-12 22:14:18.380193+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true);

INSERT INTO postrider.endpoint_health VALUES
	(1, 1, 'healthy', '2021-07-12 22:13:56.017493+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.017493+00', '', false, 1000000, false, false, 1, DEFAULT, false, NULL),
	(3, 3, 'healthy', '2021-07-12 22:13:56.345071+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.345071+00', '', false, 1000000, false, false, 3, DEFAULT, false, NULL),
	(4, 4, 'healthy', '2021-07-12 22:13:56.469092+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.469092+00', '', false, 1000000, false, false, 4, DEFAULT, false, NULL),
	(5, 5, 'healthy', '2021-07-12 22:13:56.556074+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.556074+00', '', false, 1000000, false, false, 5, DEFAULT, false, NULL),
	(6, 6, 'healthy', '2021-07-12 22:13:56.661705+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.661705+00', '', false, 1000000, false, false, 6, DEFAULT, false, NULL),
	(7, 7, 'healthy', '2021-07-12 22:13:56.752553+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.752553+00', '', false, 1000000, false, false, 7, DEFAULT, false, NULL),
	(8, 8, 'healthy', '2021-07-12 22:13:56.82994+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.82994+00', '', false, 1000000, false, false, 8, DEFAULT, false, NULL),
	(9, 9, 'healthy', '2021-07-12 22:13:56.897258+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.897258+00', '', false, 1000000, false, false, 9, DEFAULT, false, NULL),
	(10, 10, 'healthy', '2021-07-12 22:13:56.985071+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:56.985071+00', '', false, 1000000, false, false, 10, DEFAULT, false, NULL),
	(11, 11, 'healthy', '2021-07-12 22:13:57.068887+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:57.068887+00', '', false, 1000000, false, false, 11, DEFAULT, false, NULL),
	(12, 12, 'healthy', '2021-07-12 22:13:57.137872+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:13:57.137872+00', '', false, 1000000, false, false, 12, DEFAULT, false, NULL),
	(13, 13, 'healthy', '2021-07-12 22:13:57.391119+00', '', 'engine', '', 0, NULL, NULL, NULL, '2021-07-12 23:13:57.391119+00', false, NULL, '', false, 1000000, false, false, 13, DEFAULT, false, NULL),
	(2, 4, 'healthy', '2021-07-12 22:13:56.187138+00', '', 'engine', '', 0, NULL, NULL, NULL, '2021-07-12 22:14:18.187138+00', true, '2021-07-12 22:13:56.187138+00', '', false, 1000000, false, false, 14, DEFAULT, false, '2021-07-12 22:14:18.187138+00'),
	(27, 27, 'healthy', '2021-07-12 22:14:18.742287+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:14:18.742287+00', 'Maintenance', false, 1000000, false, false, 15, DEFAULT, false, NULL),
	(28, 28, 'suspended', '2021-07-12 22:14:19.475177+00', 'gone', 'engine', '', 0, '2021-07-12 23:18:01.57896+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', NULL, false, NULL, '', false, 1000000, false, false, 16, DEFAULT, false, NULL);

INSERT INTO postrider.endpoint_secret OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '\x01a4283df0cee67f13879b67f87c93f914bba547337e01e3bd20ef96b8c1c4e141b999e5022bd05a5943a182a2b8d1b82b8155856a85f58ba3', '2021-07-12 22:13:56.017493+00', NULL, 'v1'),
	(2, 2, '\x01a4283df0d63ca8cc9a44dbaa8d855e88ad0bf4fbf28314f61b004033826781287f16f7369398e84b5e23b9a542d9f7e268c5017636036a85c6d1c9163f8bce5f278ed0dacfb33869341140ebb9', '2021-07-12 22:13:56.145628+00', NULL, 'template'),
	(3, 2, '\x01a4283df0d75f3e0742c2064269179f3d248c45a74acf4de28edd8bb238a6af6bd9f1f6735673ed47b6e3b5d698f76a31f5a09eeab5192255f9e2e5868d12fade', '2021-07-12 22:13:56.145628+00', NULL, 'v1'),
	(4, 3, '\x01a4283df06cc1068f653acdf22daaf1980988f69aa4a31df09a4e7f4c307dfbfa417bb8fbd34ca3faf06d0126b07440618ac3de40218a9afabb876f7c5e11cdfa84e58fd9c5c78edd593cf2e3cd3e00c861c4a5', '2021-07-12 22:13:56.314774+00', NULL, 'auth'),
	(5, 3, '\x01a4283df0c2331af07c05e3a152169a3d73dd1c8366eaacc1a42d33a1639ac5e0eb3e4e1258', '2021-07-12 22:13:56.314774+00', NULL, 'text'),
	(6, 4, '\x01a4283df0eb85ff1ab623908ae4c1d88e10ae7dc2c5ac65da45a4fa6e507e0d9d515ebf91ff3f7390b67c8df190e35ccc8ef58170890df9bd9f286753c1f3ff6e', '2021-07-12 22:13:56.436225+00', NULL, 'v1'),
	(7, 5, '\x01a4283df0104736b69b876c147f75dc5c9b13ecb67cb6a7d086e2831007937d0b927f0aeaef9e336b905ad008547b66f65ee3172c2bc87cb5a9585ebc72018be0', '2021-07-12 22:13:56.520845+00', NULL, 'v1'),
	(8, 6, '\x01a4283df0544c9f15784fdc1ef6d07ff7eb9c0cdd8da2149c66afba9d08b9ff3095b8462c39c2f38a958b29b7e40bdaf68d35ff3d2cdb82489adafb4d8c40ee62', '2021-07-12 22:13:56.619662+00', NULL, 'v1'),
	(9, 7, '\x01a4283df0ada653bf06536867560d7f030b4a3b3b674922855900e6b5883bceff3e4ddad027e7cc7af57c86308b45168226795392c4e27c6e557640c47940c168', '2021-07-12 22:13:56.719738+00', NULL, 'v1'),
	(10, 8, '\x01a4283df045b99aa9da89eff49795125ad6ffcf3dddf09b1c4df1d73cef63c209ceae20f3cedb0bbbdfb3244348ccdcefdb4f0ceb61b55a4035bc648ccf3298c5', '2021-07-12 22:13:56.802018+00', NULL, 'v1'),
	(11, 9, '\x01a4283df0718750391a5d6242f306373978a3633ac4ebb58469c9431f24453c9a00dec1b04c26aba1e4e4d4d6ae919d3f40a12999dfb528605412c06a8f650e94', '2021-07-12 22:13:56.87216+00', NULL, 'v1'),
	(12, 10, '\x01a4283df075ae42a67c8f3d4a3d0b4f8a0a8d1f04b65e3ac2b3ac376ad15eff1a29bcc24305262532bad9508d46f46e39d0952d8409eba42ee1fe21fb97cd13e7', '2021-07-12 22:13:56.938579+00', NULL, 'v1'),
	(13, 11, '\x01a4283df0a7ab2080b3d6ab7f24fa59b1b905aae101c201aa8aeb0c47e64338c289d3c4686fb261108203cca28efe225c2b532d173d4ce1c4f85ae8c983753500', '2021-07-12 22:13:57.04082+00', NULL, 'v1'),
	(14, 12, '\x01a4283df0b0333e589b924277ff4ae5509402ba3e108f9d8e00168ff8ae4c2422483a02ecc1e53729c41dc1ffb9d766657994858b06804d69e7d411ca4b85575b', '2021-07-12 22:13:57.113967+00', NULL, 'v1'),
	(15, 13, '\x01a4283df04d0580d954694cd5b3c493c4bd9713ce1b7274c8849e570bd340733da9522a1190befca56830a3c49cf61984d1b1d2ee9576e99f3ad953c106962d52', '2021-07-12 22:13:57.196224+00', NULL, 'v1'),
	(16, 14, '\x01a4283df0e0905321f78be5633dd0825a677707c2cfb5e956b899594159b8bffa3d8b29d8b4d7153b9465dab148dc915e31ebe466aec2e19ab8c586a8ac3601a7', '2021-07-12 22:13:57.236811+00', NULL, 'v1'),
	(17, 15, '\x01a4283df0bc799fe794b22a92f78917bc898e26f8f1f9aa4e85323568011a2241b036492f601da20535324ad4a237fbc87cc3fd1a1740225d703eed7038ccb0b0', '2021-07-12 22:14:12.605071+00', NULL, 'v1'),
	(18, 16, '\x01a4283df0a9d82facb08aac798c6903f6585e9b479bcfd6cf734d5a3a09bcec88dc42f340b75f0cfd419c9844d5312cc516f8992b323779eed0d3ba956a3ce299', '2021-07-12 22:14:12.652104+00', NULL, 'v1'),
	(19, 17, '\x01a4283df09ddd60831e33d1088aada2984a5720ffdb7167468b227beaba485bdc29a53c656b46aac90ca5b2c45550ac8eaa4f30c7bc1829d18c436c36c92845f0', '2021-07-12 22:14:12.698534+00', NULL, 'v1'),
	(20, 18, '\x01a4283df02ce13fe51cf52847d9b7858f165e0a9d1beefd2c6b0ed019a11135620b72ae74102a15d8eb2451e0f1c3ceb6f821ea17ae0d8924495c94ceb602af5c', '2021-07-12 22:14:12.721067+00', NULL, 'v1'),
	(21, 19, '\x01a4283df09a76c5452250ac74fd7b09b66cd326a4d282473b466207c9daf55ad5477a8caad8f6243990e34f50aeb77dec2b2534f592e7629e8daddae4ecd71c14', '2021-07-12 22:14:12.74538+00', NULL, 'v1'),
	(22, 20, '\x01a4283df07dc91040927d183b66ef9585566747392f3b71e6218b8dc63fff4fffb986daf4325dfe62b9090c48a16f17a6b2eee452a7a5ec90316ae5b8d681c314', '2021-07-12 22:14:14.32777+00', NULL, 'v1'),
	(23, 21, '\x01a4283df0ebf77c8c24041ed2784366cc755c92e75a81a528af3fe96b45061d19c54d92e599d39a393666baa669e0110a1a6b74fd36d8efab9140f2c89798650d', '2021-07-12 22:14:14.357963+00', NULL, 'v1'),
	(24, 22, '\x01a4283df02620a581eb25137d3a4f934d4bc8d82dd8a447590558b7164eed79969306555307c8a57c0cb3b5240859c3d4fafdccf832cd83498728fdd609d67fe5', '2021-07-12 22:14:14.388975+00', NULL, 'v1'),
	(25, 23, '\x01a4283df086cb5498dbcd5efedbc217c6cadf5afad12b5f08c5d1f687c477e9db0309ed22ec1847fc612dcbfecd3286beedcb549c1fc869145ab87df0e7fbec96', '2021-07-12 22:14:14.412772+00', NULL, 'v1'),
	(26, 24, '\x01a4283df0a98adde3fd70474f91bbcf2c6e9cc7c95bf256952310ce97c7d99c4dbe721dccf2bdec46fd448beefa7bcb5b9d8b5b947ff5ac402015b272add6b515', '2021-07-12 22:14:14.472809+00', NULL, 'v1'),
	(27, 25, '\x01a4283df0dbf8f106365bf8dcbd43f1cb546902f21a76c6744040ccf17e7d7e12189fa99b1051af244c5f80bc8cfe97d12af4ff70172808434980e65d34e7343e', '2021-07-12 22:14:14.496889+00', NULL, 'v1'),
	(28, 26, '\x01a4283df0428f11671da554f234d94f486fa591c7bbb7b1419774e759cc668ffd4b8ca266a235e6cbc174d66b6ecb9e4c3d4a3c6f059778b7831cc6ca72cd29a5', '2021-07-12 22:14:18.271846+00', NULL, 'v1'),
	(29, 27, '\x01a4283df0a084e2be587c4af30c741fba369d03c8a6c024ed22b8524a70586170a9ec82b884a0edf408ed0ee8c1e47b222000463d9ddb32413b480de0d9228702', '2021-07-12 22:14:18.351168+00', NULL, 'v1'),
	(30, 28, '\x01a4283df0aeeba8f029385e7a2d2aa28cd5a9649b50dad4d24f51e5c69d891a556e54b21cd0829dd7d4898428a6b4f36fdc3e5d9b20d8abf9fcdd27066de044b6', '2021-07-12 22:14:18.380193+00', NULL, 'v1'),
	(31, 29, '\x01a4283df06a18184439276ef782437e355a8724dfe978a249a6690022c692510540d454396e5d1845143947c9f533b758f2944cf068998977f0bca1c719e28024d7a4368eafd2', '2021-07-12 22:14:18.429274+00', NULL, 'auth'),
	(32, 29, '\x01a4283df00c3719a23ac71e19f116ef5758e9c36992ea5f0c12a5d1ded953be1a6bc6e2abd5ec5624d3aee236dce65958ef3ab4bd4ef9f94224cf3fedcd50f104', '2021-07-12 22:14:18.429274+00', NULL, 'v1'),
	(33, 30, '\x01a4283df0923450a360a62a9ee2b2586a01b2e70745fdedfba21c40d659552f03be315dd9eb057d648e32babfe2a4eb07b422b94bb318e49718fddbb21c8cb0c1', '2021-07-12 22:14:18.477798+00', NULL, 'v1'),
	(34, 31, '\x01a4283df0bc57fdfb326b98a72fabb0d4ab713b56198a0cbf80493d166c4d932ee5e589026a6c36c4a9e84fd0ab8de4ec3a5c0e3cd932a170647c73d400b8515e08c90ce6a9b062b84bfed314c8eef65b4aa7079b', '2021-07-12 22:14:18.560265+00', NULL, 'auth'),
	(35, 31, '\x01a4283df075d793f1e40b06eebe96235901be138264bac635af7d934806cd8dd687f1b8a47000993fe2187d2d2a0d7d21ddc93b617c4b7e148b783076e0920d3dc75d3be68bd51a0cc2a4417fa4a949d9398d75170166ee5de8a0c344f0612386686a445d1b4580036be99f9da0eaf0bfb5e2d17fe9e95bff000e5ec91f3059818ea0d0482dd9de2311f160980b06cafca302f45c565c62', '2021-07-12 22:14:18.560265+00', NULL, 'certificate'),
	(36, 31, '\x01a4283df0b8f3f0e315fc3a1576033b9767629c4f29010d417bb283c95910b95940fcebef2b97e95ab3ef87313f62a2ab5e76f05444c3e4b54611f5b6554289b8', '2021-07-12 22:14:18.560265+00', NULL, 'v1a'),
	(37, 31, '\x01a4283df09700b994e4a3d3a541de675f336ba3d5a85da24d4ade17a0170bebbf9822a567887c4d024125da35c47e1a6157f10380dec3bd540aa1f8', '2021-07-12 22:14:18.560265+00', NULL, 'headers'),
	(39, 31, '\x01a4283df0d44f8e0e364bd3ab3f5743a5fb1dee4697cf0df24f5e1a3aa870f0f38610cebe760f312be209211faa5e82d731a7032bfcd2e7d064007189509f65d9', '2021-07-12 22:14:18.704403+00', NULL, 'v1'),
	(38, 31, '\x01a4283df02e1fccbdb7f0047a6f6516321425a9b8ae8e7a815bc238de3f81e198fea8e089123bda1553c32c37fa73ab1f0510f6182d02ae6b', '2021-07-12 22:14:18.560265+00', '2200-01-01 00:00:00+00', 'v1');

INSERT INTO postrider.endpoint_url VALUES
	(1, 1, 'http://127.0.0.1/'),
	(2, 3, 'http://127.0.0.1:38845/templated'),
	(3, 6, 'http://127.0.0.1:38845/signed'),
	(4, 9, 'http://127.0.0.1:38845/declared'),
	(5, 12, 'http://127.0.0.1:38845/unlimited'),
	(6, 15, 'http://127.0.0.1:38845/filtered'),
	(7, 18, 'http://127.0.0.1:38845/numbered'),
	(8, 21, 'http://127.0.0.1:38845/chosen'),
	(9, 24, 'http://127.0.0.1:38845/draining'),
	(10, 27, 'http://127.0.0.1:38845/extensions'),
	(11, 30, 'http://127.0.0.1:38845/compressed'),
	(12, 33, 'http://127.0.0.1:38845/outbox'),
	(13, 36, 'http://127.0.0.1:38845/throttled'),
	(14, 38, 'http://127.0.0.1:38845/rejecting'),
	(15, 49, 'https://127.0.0.1:44181/blocked'),
	(16, 53, 'https://127.0.0.1:44181/batched'),
	(17, 55, 'https://127.0.0.1:44181/scheduled'),
	(18, 57, 'https://127.0.0.1:44181/filtered'),
	(19, 59, 'https://127.0.0.1:44181/push'),
	(20, 61, 'https://127.0.0.1:44181/packed'),
	(21, 63, 'https://127.0.0.1:44181/packed'),
	(22, 65, 'https://127.0.0.1:44181/packed'),
	(23, 67, 'https://127.0.0.1:44181/packed'),
	(24, 69, 'https://127.0.0.1:44181/packed'),
	(25, 71, 'https://127.0.0.1:44181/packed'),
	(26, 73, 'https://127.0.0.1:36989/succeeded'),
	(27, 75, 'https://127.0.0.1:36989/paused'),
	(28, 77, 'https://127.0.0.1:36989/suspended'),
	(29, 79, 'https://127.0.0.1:36989/failed'),
	(30, 81, 'https://127.0.0.1:36989/retrying'),
	(31, 83, 'https://127.0.0.1:36989/queued');

INSERT INTO postrider.event_20210712 VALUES
	('017a9cc8-b069-74f4-92db-6d8a29476fa1', 'quota', 'event', 'nobody', '1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b7d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5cb-7ca6-a37d-92d54a5b4af6', 'org:eu.17', 'event', 'templated', 'templated-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776006, 9936776006, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5d6-7436-bb7b-1c66a072ca46', 'org:eu.17', 'event', 'signed', 'signed-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776007, 9936776007, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5da-7fa5-970f-5b466f3d6a84', 'org:eu.17', 'event', 'declared', 'declared-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776008, 9936776008, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5dd-7cbc-891c-65db60784d61', 'org:eu.17', 'event', 'unlimited', 'unlimited-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776009, 9936776009, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5e2-758e-a8f5-ac496a020cc2', 'org:eu.17', 'event', 'filtered', 'filtered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776010, 9936776010, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5ed-7efd-b67d-8399d4152b16', 'org:eu.17', 'event', 'numbered', 'numbered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776011, 9936776011, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5f2-70cd-86fc-34228a129f05', 'org:eu.17', 'event', 'draining', 'draining-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776012, 9936776012, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5f9-7f95-9ca6-4ee9204ca86c', 'org:eu.17', 'event', 'throttled', 'throttled-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776013, 9936776013, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b5fe-7791-b481-e6a114f3dc7d', 'org:eu.17', 'event', 'rejecting', 'rejecting-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776014, 9936776014, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b60c-70f8-b665-28be4871b65c', 'org:eu.17', 'event', 'extensions', 'ce:e56023e664e1cad1f3cc5cf9ff905276ca67a03238b2c8e53e8a7baceb3f4cd5', 'application/json', '[{"name": "ce-id", "value": "1"}, {"name": "ce-priority", "value": "5", "unquoted": true}, {"name": "ce-source", "value": "/shop"}, {"name": "ce-specversion", "value": "1.0"}, {"name": "ce-type", "value": "extensions"}]', NULL, NULL, '/shop', NULL, NULL, NULL, 9936776015, 9936776015, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b63e-7b7c-a38b-60fd7f1a8844', 'org:eu.17', 'event', 'compressed', 'webhook partner:eu 1', 'application/json', '[{"name": "Content-Encoding", "value": "gzip"}]', NULL, 'req_je6719kjkehxd2294ra6p2f2e5', 'partner:eu', NULL, NULL, NULL, 9936776016, 9936776016, 1, '\x1f8b0800000000000203ab562aa92c4855b2524acecf2d284a2d2e4e4d51d251ca53b232ac05002310c8ee1b000000', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-b66a-7001-8599-d6539388f680', 'org:eu.17', 'event', 'signed', 'signed-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776017, 9936776017, 1, '\x7b226e223a20322c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, '{8}'),
	('017a9cc8-b70e-7001-822f-93f7eea55919', 'org:eu.17', 'event', 'orders_line_item', 'outbox:shop:1', 'application/json', '[{"name": "X-Message-Name", "value": "orders/line-item"}]', 'order-1', NULL, NULL, NULL, NULL, NULL, 9936776018, 9936776018, 1, '\x7b226e223a317d', NULL, NULL, NULL, 'orders/line-item', NULL),
	('017a9cc8-b758-7858-9da5-59f22053e90d', 'quota', 'event', 'nobody', NULL, 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b7d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-ebad-7e52-a89e-59d180fc4b0d', 'postrider', 'event', 'incident.opened', NULL, 'application/json', NULL, NULL, NULL, 'postrider', '1', NULL, '2021-07-12 22:14:11.076687+00', NULL, NULL, 0, '\x7b22756964223a2022686f6f6b3a72656a656374696e67222c20226361757365223a2022646561645f6c657474657273222c202273696e6365223a2022323032312d30372d31325432323a31333a35372e3338365a222c20227374617465223a20226661696c696e67222c202274656e616e74223a20226f72673a65752e3137222c20226d657373616765223a202244656c69766572696573206661696c656420616e642077696c6c206e6f742062652072657472696564206175746f6d61746963616c6c7920286c617374206661696c7572653a204854545020343030292e222c20226166666563746564223a20312c2022656e64706f696e74223a202265705f30316661656368646270656639617a6465663233686839306d70222c2022696e636964656e74223a202263313336356232312d626137632d343732372d613562332d626138396463653665386666227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f28d-7001-8c62-c0099ad65202', 'features', 'event', 'blocked', 'blocked-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776019, 9936776019, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f28d-7002-8061-49919426c7d4', 'features', 'event', 'blocked', 'blocked-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776020, 9936776020, 1, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f28d-7003-8578-5966b5279ea6', 'features', 'event', 'blocked', 'blocked-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776021, 9936776021, 1, '\x7b226e223a20337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f2aa-7001-8833-6a5641a0b5d3', 'features', 'event', 'batched', 'batched-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776022, 9936776022, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f2aa-7002-86db-7d613521e919', 'features', 'event', 'batched', 'batched-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776023, 9936776023, 1, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f2aa-7003-8fcd-af9ee7393e88', 'features', 'event', 'batched', 'batched-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776024, 9936776024, 1, '\x7b226e223a20337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f2d9-7001-815a-25d651354520', 'features', 'event', 'scheduled', 'scheduled-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776025, 9936776025, 1, '\x7b226e223a20317d', NULL, '2021-07-13 22:14:12.927+00', NULL, NULL, NULL),
	('017a9cc8-f302-709a-9a55-178aa4d77755', 'features', 'event', 'filtered', 'filtered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f314-7636-ae18-d514f245776e', 'features', 'event', 'filtered', 'filtered-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776026, 9936776026, 1, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f37d-797f-8103-7affddc2e247', 'features', 'event', 'push', 'webhook github 1', 'application/json', '[{"name": "X-GitHub-Event", "value": "push"}, {"name": "X-GitHub-Delivery", "value": "1"}]', NULL, 'req_2jcde3jp8zh554qxbsx9sbm2k8', 'github', NULL, NULL, NULL, 9936776027, 9936776027, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7001-851b-b009d80e5fa5', 'features', 'event', 'packed', 'packed-0', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776028, 9936776033, 6, '\x7b226e223a20307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7002-8891-2cfc4394558e', 'features', 'event', 'packed', 'packed-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776034, 9936776039, 6, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7003-83f3-fb1d7fd49b99', 'features', 'event', 'packed', 'packed-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776040, 9936776045, 6, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7004-8517-9efbce16455a', 'features', 'event', 'packed', 'packed-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776046, 9936776051, 6, '\x7b226e223a20337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7005-8fc7-a690fba67f75', 'features', 'event', 'packed', 'packed-4', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776052, 9936776057, 6, '\x7b226e223a20347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7006-821f-d4f8ea3be1b7', 'features', 'event', 'packed', 'packed-5', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776058, 9936776063, 6, '\x7b226e223a20357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7007-8691-e12e46f773e2', 'features', 'event', 'packed', 'packed-6', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776064, 9936776069, 6, '\x7b226e223a20367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7008-8130-85cf7316e81e', 'features', 'event', 'packed', 'packed-7', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776070, 9936776075, 6, '\x7b226e223a20377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7009-85f4-525e9db24d59', 'features', 'event', 'packed', 'packed-8', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776076, 9936776081, 6, '\x7b226e223a20387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-700a-86f8-383789429fab', 'features', 'event', 'packed', 'packed-9', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776082, 9936776087, 6, '\x7b226e223a20397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-700b-88a3-302d757e8ecc', 'features', 'event', 'packed', 'packed-10', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776088, 9936776093, 6, '\x7b226e223a2031307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-700c-853e-d419ee79ec72', 'features', 'event', 'packed', 'packed-11', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776094, 9936776099, 6, '\x7b226e223a2031317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-700d-807f-ebdec4425010', 'features', 'event', 'packed', 'packed-12', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776100, 9936776105, 6, '\x7b226e223a2031327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-700e-84d4-b13031c91e58', 'features', 'event', 'packed', 'packed-13', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776106, 9936776111, 6, '\x7b226e223a2031337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-700f-8af5-4d3287ec4340', 'features', 'event', 'packed', 'packed-14', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776112, 9936776117, 6, '\x7b226e223a2031347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7010-80aa-c0ec5bb3346c', 'features', 'event', 'packed', 'packed-15', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776118, 9936776123, 6, '\x7b226e223a2031357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7011-8c48-e301f8911329', 'features', 'event', 'packed', 'packed-16', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776124, 9936776129, 6, '\x7b226e223a2031367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7012-8f92-ad6980ad3e67', 'features', 'event', 'packed', 'packed-17', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776130, 9936776135, 6, '\x7b226e223a2031377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7013-8560-73750ca9c019', 'features', 'event', 'packed', 'packed-18', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776136, 9936776141, 6, '\x7b226e223a2031387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7014-8356-e3dd6555d03b', 'features', 'event', 'packed', 'packed-19', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776142, 9936776147, 6, '\x7b226e223a2031397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7015-8bc1-16e7f8530926', 'features', 'event', 'packed', 'packed-20', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776148, 9936776153, 6, '\x7b226e223a2032307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7016-8796-325fc8ceb3db', 'features', 'event', 'packed', 'packed-21', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776154, 9936776159, 6, '\x7b226e223a2032317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7017-8a23-6d587e6018bf', 'features', 'event', 'packed', 'packed-22', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776160, 9936776165, 6, '\x7b226e223a2032327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7018-8369-d955900b4e5c', 'features', 'event', 'packed', 'packed-23', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776166, 9936776171, 6, '\x7b226e223a2032337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7019-8469-e24f1ccda2e0', 'features', 'event', 'packed', 'packed-24', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776172, 9936776177, 6, '\x7b226e223a2032347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-701a-8175-bc7347ae6968', 'features', 'event', 'packed', 'packed-25', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776178, 9936776183, 6, '\x7b226e223a2032357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-701b-850b-29de247173ff', 'features', 'event', 'packed', 'packed-26', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776184, 9936776189, 6, '\x7b226e223a2032367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-701c-87ce-697eb63d691f', 'features', 'event', 'packed', 'packed-27', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776190, 9936776195, 6, '\x7b226e223a2032377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-701d-8cb7-8e1f25089180', 'features', 'event', 'packed', 'packed-28', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776196, 9936776201, 6, '\x7b226e223a2032387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-701e-8353-9dc47a52e5c7', 'features', 'event', 'packed', 'packed-29', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776202, 9936776207, 6, '\x7b226e223a2032397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef', 'features', 'event', 'packed', 'packed-30', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776208, 9936776213, 6, '\x7b226e223a2033307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00', 'features', 'event', 'packed', 'packed-31', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776214, 9936776219, 6, '\x7b226e223a2033317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7021-8350-e030f9ea22d3', 'features', 'event', 'packed', 'packed-32', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776220, 9936776225, 6, '\x7b226e223a2033327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7022-8c5e-c20e7ff58581', 'features', 'event', 'packed', 'packed-33', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776226, 9936776231, 6, '\x7b226e223a2033337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7023-873c-898e84ecb1e3', 'features', 'event', 'packed', 'packed-34', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776232, 9936776237, 6, '\x7b226e223a2033347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7024-89cf-068de8b3ece8', 'features', 'event', 'packed', 'packed-35', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776238, 9936776243, 6, '\x7b226e223a2033357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7025-8170-00b98bc2138c', 'features', 'event', 'packed', 'packed-36', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776244, 9936776249, 6, '\x7b226e223a2033367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7026-8962-c804b45dc72b', 'features', 'event', 'packed', 'packed-37', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776250, 9936776255, 6, '\x7b226e223a2033377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7027-82d4-05323be2fafa', 'features', 'event', 'packed', 'packed-38', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776256, 9936776261, 6, '\x7b226e223a2033387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc8-f8f5-7028-8b92-4cd51289ae78', 'features', 'event', 'packed', 'packed-39', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9936776262, 9936776267, 6, '\x7b226e223a2033397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0a12-77ce-a9ec-6d4e06c61ac7', 'acme', 'event', 'order.succeeded', 'event-0', 'application/json', '[{"name": "X-Event", "value": "event-0"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776268, 9936776268, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0ace-71e9-96e6-f94f9879d5a6', 'acme', 'event', 'order.failed', 'event-1', 'application/json', '[{"name": "X-Event", "value": "event-1"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776269, 9936776269, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0bdd-7dbe-851a-b8352abb6b42', 'acme', 'event', 'order.retrying', 'event-2', 'application/json', '[{"name": "X-Event", "value": "event-2"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776270, 9936776270, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0c41-700e-9ead-63207a08f848', 'acme', 'event', 'order.suspended', 'event-3', 'application/json', '[{"name": "X-Event", "value": "event-3"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776271, 9936776271, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0c70-7e81-aab7-db14a2d1b2e2', 'postrider', 'event', 'endpoint.suspended', NULL, 'application/json', NULL, NULL, NULL, 'postrider', '1', NULL, '2021-07-12 22:14:19.475177+00', NULL, NULL, 0, '\x7b22746f223a202273757370656e646564222c2022756964223a202273757370656e646564222c202266726f6d223a20226865616c746879222c20226361757365223a2022676f6e65222c202273696e6365223a2022323032312d30372d31325432323a31343a31392e3437353137372b30303a3030222c20226f726967696e223a2022656e67696e65222c202274656e616e74223a202261636d65222c2022656e64706f696e74223a202265705f3031666165636a32306366347a73307634687666396579636b6e222c20226e6578745f747269616c5f6174223a2022323032312d30372d31325432333a31383a30312e35373839362b30303a3030222c202273757370656e6465645f73696e6365223a2022323032312d30372d31325432323a31343a31392e3437353137372b30303a3030227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0cc7-7ed9-b2bf-1d0866595a8f', 'acme', 'event', 'order.suspended', 'event-4', 'application/json', '[{"name": "X-Event", "value": "event-4"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776272, 9936776272, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-0d26-75d4-8f32-f1203730a38b', 'acme', 'event', 'order.paused', 'event-5', 'application/json', '[{"name": "X-Event", "value": "event-5"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776273, 9936776273, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-11c7-7754-8af0-789e9f84f7c0', 'acme', 'event', 'order.queued', 'event-6', 'application/json', '[{"name": "X-Event", "value": "event-6"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776274, 9936776274, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cc9-125c-7fe7-88f8-5b6a3e21ee63', 'acme', 'event', 'order.queued', 'event-7', 'application/octet-stream', '[{"name": "X-Event", "value": "event-7"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9936776275, 9936776275, 1, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', NULL, NULL, NULL, NULL, NULL);

INSERT INTO postrider.event_key VALUES
	('quota', '1', '017a9cc8-b069-74f4-92db-6d8a29476fa1', '\x5a5130b09197a946e88950716d32f0de7e14f07885f5e46650e76864dff7421a', '2021-07-12 22:13:55.93703+00'),
	('org:eu.17', 'templated-1', '017a9cc8-b5cb-7ca6-a37d-92d54a5b4af6', '\x8984eb6f9d8ff319d211bc5fad6c971edfa442a8c085cf7b484d1466bd52e2af', '2021-07-12 22:13:57.322519+00'),
	('org:eu.17', 'signed-1', '017a9cc8-b5d6-7436-bb7b-1c66a072ca46', '\x1cd407f978fff003a83c61628b9419e8a79fb872f89eb099a087995059ce681c', '2021-07-12 22:13:57.334013+00'),
	('org:eu.17', 'declared-1', '017a9cc8-b5da-7fa5-970f-5b466f3d6a84', '\x95819d9d0bac34d9f58982b31b3afc50093e76e4c0220d3c897061ad26f830b6', '2021-07-12 22:13:57.337596+00'),
	('org:eu.17', 'unlimited-1', '017a9cc8-b5dd-7cbc-891c-65db60784d61', '\xfee4aa30241c4d6cf2bcb213bed271ec05aa3dfe3ac574353a932bb4d60d79ff', '2021-07-12 22:13:57.340876+00'),
	('org:eu.17', 'filtered-1', '017a9cc8-b5e2-758e-a8f5-ac496a020cc2', '\xf9a0fab3b324256cb0b066eef8fc9c6c672fa321cf702e0834296ad693c7d1e4', '2021-07-12 22:13:57.346402+00'),
	('org:eu.17', 'numbered-1', '017a9cc8-b5ed-7efd-b67d-8399d4152b16', '\xb514b0e5df9e1e9def110a1d8fc87ebbfa781c591b13f2f2b8e968f0f63a1f13', '2021-07-12 22:13:57.357223+00'),
	('org:eu.17', 'draining-1', '017a9cc8-b5f2-70cd-86fc-34228a129f05', '\xfd2d80bdf18c3298cd2c17b659e23a96a6183df4acd56e37cd17ddb69804b0a1', '2021-07-12 22:13:57.361925+00'),
	('org:eu.17', 'throttled-1', '017a9cc8-b5f9-7f95-9ca6-4ee9204ca86c', '\xacb7a94ba7779fe1e96d955071557f47668c3fcff7afe16b2050058d942962e3', '2021-07-12 22:13:57.368917+00'),
	('org:eu.17', 'rejecting-1', '017a9cc8-b5fe-7791-b481-e6a114f3dc7d', '\x19c0e3e0e6930614a98650648c38c43d65d6c8a488ce986c93718686090a8755', '2021-07-12 22:13:57.373947+00'),
	('org:eu.17', 'ce:e56023e664e1cad1f3cc5cf9ff905276ca67a03238b2c8e53e8a7baceb3f4cd5', '017a9cc8-b60c-70f8-b665-28be4871b65c', '\x0ac94357fe06a513006d86cf9d8f9052ef8f690876787a83d2d5a00a6b1ff125', '2021-07-12 22:13:57.388711+00'),
	('org:eu.17', 'webhook partner:eu 1', '017a9cc8-b63e-7b7c-a38b-60fd7f1a8844', '\x9fd09dc33545f9cc19b81ebd0b98c4fd8c66ed1e34de89f4c9a81e6b26dc0d54', '2021-07-12 22:13:57.438337+00'),
	('org:eu.17', 'signed-2', '017a9cc8-b66a-7001-8599-d6539388f680', '\x1a497c942889268ec1f9800f38fe5e5c5eb3b88fbbb0ebae3d6c3890cbd8d580', '2021-07-12 22:13:57.456427+00'),
	('org:eu.17', 'outbox:shop:1', '017a9cc8-b70e-7001-822f-93f7eea55919', '\xed431b47a06b264effcc4e90141f0b40668ddcad8d245f752df48b2d389a4156', '2021-07-12 22:13:57.62325+00'),
	('features', 'blocked-1', '017a9cc8-f28d-7001-8c62-c0099ad65202', '\x02089f1816b794be9a4d3e1150767cef145067b62c7232fbfcdcee18c898edde', '2021-07-12 22:14:12.872218+00'),
	('features', 'blocked-2', '017a9cc8-f28d-7002-8061-49919426c7d4', '\x35056ab63604dfa32b1d0454ee97018cf5f02164a9bf54bd984da342a5293c9d', '2021-07-12 22:14:12.872218+00'),
	('features', 'blocked-3', '017a9cc8-f28d-7003-8578-5966b5279ea6', '\xe4de182fd26f5bead584b4b250465f32e5156e15f1887cdfe6e348c9e2411fe6', '2021-07-12 22:14:12.872218+00'),
	('features', 'batched-1', '017a9cc8-f2aa-7001-8833-6a5641a0b5d3', '\x9309b8cf78f7c86e3a1711e1b7724e2b5d64ef1974d6aeaf77224c954224d982', '2021-07-12 22:14:12.906216+00'),
	('features', 'batched-2', '017a9cc8-f2aa-7002-86db-7d613521e919', '\x7f1e1e2c9001c7e798ae1a2def31bb09d39f702e4df5c32bf08645e8e85cc554', '2021-07-12 22:14:12.906216+00'),
	('features', 'batched-3', '017a9cc8-f2aa-7003-8fcd-af9ee7393e88', '\x8259a25bbfcd960ad3aa51c8d1b26808aa17dc49eb1ba86bb1f62533a89f323b', '2021-07-12 22:14:12.906216+00'),
	('features', 'scheduled-1', '017a9cc8-f2d9-7001-815a-25d651354520', '\xc6d545dfa1ae4f4aeb7cdbee132173746a382db8261a980f1b24a5daaee60efa', '2021-07-12 22:14:12.947005+00'),
	('features', 'filtered-1', '017a9cc8-f302-709a-9a55-178aa4d77755', '\xeeec4774232307a8c3985d43049c0eb6229cc21dd3e737774319cb1e381fbb84', '2021-07-12 22:14:12.992941+00'),
	('features', 'filtered-2', '017a9cc8-f314-7636-ae18-d514f245776e', '\xd826c6a471124701303fe1b71c1a9ef3fa7658c98022960e9186abfcdec9fd03', '2021-07-12 22:14:13.011757+00'),
	('features', 'webhook github 1', '017a9cc8-f37d-797f-8103-7affddc2e247', '\x9fd09dc33545f9cc19b81ebd0b98c4fd8c66ed1e34de89f4c9a81e6b26dc0d54', '2021-07-12 22:14:13.117151+00'),
	('features', 'packed-0', '017a9cc8-f8f5-7001-851b-b009d80e5fa5', '\x2e0b466b8fd1bcf9a48b9963f4a2b844e4d7ec3b1f5453340371fc86bdeb0868', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-1', '017a9cc8-f8f5-7002-8891-2cfc4394558e', '\xff62637c0d5dd8d77f9a3cdd0bfe2aad9c935404e8823ee2282653786e306e6d', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-10', '017a9cc8-f8f5-700b-88a3-302d757e8ecc', '\x721693c77d64af3618077a3ec7e84a137d011c879e9f2ed2461e361e0e49db7a', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-11', '017a9cc8-f8f5-700c-853e-d419ee79ec72', '\x65f65bc2a1ba4d2349e766027d73f2ec19f96431af0dd98cd473aadd79f7008f', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-12', '017a9cc8-f8f5-700d-807f-ebdec4425010', '\x02df0ce52f4cf5ae7b7e877f48d1c06992ed26f92f844eb27317d0617598cbb0', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-13', '017a9cc8-f8f5-700e-84d4-b13031c91e58', '\x5a2e80b700468c1a998105696e4b18b34fe0d1f1a8ab9fb9d87014d61b3ce08e', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-14', '017a9cc8-f8f5-700f-8af5-4d3287ec4340', '\x66752b886ec1de0e0107b6c6cae18807137c7202083e6d8e9a64a8ad93dc7c81', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-15', '017a9cc8-f8f5-7010-80aa-c0ec5bb3346c', '\x9c344b05b244331bb9c3ad4edb983a785fd9e5e9e9b87ea5373322152fa03e66', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-16', '017a9cc8-f8f5-7011-8c48-e301f8911329', '\xe173096a2b522e7abc5599313cb36837e5fe1378fb7d6181a23f5bf772c0ed24', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-17', '017a9cc8-f8f5-7012-8f92-ad6980ad3e67', '\x18cbaf3283f4d1d140c73818d8bb7766be039007aedefaac467691af5ee2f1a4', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-18', '017a9cc8-f8f5-7013-8560-73750ca9c019', '\x65bc98320626f7557a043ea160890735315e764f17efe32cda46559c181c96ae', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-19', '017a9cc8-f8f5-7014-8356-e3dd6555d03b', '\x0e5bb9af554527e66aeffefecd95fa3041473867ae378e5f3b43175851de75f2', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-2', '017a9cc8-f8f5-7003-83f3-fb1d7fd49b99', '\x5181cfe65537c8463ffd0a3170ba566467b261f263e6c2dffd61c5073794cab2', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-20', '017a9cc8-f8f5-7015-8bc1-16e7f8530926', '\xf049f8774ef71847822d62e7182ecfebedbe5c2191dfedea129479866967e449', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-21', '017a9cc8-f8f5-7016-8796-325fc8ceb3db', '\xb949e054d5bb24faba51e74935d8681b62279633f17ec015e3ef1f24b00d6a89', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-22', '017a9cc8-f8f5-7017-8a23-6d587e6018bf', '\x73994bdf899195022f30218e64a00b243f704246aa9cd87fa04b723d15d2416c', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-23', '017a9cc8-f8f5-7018-8369-d955900b4e5c', '\xe9394a6f0742fd56cc4f3bd2214e67c96af3af46402638dc9c13bc7fc3ada7e2', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-24', '017a9cc8-f8f5-7019-8469-e24f1ccda2e0', '\xe0e770ede802a2f37aec092bb30bd6073706a22ac933edb15985cfad6120a2cc', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-25', '017a9cc8-f8f5-701a-8175-bc7347ae6968', '\x6cb226927868883c41d5a43a454943dc82585c205964893200fbb620f841eecf', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-26', '017a9cc8-f8f5-701b-850b-29de247173ff', '\x793fa0dba40db2a17c0e578b4fe95e32027678e7b54b6c13efba1f158ceabf0d', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-27', '017a9cc8-f8f5-701c-87ce-697eb63d691f', '\xe2c1fbeddf071034f47543b9e2c157cfa4c2db96e66d8265dd3706877f5c25cd', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-28', '017a9cc8-f8f5-701d-8cb7-8e1f25089180', '\x79b5e8d82564ee4c95e6e19dd4c63633fed0f23e3981b55b6a34f14bc3130b62', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-29', '017a9cc8-f8f5-701e-8353-9dc47a52e5c7', '\xb27b4a1c1885a5fb17bf4fbec87d5a0ba50e4435ac8905240629e286705ea5b4', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-3', '017a9cc8-f8f5-7004-8517-9efbce16455a', '\x500d37d6b54c66a3495984a5a7f3503b75b81533726ea82a6d15385b56c55b2a', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-30', '017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef', '\xd28666d49c0a284af2f11a4ec9b607527e1307eeb56b966dd97042611ffc5419', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-31', '017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00', '\x37a134796334c4c885d507d3866ba1760e26aedde55ae8d0660b608504087956', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-32', '017a9cc8-f8f5-7021-8350-e030f9ea22d3', '\x87771619f7c7ae270f552086872c0882f04180468f1cd94e63432de2c4c521f9', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-33', '017a9cc8-f8f5-7022-8c5e-c20e7ff58581', '\xb697e725078704c29d96c1dd8bfe37dce34cc6bb34c4bd015b52b92883a10907', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-34', '017a9cc8-f8f5-7023-873c-898e84ecb1e3', '\xcb0a93dbcd4cecf36279b58d583deb76f5ef512a1a1c2fa53d3f808467564671', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-35', '017a9cc8-f8f5-7024-89cf-068de8b3ece8', '\x189b628437a3c2c9d08112e190ede2b0a020b3bce70b9d4c9cda02999ada72bd', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-36', '017a9cc8-f8f5-7025-8170-00b98bc2138c', '\xc2ae4cfe683f8dbe6e6f254ff821745873ae738a176bcb53f76ce08dcb277523', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-37', '017a9cc8-f8f5-7026-8962-c804b45dc72b', '\xb5b1ed5bfde77a67660f93b554d2fc8264c668847247ee8dc3f6f7a3a907248d', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-38', '017a9cc8-f8f5-7027-82d4-05323be2fafa', '\x9fa04c9664134c18e9eac649474789ff1af500d412b65316cc6c0c5a4c2753de', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-39', '017a9cc8-f8f5-7028-8b92-4cd51289ae78', '\xd613ba0ffe6a01f0eed21ba2057668c9a41c133bcaddedc1c4d102b2536736bb', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-4', '017a9cc8-f8f5-7005-8fc7-a690fba67f75', '\x02754f3dd46396e28c8394d90ffdeedb98258b4a4b00b2ceb101ec8876c49b8b', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-5', '017a9cc8-f8f5-7006-821f-d4f8ea3be1b7', '\x16af6dc86d8a81bf82adfbe8078954c9fd5e366a772dfab6c46589a50c6c6d1c', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-6', '017a9cc8-f8f5-7007-8691-e12e46f773e2', '\xad635a9cdda2ea81adfbde05df9697e8c8412c35bb53615e102798912c38d3af', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-7', '017a9cc8-f8f5-7008-8130-85cf7316e81e', '\xa68feca1503ee6a5a60dc00a3604c661334d83eda9cdb747d3d4b64cb6ff9158', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-8', '017a9cc8-f8f5-7009-85f4-525e9db24d59', '\xda0780c9756b9a71a2f6bfa1d7d852e350c1b65aee302cb2fee27f9296faf12a', '2021-07-12 22:14:14.51705+00'),
	('features', 'packed-9', '017a9cc8-f8f5-700a-86f8-383789429fab', '\x380d9619cff2d1906ab3cd9573372da17c3a500ec71b193cc79a0dd70426a413', '2021-07-12 22:14:14.51705+00'),
	('acme', 'event-0', '017a9cc9-0a12-77ce-a9ec-6d4e06c61ac7', '\x1c750e423b9e1bf2d288329b2bd73d89b288baf0b2a57da6986e62d100f0b6a3', '2021-07-12 22:14:18.888144+00'),
	('acme', 'event-1', '017a9cc9-0ace-71e9-96e6-f94f9879d5a6', '\x2d7d5f1baecbdf25580409b8c895613e7dd86e22bd95cdc2c4d5099fc190fd08', '2021-07-12 22:14:19.085599+00'),
	('acme', 'event-2', '017a9cc9-0bdd-7dbe-851a-b8352abb6b42', '\x66123f3d43a793c05075576644422f01f47613dd19493902618c26e7abcf755b', '2021-07-12 22:14:19.357219+00'),
	('acme', 'event-3', '017a9cc9-0c41-700e-9ead-63207a08f848', '\x1411afa8a703df49000bd947abc0a64b41049d56bf6a8d2eb1b4c59ff0025628', '2021-07-12 22:14:19.4573+00'),
	('acme', 'event-4', '017a9cc9-0cc7-7ed9-b2bf-1d0866595a8f', '\xaa4aa53f77d0cf60ddfe5b8b5ea4e77e14f301b88315c607c6bfe1f3e4ddc38c', '2021-07-12 22:14:19.591078+00'),
	('acme', 'event-5', '017a9cc9-0d26-75d4-8f32-f1203730a38b', '\x27bfcce8f3a0718f67b8df497fcf013913e0a47cf8fe8192a2d3cd48feec275b', '2021-07-12 22:14:19.685548+00'),
	('acme', 'event-6', '017a9cc9-11c7-7754-8af0-789e9f84f7c0', '\x15c31206dc4743239e57439e4d4f5b349353bc059e55e21b2b7c15428d01f3f4', '2021-07-12 22:14:20.865552+00'),
	('acme', 'event-7', '017a9cc9-125c-7fe7-88f8-5b6a3e21ee63', '\xb222a55ca80cf77a113b8812bc3e7000e8660a74033aa22905e19fcbaac740ab', '2021-07-12 22:14:21.019494+00');

INSERT INTO postrider.event_type VALUES
	('orders/line-item', '', 'reject', '{"required": ["n"]}', '[["min_items", 0, "", "metered"], ["required", "n", "/required/0", "must have the field \"n\""]]', '{}', NULL, 1, '2021-07-12 22:13:55.962368+00', '2021-07-12 22:13:55.962368+00', false, NULL, false),
	('invoice.paid', 'An invoice was paid', 'reject', '{"type": "object", "required": ["total"], "properties": {"total": {"type": "number"}}}', '[["min_items", 0, "", "metered"], ["type", ["object"], "/type", "must be an object"], ["required", "total", "/required/0", "must have the field \"total\""], ["property", ["total", [["type", ["number"], "/properties/total/type", "must be a number"]]], "", ""]]', '{}', '{"total": 1}', 2, '2021-07-12 22:14:18.199537+00', '2021-07-12 22:14:18.199537+00', false, NULL, false);

INSERT INTO postrider.event_type_generation VALUES
	(true, 2);

INSERT INTO postrider.failing_endpoint VALUES
	(13, '2021-07-12 22:14:00.10513+00', 1),
	(14, '2021-07-12 22:14:00.10513+00', 2),
	(15, '2021-07-12 22:14:15.136421+00', 1),
	(16, '2021-07-12 22:14:15.136421+00', 3),
	(28, '2021-07-12 22:14:19.858384+00', 1),
	(29, '2021-07-12 22:14:19.858384+00', 1),
	(30, '2021-07-12 22:14:19.858384+00', 1);

INSERT INTO postrider.feature VALUES
	('schema_tables', 41, false),
	('ordering_and_formats', 56, false),
	('reset', 61, false),
	('broker_targets', 63, false),
	('drain_to', 63, false),
	('batches', 66, false),
	('filters', 66, false),
	('scheduling', 67, false),
	('webhook_sources', 71, false),
	('portal', 73, true),
	('packed_successes', 79, false),
	('sequence_offsets', 85, false),
	('owner_endings', 89, false),
	('signatures', 98, false),
	('templates', 99, false),
	('profiles', 100, false),
	('names', 104, false),
	('svix_ids', 105, true),
	('svix_uids', 106, true),
	('system_profiles', 110, false),
	('gzip_payloads', 111, false),
	('raised_sequence', 113, false),
	('directed_events', 113, false),
	('monthly_events', 113, false),
	('conditions', 116, false),
	('recover', 117, false),
	('integrations', 121, false);

INSERT INTO postrider.fine_tally VALUES
	('2021-07-12 22:13:50+00', '{0,1,2,0,0,0,0,1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('2021-07-12 22:14:10+00', '{243,5,2,0,0,0,0,0,2,1,1,2,4,40,0,200,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,1,1,1,0,40,0,80}');

INSERT INTO postrider.health_change OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2021-07-12 22:13:56.017493+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(2, 2, '2021-07-12 22:13:56.187138+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(3, 3, '2021-07-12 22:13:56.345071+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(4, 4, '2021-07-12 22:13:56.469092+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(5, 5, '2021-07-12 22:13:56.556074+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(6, 6, '2021-07-12 22:13:56.661705+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(7, 7, '2021-07-12 22:13:56.752553+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(8, 8, '2021-07-12 22:13:56.82994+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(9, 9, '2021-07-12 22:13:56.897258+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(10, 10, '2021-07-12 22:13:56.985071+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(11, 11, '2021-07-12 22:13:57.068887+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(12, 12, '2021-07-12 22:13:57.137872+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(27, 13, '2021-07-12 22:14:18.742287+00', 'healthy', 'paused', 'operator', 'operator', 'Maintenance'),
	(28, 14, '2021-07-12 22:14:19.475177+00', 'healthy', 'suspended', 'gone', 'engine', '');

INSERT INTO postrider.history VALUES
	(1, 'c819e8ff-4306-4ffe-843d-e20648298183', 'install', NULL, NULL, NULL, '2021-07-12 22:13:51.285851+00', NULL, false, false, 'intact', '2021-07-12 22:13:51.271853+00', 0, 0),
	(2, 'aae5f498-4ea8-49e1-8de8-77d71919e199', 'declared', '7726337032044731631', '16384/16386/1626128029.686978', 1, '2021-07-12 22:13:54.477908+00', '2021-07-12 22:13:51.271853+00', true, false, 'jumped', '2021-07-12 22:13:54.496125+00', 0, 63223995);

INSERT INTO postrider.history_witness VALUES
	('017a9cc9-1412-7016-80fc-4343de6f2dcf', 'aae5f498-4ea8-49e1-8de8-77d71919e199', 4, 0, '2021-07-12 22:14:23.204983+00', '2021-07-12 22:13:48.088878+00', 0, '1970-01-01 00:00:00+00');

INSERT INTO postrider.imported_application VALUES
	('app_AAAAAAAAAAAAAAAAAAAAAAAAAAA', 'imported');

INSERT INTO postrider.imported_endpoint VALUES
	('imported', 'ep_BBBBBBBBBBBBBBBBBBBBBBBBBBB', 1);

INSERT INTO postrider.incident VALUES
	(14, 'c1365b21-ba7c-4727-a5b3-ba89dce6e8ff', 'opened', '2021-07-12 22:13:57.386+00', '2021-07-12 22:14:06.041699+00', NULL, NULL),
	(28, '6b22c373-b40b-4de5-8bba-a720896d7c8d', 'pending', '2021-07-12 22:14:19.466+00', '2021-07-12 22:14:22.531105+00', NULL, NULL),
	(29, '272c8cf9-ee5a-464d-a314-0e240fd3838d', 'pending', '2021-07-12 22:14:19.11+00', '2021-07-12 22:14:22.531105+00', NULL, NULL),
	(15, '4fd064e6-dbf3-4cbb-9df3-536f87cad16c', 'pending', '2021-07-12 22:14:14.084+00', '2021-07-12 22:14:22.531105+00', NULL, NULL);

INSERT INTO postrider.kept_answer VALUES
	('', 'succeeded', '\x3f4c4e24596c8bec538569e22dcce0237a401027cb1603496c6301793315bf34', '2200-01-01 00:00:00+00', '\x01a4283df09315684e33bb99cf0d00fdfe6a0af5c4d59d42197bba562beb42083e57af763b01ba173053f2a2e855134c828967272d2ff557e4a158f18e8a4b6d3f9f8753c03f2ec73c9933142d6b6f26210d3310e5e4fdfa9f845668f36fcb27802daf444c22225658aa25e60e5b3246135894aa9b5a52059c91a97269e2de64310ee7c9d3d132128f41c4d6682dce786031b6c5786b8ca233885f0bb52eb99db35e2309a7121cfffd39a1fc9b88664f5735bbf5eea116f2991f00ba12873734945cc703f8282ec29f300eec90318ac1d6215aec135be703fa82674c528626e955e62ab6711f15b8d5a02d68135475c663b0da52c3a02fa046b416e418c77303a5cef5d2806e82ace63d163bb03ef1ac873b8aeedaa8f0fb4d03c40a4dfdf6d6fc9d3332912aee3a4d6fe4311eedbf5e13b21d16bbfc3ab992de85c99918d0bc14d1f186bb4e56b313a9278c150e115a7d00a319115c4e476fe08e5ff11670f00b25ca1f5538c22dfffc2a9fe5d57a76d0761af91afc332cd88c6b38b6c389ebfca2f56545a6f49cb4b6150c44dbc3cc6120303d85ae0a26a8f580d1a5537ddfe4ee4c0170ea1db3a8d173c2638245b58b28fa9bfd4fc7b1706e7afacfe58d501f20778e81273cfaa688556054577cae9999ac147756da1fda7f3f09068fe38afb639ae77bd2b2086ecd69766613a93b136f9c9ac63c4d7873f9e97c6c9429a913c69c0962a253a737e524e8495df2d524beeaf9e773fb8805846cdb88ed40406b15699bc00e1245fde0a013b0dae472c95aa3456984845d71d451f239202558dacd9f38508812345705a5a8925b55e1f137daf12dccad37a618bfaf4f5eed1e160db3a1033c8e7afda16aae6e150a79effb68b1f2617952f3bf1bda7588ca03f1b39bd2a619d15273bf4c2f61e017a525c0a6b4c3a3223206a3e76535a472c8f825d3876eedc198afec287df1dfe3219fccaba58e979119dea623092857a5c561505af26e2af649db57cd8dbfd32c7414fb9d87a6c442b95d04782d329ece2e07e2d8352f14b6fc7e46b838b02293a6a68133e25495d858f999eb16d8298acbac475cfb4d78e0c0bc12c5240b02a5b83a6aae8645a33dfdb9b45bbc823c1f6841e6aa8edfb2697a491d3069586dda2398600fd7a5d5034c97b8694d69ced1da75135c9eebc330bde9d9ec9b56cbf39fd4a6094224b90c557d893e0ffc80b6a5fabad90182b9312a9540a238cb78297e8e9e7bacb3a5b3453c99bcb12c365387ec288102c88d33acdb5e149098bd8116d74fe8541963bf93cddac35d84c0e52880d6bb2cbd024f2897c0cef182c138a02c79c6be133a52be4af0d81002ace99be7b6d6aa597f0f02063369f3fba8cee9369f3b47612a9d8e62a6bc06d76c2aeca4749bd07592559819f856c0279325d72804c6f18af1e899d48dff687fbc000066c7cb9149eca8bacb99f0099cbfd6e5ee8a428e05d518eeace34aee916595cfefaaf8de11a8ea178cc8a0212d553070eefdd68b7e004c2a23d5d5b52a65c83790099d'),
	('', 'paused', '\xcb180eac56f86ab6cb1e9bb1f323215bf0f13dd9eb089330b1abc33418f1589c', '2200-01-01 00:00:00+00', '\x01a4283df0a287f372558384b68a18de8f57a0b5c935e23544b20898f7d3caebafcfa08a4c4bc96f8d5f4f59b2bbf106c29d6adb8fef331aaaa3ee40b71a2ae380359965598070b653d54b574cd84c8190c6181b430b3678d41638fc281be725e553bbdf69f777d02b659c118750737fac4e6694cbb3a6672e5415802406c11de709c6500cf3e2114288760856e00afc9993a5e53cae1937b028c71096924db120a5bce55259a66331a1fbe31c9b8539d682beff82dddca5b53b185ed6b6650620b65d636b1af301fa03ee352196f1c24f8a1475c85aed4f534bd6c3e39f7be2698dbfd001e85eb6e821bb0f552634179e49cefe66b8dbbb4eebb507bf1c70a01e7f19b3712d39493dc7b16cd905222bf52d86dc27d157a51a328b04de44360a17c8965fc2df692011096572fec6b7c94bb771223bdddf4a0234ea4842e55a5dc9d93190e2c7d3b9b3646e2f33d77330d5c469b6b3ab6a392ae782cfb7708c7222a2c0ef5171cb5808ba0815ce5cab049c1c337ad5d08c5e9f1388611bc9955f4822905e5aa0593a35b1c8c3809f5391a3190139d3fd07c0b445298a66904b91423911452f6442868e2e513e225e1a4db6c8d1d1c391f1e7750ff26e5965c074b53e94e1e81a0800b87699b11846769126adf79042ca9df41023ab174d9764a0279be74e1d719b0f7719a46b7b9720e2c69cbb60378db9ad0e63f9689aacc25ea3f87377f8cfacf52cede2a3db341826392151113815e396b45df120c8b04e59a7e39d1f0acf5d119ca443bca62a325efa779d04c827d058fe40dac0edb22b954ddb2f161bba5f437007e11b77f47dcc5faf22b2df07049f1632292b8835ee5baa3b3fdfc6335db1feb4b7ad0d62d8cc6e62042e7dbbb6b631586336ca73f0d28c922070256f60724042b95fe3ec92d3e796f65f470c24d23768740412c6a80128d948ce31589676cb8ec223b5c90eb0aebd130f000954f429d4c960eb8deb6ae20010a3514cb99ce628cae9ec9b280bea980a0fdfef5e9134d5b325f2cbff5a7e58c65793d82f59581f35c05c2e16941a92a648ac5ff00b2fee889fef70cedb0290e723e476abf9492fb1cb49b15011082a355234943360a5416013a39e2c41b211713314933d8c6e3d8c90d2ff447b4d2203fe43b4b574e4a67cb6bf38b8af46c5b5da154c0e7fc8f5928f64ccb34a8a0ff0aca85d0e6485d998d2c0b9a69c69acfb30a3ea0106bded3619a4ec9f696364030f190b4e2c1a3d1ec0dd2b0982981cc9c7a9ef137c214825052d7be2810a7401036d64240708aa3cedca6123dea07989f7827c00b1e3b4ab297a0f3099fb2ec70c83fce68c1e9e4b3a6b3ea0cbaffc348827f30b25e47ec498bb5f935f14aa494a1108474f7f87265df16c4062a4fb37c502c0eecf33d0622c7044c524d41b73e4b89f23600d3e4bab21b00214d98ceb1f6f17da50caf690d28c609b1f2bde2a639ec76999b2a81c83582b1f650bc05ca6607a0848aee47d7c63697bf7745d9d3a553f13894d68'),
	('', 'suspended', '\x42510f8df1e1b1b9a1d28f074668eea450b96e79155ebfb39b335cdf067c7ae8', '2200-01-01 00:00:00+00', '\x01a4283df093983e9ff5b536c33d9960d81adb138d2c72fbe5e089fdd4789134b150de9a116ad109f44155d6236d47a40969f9db02c4c904fc2ff92ff32e60b0db77d9a4e26a2a1ba3ff6feff71b7e8a55f2ca2b62e3f3336761c749102a46a10526934e5bcf091556fd28b4c2190fdb78a7f8fe8562220bc26cc997fd41a9a2dd4c50bc185953831e9ca973817bc4fdf60470ccf5c67f04b7c0a012a5101fa81b66868cbe799a8213d8962fb03cbb4ef7c966ff07963ce0d5e08f58cd67678755aa54cc3707a2b1cc0a157eaf8ff966bb3cb8981cce65b91981217e20c5cdb38d46fd7f7115ec4e3a4cb6f622030f65ca5511353d9dc9c37507b97fa2045f7ac80bccfe41a770a07a6739d406a65968ee8c6c803ea46d30fc5dc5ff33ca6b9852b59fbc596084097a47c7b2fe222c585338489b532c871279b2acc5f1570cce917eb40625e60e59063c4fd772530e76746fb0671bc13e9f52c48e1a5a2c291f8f7a6005c591a9cdeb97d263d9009324f8293cae2770ef1bddaa19d116e43b0e9cf2244b54edb1d9ba1ff57dbf88500fd1bc472171203c3e1126ac3ebb0a052f1ad05f967cb1d4cb673cc1534f8a5b005c317e866f262c00c8ec8539bd21fa398500d421ed28b4d8b85e949002fef501a0c901b73f9a270a3339344b979f4799ef909d22b54819b64d709548b5a6bdeec835dddea9eb31b9db7c904170bdefd9c0d0d3b9bd7605b24274b4dc6b83a206152b2db6e38e4fe00ad06806594ac8176889a04295b9a1acf86a84830b7d90ec901b9b6965b85f950bd44313eb819608f58a6bc79641054099a13fd052dcb164534bbe47645433ea8d58f8dda3a5e9a307b3920f28087717a27e01dfa2a5fdf0f32cb2e19dd9fd0b5a77dece2bbc11442bef481eea0192a83a9b7090a45b066f9b3b4336f5a7555364a3e8a2f92d96558a0f5b7fce25f98eab8cbcdb986a16172cfa2cdc65896c5571aa0af36645664323e4f0393b00de915a0d776e52cac00667a56374014ee683f89cc9ff3092229e71b2136cf8dd18500ace73c2cf83d155024826b66fc0f3131ed45d095841b9d641e1c973e854b6e4183246e7bd838295270835f488a34b4207c0d39828579c9e98f8f24ac305ad765f543569c6bb37d24a4706868a3d9781c3c3ca2f07ff33f0abff37edbec3f3309cabba318f49d2144e4cfea8ef96dc4d6fde131bd6cddb026253b24408345df8024f5f281617a0d117afc94e540da01504ac76729af3670ec2c0ddb47059465d2b0bf11743a7a5303a87949af0a1780fc5f2cb3491158280475657ebc92bccd02d8b4da92b5e59d9e61cfbd47afdd2650068feede9202f1a3e1e5c794aafd06fd00126f75a8274a973447d78b0cc0882b90dee7a69c8ca37baf7314d9d679bc85696a560de33155ecaaddaec2b1a3deadb97fb50f858a7872b7847872bac56cbe472deebd36ce032fcf4e10bcdfbe9b6f520b4428dfe48879941515b7d133201e97869f31e0bb2d7f2325cc5208459b1151139277ac8d7577df88c'),
	('', 'failed', '\xad072bf74c856962a1ad56709f72e181b77c6108912f71c8116a1d93ebe200cb', '2200-01-01 00:00:00+00', '\x01a4283df004287ed73e7dbe67089bde2b3fc0651ad0444e5ebc615ac554b7192f60ed6f30a14ae5625ea6a120e107b7803612fde71c9633f12f0bfa4945f31ff8d16136ac300971cc00bd9aa42c8583b97e981a84431a47df3817858f370cfcd8c0ca9eee8354f13b8a77c7827a5ab2a5882586175e2cfda513015ba6081f81aecc689b9d2641f4f28383fbdfa7ba308f315f2a1a80a65d951eb712dae7e9f0d02075576de2bcb5dc7613c6a49750bbee9a1328ddb9c843e163ae083f21f76486cb22f7347796aa6407f3bc31199a37fe06805a5698eb0afebf45ad0e3c5041b94b7085b6e1bcab86d0fa2c7ef06c65f322dc187980f2b59696bbd08e0dc9393982b9d5fa4746d63d833b96c14f166fd532febad053482f2c39dcad26245e21042318a954c1e76239506863d4e104495e0c43e2b156be81c839e67211446f7001762da3044a69de1893fd2fa67d1af583d31b1018308d381a63a5f85784fa8c794b3976bdb7062b9eec294909aa8309447f9fb283ea9808afba05c6bf24035decd37142eaff6a020a80bbf1ac5cc8423bb5b566c8815521adce672121c0485cc63a99632c62f934d6cb3839ef8ae80ce2c9cf419d644e119cc96571ad60e6f7230a6733132d5292756b2952cd910e1ffeefe323d16d9a25fe0fd5a66a58de0f925c36639365a807dd83f7cd918bcf9ad2b52e2804d9f489328f4a451595e1256d5f19ad7d4cb954b15bfe6b51f5a7613292dd8a6ccda9544c347e5ce3102eb6a71f1e379dc4e294f12c88c4dcbca0733711bc6931b0799869b7cdf5f78f67b08be9ccf85d5cadc9a7e66304c0ae777518c4b9f475e4d7ce3ef2eb614d353a36a1fe1fabae83ea1d027a43f89a21587d11799ea14912a3be053c3d4cc0caa6f5ac5231cc9dc97e6af2a66794381598645ea989cdb305c087cf7dc6d6c3da75d6b1c26223736dac1c6ef9255a13e2757733cf2c68694e02fe569907463341c5fe2dd68cd5a08245db3022624040d42392311b746a5a110500eab6d05b7b511cd224eaedb73007b79a14f11fa0686d8a58378cd14af390564a3957dfce28bc063d759935c04d26b7f697fb1c1200a0326de1ba5dff1d6f275ee704d93e58df0eed2a64448aedf3970bffd3dd6db7048d95c45d7649b51b7c7a6f6697a15d3826446095d6246238247ba8d66be2a4139c69bb79a64032b850cbbc1b840c2458076dcaf2433fee25ac622f5f6cd69f33c65b29e42cc12972e767bec7ea0962838937d53f827e4d02c3af7395595909d38adb11e58b91f16189eca8998171df83c861121c2c8f09b914c831dda2aad5843c8d7bbe26f113163af75f3afc7e2b8190ec54cdd659bc5ad2dbcc34433139dc043f9104d2a5b38bef0e62bef5f2cd0229bf194db3184de0709c640c3adfeefe52366ac395548cd5950c661743e7496136d8ee06e1b3e07e05caed99c4d38c6cedf60926c908f330dee0d1f12297cb82a726ffa6671f938f097953a83ac296ed62cfefbc016b52bca1dd8a582d005b534fa3a4a2cf4c0aa9d1759dd78ec1ee7042ca16b8c9ebf0dd009b5fc0'),
	('', 'retrying', '\xd49db5329b2c7107517b6946b121cec6b69b79b76588d3597465b44fd78cb6d4', '2200-01-01 00:00:00+00', '\x01a4283df0b59d5defc80b1e0694ea7e94b6d39084c31dbdff03c6b49dfe4c24cb6b6b863c5ec28c426ae9ec114d941235d6938a384da9d3ac161855eface92e6b915adac55a500e27c30987d96685d0e8843e3a7d4ad07c67fd27c6631b9a81f7e8b76490c2752ddd238f9051a6efcd71f1612fb00ec74e3f9f389da2d488aaef292d3825ad7bdcd9eed9a90386c3eecfda93adc3fb0ad37ae2082b0bc8aa8b6e05edf180ccd9ffd79651b24f08378787ecb876ba428cafaf29a99b659b854e4ce7459b37eacbb0f8a557643d9422a467719eca4aa52624a3c9a05506bf91092341df5c70c4ac0d7a750fff41946dc348636a662320b853b244f8643b12fe2adf5f17aee483f773bcd979a864741bfd1ce1917618d5ec34d468f2de8b34b7f15ad944703dc97291b0352e278c819c469836c87bf77a3d8881ac8e51855e6f484fd247c466e10142099668a6f7ebe008f5ba289d2debc97fdb6891158ad3faee383815da7443bd1b3481d355b19b8934f9afefd3938f8be9967067e2de6e402201b3bde79ca8517d387dc7d1cd4874ed1fe8c8a0bdc139db14faf00bdd8ae715c4afbbb39442a491adf5025dd4749028e386e794eec9b02696565efbb62705cfcb132fad0b6ec85aebc95d7879a5dc84bc711917e0ed13bc4ef2f3e94ecf20ef6e01e79f0b930807d1fd560f796c29d80158cf6f1ec16f3a9384664d88d6e943f29c9627b071b2cb379781f32b093115007a6fd6ea15bb1966cdfb0723381db017f284b4803f437f87f55cd339ed6574bf347b3ceceedec6b5f94946d60883c8282a2ae6ff6021624cb25ea02e24ed4d7bdc33f843813c8da13dae57c792ba672b9cb759edbf73e439c84bb36bebd1c1caaa958e125e3aa8e4b156e2649b96a93e5fb5a400df9e4d4f8eb135fbbebea8728ae231251e712666b1666a1ff1da6197ef95b19c58efa20d3f43f48176918c343eb83007bc5fddee294817fe45a9488ee5c4cb7a7d8829ec3a37e50eaa9ad076e4c4df80e07b07d1b5dee08ffeb134583a6d39498c9b022f3bdb77c1dbc33953ad82590438942db4943d90e5204396272d114515b054b6ebe30644ed30d66b6a5706db79b14216149d770451c958c2514d5c9444d483f6381a24f4ce118ec49d3c52e0af06103abad8f79140d04df767c96cd4743f45cf671e5dd5f7155468e2748dde2718606e42bd63bb0cd5aab84beefa3f323800f3739d058e5a30170a3026b25c8d66c3df4d939a79baf73e8289d07dd6474ac6b2afc084fdf92251875dfad0b77384128ef6a22ab04eeab1f386c4cdb3812aaac47f401a47c91376f2445a0f1706d31248eafa1a354f300ee95487c67d1f333f26c4cc27c4f226f305235ab2ede276760ecb3f0988a5cd938c96826d75a76fe02bd735ac43c48c116b1c1f1c3d378ebb9e3360c4c7bdfba1cfb3fa39816055c0e8a1d7d61b20a3b78ed86c38a8b079ce74cd6ddac7bb2a91ba3ec0e2570413a140d7446a29438822a8987657363790902f70da6da006c1'),
	('', 'queued', '\x144489ade27f754b5d5ba003cceebdb116ef0eb306707089555628481d6bfe31', '2200-01-01 00:00:00+00', '\x01a4283df0be4af66bfa5a7d0d3fcfcfa3a51cdb6c9c33ef70b61a55fe957696acd80dbb3b658a77a4174b382021091b8e1fedbe39ad6dbbe037039c0afc42ca41cbe2259d7a6d6be1ac283fca78a09acd76e47261416b6bc9bd287259b610186a9441116d0983e0209233c0e8493dc5449d3d8beb023c52358a491012450ba301f4558d0f1615cd31f6d73e9006459bb7f11e16961e68a032904c834238ffea00e659c701694b9cb0e054fbd6c6dd4d2cfdf7d41df1408f2e6bbf38112b31a6443e1b344d150e9af8a7fe56abc237f06ac15d1bd0de2e2ef457d360a330ceec1cf6fd5a25542de34ae20543bd58ebe00767bba7360b6d689f204f51769632587cca13a9384c09e726d60675ab0fd6ea7364ddeb12a04ce12e561280bcbac142e59aec49c8c115de1c8555afb90a7f352bf23aa6f504eaa29c88793ce1c137580cd50a9c26911bd3021e5983016cdb65a5d2230c69c9f231a83c1219ef02d4078e00caaca3d85ff5f23ac9dcd345ba39f8c212f0633067fe4f99c629373a2fd7e456a483dc05e17c95543c48e3f717f1081b11d9024a29a3fe181e24b7c8935260891502b15a28c525a2a94dc32bd593cb158914cfaf4f88830d075002782aacbc7a294b80d1ac6e6bb587ad6a889214ecddeeb876ea5b3e57b6c3f1ace39afeca4e15a5c212b5b64607fff28a0cdafddcf8f32f557fea5197b9e47f8783e2af44cdcdc5bb8a7c9f1923e3c81f8927b417d8f08ee0835d3a91e414d9bc8dcb3d3ecff76f7b91792f3684e1f040625be84bd2e24ff9f19858342257dbc9370e51cea766588f8636272208d5da4fca89bcbb77ed1944ce287b5cd5f0b756602bdd89aa5152678e10e07c0b6d8cc96f780edfcb2ae6008b89ffa577c5f274c61afa7970f3c890f772fa7451814aefd0642c27936f90af4f1bdd39d8d48e68732e4aa51b188556d6bba7f3a003f8ce6a58854153a1a00827a817e752a07f6f9a575082a5d3e754338f2fd9ca3fe712ff0a0afe0390b5730ba26cf5aecaf3239322c6bd2889a26009b8d86f85563992173941eaef4a887f7fab81ea5e0dda6f9f61689846bb93927b0ae4570935e3c7dfec0b310e13f630c7e2f7184fe6f8d5a172e51f0409ed92d3c97ffe2451b3791f4fd0d86cff3e76d4aa808dac4ca7bba37bdb2e77d539cbe115b329eccf2e0e1ae04f9b28ca7618bef045fb5ad2077135952a5abb20e1e7b98755ea5e3ce4496fc14e48f62a333017a8c2d80f3eeac91058112b0f3d1b7522943d4b84ce5b8233983be0969471d84135f4bea2537bc8ba7f35561e57cc5aadc484acd4bd9c70f2ce16a9a69ee801d945026ba601989a2f0ee28fcce6b4f1b1e97a66e1667c2f499e34bbae9e84273309e16b92938d76341156783813fdbaf5e7b4386ae236216383551790d4226834cf363deb0ac230f0bb89efa4826822ddb975af39e6a65be95fa60d4767b23b9eca5f7edeaacd2d6fd156ffee66ec8c611874eb2e56a3f5b017826d298b641dafc2a43ef3b79d6493ee426f4f5af782b99c585da142f4933b091da73b9e0aab7346982d721ffaa6dc9792e8da4980a7acca8836175de1bf812ac6e4ba37eb82577b8eeb93919373bd477b191b3472739590358d2c4f4a1ff9357750187d8269cfe7b7b14af00368332c5e5298b06229ede84daa5ad671dfb60c699586dc058303ebdc06cd274cba152c55ef591ca775341cbb605e2e3992b81e02d43cc9e1c2fac9ce0e3d86fd2d50e6c90316b0ec80bdaa2f614264472b27913d54dab0f61b71fe04aa328611b6337eddaab93f12854369dbf03acd8e5159371d9b7c223d6607ba54534dbb3a36095a44a5da4f65799b18c22adc57c61057cf869f997f1722444bba36472f233a8ea0b1afb6affb8a085fc1052f5651d2675db9c63ba55eff0bf4fdb8bbd0f6cda631ff0ef627922b197ea211d45c027e68c6855c51bc03f9db72f6161fb093ef1b4b3206494be1b2aa7e54a53f806b5b81ec0cdb643ec249e9fd4ec7a45d44080b8d9c5109cda46c1b7b1c3d8bf8891eea48598299510f114b47b068d0183670e427cadf1096fd5659fa8353023f5eed6026b22078f72ba5a08bc3ab22f4ce8358243e8e9a8d969f0b8c4083ca06d2503ddb272ac021626de187bda1d82539cfde556b6e87b8d8696a8b39a4503f9dd02b353a31409692e905e03badbb691191c0f00ebf33509f6be4e373188b5639006931b667024a5d26a40f930129ae1c37f5ec670728253fa2431461d24985287eb2c88be915493eedb48eabfa60057d0f5cc1540d46177a76739f850eddbe26b41e038451cef6ed55abb19dee3dd777e65aed558463ed39ee61608ebb1212857a7d24576524e72355b3182b3faa0092b939c35108f27085030b487bc5536573108572be827dfa77405226c658ca328385e1f0f999ba4cc5bbdcf450ac242cc88a90198907bd64fd74b2f05f0a30ff7e929c3cc6689252f473734c6ef5c115127aacaf5085e70d73f60364c03d70e362920a0f238724374f1704e70d224a21e5921cb53d1af343072d');

INSERT INTO postrider.migration VALUES
	(1, '0001_tables', 'c40f870be6459ebbfd52824c869301498b4a14d85ef1320c70eb572aaf42aca1', '2021-07-12 22:13:49.686978+00', 0),
	(2, '0002_partitions', '3fa5f4e2a2f94099410994bbc7bd5e21b10119c0f537423d2ffdec5090ab7ec2', '2021-07-12 22:13:49.825129+00', 0),
	(3, '0003_ingest', 'c5becd7db4cd751c7d3328f259936a58f39558d05831c007965167d691c735f2', '2021-07-12 22:13:49.837497+00', 0),
	(4, '0004_publish', 'a0a70946831fa936d96a94a407a1b121fe8ab9356f773ae887c7cfab0ecc135d', '2021-07-12 22:13:49.848602+00', 0),
	(5, '0005_status', '62556d85096a985d27e3c836fae7801e32ef16d366e3f45acc5fac073c24a54a', '2021-07-12 22:13:49.863516+00', 0),
	(6, '0006_header_names', '0c4205fb029c2ae52b09365999cc665eb96da9d454fc565e7a71e664d696cc18', '2021-07-12 22:13:49.871294+00', 0),
	(7, '0007_attempt_urls', 'ef13781a3954027f85ba83216eeb6d97b5406478653c2a35ea77e04a6c972bec', '2021-07-12 22:13:49.881934+00', 0),
	(8, '0008_default_timeouts', 'a3078a923084a3605b141778bd9f24e85b3828ca3ffa7c951238b3d95f7ef3a0', '2021-07-12 22:13:49.901413+00', 0),
	(9, '0009_lists', '4a025e045953e3c4f609c05659d13248039121f2572b76169bf5668407eeece5', '2021-07-12 22:13:49.913572+00', 0),
	(10, '0010_health', '5a1bc9c3f830a07dd929fc8a9f60254196e937c90bb1956689719e6e3cc36dcd', '2021-07-12 22:13:49.938898+00', 0),
	(11, '0011_intake', 'da0bc2459a6c7bdc5fdb7a4f70e5e9a4ec5c0427fa78dfbe72d7c14a189b15c2', '2021-07-12 22:13:49.965326+00', 0),
	(12, '0012_health_moves', '5eaa8139ad060e98c23b590d34750ec23270202b9f664f11d1e2e394a4705ed4', '2021-07-12 22:13:49.981835+00', 0),
	(13, '0013_held', '5d52dbd3ce26a657bfae3bea5a65f72fb235aab4cd0163a9208a3549f4ce0f13', '2021-07-12 22:13:49.995352+00', 0),
	(14, '0014_health_lists', 'a5e39a85b78b66ab25e35f64a87b5f930f64e309b234a298381d1fd9ef98ad69', '2021-07-12 22:13:50.00337+00', 0),
	(15, '0015_caution', '549853ad4ff888e81b1fc2b81651116ca4ac6ce45ed7e4a275f5f876f1319b49', '2021-07-12 22:13:50.006382+00', 0),
	(16, '0016_nodes', '10269462720fc8b590f06ad407d7d162d96dfb4eab50fbf71be6aedfd5854c98', '2021-07-12 22:13:50.012676+00', 0),
	(17, '0017_retention', 'ea24c962d3e00b6541fca70054254407ef5da22039b2f01d86142d485502e023', '2021-07-12 22:13:50.024261+00', 0),
	(18, '0018_bell', 'b9df1bdf1146493f4b047dc52fabdf29d7d433d6d3db3a99e6463ff84a0498e9', '2021-07-12 22:13:50.0289+00', 0),
	(19, '0019_cheaper_batches', '7619b221654e8c1766079b190f57766fb072d45b516174f13de6ed6ece2774ea', '2021-07-12 22:13:50.037087+00', 0),
	(20, '0020_handover', 'c502f0bbf7c8b229935d4b793e578e2d9c27bbf2774b8b536ab3054db2e96f09', '2021-07-12 22:13:50.046678+00', 0),
	(21, '0021_leaps', '6d65e9c98ad7978f87b0890dfdcf4c4ffe579d382179c677e4389c8ca6382ac7', '2021-07-12 22:13:50.062095+00', 0),
	(22, '0022_api_keys', '288f931a97e509d1b08d9fa8dd29beb98a90af9faf709190c9218a977ba87d4a', '2021-07-12 22:13:50.064792+00', 0),
	(23, '0023_receiver_access', 'b3ff90cf50de1a4c54f473c6a9f3ebc626a19958cf71cdaf882768ff9900da1a', '2021-07-12 22:13:50.0873+00', 0),
	(24, '0024_event_types', 'b99768eeb5e8f10994cc35b890c3074faf8adf1320e5f5e29f758680fbfd162d', '2021-07-12 22:13:50.091485+00', 0),
	(25, '0025_kept_answers', '5c077a81715d5bfdf8ff5021605db01a9875532336f1757fd7a331319d8f287f', '2021-07-12 22:13:50.144694+00', 0),
	(26, '0026_tenants', '32ad3e2eaf321b245937853d5fe9031f6855f8cdb6d83d43ebbb94489f42171a', '2021-07-12 22:13:50.161455+00', 0),
	(27, '0027_tried', 'afbc30e3179302d8f35bfa1825965fd150dc0728c3504932a97162d19e98c35d', '2021-07-12 22:13:50.176284+00', 0),
	(28, '0028_audit_log', 'f1a60d82ab87507f491e6b014f7f141f5d7def30ca7cffa070f938805546316d', '2021-07-12 22:13:50.183375+00', 0),
	(29, '0029_operations', 'dec06498163f764d4b0963a2a4953ad8d21a67e333c975df614f5f5108577767', '2021-07-12 22:13:50.19851+00', 0),
	(30, '0030_withdrawals', 'd4981e0d946e7370f5bea10aaab6c1ab1b12732062386f0235d0d15713fd3593', '2021-07-12 22:13:50.210729+00', 0),
	(31, '0031_tallies', 'cc5c68257ac670f5b6e6e0426920aee5a5640c519251627d146bb29fd1e9854c', '2021-07-12 22:13:50.22064+00', 0),
	(32, '0032_finding', 'ee67c23d603d34d134bc70bfbb746aabd5b5e5a3c64fb7cc09f1f7fa15364736', '2021-07-12 22:13:50.228577+00', 0),
	(33, '0033_recovery', '056823c7f7f57aad68f42b8d4f1453ee7301ddc7b36659d6a810b17c8db63542', '2021-07-12 22:13:50.233605+00', 0),
	(34, '0034_kinds_of_operations', '313eef97b870b2b84a93313af790ee507113c74e4c61f3dffe4ff6fe517f85cc', '2021-07-12 22:13:50.235901+00', 0),
	(35, '0035_daily_bytes', '91dd0c6364b595875ddd78f4bf59e7a048f3c572a966803f33c6f897d65cf24a', '2021-07-12 22:13:50.238907+00', 0),
	(36, '0036_receivers', '570bdca932a3745aadc8606db7f3a6e13c40edab32260a3cb1bc4bbc88920848', '2021-07-12 22:13:50.257396+00', 0),
	(37, '0037_retries_by_endpoint', 'c24d159a8b64dd211eb83a61851fd72d0c6332bf93aafce32eaac059feff1f62', '2021-07-12 22:13:50.292887+00', 0),
	(38, '0038_probes', '9deab9cdbfcf81815204772ee0f25c56183b03f69dcd22d034f173aa1421c2ef', '2021-07-12 22:13:50.299424+00', 0),
	(39, '0039_bottlenecks', 'bb7f056d0fb33767435bf93cde75d48700920e43eb90e6d4444e069f9756b224', '2021-07-12 22:13:50.305938+00', 0),
	(40, '0040_error_messages', '579df35c9c274c44ca9291ea5459f930723f7ec1d6ff510747742fa6dd4ceff4', '2021-07-12 22:13:50.312298+00', 0),
	(41, '0041_node_migrations', 'fc47a080dc4066af7a5f2e6aec1b20d31d1bbd01e8dd08bfdb52eb166fa02c39', '2021-07-12 22:13:50.327285+00', 0),
	(42, '0042_tenant_reuse', '8fcb573bbcec36cfd99cff59befecf2389e97625e70a35a507cfe460c3d81a4d', '2021-07-12 22:13:50.335107+00', 0),
	(43, '0043_svix_fields', '2f0ba52165379b5e5690bd7219d8ec73a36dae12cce53d3b3d4386c556dbf406', '2021-07-12 22:13:50.339978+00', 0),
	(44, '0044_replica_identity', '15cab792d9daaff19c5dc00d61c649aa6e19534fd30f7d5ca9d2d6b1a943643f', '2021-07-12 22:13:50.343693+00', 0),
	(45, '0045_driver_types', 'e8758a0bcb99dfb8b5f3f57867bb2b89e0d0999b8bd486fb128257ee47a1994e', '2021-07-12 22:13:50.350528+00', 0),
	(46, '0046_status_and_times', '3ca382b144882271b746898f1ba2969c75a85112e7947efb311c619dbbc331b9', '2021-07-12 22:13:50.407661+00', 0),
	(47, '0047_uncounted_outcomes', 'd8f9d2005a9e088452311bb415d65032f11286f79de3fd3f6ce1b190c926f8fb', '2021-07-12 22:13:50.422696+00', 0),
	(48, '0048_ranges_backfill', '856b7139f268b191a3dcd37c8a3a812c1ae53c6117b8334782c5bbf5248f2483', '2021-07-12 22:13:50.439635+00', 0),
	(49, '0049_endpoint_ranges', '0f2d2078526482dfdd3b9729f1be646ae0fd929929d9c0ffd6e3fe79aa5867e2', '2021-07-12 22:13:50.453534+00', 0),
	(50, '0050_partition_ranges', '9a1f6109e45ec3ab65c6bbcc7a4336ae621bbc7c5a8afc94a9f7885b9c7adf18', '2021-07-12 22:13:50.467087+00', 0),
	(51, '0051_delivery_ranges', '98ed041374f26570e5622cd7c122d5a740ae54dbe5c3ba74da60693948857e26', '2021-07-12 22:13:50.476544+00', 0),
	(52, '0052_schema_drafts', '58b391799f10bf291b62717b6d7244482840b60992b5a73e7918889389a43849', '2021-07-12 22:13:50.483619+00', 0),
	(53, '0053_tenant_reuse_backfill', 'ebb0a558a38ce70395fa90b7c4f95cc101767818264d0eff6c6b19bb39235e78', '2021-07-12 22:13:50.513848+00', 0),
	(54, '0054_clamped_event_bounds', '334f2175d50a42f722fda23a61e65bcd55bef2b2223e9d01e8328964751b1460', '2021-07-12 22:13:50.520225+00', 0),
	(55, '0055_expired_held_notice', 'ad4ab59b24976e2448af18cda82f91db3859a5381be87ad6e6a391c7c1823387', '2021-07-12 22:13:50.529734+00', 0),
	(56, '0056_ordering', 'a77ac9bfb38e8eae85232fba06bb5d38d46d532dd948f5f4b2dcd08a352a2f98', '2021-07-12 22:13:50.549519+00', 0),
	(57, '0057_group_members', 'b722a31234805b3c787979ceca2c69cc2eccbcc0799e5217623c4b3f0ffc98af', '2021-07-12 22:13:50.601858+00', 0),
	(58, '0058_stream_blockers', '562c68820170c1c5a7f5a2cb070c51d6cf719bcaebb3dcaf97151df9c50cf022', '2021-07-12 22:13:50.608214+00', 0),
	(59, '0059_declared_resources', '741c0523d9044702c9210851b4367ee5e113d1969881e8b73b53531f77a8eda3', '2021-07-12 22:13:50.619506+00', 0),
	(60, '0060_strict_streams', '8ffe320c449430473688493bf7fb1d351561266958b53ca7155be8b366323a90', '2021-07-12 22:13:50.647704+00', 0),
	(61, '0061_reset', '3d3c7a7f1783cc5caf435b0f5e6c68ece40261ba7695633312f277fcf84e3c17', '2021-07-12 22:13:50.670014+00', 0),
	(62, '0062_processors', 'bb4e1d31e637628bb9b84cae376a264fea6738148a3ba4393236cfa09649383d', '2021-07-12 22:13:50.678403+00', 0),
	(63, '0063_broker_targets', 'c9c112575d36794742e8ffa62a7e50a2a6bdab77fe263a543e99b71753b413c8', '2021-07-12 22:13:50.68834+00', 0),
	(64, '0064_sources', '3a400b6cbe535476047f8bbb65200f101b2c0f5cff992c2749460ac26d15ef2a', '2021-07-12 22:13:50.699693+00', 0),
	(65, '0065_ingest_rows', '77dad56cf00ff25dad3316dcad411eadf56913e175dfa04f4339d730537c6b88', '2021-07-12 22:13:50.741535+00', 0),
	(66, '0066_filter_and_batch_fields', '7144aefde23275ccb8f92dd2e101b4862cca01ccf0c73d1d336dfef655867804', '2021-07-12 22:13:50.761842+00', 0),
	(67, '0067_scheduling', 'c8adea46e28076b3d55c4aafb290149ad8fb1cf0aa50ba5ae5dfb1c2e8736a05', '2021-07-12 22:13:50.773401+00', 0),
	(68, '0068_released_deliveries', '9de0986a65ff4926c98ad54bf0c859d52eb7c19aa72858cf7b9c1367b1a42fca', '2021-07-12 22:13:50.835185+00', 0),
	(69, '0069_expiring_deliveries', 'd0cf25c9e807b881facfc9dfcf8bd8b4ba3b7a707ac4878b4d6770765fc0e785', '2021-07-12 22:13:50.842258+00', 0),
	(70, '0070_advance_past_batches', 'a05f0fda3c72904e5c5843e6d8d3e26ded33bf7ca5f7718a5e30ab6eff9ca122', '2021-07-12 22:13:50.849687+00', 0),
	(71, '0071_webhook_sources', 'c110832417d796a27ea18f725d7a39f09b21cd041fbe47a942d309a9521c4219', '2021-07-12 22:13:50.864705+00', 0),
	(72, '0072_filters', '3c98d99ca9f9d653467ede573081e075389030a0bfba6386e9b2e9ec31b97aef', '2021-07-12 22:13:50.895866+00', 0),
	(73, '0073_portal', '3dd84faf7be493e73f9ef379b0379d8adc261ae3ffa7d57f5ed81f72e9393e7a', '2021-07-12 22:13:50.930673+00', 0),
	(74, '0074_recent_statistics', '9be17268d6f77e28825bb174c6b7d67047b3def11abf83c326d6986d30408876', '2021-07-12 22:13:50.97487+00', 0),
	(75, '0075_health_history', '9abb774b4867074cb0ef0e193c37b77bc53166c614961c0ebc3b02cc635bbb48', '2021-07-12 22:13:50.989892+00', 0),
	(76, '0076_endpoint_protocol', '0d8732aa744afdc4a46a0b9cd8112b6a0381394a9be77c2516685d4945ae2580', '2021-07-12 22:13:51.000096+00', 0),
	(77, '0077_faster_ingest', 'b4bad17c89fffbe5518e6aa3c1414dc19d4f0d29e57909221c0ac6eee2cc7808', '2021-07-12 22:13:51.002256+00', 0),
	(78, '0078_compressed_payloads', 'fe7479e097fee227411b8b1e14d994619da2b75d2c350f84b10c8d6400f437e7', '2021-07-12 22:13:51.010721+00', 0),
	(79, '0079_packed_successes', '090ad4a5ed339502a41f129d53c570c0dcf6ededd4e1b862e24c0355a3662e4e', '2021-07-12 22:13:51.034561+00', 0),
	(80, '0080_citus', '247a8ca90f09508fc61383707b8fb502726c9973ff1b13494cb5ad7585dabf42', '2021-07-12 22:13:51.109313+00', 0),
	(81, '0081_publish_many', 'ac134839c3235e9ef20cab48704e1ded5bfe7e6b7e3c4643a3afaf3fc1ccd53c', '2021-07-12 22:13:51.167498+00', 0),
	(82, '0082_rollback_guard', '9a2ac80a6b2afc6af18d0d9893502aa5a91b760e98b96ebfabbbba44f917f504', '2021-07-12 22:13:51.197806+00', 0),
	(83, '0083_status_lookup', '3c8bc65a4dce5ef30c09d8d2b8ab14b34c61ea5d0b2be0c0f50834b7aac99145', '2021-07-12 22:13:51.222085+00', 0),
	(84, '0084_missing_connections', '52c988812b8409ea453aa942dd8f015bfb97230a5f58d6f141aa37efdf6bcca3', '2021-07-12 22:13:51.265428+00', 0),
	(85, '0085_database_history', '29b9b5853cc30c4e956bad85a19abd76545373d5fc1992ae73cf8b2d33178108', '2021-07-12 22:13:51.271853+00', 0),
	(86, '0086_repeated_restores', '9e40d977905444d4b15e8f573a6817b2e3d994f6348b66612c2e103e7ca5b3d8', '2021-07-12 22:13:51.313118+00', 0),
	(87, '0087_one_status_view', '35fe3c46aabb7b76c5b48599096d60065b39479e00c4ab91d6ba72552f879b76', '2021-07-12 22:13:51.338988+00', 0),
	(88, '0088_features', '7e786e23a47bc0c052046198db8cceb9ddfd9106c3b90f11f9831a3701adf526', '2021-07-12 22:13:51.366144+00', 0),
	(89, '0089_owner_endings', 'b32b980626a36a48bff2a3cead468164b47f549b797b41315f5b4e3692176a20', '2021-07-12 22:13:51.391408+00', 0),
	(90, '0090_group_gap_timeout', '54b1d5defc3cd4fbcbf0e86caf58884d980d9320c79d2b19c15236941e0e3045', '2021-07-12 22:13:51.431099+00', 0),
	(91, '0091_erase_former_batches', 'b25035e8d99afa3f89c2f1115d48eceb7a82f5769799c5e00ec9e9a9585fc86c', '2021-07-12 22:13:51.456683+00', 0),
	(92, '0092_handover', '035fdf9f380ff2230186c3a242e46d0dea4a0ae22e546ad2d82555be164b711d', '2021-07-12 22:13:51.477232+00', 0),
	(93, '0093_enable', '6d9b8a61ff5ee2f84c8c55d45c925c136e5dcd1e7ec733da4f52f27d1fb0b1f4', '2021-07-12 22:13:51.497195+00', 0),
	(94, '0094_enable_older_owner', '64bdf0b7a8895f73866175397ab86cfe527fe030a59f2bdec75c80b6ee9bc187', '2021-07-12 22:13:51.523813+00', 0),
	(95, '0095_unnumbered_deliveries', '4f50181a1a6b722bc8a5ac4ef06204a8e19d8bc7ba6f6817428ddc9b1e719447', '2021-07-12 22:13:51.549319+00', 0),
	(96, '0096_number_passed_members', '4c463672bdc7cd658eed4b4ffd60652394f60a922ffd5eb6bba74f19539c68a4', '2021-07-12 22:13:51.566346+00', 0),
	(97, '0097_number_after_reading', 'fbf0d542019a1bc1d698e1e059fd2b2b20b337069d1f3ac29654e9f7850d9702', '2021-07-12 22:13:51.605959+00', 0),
	(98, '0098_signatures', '48d5b4eb8ca766ef749bad5359c678323eed252fa5e19bc5fca05647834a6cd8', '2021-07-12 22:13:51.647688+00', 0),
	(99, '0099_templates', 'd67a26798cdc2377f7b51e7986fd0d35677ac7118d07b2e715031b7df531d55d', '2021-07-12 22:13:51.652677+00', 0),
	(100, '0100_profiles', '8aedbb3a5e4f71e4094fd9f4bbbddac1b1534a9939efc3f4aa04e628f4ae4f19', '2021-07-12 22:13:51.669794+00', 0),
	(101, '0101_tenant_ids', 'f852d99d29e1a92f7aded2bcef3dabc853ea9a1a5fd60fcb578b3ce9d14ea0a9', '2021-07-12 22:13:51.677367+00', 0),
	(102, '0102_endpoint_uids', 'b6eab91c4c9924515411b75555df8b4e8fdec334876ea1643803c9928d21a7ae', '2021-07-12 22:13:51.68281+00', 0),
	(103, '0103_event_type_names', '11bfd1af788ae709de936bb417ae78c434739a61896acd73f7f376cb61b258dc', '2021-07-12 22:13:51.689742+00', 0),
	(104, '0104_names', 'f77b9001ad30553604d64d8ff703b0731bccde6e641e6305bc38b9bd5ccc8700', '2021-07-12 22:13:51.697835+00', 0),
	(105, '0105_imports', '5e2ee15a9ff3963bf727ccda58bd8c7185126c2770f653cfc6e1ad3ff31b65ea', '2021-07-12 22:13:51.724146+00', 0),
	(106, '0106_svix', '6f9900e5cb1d685093f71b041433717ed4f6680d75c9d57b1cfaa3ffb3e2ae42', '2021-07-12 22:13:51.74278+00', 0),
	(107, '0107_svix_fail_since', '493b6b585435b58e04e844456cdfa80dcc24ca92a9c9aa0566f41279db2d68d8', '2021-07-12 22:13:51.768647+00', 0),
	(108, '0108_url_credentials', '7fe95bf80df1a6d2b588f84cd8f57afb4a84d769ce03b09fc174a1a8e3f7b8b7', '2021-07-12 22:13:51.789651+00', 0),
	(109, '0109_source_slots', 'c6aecf7e8cb39e880869faa31d26058c2cf13a84ef7b0f3acc979c7c0c0a476e', '2021-07-12 22:13:51.800205+00', 0),
	(110, '0110_system_profiles', '3b63974aea4292192fbe565f2ac316c968bcf097ac8a264827d8613bf319c4a4', '2021-07-12 22:13:51.816316+00', 0),
	(111, '0111_gzip_payloads', '467b39107a3268e86e498045606aa774c7443b4fb0de852532df6873b33b7751', '2021-07-12 22:13:51.843241+00', 0),
	(112, '0112_source_rows', 'd365fad03215b234beba41bc6d992f91f409a7a67ae03f7c6250016c437346d8', '2021-07-12 22:13:51.85047+00', 0),
	(113, '0113_directed_events', 'fdb133e5d10f6ce63c7a596af622ea1e15f14516eadb272d72356461cd921a3a', '2021-07-12 22:13:51.863885+00', 0),
	(114, '0114_draining_endpoints', '1497f538803211f86945681fe2568c69df4e68adea0ce8d401e7266efeaada8a', '2021-07-12 22:13:51.967793+00', 0),
	(115, '0115_monthly_quotas', '69df06470e34eeef027a746c415a47627dac89f35f242d362b2eb93d14af7551', '2021-07-12 22:13:51.979522+00', 0),
	(116, '0116_problems', '466ac0003a2335598f12b7f67617fe7b7bd64133bb4fd3e8addec93478f70e5e', '2021-07-12 22:13:51.986497+00', 0),
	(117, '0117_recover', '082abab3eb35c82d35b41c172ac44116b34e5eeeb74c4bc1908fa1e715744420', '2021-07-12 22:13:52.035032+00', 0),
	(118, '0118_recover_index', '18c3d66ba0359568324a769d3ca99ce9efbd4df1ec9b7e920ce90074ee1fb8c4', '2021-07-12 22:13:52.05913+00', 0),
	(119, '0119_notifications', '37bfb24f86450d8d9df2bb25bc9d5bea5d96887b8d2471f818a50e0d27f6b942', '2021-07-12 22:13:52.06399+00', 0),
	(120, '0120_ordering_changes', 'cf4519f548eb5cb051a7c0165b3837de4741f6aaa9fba49890080f340f612dea', '2021-07-12 22:13:52.088734+00', 0),
	(121, '0121_integrations', 'a1591fc66174ac6bde72faabcfbda3ae33fc476492c8a68f7b55a9a55c0478a1', '2021-07-12 22:13:52.149788+00', 0),
	(122, '0122_late_successes', '1342c2ab6f7ccc61e71b06c68f7a562061541f131a7ea4c6869d22e44d96c6d6', '2021-07-12 22:13:52.177702+00', 0),
	(123, '0123_cheaper_publish', '3c04fef6034e12dd0884ba8b9d782bac825a5d36535b7737968a14bd2a1337df', '2021-07-12 22:13:52.219072+00', 0),
	(124, '0124_short_state_check', '80295d5189fc58b305fe5919f8259c00ac5437c87833adef00c4e0d62d446545', '2021-07-12 22:13:53.347357+00', 0),
	(125, '0125_lighter_routes', '1c1e619e320cd78e57b3b4b7d97d1397f38f44581140f4f8daf0990c9ce202da', '2021-07-12 22:13:53.355951+00', 0),
	(126, '0126_citus_batches', '229d9978f62aa13c62d87cf900d3f2c0bc442fef3b2b26fc5be21b4b76bbf3a6', '2021-07-12 22:13:53.396522+00', 0),
	(127, '0127_citus_deletions', '8f0fd107d9ea1a5034f83d3c95907d9cf40a7e28d55d368736e20110adf580bc', '2021-07-12 22:13:53.427842+00', 0),
	(128, '0128_citus_declared_writes', 'f3ec61c3211713a1f479985a424bf3c393011e4393fbe3f92ce3ef6418383dcc', '2021-07-12 22:13:53.455949+00', 0),
	(129, '0129_citus_producer_writes', '54a763835d37459f35ceee0ce3f927f51c61f882563dfbe551ecc6d2ded13e42', '2021-07-12 22:13:53.507834+00', 0),
	(130, '0130_ensure_tenant', '5dfbba65249dc091ba42d504bdbb5ee332a32c9c7b8a5a6ceb7a8a6b5de1d0b9', '2021-07-12 22:13:53.550403+00', 0),
	(131, '0131_shared_keys', '9c8e47ff603c0e1f2136ca6f3e392cda150acf6f7bfe58932b6796bcfbd230a9', '2021-07-12 22:13:53.57355+00', 0);

INSERT INTO postrider.monthly_events VALUES
	('quota', '2021-07-01', 1);

INSERT INTO postrider.node_bottleneck VALUES
	('017a9cc8-ac8b-7038-bad3-148b9fe0b5f5', '2021-07-12 22:14:08.546038+00', '{13}', '{retry_after}');

INSERT INTO postrider.notice OVERRIDING SYSTEM VALUE VALUES
	(14, 1, 'org:eu.17', 'failing', 'Deliveries failed and will not be retried automatically (last failure: HTTP 400).', 'Fix the cause of the failures, then send what the endpoint missed.', 1, false, '2021-07-12 22:13:57.386+00', NULL, '2021-07-12 22:14:11.076687+00');

INSERT INTO postrider.operation OVERRIDING SYSTEM VALUE VALUES
	(1, '017a9cc8-b7e8-73e7-bbc7-2bdaa8f2578a', 'recover', 'done', 'org:eu.17', 'failed', '{14}', NULL, NULL, NULL, NULL, NULL, 500, '00000000-0000-0000-0000-000000000000', 9936776014, 9936776014, 1, 1, 0, 'infinity', '2021-07-12 22:13:57.825086+00', '2021-07-12 22:13:57.87451+00', '2021-07-12 22:13:57.87651+00', NULL);

INSERT INTO postrider.partition VALUES
	(1, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(0, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(2, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(3, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(4, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(5, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(6, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(7, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(8, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(9, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(10, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(11, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(12, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(13, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(14, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(15, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(16, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(17, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(18, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(19, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(20, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(21, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(22, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(23, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(24, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(25, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(26, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(27, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(28, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(29, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(30, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(31, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(32, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(33, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(34, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(35, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(36, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(37, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(38, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(39, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(40, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(41, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(42, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(43, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(44, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(45, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(46, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(47, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(48, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(49, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(50, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(51, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(52, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(53, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(54, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(55, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(56, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(57, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(58, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(59, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(60, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(61, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(62, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(63, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(64, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(65, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(66, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(67, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(68, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(69, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(70, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(71, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(72, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(73, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(74, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(75, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(76, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(77, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(78, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(79, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(80, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(81, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(82, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(83, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(84, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(85, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(86, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(87, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(88, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(89, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(90, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(91, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(92, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(93, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(94, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(95, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(96, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(97, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(98, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(99, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(100, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(101, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(102, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(103, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(104, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(105, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(106, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(107, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(108, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(109, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(110, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(111, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(112, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(113, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(114, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(115, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(116, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(117, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(118, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(119, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(120, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(121, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(122, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(123, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(124, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(125, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(126, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(127, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(128, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(129, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(130, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(131, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(132, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(133, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(134, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(135, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(136, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(137, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(138, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(139, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(140, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(141, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(142, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(143, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(144, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(145, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(146, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(147, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(148, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(149, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(150, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(151, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(152, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(153, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(154, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(155, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(156, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(157, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(158, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(159, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(160, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(161, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(162, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(163, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(164, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(165, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(166, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(167, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(168, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(169, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(170, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(171, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(172, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(173, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(174, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(175, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(176, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(177, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(178, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(179, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(180, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(181, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(182, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(183, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(184, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(185, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(186, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(187, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(188, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(189, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(190, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(191, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(192, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(193, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(194, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(195, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(196, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(197, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(198, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(199, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(200, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(201, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(202, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(203, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(204, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(205, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(206, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(207, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(208, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(209, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(210, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(211, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(212, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(213, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(214, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(215, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(216, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(217, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(218, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(219, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(220, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(221, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(222, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(223, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(224, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(225, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(226, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(227, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(228, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(229, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(230, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(231, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(232, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(233, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(234, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(235, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(236, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(237, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(238, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(239, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(240, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(241, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(242, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(243, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(244, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(245, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(246, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(247, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(248, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(249, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(250, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(251, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(252, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(253, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(254, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0),
	(255, NULL, 3, '-infinity', '2021-07-12 22:14:17.964512+00', 0, NULL, NULL, 0);

INSERT INTO postrider.portal_link OVERRIDING SYSTEM VALUE VALUES
	(3, '017a9cc8-f3b5-72e2-886f-33f877087290', '\xd04cb9c7b5cef1a0a1ac310814d83bfd463de0c00d187f46f686340260932755', 'features', false, '', '-infinity'),
	(1, '017a9cc8-f393-72a4-8f92-e8a44e870ec7', '\xb0a0ce69acc8cb1b9575a22b245cf7a4c77df30ad42644edcf0611e2477bbd93', 'features', false, '', '2200-01-01 00:00:00+00'),
	(2, '017a9cc8-f3a5-781d-8891-071a748562de', '\x5ded0dc4df45bb382030f9efacd8ad3a37cd91dd7347c7bb37e4252ce1998de2', 'features', true, '', '2200-01-01 00:00:00+00');

INSERT INTO postrider.problem OVERRIDING SYSTEM VALUE VALUES
	(14, '', 'org:eu.17', 24, 'failing', 'dead_letters', 3, '2021-07-12 22:13:57.386+00', 0, 1, false, 'HTTP 400', '', '2021-07-12 22:14:22.243694+00'),
	(1, '', 'imported', 23, 'paused', 'operator', 6, '2021-07-12 22:13:56.017+00', 0, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(2, '', 'org:eu.17', 1, 'paused', 'operator', 6, '2021-07-12 22:13:56.187+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(3, '', 'org:eu.17', 2, 'paused', 'operator', 6, '2021-07-12 22:13:56.345+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(4, '', 'org:eu.17', 3, 'paused', 'operator', 6, '2021-07-12 22:13:56.469+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(5, '', 'org:eu.17', 4, 'paused', 'operator', 6, '2021-07-12 22:13:56.556+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(6, '', 'org:eu.17', 5, 'paused', 'operator', 6, '2021-07-12 22:13:56.661+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(0, 'shop', '', 67, 'failing', 'no_owner', 3, '2021-07-12 22:14:10.595+00', 0, 0, true, '', '', '2021-07-12 22:14:22.243694+00'),
	(27, '', 'acme', 66, 'paused', 'operator', 6, '2021-07-12 22:14:18.742+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(28, '', 'acme', 69, 'failing', 'circuit_open', 3, '2021-07-12 22:14:19.466+00', 1, 1, false, 'HTTP 410', '', '2021-07-12 22:14:22.243694+00'),
	(13, '', 'org:eu.17', 38, 'behind', 'retry_after', 4, '2021-07-12 22:13:57.435+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(7, '', 'org:eu.17', 6, 'paused', 'operator', 6, '2021-07-12 22:13:56.752+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(8, '', 'org:eu.17', 7, 'paused', 'operator', 6, '2021-07-12 22:13:56.829+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(9, '', 'org:eu.17', 8, 'paused', 'operator', 6, '2021-07-12 22:13:56.897+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(10, '', 'org:eu.17', 9, 'paused', 'operator', 6, '2021-07-12 22:13:56.985+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(11, '', 'org:eu.17', 10, 'paused', 'operator', 6, '2021-07-12 22:13:57.068+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(12, '', 'org:eu.17', 11, 'paused', 'operator', 6, '2021-07-12 22:13:57.137+00', 1, 0, false, '', '', '2021-07-12 22:14:22.243694+00'),
	(29, '', 'acme', 70, 'failing', 'dead_letters', 3, '2021-07-12 22:14:19.11+00', 0, 1, false, 'HTTP 400', '', '2021-07-12 22:14:22.243694+00'),
	(15, '', 'features', 71, 'blocked', 'failed_delivery', 2, '2021-07-12 22:14:14.084+00', 3, 0, false, 'HTTP 500', 'dlv_000984eatk007rrrp016ddcmg2', '2021-07-12 22:14:22.243694+00');

INSERT INTO postrider.problem_scan VALUES
	(true, '2021-07-12 22:14:22.243694+00', '2021-07-12 22:14:22.243694+00', '2021-07-12 22:14:30.403694+00', 0);

INSERT INTO postrider.recipient VALUES
	('org:eu.17', 'ops@example.com', 0, 1, '2021-07-12 22:14:11.076687+00', '2021-07-12 22:14:16.076687+00', 0);

INSERT INTO postrider.scheduled_delivery VALUES
	(9936776025, 17, '2200-01-01 00:00:00+00', '017a9cc8-f2d9-7001-815a-25d651354520', 17);

INSERT INTO postrider.source VALUES
	('shop', 'postgresql-outbox', NULL, 'compatibility', 1, '2021-07-12 22:14:30.595129+00', '2021-07-12 22:14:10.595129+00', 'running', 0, NULL, NULL, NULL, NULL, 1, NULL, NULL);

INSERT INTO postrider.source_row VALUES
	('017a9cc8-b70e-7001-822f-93f7eea55919', 'shop', '1', false, 0, 0);

INSERT INTO postrider.starting_schema VALUES
	(0);

INSERT INTO postrider.stream_counter VALUES
	(-50, 0, 3, 162804138328064, 63223995);

INSERT INTO postrider.stream_floor VALUES
	(7, -63218995);

INSERT INTO postrider.subscription VALUES
	('imported', 'never.published', 1),
	('org:eu.17', 'templated', 2),
	('org:eu.17', 'signed', 3),
	('org:eu.17', 'declared', 4),
	('org:eu.17', 'unlimited', 5),
	('org:eu.17', 'filtered', 6),
	('org:eu.17', 'numbered', 7),
	('org:eu.17', 'never.published', 8),
	('org:eu.17', 'draining', 9),
	('org:eu.17', 'extensions', 10),
	('org:eu.17', 'compressed', 11),
	('org:eu.17', 'orders/line-item', 12),
	('org:eu.17', 'throttled', 13),
	('org:eu.17', 'rejecting', 14),
	('features', 'blocked', 15),
	('features', 'batched', 16),
	('features', 'scheduled', 17),
	('features', 'filtered', 18),
	('features', 'push', 19),
	('features', 'packed', 20),
	('features', 'packed', 21),
	('features', 'packed', 22),
	('features', 'packed', 23),
	('features', 'packed', 24),
	('features', 'packed', 25),
	('acme', 'order.succeeded', 26),
	('acme', 'order.paused', 27),
	('acme', 'order.suspended', 28),
	('acme', 'order.failed', 29),
	('acme', 'order.retrying', 30),
	('acme', 'order.queued', 31);

INSERT INTO postrider.success_20210712 VALUES
	('2021-07-12 22:14:16.093693+00', 2425970, 25, 72, 25, 204, 'compatibility', '{9936776033,9936776039,9936776045,9936776051,9936776057,9936776063,9936776069,9936776075,9936776081,9936776087,9936776093,9936776099,9936776105,9936776111,9936776117,9936776123,9936776129,9936776135,9936776141,9936776147,9936776153,9936776159,9936776165,9936776171,9936776177,9936776183,9936776189,9936776195,9936776201,9936776207,9936776213,9936776219,9936776225,9936776231,9936776237,9936776243,9936776249,9936776255,9936776261,9936776267}', '{017a9cc8-f8f5-7001-851b-b009d80e5fa5,017a9cc8-f8f5-7002-8891-2cfc4394558e,017a9cc8-f8f5-7003-83f3-fb1d7fd49b99,017a9cc8-f8f5-7004-8517-9efbce16455a,017a9cc8-f8f5-7005-8fc7-a690fba67f75,017a9cc8-f8f5-7006-821f-d4f8ea3be1b7,017a9cc8-f8f5-7007-8691-e12e46f773e2,017a9cc8-f8f5-7008-8130-85cf7316e81e,017a9cc8-f8f5-7009-85f4-525e9db24d59,017a9cc8-f8f5-700a-86f8-383789429fab,017a9cc8-f8f5-700b-88a3-302d757e8ecc,017a9cc8-f8f5-700c-853e-d419ee79ec72,017a9cc8-f8f5-700d-807f-ebdec4425010,017a9cc8-f8f5-700e-84d4-b13031c91e58,017a9cc8-f8f5-700f-8af5-4d3287ec4340,017a9cc8-f8f5-7010-80aa-c0ec5bb3346c,017a9cc8-f8f5-7011-8c48-e301f8911329,017a9cc8-f8f5-7012-8f92-ad6980ad3e67,017a9cc8-f8f5-7013-8560-73750ca9c019,017a9cc8-f8f5-7014-8356-e3dd6555d03b,017a9cc8-f8f5-7015-8bc1-16e7f8530926,017a9cc8-f8f5-7016-8796-325fc8ceb3db,017a9cc8-f8f5-7017-8a23-6d587e6018bf,017a9cc8-f8f5-7018-8369-d955900b4e5c,017a9cc8-f8f5-7019-8469-e24f1ccda2e0,017a9cc8-f8f5-701a-8175-bc7347ae6968,017a9cc8-f8f5-701b-850b-29de247173ff,017a9cc8-f8f5-701c-87ce-697eb63d691f,017a9cc8-f8f5-701d-8cb7-8e1f25089180,017a9cc8-f8f5-701e-8353-9dc47a52e5c7,017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef,017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00,017a9cc8-f8f5-7021-8350-e030f9ea22d3,017a9cc8-f8f5-7022-8c5e-c20e7ff58581,017a9cc8-f8f5-7023-873c-898e84ecb1e3,017a9cc8-f8f5-7024-89cf-068de8b3ece8,017a9cc8-f8f5-7025-8170-00b98bc2138c,017a9cc8-f8f5-7026-8962-c804b45dc72b,017a9cc8-f8f5-7027-82d4-05323be2fafa,017a9cc8-f8f5-7028-8b92-4cd51289ae78}', '{46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46}', '{1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048}'),
	('2021-07-12 22:14:16.093693+00', 2425970, 24, 70, 24, 204, 'compatibility', '{9936776032,9936776038,9936776044,9936776050,9936776056,9936776062,9936776068,9936776074,9936776080,9936776086,9936776092,9936776098,9936776104,9936776110,9936776116,9936776122,9936776128,9936776134,9936776140,9936776146,9936776152,9936776158,9936776164,9936776170,9936776176,9936776182,9936776188,9936776194,9936776200,9936776206,9936776212,9936776218,9936776224,9936776230,9936776236,9936776242,9936776248,9936776254,9936776260,9936776266}', '{017a9cc8-f8f5-7001-851b-b009d80e5fa5,017a9cc8-f8f5-7002-8891-2cfc4394558e,017a9cc8-f8f5-7003-83f3-fb1d7fd49b99,017a9cc8-f8f5-7004-8517-9efbce16455a,017a9cc8-f8f5-7005-8fc7-a690fba67f75,017a9cc8-f8f5-7006-821f-d4f8ea3be1b7,017a9cc8-f8f5-7007-8691-e12e46f773e2,017a9cc8-f8f5-7008-8130-85cf7316e81e,017a9cc8-f8f5-7009-85f4-525e9db24d59,017a9cc8-f8f5-700a-86f8-383789429fab,017a9cc8-f8f5-700b-88a3-302d757e8ecc,017a9cc8-f8f5-700c-853e-d419ee79ec72,017a9cc8-f8f5-700d-807f-ebdec4425010,017a9cc8-f8f5-700e-84d4-b13031c91e58,017a9cc8-f8f5-700f-8af5-4d3287ec4340,017a9cc8-f8f5-7010-80aa-c0ec5bb3346c,017a9cc8-f8f5-7011-8c48-e301f8911329,017a9cc8-f8f5-7012-8f92-ad6980ad3e67,017a9cc8-f8f5-7013-8560-73750ca9c019,017a9cc8-f8f5-7014-8356-e3dd6555d03b,017a9cc8-f8f5-7015-8bc1-16e7f8530926,017a9cc8-f8f5-7016-8796-325fc8ceb3db,017a9cc8-f8f5-7017-8a23-6d587e6018bf,017a9cc8-f8f5-7018-8369-d955900b4e5c,017a9cc8-f8f5-7019-8469-e24f1ccda2e0,017a9cc8-f8f5-701a-8175-bc7347ae6968,017a9cc8-f8f5-701b-850b-29de247173ff,017a9cc8-f8f5-701c-87ce-697eb63d691f,017a9cc8-f8f5-701d-8cb7-8e1f25089180,017a9cc8-f8f5-701e-8353-9dc47a52e5c7,017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef,017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00,017a9cc8-f8f5-7021-8350-e030f9ea22d3,017a9cc8-f8f5-7022-8c5e-c20e7ff58581,017a9cc8-f8f5-7023-873c-898e84ecb1e3,017a9cc8-f8f5-7024-89cf-068de8b3ece8,017a9cc8-f8f5-7025-8170-00b98bc2138c,017a9cc8-f8f5-7026-8962-c804b45dc72b,017a9cc8-f8f5-7027-82d4-05323be2fafa,017a9cc8-f8f5-7028-8b92-4cd51289ae78}', '{76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76}', '{1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047}'),
	('2021-07-12 22:14:16.093693+00', 2425970, 23, 68, 23, 204, 'compatibility', '{9936776031,9936776037,9936776043,9936776049,9936776055,9936776061,9936776067,9936776073,9936776079,9936776085,9936776091,9936776097,9936776103,9936776109,9936776115,9936776121,9936776127,9936776133,9936776139,9936776145,9936776151,9936776157,9936776163,9936776169,9936776175,9936776181,9936776187,9936776193,9936776199,9936776205,9936776211,9936776217,9936776223,9936776229,9936776235,9936776241,9936776247,9936776253,9936776259,9936776265}', '{017a9cc8-f8f5-7001-851b-b009d80e5fa5,017a9cc8-f8f5-7002-8891-2cfc4394558e,017a9cc8-f8f5-7003-83f3-fb1d7fd49b99,017a9cc8-f8f5-7004-8517-9efbce16455a,017a9cc8-f8f5-7005-8fc7-a690fba67f75,017a9cc8-f8f5-7006-821f-d4f8ea3be1b7,017a9cc8-f8f5-7007-8691-e12e46f773e2,017a9cc8-f8f5-7008-8130-85cf7316e81e,017a9cc8-f8f5-7009-85f4-525e9db24d59,017a9cc8-f8f5-700a-86f8-383789429fab,017a9cc8-f8f5-700b-88a3-302d757e8ecc,017a9cc8-f8f5-700c-853e-d419ee79ec72,017a9cc8-f8f5-700d-807f-ebdec4425010,017a9cc8-f8f5-700e-84d4-b13031c91e58,017a9cc8-f8f5-700f-8af5-4d3287ec4340,017a9cc8-f8f5-7010-80aa-c0ec5bb3346c,017a9cc8-f8f5-7011-8c48-e301f8911329,017a9cc8-f8f5-7012-8f92-ad6980ad3e67,017a9cc8-f8f5-7013-8560-73750ca9c019,017a9cc8-f8f5-7014-8356-e3dd6555d03b,017a9cc8-f8f5-7015-8bc1-16e7f8530926,017a9cc8-f8f5-7016-8796-325fc8ceb3db,017a9cc8-f8f5-7017-8a23-6d587e6018bf,017a9cc8-f8f5-7018-8369-d955900b4e5c,017a9cc8-f8f5-7019-8469-e24f1ccda2e0,017a9cc8-f8f5-701a-8175-bc7347ae6968,017a9cc8-f8f5-701b-850b-29de247173ff,017a9cc8-f8f5-701c-87ce-697eb63d691f,017a9cc8-f8f5-701d-8cb7-8e1f25089180,017a9cc8-f8f5-701e-8353-9dc47a52e5c7,017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef,017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00,017a9cc8-f8f5-7021-8350-e030f9ea22d3,017a9cc8-f8f5-7022-8c5e-c20e7ff58581,017a9cc8-f8f5-7023-873c-898e84ecb1e3,017a9cc8-f8f5-7024-89cf-068de8b3ece8,017a9cc8-f8f5-7025-8170-00b98bc2138c,017a9cc8-f8f5-7026-8962-c804b45dc72b,017a9cc8-f8f5-7027-82d4-05323be2fafa,017a9cc8-f8f5-7028-8b92-4cd51289ae78}', '{84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84,84}', '{1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048,1048}'),
	('2021-07-12 22:14:16.093693+00', 2425970, 22, 66, 22, 204, 'compatibility', '{9936776030,9936776036,9936776042,9936776048,9936776054,9936776060,9936776066,9936776072,9936776078,9936776084,9936776090,9936776096,9936776102,9936776108,9936776114,9936776120,9936776126,9936776132,9936776138,9936776144,9936776150,9936776156,9936776162,9936776168,9936776174,9936776180,9936776186,9936776192,9936776198,9936776204,9936776210,9936776216,9936776222,9936776228,9936776234,9936776240,9936776246,9936776252,9936776258,9936776264}', '{017a9cc8-f8f5-7001-851b-b009d80e5fa5,017a9cc8-f8f5-7002-8891-2cfc4394558e,017a9cc8-f8f5-7003-83f3-fb1d7fd49b99,017a9cc8-f8f5-7004-8517-9efbce16455a,017a9cc8-f8f5-7005-8fc7-a690fba67f75,017a9cc8-f8f5-7006-821f-d4f8ea3be1b7,017a9cc8-f8f5-7007-8691-e12e46f773e2,017a9cc8-f8f5-7008-8130-85cf7316e81e,017a9cc8-f8f5-7009-85f4-525e9db24d59,017a9cc8-f8f5-700a-86f8-383789429fab,017a9cc8-f8f5-700b-88a3-302d757e8ecc,017a9cc8-f8f5-700c-853e-d419ee79ec72,017a9cc8-f8f5-700d-807f-ebdec4425010,017a9cc8-f8f5-700e-84d4-b13031c91e58,017a9cc8-f8f5-700f-8af5-4d3287ec4340,017a9cc8-f8f5-7010-80aa-c0ec5bb3346c,017a9cc8-f8f5-7011-8c48-e301f8911329,017a9cc8-f8f5-7012-8f92-ad6980ad3e67,017a9cc8-f8f5-7013-8560-73750ca9c019,017a9cc8-f8f5-7014-8356-e3dd6555d03b,017a9cc8-f8f5-7015-8bc1-16e7f8530926,017a9cc8-f8f5-7016-8796-325fc8ceb3db,017a9cc8-f8f5-7017-8a23-6d587e6018bf,017a9cc8-f8f5-7018-8369-d955900b4e5c,017a9cc8-f8f5-7019-8469-e24f1ccda2e0,017a9cc8-f8f5-701a-8175-bc7347ae6968,017a9cc8-f8f5-701b-850b-29de247173ff,017a9cc8-f8f5-701c-87ce-697eb63d691f,017a9cc8-f8f5-701d-8cb7-8e1f25089180,017a9cc8-f8f5-701e-8353-9dc47a52e5c7,017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef,017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00,017a9cc8-f8f5-7021-8350-e030f9ea22d3,017a9cc8-f8f5-7022-8c5e-c20e7ff58581,017a9cc8-f8f5-7023-873c-898e84ecb1e3,017a9cc8-f8f5-7024-89cf-068de8b3ece8,017a9cc8-f8f5-7025-8170-00b98bc2138c,017a9cc8-f8f5-7026-8962-c804b45dc72b,017a9cc8-f8f5-7027-82d4-05323be2fafa,017a9cc8-f8f5-7028-8b92-4cd51289ae78}', '{87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87}', '{1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039}'),
	('2021-07-12 22:14:16.093693+00', 2425970, 20, 62, 20, 204, 'compatibility', '{9936776028,9936776034,9936776040,9936776046,9936776052,9936776058,9936776064,9936776070,9936776076,9936776082,9936776088,9936776094,9936776100,9936776106,9936776112,9936776118,9936776124,9936776130,9936776136,9936776142,9936776148,9936776154,9936776160,9936776166,9936776172,9936776178,9936776184,9936776190,9936776196,9936776202,9936776208,9936776214,9936776220,9936776226,9936776232,9936776238,9936776244,9936776250,9936776256,9936776262}', '{017a9cc8-f8f5-7001-851b-b009d80e5fa5,017a9cc8-f8f5-7002-8891-2cfc4394558e,017a9cc8-f8f5-7003-83f3-fb1d7fd49b99,017a9cc8-f8f5-7004-8517-9efbce16455a,017a9cc8-f8f5-7005-8fc7-a690fba67f75,017a9cc8-f8f5-7006-821f-d4f8ea3be1b7,017a9cc8-f8f5-7007-8691-e12e46f773e2,017a9cc8-f8f5-7008-8130-85cf7316e81e,017a9cc8-f8f5-7009-85f4-525e9db24d59,017a9cc8-f8f5-700a-86f8-383789429fab,017a9cc8-f8f5-700b-88a3-302d757e8ecc,017a9cc8-f8f5-700c-853e-d419ee79ec72,017a9cc8-f8f5-700d-807f-ebdec4425010,017a9cc8-f8f5-700e-84d4-b13031c91e58,017a9cc8-f8f5-700f-8af5-4d3287ec4340,017a9cc8-f8f5-7010-80aa-c0ec5bb3346c,017a9cc8-f8f5-7011-8c48-e301f8911329,017a9cc8-f8f5-7012-8f92-ad6980ad3e67,017a9cc8-f8f5-7013-8560-73750ca9c019,017a9cc8-f8f5-7014-8356-e3dd6555d03b,017a9cc8-f8f5-7015-8bc1-16e7f8530926,017a9cc8-f8f5-7016-8796-325fc8ceb3db,017a9cc8-f8f5-7017-8a23-6d587e6018bf,017a9cc8-f8f5-7018-8369-d955900b4e5c,017a9cc8-f8f5-7019-8469-e24f1ccda2e0,017a9cc8-f8f5-701a-8175-bc7347ae6968,017a9cc8-f8f5-701b-850b-29de247173ff,017a9cc8-f8f5-701c-87ce-697eb63d691f,017a9cc8-f8f5-701d-8cb7-8e1f25089180,017a9cc8-f8f5-701e-8353-9dc47a52e5c7,017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef,017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00,017a9cc8-f8f5-7021-8350-e030f9ea22d3,017a9cc8-f8f5-7022-8c5e-c20e7ff58581,017a9cc8-f8f5-7023-873c-898e84ecb1e3,017a9cc8-f8f5-7024-89cf-068de8b3ece8,017a9cc8-f8f5-7025-8170-00b98bc2138c,017a9cc8-f8f5-7026-8962-c804b45dc72b,017a9cc8-f8f5-7027-82d4-05323be2fafa,017a9cc8-f8f5-7028-8b92-4cd51289ae78}', '{87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87,87}', '{1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039}'),
	('2021-07-12 22:14:16.093693+00', 2425970, 21, 64, 21, 204, 'compatibility', '{9936776029,9936776035,9936776041,9936776047,9936776053,9936776059,9936776065,9936776071,9936776077,9936776083,9936776089,9936776095,9936776101,9936776107,9936776113,9936776119,9936776125,9936776131,9936776137,9936776143,9936776149,9936776155,9936776161,9936776167,9936776173,9936776179,9936776185,9936776191,9936776197,9936776203,9936776209,9936776215,9936776221,9936776227,9936776233,9936776239,9936776245,9936776251,9936776257,9936776263}', '{017a9cc8-f8f5-7001-851b-b009d80e5fa5,017a9cc8-f8f5-7002-8891-2cfc4394558e,017a9cc8-f8f5-7003-83f3-fb1d7fd49b99,017a9cc8-f8f5-7004-8517-9efbce16455a,017a9cc8-f8f5-7005-8fc7-a690fba67f75,017a9cc8-f8f5-7006-821f-d4f8ea3be1b7,017a9cc8-f8f5-7007-8691-e12e46f773e2,017a9cc8-f8f5-7008-8130-85cf7316e81e,017a9cc8-f8f5-7009-85f4-525e9db24d59,017a9cc8-f8f5-700a-86f8-383789429fab,017a9cc8-f8f5-700b-88a3-302d757e8ecc,017a9cc8-f8f5-700c-853e-d419ee79ec72,017a9cc8-f8f5-700d-807f-ebdec4425010,017a9cc8-f8f5-700e-84d4-b13031c91e58,017a9cc8-f8f5-700f-8af5-4d3287ec4340,017a9cc8-f8f5-7010-80aa-c0ec5bb3346c,017a9cc8-f8f5-7011-8c48-e301f8911329,017a9cc8-f8f5-7012-8f92-ad6980ad3e67,017a9cc8-f8f5-7013-8560-73750ca9c019,017a9cc8-f8f5-7014-8356-e3dd6555d03b,017a9cc8-f8f5-7015-8bc1-16e7f8530926,017a9cc8-f8f5-7016-8796-325fc8ceb3db,017a9cc8-f8f5-7017-8a23-6d587e6018bf,017a9cc8-f8f5-7018-8369-d955900b4e5c,017a9cc8-f8f5-7019-8469-e24f1ccda2e0,017a9cc8-f8f5-701a-8175-bc7347ae6968,017a9cc8-f8f5-701b-850b-29de247173ff,017a9cc8-f8f5-701c-87ce-697eb63d691f,017a9cc8-f8f5-701d-8cb7-8e1f25089180,017a9cc8-f8f5-701e-8353-9dc47a52e5c7,017a9cc8-f8f5-701f-8f06-d4dc4d8e4bef,017a9cc8-f8f5-7020-8bfa-b36ca8ee1c00,017a9cc8-f8f5-7021-8350-e030f9ea22d3,017a9cc8-f8f5-7022-8c5e-c20e7ff58581,017a9cc8-f8f5-7023-873c-898e84ecb1e3,017a9cc8-f8f5-7024-89cf-068de8b3ece8,017a9cc8-f8f5-7025-8170-00b98bc2138c,017a9cc8-f8f5-7026-8962-c804b45dc72b,017a9cc8-f8f5-7027-82d4-05323be2fafa,017a9cc8-f8f5-7028-8b92-4cd51289ae78}', '{76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76,76}', '{1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047,1047}');

INSERT INTO postrider.tally VALUES
	('org:eu.17', 0, '2021-07-12 22:10:00+00', '{0,1,2,0,0,0,0,1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('org:eu.17', 13, '2021-07-12 22:10:00+00', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('org:eu.17', 14, '2021-07-12 22:10:00+00', '{0,0,2,0,0,0,0,1,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('features', 15, '2021-07-12 22:10:00+00', '{0,1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('features', 16, '2021-07-12 22:10:00+00', '{0,3,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 18, '2021-07-12 22:10:00+00', '{1,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 19, '2021-07-12 22:10:00+00', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('features', 0, '2021-07-12 22:10:00+00', '{242,4,0,0,0,0,0,0,0,1,0,2,3,40,0,200,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1,0,0,40,0,80}'),
	('features', 20, '2021-07-12 22:10:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40}'),
	('features', 21, '2021-07-12 22:10:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('', 0, '2021-07-12 22:10:00+00', '{243,6,4,0,0,0,0,1,3,1,2,2,4,40,0,200,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,1,1,1,1,1,0,40,0,80}'),
	('features', 22, '2021-07-12 22:10:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40}'),
	('features', 23, '2021-07-12 22:10:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 24, '2021-07-12 22:10:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 25, '2021-07-12 22:10:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40}'),
	('acme', 0, '2021-07-12 22:10:00+00', '{1,1,2,0,0,0,0,0,2,0,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,1,0,1}'),
	('acme', 26, '2021-07-12 22:10:00+00', '{1,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('acme', 28, '2021-07-12 22:10:00+00', '{0,0,1,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('acme', 29, '2021-07-12 22:10:00+00', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('acme', 30, '2021-07-12 22:10:00+00', '{0,1,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');

INSERT INTO postrider.tenant VALUES
	('postrider', 'Operational events', '2021-07-12 22:13:49.981835+00', '2021-07-12 22:13:49.981835+00', NULL, NULL, 1, NULL, NULL, NULL, false, NULL, '{}'),
	('org:eu.17', '', '2021-07-12 22:13:54.554579+00', '2021-07-12 22:13:55.779988+00', NULL, NULL, 2, NULL, NULL, NULL, false, NULL, '{ops@example.com}'),
	('quota', '', '2021-07-12 22:13:55.839664+00', '2021-07-12 22:13:55.839664+00', NULL, NULL, 1, NULL, NULL, NULL, false, 1, '{}'),
	('imported', 'Imported', '2021-07-12 22:13:56.017493+00', '2021-07-12 22:13:56.128219+00', NULL, NULL, 2, NULL, NULL, '{}', false, NULL, '{}'),
	('features', '', '2021-07-12 22:14:12.560984+00', '2021-07-12 22:14:12.560984+00', NULL, NULL, 1, NULL, NULL, NULL, false, NULL, '{}'),
	('acme', 'Acme', '2021-07-12 22:14:18.131172+00', '2021-07-12 22:14:18.131172+00', 50, 500, 1, 1000, 10000000, NULL, false, NULL, '{}');

INSERT INTO postrider.webhook_acceptance VALUES
	('partner:eu', '2021-07-12 22:13:57.593663+00'),
	('github', '2021-07-12 22:14:13.237893+00');

INSERT INTO postrider.webhook_rejection OVERRIDING SYSTEM VALUE VALUES
	(1, 'partner:eu', 'bad_signature', 1, '2021-07-12 22:13:57.416+00', '127.0.0.1', 'req_b0h1qk4g03bgckp6nktj1xk1ha'),
	(2, 'github', 'bad_signature', 1, '2021-07-12 22:14:13.122+00', '127.0.0.1', 'req_0qd4k1g2pfxg9m84n569bd4569');

INSERT INTO postrider.webhook_source VALUES
	('partner:eu', 'org:eu.17', '{"provider": "hmac", "signature": "header=X-Sig signed=${delivery_id}:${body} id_header=X-Id"}', '\x01a4283df0badced57b0fceba2d16d8626eaaa27cb11263058940719df126acd4e2338c84b97f4360eae0f5b69d0f13e5ac8ddb6f0fbea874d', NULL, false, '2021-07-12 22:13:57.400502+00', '2021-07-12 22:13:57.400502+00', 1),
	('github', 'features', '{"provider": "github"}', '\x01a4283df0749784116d2b8c85e24bb02acb6d804155addc364ea99bd91561e4a3fd3a658b90af2e568a2f43fa28c436b79ff6b708f45ce63da14b4bf1499537d4eb0db3d12ff16504579ed5595c77eae82bff', '2200-01-01 00:00:00+00', false, '2021-07-12 22:14:13.024288+00', '2021-07-12 22:14:13.091134+00', 5);

INSERT INTO public.outbox VALUES
	('1', 'orders/line-item', 'order-1', '{"n":1}', NULL);

SELECT pg_catalog.setval('postrider.api_key_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.audit_log_id_seq', 76, true);

SELECT pg_catalog.setval('postrider.delivery_id', 9936776275, true);

SELECT pg_catalog.setval('postrider.endpoint_health_revision', 16, true);

SELECT pg_catalog.setval('postrider.endpoint_id_seq', 31, true);

SELECT pg_catalog.setval('postrider.endpoint_secret_id_seq', 39, true);

SELECT pg_catalog.setval('postrider.endpoint_version', 89, true);

SELECT pg_catalog.setval('postrider.health_change_id_seq', 14, true);

SELECT pg_catalog.setval('postrider.notice_id_seq', 1, true);

SELECT pg_catalog.setval('postrider.operation_id_seq', 1, true);

SELECT pg_catalog.setval('postrider.portal_link_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.problem_number_seq', 85, true);

SELECT pg_catalog.setval('postrider.source_failure_number_seq', 1, false);

SELECT pg_catalog.setval('postrider.uncounted_outcome_id_seq', 1, false);

SELECT pg_catalog.setval('postrider.webhook_rejection_number_seq', 2, true);

SELECT pg_catalog.setval('postrider.webhook_source_version', 5, true);

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_digest_key UNIQUE (digest);

ALTER TABLE ONLY postrider.api_key_generation
    ADD CONSTRAINT api_key_generation_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_public_id_key UNIQUE (public_id);

ALTER TABLE ONLY postrider.application_uid
    ADD CONSTRAINT application_uid_pkey PRIMARY KEY (tenant);

ALTER TABLE ONLY postrider.application_uid
    ADD CONSTRAINT application_uid_uid_key UNIQUE (uid);

ALTER TABLE ONLY postrider.audit_log
    ADD CONSTRAINT audit_log_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.backlog_age
    ADD CONSTRAINT backlog_age_pkey PRIMARY KEY (at);

ALTER TABLE ONLY postrider.backlog_sample
    ADD CONSTRAINT backlog_sample_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.config_definition
    ADD CONSTRAINT config_definition_pkey PRIMARY KEY (resource);

ALTER TABLE ONLY postrider.config_source
    ADD CONSTRAINT config_source_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.daily_bytes
    ADD CONSTRAINT daily_bytes_pkey PRIMARY KEY (tenant, day);

ALTER TABLE ONLY postrider.delivery
    ADD CONSTRAINT delivery_pkey PRIMARY KEY (partition, id);

ALTER TABLE postrider.delivery
    ADD CONSTRAINT delivery_ranges CHECK ((((id >= 1) AND (id <= '281474976710655'::bigint)) AND ((partition >= 0) AND (partition <= 255)) AND (attempts >= 0) AND (max_attempts <> 0) AND (max_attempts >= (- attempts)) AND ((size >= 0) AND (size <= 67108864)))) NOT VALID;

ALTER TABLE postrider.delivery
    ADD CONSTRAINT delivery_state_check CHECK ((state =
CASE
    WHEN (due_at IS NULL) THEN 'queued'::text
    WHEN (due_at < 'infinity'::timestamp with time zone) THEN 'retrying'::text
    ELSE 'held'::text
END)) NOT VALID;

ALTER TABLE ONLY postrider.endpoint_health
    ADD CONSTRAINT endpoint_health_pkey PRIMARY KEY (endpoint);

ALTER TABLE postrider.endpoint
    ADD CONSTRAINT endpoint_method_check CHECK ((method = ANY (ARRAY['POST'::text, 'PUT'::text, 'PATCH'::text]))) NOT VALID;

ALTER TABLE postrider.endpoint
    ADD CONSTRAINT endpoint_ordering_check CHECK ((ordering = ANY (ARRAY['none'::text, 'fifo'::text, 'strict'::text]))) NOT VALID;

ALTER TABLE postrider.endpoint
    ADD CONSTRAINT endpoint_ordering_key_check CHECK ((ordering_key ~ '^(endpoint$|event$|header:.|json:/)'::text)) NOT VALID;

ALTER TABLE ONLY postrider.endpoint
    ADD CONSTRAINT endpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.endpoint
    ADD CONSTRAINT endpoint_public_id_key UNIQUE (public_id);

ALTER TABLE postrider.endpoint
    ADD CONSTRAINT endpoint_ranges CHECK ((((partition >= 0) AND (partition <= 255)) AND (max_age <= '200 years'::interval))) NOT VALID;

ALTER TABLE postrider.endpoint_secret
    ADD CONSTRAINT endpoint_secret_kind_check CHECK ((kind = ANY (ARRAY['v1'::text, 'text'::text, 'v1a'::text, 'auth'::text, 'headers'::text, 'certificate'::text, 'template'::text]))) NOT VALID;

ALTER TABLE ONLY postrider.endpoint_secret
    ADD CONSTRAINT endpoint_secret_pkey PRIMARY KEY (id);

ALTER TABLE postrider.endpoint
    ADD CONSTRAINT endpoint_uid_check CHECK (((uid ~ '^[A-Za-z0-9_.:-]+$'::text) AND (length(uid) <= 256) AND (uid <> ALL (ARRAY['.'::text, '..'::text])))) NOT VALID;

ALTER TABLE ONLY postrider.endpoint_url
    ADD CONSTRAINT endpoint_url_pkey PRIMARY KEY (endpoint, version);

ALTER TABLE ONLY postrider.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.event_20210712
    ADD CONSTRAINT event_20210712_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.event_key
    ADD CONSTRAINT event_key_pkey PRIMARY KEY (tenant, key);

ALTER TABLE ONLY postrider.event_type_generation
    ADD CONSTRAINT event_type_generation_pkey PRIMARY KEY (only_row);

ALTER TABLE postrider.event_type
    ADD CONSTRAINT event_type_name_check CHECK (((length(name) <= 255) AND (name !~ '[^A-Za-z0-9_./:-]'::text) AND ((('.'::text || name) || '.'::text) !~~ '%..%'::text))) NOT VALID;

ALTER TABLE ONLY postrider.event_type
    ADD CONSTRAINT event_type_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.failing_endpoint
    ADD CONSTRAINT failing_endpoint_pkey PRIMARY KEY (endpoint);

ALTER TABLE ONLY postrider.feature
    ADD CONSTRAINT feature_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.fine_tally
    ADD CONSTRAINT fine_tally_pkey PRIMARY KEY (at);

ALTER TABLE ONLY postrider.health_change
    ADD CONSTRAINT health_change_pkey PRIMARY KEY (endpoint, id);

ALTER TABLE ONLY postrider.history
    ADD CONSTRAINT history_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.history_witness
    ADD CONSTRAINT history_witness_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.imported_application
    ADD CONSTRAINT imported_application_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.imported_application
    ADD CONSTRAINT imported_application_tenant_key UNIQUE (tenant);

ALTER TABLE ONLY postrider.imported_endpoint
    ADD CONSTRAINT imported_endpoint_endpoint_key UNIQUE (endpoint);

ALTER TABLE ONLY postrider.imported_endpoint
    ADD CONSTRAINT imported_endpoint_pkey PRIMARY KEY (key, tenant);

ALTER TABLE ONLY postrider.incident
    ADD CONSTRAINT incident_pkey PRIMARY KEY (endpoint);

ALTER TABLE ONLY postrider.kept_answer
    ADD CONSTRAINT kept_answer_pkey PRIMARY KEY (caller, key);

ALTER TABLE ONLY postrider.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.monthly_events
    ADD CONSTRAINT monthly_events_pkey PRIMARY KEY (tenant);

ALTER TABLE ONLY postrider.node_bottleneck
    ADD CONSTRAINT node_bottleneck_pkey PRIMARY KEY (node);

ALTER TABLE ONLY postrider.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.notice
    ADD CONSTRAINT notice_pkey PRIMARY KEY (endpoint);

ALTER TABLE postrider.operation
    ADD CONSTRAINT operation_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'retry'::text, 'bulk_replay'::text, 'erase'::text, 'recover'::text]))) NOT VALID;

ALTER TABLE ONLY postrider.operation
    ADD CONSTRAINT operation_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.operation
    ADD CONSTRAINT operation_public_id_key UNIQUE (public_id);

ALTER TABLE ONLY postrider.partition
    ADD CONSTRAINT partition_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.portal_link
    ADD CONSTRAINT portal_link_digest_key UNIQUE (digest);

ALTER TABLE ONLY postrider.portal_link
    ADD CONSTRAINT portal_link_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.portal_link
    ADD CONSTRAINT portal_link_public_id_key UNIQUE (public_id);

ALTER TABLE ONLY postrider.problem
    ADD CONSTRAINT problem_pkey PRIMARY KEY (endpoint, source, tenant);

ALTER TABLE ONLY postrider.problem_scan
    ADD CONSTRAINT problem_scan_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.recipient
    ADD CONSTRAINT recipient_pkey PRIMARY KEY (tenant, address);

ALTER TABLE ONLY postrider.replayed
    ADD CONSTRAINT replayed_pkey PRIMARY KEY (event, endpoint, delivery);

ALTER TABLE ONLY postrider.scheduled_delivery
    ADD CONSTRAINT scheduled_delivery_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.source_failure
    ADD CONSTRAINT source_failure_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.source_row
    ADD CONSTRAINT source_row_pkey PRIMARY KEY (event, source);

ALTER TABLE ONLY postrider.starting_schema
    ADD CONSTRAINT starting_schema_pkey PRIMARY KEY (version);

ALTER TABLE ONLY postrider.stream_counter
    ADD CONSTRAINT stream_counter_pkey PRIMARY KEY (scope, stream);

ALTER TABLE postrider.stream_counter
    ADD CONSTRAINT stream_counter_sequence_offset_check CHECK (((sequence_offset >= 0) AND (sequence_offset <= '281474976710656'::bigint))) NOT VALID;

ALTER TABLE ONLY postrider.stream_floor
    ADD CONSTRAINT stream_floor_pkey PRIMARY KEY (scope);

ALTER TABLE ONLY postrider.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (tenant, pattern, endpoint);

ALTER TABLE ONLY postrider.tally
    ADD CONSTRAINT tally_pkey PRIMARY KEY (tenant, endpoint, at);

ALTER TABLE postrider.tenant
    ADD CONSTRAINT tenant_id_check CHECK (((id ~ '^[A-Za-z0-9_.:-]+$'::text) AND (length(id) <= 256) AND (id <> ALL (ARRAY['.'::text, '..'::text])))) NOT VALID;

ALTER TABLE postrider.tenant
    ADD CONSTRAINT tenant_monthly_events_check CHECK ((monthly_events > 0)) NOT VALID;

ALTER TABLE ONLY postrider.tenant
    ADD CONSTRAINT tenant_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.tenant_reuse
    ADD CONSTRAINT tenant_reuse_pkey PRIMARY KEY (tenant);

ALTER TABLE ONLY postrider.uncounted_outcome
    ADD CONSTRAINT uncounted_outcome_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.webhook_acceptance
    ADD CONSTRAINT webhook_acceptance_pkey PRIMARY KEY (source);

ALTER TABLE ONLY postrider.webhook_rejection
    ADD CONSTRAINT webhook_rejection_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.webhook_source
    ADD CONSTRAINT webhook_source_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.webhook_source
    ADD CONSTRAINT webhook_source_version_key UNIQUE (version);

ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);

CREATE INDEX api_key_tenant ON postrider.api_key USING btree (tenant);

CREATE INDEX attempt_at ON ONLY postrider.attempt USING btree (at);

CREATE INDEX attempt_20210712_at_idx ON postrider.attempt_20210712 USING btree (at);

CREATE INDEX attempt_unsuccessful_at ON ONLY postrider.attempt USING btree (at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_20210712_at_idx1 ON postrider.attempt_20210712 USING btree (at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_delivery ON ONLY postrider.attempt USING btree (delivery);

CREATE INDEX attempt_20210712_delivery_idx ON postrider.attempt_20210712 USING btree (delivery);

CREATE INDEX attempt_unsuccessful ON ONLY postrider.attempt USING btree (delivery) WHERE (final AND (outcome <> 'succeeded'::text));

CREATE INDEX attempt_20210712_delivery_idx1 ON postrider.attempt_20210712 USING btree (delivery) WHERE (final AND (outcome <> 'succeeded'::text));

CREATE INDEX attempt_unsuccessful_endpoint ON ONLY postrider.attempt USING btree (endpoint, at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_20210712_endpoint_at_idx ON postrider.attempt_20210712 USING btree (endpoint, at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_endpoint ON ONLY postrider.attempt USING btree (endpoint, delivery) WHERE final;

CREATE INDEX attempt_20210712_endpoint_delivery_idx ON postrider.attempt_20210712 USING btree (endpoint, delivery) WHERE final;

CREATE INDEX audit_log_action ON postrider.audit_log USING btree (action, at, id);

CREATE INDEX audit_log_actor ON postrider.audit_log USING btree (actor, at, id);

CREATE INDEX audit_log_at ON postrider.audit_log USING btree (at, id);

CREATE INDEX audit_log_object ON postrider.audit_log USING btree (object, at, id);

CREATE INDEX audit_log_tenant ON postrider.audit_log USING btree (tenant, at, id);

CREATE INDEX daily_bytes_day ON postrider.daily_bytes USING btree (day);

CREATE INDEX delivery_blockers ON postrider.delivery USING btree (((- endpoint)), stream, COALESCE(stream_order, (id * 16384))) WHERE ((due_at IS NOT NULL) AND (overtaken IS NULL));

CREATE INDEX delivery_due ON postrider.delivery USING btree (due_at) WHERE (due_at < 'infinity'::timestamp with time zone);

CREATE INDEX delivery_endpoint ON postrider.delivery USING btree (endpoint, ((id + 0)));

CREATE INDEX delivery_expires ON postrider.delivery USING btree (deadline) WHERE expires;

CREATE INDEX delivery_held ON postrider.delivery USING btree (endpoint, ((id + 0))) WHERE (due_at = 'infinity'::timestamp with time zone);

CREATE INDEX delivery_retries ON postrider.delivery USING btree (((endpoint + 0)), due_at) WHERE (state = 'retrying'::text);

CREATE INDEX delivery_tried ON postrider.delivery USING btree (id) WHERE (attempts > 0);

CREATE INDEX delivery_unnumbered ON postrider.delivery USING btree (((- endpoint)), stream, ((id + 0))) WHERE ((due_at IS NOT NULL) AND (sequence IS NULL) AND (overtaken IS NOT TRUE));

CREATE INDEX endpoint_any_of_tenant ON postrider.endpoint USING btree (tenant, id);

CREATE INDEX endpoint_by_version ON postrider.endpoint USING btree (version);

CREATE INDEX endpoint_draining ON postrider.endpoint USING btree (draining_since) WHERE ((draining_since IS NOT NULL) AND (deleted_at IS NULL));

CREATE INDEX endpoint_group ON postrider.endpoint USING btree (group_id) WHERE ((group_id IS NOT NULL) AND (deleted_at IS NULL));

CREATE INDEX endpoint_health_clock ON postrider.endpoint_health USING btree (LEAST(trial_at, retire_at)) WHERE (LEAST(trial_at, retire_at) IS NOT NULL);

CREATE INDEX endpoint_health_paused ON postrider.endpoint_health USING btree (endpoint) WHERE paused;

CREATE INDEX endpoint_health_releasing ON postrider.endpoint_health USING btree (partition) WHERE releasing;

CREATE INDEX endpoint_health_state ON postrider.endpoint_health USING btree (state, endpoint) WHERE (state <> 'healthy'::text);

CREATE INDEX endpoint_partition ON postrider.endpoint USING btree (partition, id);

CREATE INDEX endpoint_secret_endpoint ON postrider.endpoint_secret USING btree (endpoint);

CREATE INDEX endpoint_tenant ON postrider.endpoint USING btree (tenant, id) WHERE (deleted_at IS NULL);

CREATE UNIQUE INDEX endpoint_uid ON postrider.endpoint USING btree (tenant, uid) WHERE (deleted_at IS NULL);

CREATE INDEX event_key_created_at ON postrider.event_key USING btree (created_at);

CREATE INDEX health_change_at ON postrider.health_change USING btree (at);

CREATE INDEX kept_answer_age ON postrider.kept_answer USING btree (began_at);

CREATE INDEX notice_created ON postrider.notice USING btree (created_at);

CREATE INDEX notice_tenant ON postrider.notice USING btree (tenant, id);

CREATE INDEX operation_recover ON postrider.operation USING btree ((endpoints[1]), id) WHERE (kind = 'recover'::text);

CREATE INDEX operation_running ON postrider.operation USING btree (next_at) WHERE (state = 'running'::text);

CREATE INDEX portal_link_expiry ON postrider.portal_link USING btree (expires_at);

CREATE INDEX portal_link_tenant ON postrider.portal_link USING btree (tenant, id);

CREATE INDEX problem_tenant ON postrider.problem USING btree (tenant);

CREATE INDEX recipient_due ON postrider.recipient USING btree (due_at) WHERE (sent_through < last_notice);

CREATE INDEX recipient_noticed ON postrider.recipient USING btree (noticed_at);

CREATE INDEX replayed_scheduled ON postrider.replayed USING btree (scheduled_as) WHERE (scheduled_as IS NOT NULL);

CREATE INDEX scheduled_delivery_due ON postrider.scheduled_delivery USING btree (due_at, id);

CREATE INDEX scheduled_delivery_endpoint ON postrider.scheduled_delivery USING btree (endpoint, ((id + 0)));

CREATE UNIQUE INDEX source_failure_row ON postrider.source_failure USING btree (source, sha256(row_id));

CREATE INDEX subscription_endpoint ON postrider.subscription USING btree (endpoint);

CREATE INDEX subscription_pattern ON postrider.subscription USING btree (((pattern || ''::text)), endpoint);

CREATE INDEX success_at ON ONLY postrider.success USING btree (at);

CREATE INDEX success_20210712_at_idx ON postrider.success_20210712 USING btree (at);

CREATE INDEX success_block ON ONLY postrider.success USING btree (block);

CREATE INDEX success_20210712_block_idx ON postrider.success_20210712 USING btree (block);

CREATE INDEX success_endpoint ON ONLY postrider.success USING btree (endpoint, block);

CREATE INDEX success_20210712_endpoint_block_idx ON postrider.success_20210712 USING btree (endpoint, block);

CREATE INDEX tally_at ON postrider.tally USING btree (at);

CREATE INDEX tenant_daily_bytes ON postrider.tenant USING btree (id) WHERE (daily_bytes IS NOT NULL);

CREATE INDEX tenant_ingest_rate ON postrider.tenant USING btree (id) WHERE (ingest_rate IS NOT NULL);

CREATE INDEX tenant_monthly_events ON postrider.tenant USING btree (id) WHERE (monthly_events IS NOT NULL);

CREATE INDEX webhook_rejection_source ON postrider.webhook_rejection USING btree (source, reason, number);

CREATE INDEX webhook_source_tenant ON postrider.webhook_source USING btree (tenant, id);

ALTER INDEX postrider.attempt_at ATTACH PARTITION postrider.attempt_20210712_at_idx;

ALTER INDEX postrider.attempt_unsuccessful_at ATTACH PARTITION postrider.attempt_20210712_at_idx1;

ALTER INDEX postrider.attempt_delivery ATTACH PARTITION postrider.attempt_20210712_delivery_idx;

ALTER INDEX postrider.attempt_unsuccessful ATTACH PARTITION postrider.attempt_20210712_delivery_idx1;

ALTER INDEX postrider.attempt_unsuccessful_endpoint ATTACH PARTITION postrider.attempt_20210712_endpoint_at_idx;

ALTER INDEX postrider.attempt_endpoint ATTACH PARTITION postrider.attempt_20210712_endpoint_delivery_idx;

ALTER INDEX postrider.event_pkey ATTACH PARTITION postrider.event_20210712_pkey;

ALTER INDEX postrider.success_at ATTACH PARTITION postrider.success_20210712_at_idx;

ALTER INDEX postrider.success_block ATTACH PARTITION postrider.success_20210712_block_idx;

ALTER INDEX postrider.success_endpoint ATTACH PARTITION postrider.success_20210712_endpoint_block_idx;

CREATE TRIGGER api_key_changed AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON postrider.api_key FOR EACH STATEMENT EXECUTE FUNCTION postrider.api_key_changed();

CREATE TRIGGER changed BEFORE INSERT OR UPDATE ON postrider.webhook_source FOR EACH ROW EXECUTE FUNCTION postrider.webhook_source_changed();

CREATE TRIGGER check_uid AFTER INSERT OR UPDATE ON postrider.application_uid FOR EACH ROW EXECUTE FUNCTION postrider.check_application_uid('uid');

CREATE TRIGGER check_uid AFTER INSERT ON postrider.tenant FOR EACH ROW EXECUTE FUNCTION postrider.check_application_uid('tenant');

CREATE TRIGGER endpoint_health_note AFTER INSERT OR UPDATE ON postrider.endpoint_health FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_health_note();

CREATE TRIGGER endpoint_stamp BEFORE INSERT OR UPDATE ON postrider.endpoint FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_stamp();

CREATE TRIGGER endpoint_url_first AFTER INSERT ON postrider.endpoint FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_url_note();

CREATE TRIGGER endpoint_url_next AFTER UPDATE ON postrider.endpoint FOR EACH ROW WHEN ((old.url IS DISTINCT FROM new.url)) EXECUTE FUNCTION postrider.endpoint_url_note();

CREATE TRIGGER event_type_stamp BEFORE INSERT OR DELETE OR UPDATE ON postrider.event_type FOR EACH ROW EXECUTE FUNCTION postrider.event_type_stamp();

CREATE TRIGGER event_type_truncated BEFORE TRUNCATE ON postrider.event_type FOR EACH STATEMENT EXECUTE FUNCTION postrider.event_type_stamp();

CREATE TRIGGER forget_health_changes AFTER UPDATE OF deleted_at ON postrider.endpoint FOR EACH ROW WHEN ((new.deleted_at IS NOT NULL)) EXECUTE FUNCTION postrider.forget_health_changes();

CREATE TRIGGER forget_problem AFTER UPDATE OF deleted_at ON postrider.endpoint FOR EACH ROW WHEN ((new.deleted_at IS NOT NULL)) EXECUTE FUNCTION postrider.forget_problem();

CREATE TRIGGER queue_uncounted_outcome AFTER INSERT ON postrider.attempt FOR EACH ROW WHEN (((new.node IS NULL) AND new.final AND (NOT new.sent))) EXECUTE FUNCTION postrider.queue_uncounted_outcome();

CREATE TRIGGER record_health_change AFTER INSERT OR UPDATE ON postrider.endpoint_health FOR EACH ROW EXECUTE FUNCTION postrider.record_health_change();

CREATE TRIGGER ring AFTER INSERT ON postrider.event FOR EACH STATEMENT WHEN ((current_setting('postrider.notify'::text, true) = 'on'::text)) EXECUTE FUNCTION postrider.ring();

CREATE TRIGGER tell_svix_change AFTER INSERT ON postrider.audit_log FOR EACH ROW WHEN ((new.action = ANY (ARRAY['endpoint.created'::text, 'endpoint.changed'::text, 'endpoint.deleted'::text, 'endpoint.secret_rotated'::text, 'endpoint.enabled'::text, 'endpoint.disabled'::text]))) EXECUTE FUNCTION postrider.tell_svix_change();

CREATE TRIGGER tenant_created AFTER INSERT ON postrider.tenant FOR EACH ROW EXECUTE FUNCTION postrider.tenant_created();

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.application_uid
    ADD CONSTRAINT application_uid_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.daily_bytes
    ADD CONSTRAINT daily_bytes_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.endpoint_health
    ADD CONSTRAINT endpoint_health_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.endpoint_secret
    ADD CONSTRAINT endpoint_secret_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.endpoint_url
    ADD CONSTRAINT endpoint_url_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.health_change
    ADD CONSTRAINT health_change_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.imported_application
    ADD CONSTRAINT imported_application_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.imported_endpoint
    ADD CONSTRAINT imported_endpoint_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.monthly_events
    ADD CONSTRAINT monthly_events_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.portal_link
    ADD CONSTRAINT portal_link_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.source_failure
    ADD CONSTRAINT source_failure_source_fkey FOREIGN KEY (source) REFERENCES postrider.source(name) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.source_row
    ADD CONSTRAINT source_row_source_fkey FOREIGN KEY (source) REFERENCES postrider.source(name) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.subscription
    ADD CONSTRAINT subscription_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.webhook_acceptance
    ADD CONSTRAINT webhook_acceptance_source_fkey FOREIGN KEY (source) REFERENCES postrider.webhook_source(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.webhook_rejection
    ADD CONSTRAINT webhook_rejection_source_fkey FOREIGN KEY (source) REFERENCES postrider.webhook_source(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.webhook_source
    ADD CONSTRAINT webhook_source_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE SET NULL;

GRANT USAGE ON SCHEMA postrider TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.add_counts(a bigint[], b bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.advance_stream(endpoint bigint, stream bigint, ended integer, outage_end timestamp with time zone, timeout interval) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.api_key_changed() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.apply_schedule(events uuid[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.batch_routes(tenants text[], types text[], leaders integer[], OUT owners integer[], OUT endpoints bigint[], OUT partitions smallint[], OUT key_sources text[], OUT deadlines timestamp with time zone[], OUT intakes text[], OUT cancel_reasons text[], OUT predicates jsonpath[], OUT filtered boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.begin_history(cause text, cluster text, objects text, timeline bigint, intact_until timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.block_held(endpoint bigint, stream bigint, place bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.blocker_of(endpoint bigint, stream bigint, place bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.cancel_reason(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.cancelled_deliveries(endpoint bigint, after bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_application_uid() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_event(label text, tenant text, type text, payload bytea, key text, kind text, ordering_key text, content_type text, correlation_id text, producer text, schema_version text, traceparent text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_name(field text, value text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_payload(label text, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_schedule(label text, deliver_at timestamp with time zone, expires_at timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_schema(label text, type text, validate text, rules jsonb, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.checked_headers(label text, given jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.create_casts() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.dead_lettered_endpoints(since timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.decide_history() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.delivery_by_id(home smallint, id bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.delivery_public_id(delivery bigint, partition integer, event uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.delivery_status_of(id bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.detach_deleted_tenant(reused text, created timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.directed_routes(tenant text, keys text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.drained_endpoints(most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.end_deliveries(partitions smallint[], ids bigint[], reasons text[], node uuid, screened smallint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_health_note() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_key(tenant text, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_losses(endpoint bigint, since timestamp with time zone, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_public_id(id uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_stamp() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_url_note() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ensure_tenant(tenant text, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.epoch_ms(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.erase_responses(deliveries bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_by_id(id uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_by_key(tenant text, key text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_deliveries(endpoint bigint, event uuid, first bigint, last bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_has_channel(event uuid, channel text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_routes(tenant text, names text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_summary(event uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_type_stamp() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.expire_deliveries(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.failure(status smallint, error text, reason text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.failure_streak(endpoint bigint, reset timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_cost_of(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_matches(predicate jsonpath, cost jsonb, body jsonb, variables jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_payload(payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_variables(type text, headers jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filtered_out(endpoints bigint[], predicates jsonpath[], type text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filtered_out(endpoints bigint[], predicates jsonpath[], type text, headers jsonb, payload bytea, kind text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.fingerprint(type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.first_deliveries(after bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.forget_health_changes() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.forget_problem() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.has_channel(headers jsonb, channel text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.has_event(event uuid, delivery bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.held_deliveries(endpoint bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_directed(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[], endpoint_ids text[], immediates boolean[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_one(tenant text, type text, kind text, payload bytea, key text, fingerprint bytea, content_type text, headers jsonb, ordering_key text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, tell boolean, OUT status text, OUT event uuid, OUT deliveries integer, OUT made bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_rows(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean, stop_at_rejection boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_scheduled(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.join_history(witness uuid, beats bigint, lease_ms bigint, cluster text, objects text, timeline bigint, survived boolean, last_seen timestamp with time zone, reached bigint, reached_at timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.key_text(key anyelement) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.later_ends(home smallint, id bigint, number smallint, at timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.make_partition(parent text, day date) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.make_partitions(ahead integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.millis_left(until timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.move_health(node uuid, epoch bigint, endpoint bigint, known bigint, name text, state text, cause text, origin text, rung integer, trial_in interval, in_incident boolean, retire_after interval, pause_for interval, shedding boolean, held_max integer, releasing boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ms_until(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.node_without_scheduling() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.number_deliveries(partitions smallint[], ids bigint[], scopes bigint[], streams bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.number_in_order(partitions smallint[], ids bigint[], scopes bigint[], streams bigint[], endpoints bigint[], committed bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.older_node(feature text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.older_nodes(feature text, leases integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.one_based(field text, given anyarray) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.open_deliveries(endpoint bigint, first bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.operate_health(endpoint bigint, name text, action text, note text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ordering_lock_key(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.other_deliveries(endpoint bigint, event uuid, id bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.overdue_deliveries(most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.partition_name(parent text, day date) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.pass_queue(published uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.patterns_of(type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.payload_array(payloads anyelement) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.payload_bytes(payload anyelement) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.payload_fault(rules jsonb, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.publish(tenant bigint, type text, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant bigint, type text, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant bigint, type text, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant bigint, type text, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload anycompatible, key text, kind text, ordering_key text, headers json, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload anycompatible, key text, kind text, ordering_key text, headers json, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload bytea, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload bytea, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload json, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload json, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload jsonb, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload jsonb, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload text, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload text, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant uuid, type text, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant uuid, type text, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant uuid, type text, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant uuid, type text, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant bigint, type postrider.argument, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant bigint, type postrider.argument, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant bigint, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant bigint, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type postrider.argument, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type postrider.argument, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant uuid, type postrider.argument, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant uuid, type postrider.argument, payload anycompatible, key anyelement, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant uuid, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant uuid, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant postrider.argument, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers json, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant postrider.argument, type postrider.argument, payload anycompatible, key text, kind text, ordering_key text, headers json, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_batch(tenants text[], types text[], payloads bytea[], keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_batch(tenants text[], types text[], payloads bytea[], keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_batch(tenants text[], types text[], payloads text, keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_batch(tenants text[], types text[], payloads text, keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_batch(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[], kinds text[], ordering_keys postrider.argument[], headers postrider.argument[], content_types text[], correlation_ids postrider.argument[], producers text[], schema_versions postrider.argument[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_batch(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[], kinds text[], ordering_keys postrider.argument[], headers postrider.argument[], content_types text[], correlation_ids postrider.argument[], producers text[], schema_versions postrider.argument[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_many(tenants text[], types text[], payloads bytea[], keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_many(tenants text[], types text[], payloads bytea[], keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_many(tenants text[], types text[], payloads text, keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_many(tenants text[], types text[], payloads text, keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_many(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[], kinds text[], ordering_keys postrider.argument[], headers postrider.argument[], content_types text[], correlation_ids postrider.argument[], producers text[], schema_versions postrider.argument[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_many(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[], kinds text[], ordering_keys postrider.argument[], headers postrider.argument[], content_types text[], correlation_ids postrider.argument[], producers text[], schema_versions postrider.argument[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_to(tenant text, endpoint_ids text[], type text, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_to(tenant text, endpoint_ids text[], type text, payload anycompatible, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, deliver_at timestamp with time zone, expires_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.put_health(was text, fresh postrider.endpoint_health, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.queue_uncounted_outcome() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.raise_refusal(label text, status text, tenant text, type text, key text, receivers integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.raise_sequence(last bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.receivers(tenants text[], types text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.receivers_of(tenant text, type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.record_health_change() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.refuse(field text, problem text, advice text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.refuse_release_without_packs() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.release_scheduled(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.repaired_json(payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.rescue_held() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.retrying_deliveries(endpoint bigint, after timestamp with time zone, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.rfc3339(at timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ring() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.routes(tenants text[], types text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.routes_of(tenant text, type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.run_again() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.same_content(stored bytea, given bytea, type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.same_payload(a bytea, b bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schedule_published(events uuid[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_fault(rule jsonb, value jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_fault_below(name text, fault text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_match_steps(pattern jsonb, subject text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_matches(rules jsonb, pattern jsonb, subject text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_walk(rules jsonb, rule jsonb, value jsonb, depth integer, collect boolean, steps bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.sequence_offset(home smallint, id bigint, otherwise timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.shrink_day(day date, kept uuid[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.stream_blockers(endpoint bigint, stream bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.stream_of(source text, ordering_key text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.strict_members(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.surplus_deliveries(partitions smallint[], most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_exhausted(deliveries bigint[], names text[], endpoints bigint[], events uuid[], reasons text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_health(was text, now_is postrider.endpoint_health, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_operators(type text, about jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_svix(type text, endpoint bigint, details jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_svix_attempts(kinds text[], deliveries bigint[], endpoints bigint[], events uuid[], numbers smallint[], statuses smallint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_svix_change() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tenant_created() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.trim_held(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.unpack_successes(of_block bigint, holding bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.utc_day() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.uuid_at(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.wake_streams(endpoint bigint, stream bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.wants_svix_event(type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.webhook_source_changed() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.sum_counts(bigint[]) FROM PUBLIC;
