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
	(1, '017a9cd9-a2e5-78a1-884e-c21fafc102ef', '\x1945dd09b03b4ebe2b9f22ccfd038cf3824fede090e253ea0181da64e8326bbf', 'admin', '{admin}', NULL, '2021-07-12 22:32:26.585007+00', NULL),
	(2, '017a9cd9-a316-727d-bb32-fb29940acdd3', '\xbff1425d7f99bb6e6ca3989d122f9691e19ceff28dcadc58cdbfa36067e87841', 'ingest', '{ingest}', 'acme', '2021-07-12 22:32:26.636072+00', NULL),
	(3, '017a9cd9-a339-7159-a875-41c1829f1193', '\x0dd12d5a84c621d3f3cd9d5b11a1a66c4696b4b711afb5f41f01a2918fa6b7de', 'read', '{read}', NULL, '2021-07-12 22:32:26.676973+00', '2200-01-01 00:00:00+00');

INSERT INTO postrider.api_key_generation VALUES
	(true, 3);

INSERT INTO postrider.application_uid VALUES
	('imported', 'renamed');

INSERT INTO postrider.attempt_20210712 VALUES
	('2021-07-12 22:31:57.830682+00', 9935229036, 13, '017a9cd9-321b-782c-b5ea-a1384e920c34', 10, 13, 0, 429, true, false, 'failed', NULL, NULL, '2021-07-12 22:31:57.782682+00', 'compatibility', NULL, 37, NULL),
	('2021-07-12 22:31:57.904875+00', 9935229037, 14, '017a9cd9-3240-7076-8db6-f8d957a2b495', 27, 14, 0, 400, true, true, 'failed', 'rejected', NULL, '2021-07-12 22:31:57.788875+00', 'compatibility', NULL, 39, NULL),
	('2021-07-12 22:31:59.000462+00', 9935229037, 14, '017a9cd9-3240-7076-8db6-f8d957a2b495', 4, 14, 1, 400, true, true, 'failed', 'rejected', NULL, '2021-07-12 22:31:58.980462+00', 'compatibility', NULL, 39, NULL),
	('2021-07-12 22:32:20.270337+00', 9935229049, 18, '017a9cd9-85cc-7b34-b795-264820d28bae', 34, 18, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-12 22:32:19.249337+00', 'compatibility', NULL, 58, NULL),
	('2021-07-12 22:32:20.270337+00', 9935229050, 19, '017a9cd9-86cc-7aa6-b37e-3826d61e3013', 35, 19, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-12 22:32:19.431337+00', 'compatibility', NULL, 60, NULL),
	('2021-07-12 22:32:20.270337+00', 9935229042, 15, '017a9cd9-847a-7001-8d5c-55d30ce2b7f3', 47, 15, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:32:19.197337+00', 'compatibility', NULL, 52, 1),
	('2021-07-12 22:32:20.270337+00', 9935229045, 16, '017a9cd9-84ef-7001-8039-634f0f668aa1', 45, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:32:19.700337+00', 'compatibility', NULL, 54, NULL),
	('2021-07-12 22:32:20.270337+00', 9935229046, 16, '017a9cd9-84ef-7002-8e9e-b206fd0fce30', 45, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:32:19.700337+00', 'compatibility', NULL, 54, NULL),
	('2021-07-12 22:32:20.270337+00', 9935229047, 16, '017a9cd9-84ef-7003-881b-43b36762910d', 45, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:32:19.700337+00', 'compatibility', NULL, 54, NULL),
	('2021-07-12 22:32:28.060289+00', 9935229291, 26, '017a9cd9-a801-7436-86cd-264979b9d8bc', 65, 26, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-12 22:32:27.983289+00', 'compatibility', NULL, 74, NULL),
	('2021-07-12 22:32:28.352149+00', 9935229292, 29, '017a9cd9-a96c-7eae-a40e-39c4ed0a586f', 28, 29, 0, 400, true, true, 'failed', 'rejected', NULL, '2021-07-12 22:32:28.305149+00', 'compatibility', NULL, 80, NULL),
	('2021-07-12 22:32:28.88312+00', 9935229293, 30, '017a9cd9-aba0-7be8-b48d-af558ccb6391', 31, 30, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-12 22:32:28.84012+00', 'compatibility', NULL, 82, NULL),
	('2021-07-12 22:32:29.040747+00', 9935229294, 28, '017a9cd9-ac51-7de9-83a2-1f97b4c23fd8', 12, 28, 0, 410, true, true, 'failed', 'gone', NULL, '2021-07-12 22:32:29.016747+00', 'compatibility', NULL, 78, NULL);

INSERT INTO postrider.audit_log OVERRIDING SYSTEM VALUE VALUES
	(1, '2021-07-12 22:31:51.713109+00', 'sql', 'postgres', '', '', 'tenant.created', 'org:eu.17', 'org:eu.17', NULL, '{"name": ""}'),
	(2, '2021-07-12 22:31:54.025511+00', 'configuration', '', '127.0.0.1', 'req_gshk1xx8bdv4d27wcmqydrxmn1', 'tenant.changed', 'org:eu.17', 'org:eu.17', '{"contacts": []}', '{"contacts": ["ops@example.com"]}'),
	(3, '2021-07-12 22:31:54.215929+00', 'configuration', '', '127.0.0.1', 'req_w3vhskfjc8w6cmk8dzx8w9wzk4', 'tenant.created', 'quota', 'quota', NULL, '{"name": "", "rate": null, "contacts": [], "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null, "monthly_events": 1}'),
	(4, '2021-07-12 22:31:54.557247+00', 'configuration', '', '127.0.0.1', 'req_j2hksxw61ttf1trmxdcz8b5w0c', 'event_type.created', 'orders/line-item', NULL, NULL, '{"validate": "reject"}'),
	(5, '2021-07-12 22:31:54.673925+00', 'configuration', '', '127.0.0.1', 'req_yt1tcm4chtt39xqs21dye2g9v2', 'tenant.created', 'imported', 'imported', NULL, '{"name": "Imported", "rate": null, "contacts": [], "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null, "monthly_events": null}'),
	(6, '2021-07-12 22:31:54.673925+00', 'configuration', '', '127.0.0.1', 'req_yt1tcm4chtt39xqs21dye2g9v2', 'endpoint.created', 'ep_01faedj9nxe929g0wtm384pznz', 'imported', NULL, '{"uid": "", "url": "http://127.0.0.1/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "5s 5m 30m 2h 5h 10h 10h jitter=20%", "state": "healthy", "types": ["never.published"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "svix", "metadata": {}, "ordering": "none", "template": "", "signature": "v1 svix", "timeout_ms": 30000, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "300-599", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(7, '2021-07-12 22:31:54.673925+00', 'configuration', '', '127.0.0.1', 'req_yt1tcm4chtt39xqs21dye2g9v2', 'endpoint.paused', 'ep_01faedj9nxe929g0wtm384pznz', 'imported', NULL, NULL),
	(8, '2021-07-12 22:31:54.925444+00', 'configuration', '', '127.0.0.1', 'req_g8gm1x3727e7ec59jk7ta264we', 'tenant.changed', 'imported', 'imported', '{"svix_uid": "imported"}', '{"svix_uid": "renamed"}'),
	(9, '2021-07-12 22:31:54.968469+00', 'configuration', '', '127.0.0.1', 'req_71q05y35x3cvby106bsgr0m323', 'endpoint.created', 'ep_01faedj9txe40rz3f99qjsjr6m', 'org:eu.17', NULL, '{"uid": "hook:templated", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["templated"], "filter": "", "format": "raw", "method": "PUT", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": {"body": {"n": "${payload.n}", "text": "Number ${payload.n}"}, "headers": {"X-Topic": "${type}", "Authorization": "********"}}, "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(10, '2021-07-12 22:31:55.048423+00', 'configuration', '', '127.0.0.1', 'req_tkkq4q19nj6efbt0px5z7yc4k4', 'endpoint.paused', 'ep_01faedj9txe40rz3f99qjsjr6m', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(11, '2021-07-12 22:31:55.307465+00', 'configuration', '', '127.0.0.1', 'req_hh083v9kk3q6byj7neb4twkz28', 'endpoint.created', 'ep_01faedja5kfy8txqc56cnj7y2r', 'org:eu.17', NULL, '{"uid": "hook:signed", "url": "http://127.0.0.1:33775/…", "auth": {"type": "basic", "password": "********", "username": "ann"}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["signed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "github header=X-Sig sha1 signed=${method}\\n${body}", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(12, '2021-07-12 22:31:55.393053+00', 'configuration', '', '127.0.0.1', 'req_brd4zhsybsxw6dns1yfndebb87', 'endpoint.paused', 'ep_01faedja5kfy8txqc56cnj7y2r', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(13, '2021-07-12 22:31:55.536941+00', 'configuration', '', '127.0.0.1', 'req_d0v4b5g66eewbv4sy44c80yntd', 'endpoint.created', 'ep_01faedjacjf698gvrk78txb32n', 'org:eu.17', NULL, '{"uid": "hook:declared", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["declared"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {"X-Acme-Version": "2"}, "profile": "acme-v1", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 3, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(14, '2021-07-12 22:31:55.61453+00', 'configuration', '', '127.0.0.1', 'req_qpp9ar8ve7rpaj6aab716y2x01', 'endpoint.paused', 'ep_01faedjacjf698gvrk78txb32n', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(15, '2021-07-12 22:31:55.733482+00', 'configuration', '', '127.0.0.1', 'req_8eqwya8h2vgbapwnb2mheagqya', 'endpoint.created', 'ep_01faedjajrfhyt7b0v5x6zjmfh', 'org:eu.17', NULL, '{"uid": "hook:unlimited", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1s 2s 5s attempts=unlimited max_age=365d", "state": "healthy", "types": ["unlimited"], "filter": "", "format": "envelope-typed", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "outbox-relay", "metadata": {}, "ordering": "strict", "template": "", "signature": "v1", "timeout_ms": 5000, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 0, "retry_statuses": "300-599", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(16, '2021-07-12 22:31:55.813912+00', 'configuration', '', '127.0.0.1', 'req_b3zerq463hykc1nvj2apex6bv0', 'endpoint.paused', 'ep_01faedjajrfhyt7b0v5x6zjmfh', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(17, '2021-07-12 22:31:55.940764+00', 'configuration', '', '127.0.0.1', 'req_t8at6p2nd3yj0qe5hxk77w5b24', 'endpoint.created', 'ep_01faedjas7eyrtev4k66wmz9na', 'org:eu.17', NULL, '{"uid": "hook:filtered", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["filtered"], "filter": {"kind": ["event"], "payload": {"ip": [{"cidr": "10.0.0.0/8"}]}}, "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(18, '2021-07-12 22:31:56.02267+00', 'configuration', '', '127.0.0.1', 'req_fs1sxt39xtpyf4p4hbc4b8p74c', 'endpoint.paused', 'ep_01faedjas7eyrtev4k66wmz9na', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(19, '2021-07-12 22:31:56.144648+00', 'configuration', '', '127.0.0.1', 'req_3xfz3tj72t4e8e8xsahaf82nz9', 'endpoint.created', 'ep_01faedjazjfpa828ch36cpgjd7', 'org:eu.17', NULL, '{"uid": "hook:numbered", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["numbered"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": true, "client_certificate": "", "connect_timeout_ms": 0}'),
	(20, '2021-07-12 22:31:56.200216+00', 'configuration', '', '127.0.0.1', 'req_tjhfhm6x2z9p1hz6apce9q71y8', 'endpoint.paused', 'ep_01faedjazjfpa828ch36cpgjd7', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(21, '2021-07-12 22:31:56.330342+00', 'configuration', '', '127.0.0.1', 'req_4y8aqs3hf0gn80wd5y0k8zp2j8', 'endpoint.created', 'ep_01faedjb5efdrbjf4h3wck39yj', 'org:eu.17', NULL, '{"uid": "hook:chosen", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["never.published"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(22, '2021-07-12 22:31:56.407366+00', 'configuration', '', '127.0.0.1', 'req_4ywv66tdga5p9pae7jhqvfaqv6', 'endpoint.paused', 'ep_01faedjb5efdrbjf4h3wck39yj', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(23, '2021-07-12 22:31:56.5102+00', 'configuration', '', '127.0.0.1', 'req_1mtzp06smb4j1s2fm0yjda4c24', 'endpoint.created', 'ep_01faedjbb7ftxa5qejterjdw6p', 'org:eu.17', NULL, '{"uid": "hook:draining", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["draining"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(24, '2021-07-12 22:31:56.578007+00', 'configuration', '', '127.0.0.1', 'req_weeqrz5bk0346q0fx52qcg81g7', 'endpoint.paused', 'ep_01faedjbb7ftxa5qejterjdw6p', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(25, '2021-07-12 22:31:56.706392+00', 'configuration', '', '127.0.0.1', 'req_rasm2yerjw8k875z2f6n683m42', 'endpoint.created', 'ep_01faedjbhnf1092hg02et5xwd0', 'org:eu.17', NULL, '{"uid": "hook:extensions", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["extensions"], "filter": "", "format": "cloudevents", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(26, '2021-07-12 22:31:56.810354+00', 'configuration', '', '127.0.0.1', 'req_ynk87mn7ew0c7evfcfbvh30nme', 'endpoint.paused', 'ep_01faedjbhnf1092hg02et5xwd0', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(27, '2021-07-12 22:31:56.937122+00', 'configuration', '', '127.0.0.1', 'req_typ6qg8yhhr653s90scq16x7ae', 'endpoint.created', 'ep_01faedjbrmf3ytd4s3dst99gf3', 'org:eu.17', NULL, '{"uid": "hook:compressed", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["compressed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(28, '2021-07-12 22:31:56.986522+00', 'configuration', '', '127.0.0.1', 'req_tfef5s6hey9559ybc6hmps7q40', 'endpoint.paused', 'ep_01faedjbrmf3ytd4s3dst99gf3', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(29, '2021-07-12 22:31:57.090933+00', 'configuration', '', '127.0.0.1', 'req_8r2zg4fspst532jet8m7wrd118', 'endpoint.created', 'ep_01faedjbxqfvnayzr6e3sye1rk', 'org:eu.17', NULL, '{"uid": "hook:outbox", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["orders/line-item"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(30, '2021-07-12 22:31:57.204677+00', 'configuration', '', '127.0.0.1', 'req_1ga0eq25r44w2812zm5279h1s5', 'endpoint.paused', 'ep_01faedjbxqfvnayzr6e3sye1rk', 'org:eu.17', '{"paused": false}', '{"paused": true}'),
	(31, '2021-07-12 22:31:57.319382+00', 'configuration', '', '127.0.0.1', 'req_jhnf742yhjcben5vs3v4cdvgs1', 'endpoint.created', 'ep_01faedjc4df10s4rj6qaz18r96', 'org:eu.17', NULL, '{"uid": "hook:throttled", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h on=429 1s", "state": "healthy", "types": ["throttled"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(36, '2021-07-12 22:31:58.11452+00', 'configuration', '', '127.0.0.1', 'req_nry0ep27d05g0v48zkk2rpx33c', 'endpoint.changed', 'ep_01faedjacjf698gvrk78txb32n', 'org:eu.17', '{"order_group": ""}', '{"order_group": "app"}'),
	(37, '2021-07-12 22:31:58.240986+00', 'configuration', '', '127.0.0.1', 'req_zyre4ktygaxd9j0p1nn1cn63ac', 'endpoint.changed', 'ep_01faedj9txe40rz3f99qjsjr6m', 'org:eu.17', '{"order_group": ""}', '{"order_group": "app"}'),
	(32, '2021-07-12 22:31:57.389598+00', 'configuration', '', '127.0.0.1', 'req_40xd8garfbxf32919zktsrkebf', 'endpoint.created', 'ep_01faedjc6ge3brha1ab3m7a3t5', 'org:eu.17', NULL, '{"uid": "hook:rejecting", "url": "http://127.0.0.1:33775/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["rejecting"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(33, '2021-07-12 22:31:57.441011+00', 'configuration', '', '127.0.0.1', 'req_5b5945vw0jgt6d7kdgtrjdkks0', 'sequence.raised', 'sequence', NULL, '{"last": 64770972}', '{"last": 10000000000}'),
	(34, '2021-07-12 22:31:57.486539+00', 'configuration', '', '127.0.0.1', 'req_5m22bk4xj6712kgcghk487sbhe', 'endpoint.sequence_raised', 'ep_01faedjazjfpa828ch36cpgjd7', 'org:eu.17', '{"last": 0}', '{"last": 5000}'),
	(35, '2021-07-12 22:31:57.813408+00', 'configuration', '', '127.0.0.1', 'req_6kr0hhfw139x2t2ggsbsdf5td5', 'source.created', 'partner:eu', 'org:eu.17', NULL, '{"provider": "hmac", "signature": "header=X-Sig signed=${delivery_id}:${body} id_header=X-Id"}'),
	(38, '2021-07-12 22:31:58.434525+00', 'configuration', '', '127.0.0.1', 'req_8mcsks6dw3gk1hp8dyk4q9dh70', 'endpoint.deletion_requested', 'ep_01faedjbb7ftxa5qejterjdw6p', 'org:eu.17', NULL, NULL),
	(39, '2021-07-12 22:31:58.620221+00', 'configuration', '', '127.0.0.1', 'req_zxva05j0t2cgfj7hc1x5adrrh4', 'recovery.created', 'op_01faedjdewetxtn8gc6j9kqy6n', 'org:eu.17', NULL, NULL),
	(40, '2021-07-12 22:32:17.860238+00', 'configuration', '', '127.0.0.1', 'req_fgqpn0a4chk62sv2yjwj6701g5', 'tenant.created', 'features', 'features', NULL, '{"name": "", "rate": null, "contacts": [], "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null, "monthly_events": null}'),
	(41, '2021-07-12 22:32:18.017703+00', 'configuration', '', '127.0.0.1', 'req_2vcb8vbryp2dbc7v0axz4qn0xa', 'endpoint.created', 'ep_01faedk0bnf8grfwthp4ervs9a', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h", "state": "healthy", "types": ["blocked"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "strict", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "app", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 0, "retry_statuses": "", "stream_sequence": true, "client_certificate": "", "connect_timeout_ms": 0}'),
	(42, '2021-07-12 22:32:18.21937+00', 'configuration', '', '127.0.0.1', 'req_chcnnzg3a4t36b5h821h5sd6se', 'endpoint.created', 'ep_01faedk0hwfssv47wnepkwzvra', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 10, "max_wait_ms": 500}, "http2": true, "retry": "1h", "state": "healthy", "types": ["batched"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(43, '2021-07-12 22:32:18.348153+00', 'configuration', '', '127.0.0.1', 'req_tw85jc0qw5n5592dcfejvcdcfd', 'endpoint.created', 'ep_01faedk0nnedf954hktdj8sqa1', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["scheduled"], "filter": "", "format": "envelope", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(44, '2021-07-12 22:32:18.393855+00', 'configuration', '', '127.0.0.1', 'req_wzqaxdnwr8kpfeqrby0fr6083c', 'endpoint.created', 'ep_01faedk0pye2br0z5ztd4brs8q', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["filtered"], "filter": {"payload": {"n": [{"numeric": [">", 1]}]}}, "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(45, '2021-07-12 22:32:18.45016+00', 'configuration', '', '127.0.0.1', 'req_91fd5e18s3rba73yrxyzs0jvx1', 'endpoint.created', 'ep_01faedk0s4ev4b00w8yx9wjt7z', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["push"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(46, '2021-07-12 22:32:19.168243+00', 'configuration', '', '127.0.0.1', 'req_9b6xjmpzs19na2apnrjshf0trd', 'source.created', 'github', 'features', NULL, '{"provider": "github"}'),
	(47, '2021-07-12 22:32:19.271005+00', 'configuration', '', '127.0.0.1', 'req_nf13gg6nwnjc4pj0zy0st53gh4', 'source.secret_rotated', 'github', 'features', NULL, NULL),
	(48, '2021-07-12 22:32:19.453581+00', 'configuration', '', '127.0.0.1', 'req_2xpf9wjgcd7s1f62ay091acbx1', 'portal_link.created', 'pl_01faedk1rgfhvt5927gx8yjvtp', 'features', NULL, '{"read_only": false, "expires_in_seconds": 3600}'),
	(49, '2021-07-12 22:32:19.508872+00', 'configuration', '', '127.0.0.1', 'req_y60wknpb05656rf8gpymn6sza7', 'portal_link.created', 'pl_01faedk1sqfdnb86y3z7wf7c51', 'features', NULL, '{"read_only": true, "expires_in_seconds": 3600}'),
	(50, '2021-07-12 22:32:19.55461+00', 'configuration', '', '127.0.0.1', 'req_k9tgqpav0n1h7qsqa2mg83ndq1', 'portal_link.created', 'pl_01faedk1vff3farxshjh2rsbzv', 'features', NULL, '{"read_only": false, "expires_in_seconds": 3600}'),
	(51, '2021-07-12 22:32:19.593292+00', 'configuration', '', '127.0.0.1', 'req_2nsqhnvd1ej067qfw45eksq3ea', 'portal_link.revoked', 'pl_01faedk1vff3farxshjh2rsbzv', 'features', NULL, '{"count": 1, "grace_seconds": 0}'),
	(52, '2021-07-12 22:32:20.530744+00', 'configuration', '', '127.0.0.1', 'req_0h21nrpangff6e6bgs9pe8z30f', 'endpoint.created', 'ep_01faedk2ssf3br3qqt5fev4g7j', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(53, '2021-07-12 22:32:20.634815+00', 'configuration', '', '127.0.0.1', 'req_wmsmcs8h2s455rz0080b5pja03', 'endpoint.created', 'ep_01faedk2x8fm89kq0hhwvt22hn', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(54, '2021-07-12 22:32:20.744277+00', 'configuration', '', '127.0.0.1', 'req_9ezktyrgc4qa171sdyqnsdbdxb', 'endpoint.created', 'ep_01faedk30ef8htv03b28s5mzxw', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(55, '2021-07-12 22:32:20.862322+00', 'configuration', '', '127.0.0.1', 'req_zggnqtej4h738b08ddm4z2yrn3', 'endpoint.created', 'ep_01faedk34dex99etaprr56nt4x', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(56, '2021-07-12 22:32:20.984361+00', 'configuration', '', '127.0.0.1', 'req_kqn72h7016v5evzd080vrqzntc', 'endpoint.created', 'ep_01faedk38ce6hvtz7wwhqk28sf', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(57, '2021-07-12 22:32:21.1083+00', 'configuration', '', '127.0.0.1', 'req_530ydnzy6n68cgfka52439yzh5', 'endpoint.created', 'ep_01faedk3c6ekz8cxyfce0m4stj', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:35567/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(58, '2021-07-12 22:32:26.400188+00', 'configuration', '', '127.0.0.1', 'req_t7dse92wtpgaa6t2m5retghdt7', 'tenant.created', 'acme', 'acme', NULL, '{"name": "Acme", "rate": 500.0, "contacts": [], "metadata": {}, "daily_bytes": 10000000, "ingest_rate": 1000.0, "max_in_flight": 50, "monthly_events": null}'),
	(59, '2021-07-12 22:32:26.529731+00', 'configuration', '', '127.0.0.1', 'req_kv3f2y5e32nzerxgr6dp6zr2r6', 'event_type.created', 'invoice.paid', NULL, NULL, '{"validate": "reject"}'),
	(60, '2021-07-12 22:32:26.585007+00', 'configuration', '', '127.0.0.1', 'req_y2kmmqr7e8e9096p0ws7pbd633', 'api_key.created', 'key_01faedk8q5f2grgkp23yqw20qf', NULL, NULL, '{"name": "admin", "scopes": ["admin"], "tenant": null, "expires_at_seconds": null}'),
	(61, '2021-07-12 22:32:26.636072+00', 'configuration', '', '127.0.0.1', 'req_we0jqagervkv6f02vgt184t2ae', 'api_key.created', 'key_01faedk8rpe9yvpcqv56a0nkek', 'acme', NULL, '{"name": "ingest", "scopes": ["ingest"], "tenant": "acme", "expires_at_seconds": null}'),
	(62, '2021-07-12 22:32:26.676973+00', 'configuration', '', '127.0.0.1', 'req_tt31k50n7hq9aw3dcfysp14ckf', 'api_key.created', 'key_01faedk8sse5ctgxa1r619y4ck', NULL, NULL, '{"name": "read", "scopes": ["read"], "tenant": null, "expires_at_seconds": 7258118400}'),
	(63, '2021-07-12 22:32:26.725666+00', 'configuration', '', '127.0.0.1', 'req_b6fbbh54pvbm0pjda6y2db54ef', 'endpoint.created', 'ep_01faedk8vefcwas5n6qsz4z3rm', 'acme', NULL, '{"uid": "succeeded", "url": "https://127.0.0.1:46033/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.succeeded"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(64, '2021-07-12 22:32:26.872713+00', 'configuration', '', '127.0.0.1', 'req_ce6c06rz7dvx5sr9ywhe19faab', 'endpoint.created', 'ep_01faedk901em4t0kpr6p6yf605', 'acme', NULL, '{"uid": "paused", "url": "https://127.0.0.1:46033/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.paused"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(65, '2021-07-12 22:32:26.941937+00', 'configuration', '', '127.0.0.1', 'req_7ckkhhy9xn942t7besdm4zd7j1', 'endpoint.created', 'ep_01faedk91yefcv3z6hyr9q2qzp', 'acme', NULL, '{"uid": "suspended", "url": "https://127.0.0.1:46033/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.suspended"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(66, '2021-07-12 22:32:27.024258+00', 'configuration', '', '127.0.0.1', 'req_n08yr68cnnnndm64s94treyhse', 'endpoint.created', 'ep_01faedk94we6msm2aqq7dgy2bz', 'acme', NULL, '{"uid": "failed", "url": "https://127.0.0.1:46033/…", "auth": {"type": "bearer", "token": "********"}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.failed"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(68, '2021-07-12 22:32:27.220725+00', 'configuration', '', '127.0.0.1', 'req_xf2esjwds0he3n9w63f9vxkte2', 'endpoint.created', 'ep_01faedk9b2fjrbmpdcg9ngbttb', 'acme', NULL, '{"uid": "queued", "url": "https://127.0.0.1:46033/…", "auth": {"type": "basic", "password": "********", "username": "user"}, "rate": 250.5, "batch": "", "http2": true, "retry": "1s 5s attempts=9 jitter=10% max_age=48h", "state": "healthy", "types": ["order.queued"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {"X-Region": "eu", "X-Api-Key": "********"}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1 v1a header=X-Signature prefix=sha256=", "timeout_ms": 19000, "description": "Every field is set", "order_group": "", "commit_order": false, "ordering_key": "event", "health_policy": "shop", "max_in_flight": 7, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "429,500-599,!501", "stream_sequence": false, "client_certificate": "-----BEGIN CERTIFICATE-----\nMIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ\nBgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw\nMFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX\nK6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw\nBTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ\n2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg\njY1VAQ==\n-----END CERTIFICATE-----\n", "connect_timeout_ms": 18500}'),
	(69, '2021-07-12 22:32:27.349331+00', 'configuration', '', '127.0.0.1', 'req_2f1jw2vy9b5pdjgj18crp5sat1', 'endpoint.secret_rotated', 'ep_01faedk9b2fjrbmpdcg9ngbttb', 'acme', NULL, '{"grace_seconds": 86400}'),
	(70, '2021-07-12 22:32:27.475004+00', 'configuration', '', '127.0.0.1', 'req_q9tr0h5d6cvg33qbwccbkbrej1', 'endpoint.paused', 'ep_01faedk901em4t0kpr6p6yf605', 'acme', '{"paused": false, "paused_reason": ""}', '{"paused": true, "paused_reason": "Maintenance"}'),
	(67, '2021-07-12 22:32:27.140242+00', 'configuration', '', '127.0.0.1', 'req_yx4et3rej4s5dbpmf767zb4e30', 'endpoint.created', 'ep_01faedk98bf85v88w8hhbg1s4e', 'acme', NULL, '{"uid": "retrying", "url": "https://127.0.0.1:46033/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h 2h", "state": "healthy", "types": ["order.retrying"], "filter": "", "format": "raw", "method": "POST", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "template": "", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(71, '2021-07-12 22:32:35.397208+00', 'configuration', '', '127.0.0.1', 'req_8qb1efj1werx05kympys3b54z9', 'endpoint.secret_shown', 'ep_01faedk8vefcwas5n6qsz4z3rm', 'acme', NULL, NULL),
	(72, '2021-07-12 22:32:35.601469+00', 'configuration', '', '127.0.0.1', 'req_sezwspe43ck90mygjpgnq4yksd', 'endpoint.secret_shown', 'ep_01faedk901em4t0kpr6p6yf605', 'acme', NULL, NULL),
	(73, '2021-07-12 22:32:35.716591+00', 'configuration', '', '127.0.0.1', 'req_ckx44wbjmhxc3rdyzar7w47vv1', 'endpoint.secret_shown', 'ep_01faedk91yefcv3z6hyr9q2qzp', 'acme', NULL, NULL),
	(74, '2021-07-12 22:32:35.83954+00', 'configuration', '', '127.0.0.1', 'req_5y6mp00ks6nv1d95spzksjt5y0', 'endpoint.secret_shown', 'ep_01faedk94we6msm2aqq7dgy2bz', 'acme', NULL, NULL),
	(75, '2021-07-12 22:32:35.893061+00', 'configuration', '', '127.0.0.1', 'req_1qvkd03j8b3ab163p2jkfakar8', 'endpoint.secret_shown', 'ep_01faedk98bf85v88w8hhbg1s4e', 'acme', NULL, NULL),
	(76, '2021-07-12 22:32:35.960448+00', 'configuration', '', '127.0.0.1', 'req_pvw2m3764801crwhddpay0x6c4', 'endpoint.secret_shown', 'ep_01faedk9b2fjrbmpdcg9ngbttb', 'acme', NULL, NULL);

INSERT INTO postrider.backlog_age VALUES
	('2021-07-12 22:31:50+00', 0),
	('2021-07-12 22:32:00+00', 0),
	('2021-07-12 22:32:10+00', 0),
	('2021-07-12 22:32:20+00', 923);

INSERT INTO postrider.backlog_sample VALUES
	(true, '2021-07-12 22:32:22.350446+00', 923, '{}', '{}');

INSERT INTO postrider.config_source VALUES
	('compatibility:/tmp/tmp4g6x0alz', '{}', '2021-07-12 22:31:52.430004+00');

INSERT INTO postrider.daily_bytes VALUES
	('acme', '2021-07-12', 305);

INSERT INTO postrider.delivery VALUES
	(9935229029, 2, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-3159-743a-8682-469ad831fb22', 26, 2, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229030, 3, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-3179-7e98-a897-ffdd0e82d42a', 26, 3, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229031, 4, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-318a-7b64-8e50-d86cfbaf7289', 26, 4, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229032, 5, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-319d-779d-899a-bb0863bbace0', 26, 5, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229033, 6, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-31ab-7206-8cf7-6a40d12cd7fc', 26, 6, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229034, 7, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-31cc-7300-b704-579db2185e8b', 26, 7, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229035, 9, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-31e6-71fb-87f4-85f4b44298e0', 26, 9, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229038, 10, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-3250-73e1-a938-9bbe46c5fff7', 8, 10, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229039, 11, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-3304-78cc-a018-91d36e97ed18', 47, 11, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229040, 8, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-332c-7001-875a-ace11b263c27', 26, 8, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229041, 12, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-3385-7001-84ca-d67d23560669', 7, 12, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229036, 13, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-321b-782c-b5ea-a1384e920c34', 26, 13, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2021-07-12 22:31:58.830682+00'),
	(9935229042, 15, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-847a-7001-8d5c-55d30ce2b7f3', 8, 15, 1, NULL, 'retrying', false, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229043, 15, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-847a-7002-880d-f1b64266bec8', 8, 15, 0, NULL, 'retrying', false, '2021-07-12 22:32:20.270337+00', NULL, 2, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229044, 15, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-847a-7003-82a9-5e17699c5f54', 8, 15, 0, NULL, 'retrying', false, '2021-07-12 22:32:20.270337+00', NULL, 3, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229045, 16, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-84ef-7001-8039-634f0f668aa1', 8, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229046, 16, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-84ef-7002-8e9e-b206fd0fce30', 8, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229047, 16, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a9cd9-84ef-7003-881b-43b36762910d', 8, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229293, 30, 0, '2200-01-01 00:00:00+00', '2021-07-12 23:32:28.88312+00', '017a9cd9-aba0-7be8-b48d-af558ccb6391', 49, 30, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229295, 28, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-ad04-7123-b553-d716f2fc5efb', 49, 28, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229296, 27, 0, '2200-01-01 00:00:00+00', 'infinity', '017a9cd9-ad5b-71aa-a44f-9c3bf1dc82e0', 49, 27, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229297, 31, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a9cd9-b453-794f-9f84-1f8319f1fe8f', 49, 31, 0, NULL, 'queued', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(9935229298, 31, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a9cd9-b5d2-72a3-9918-d87a76dc98a3', 256, 31, 0, NULL, 'queued', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO postrider.endpoint OVERRIDING SYSTEM VALUE VALUES
	(1, '017a9cd9-26bd-7244-9803-9aa0d04b7ebf', 'imported', NULL, 2, 1, 'http://127.0.0.1/', '', 'none', 'endpoint', '5s 5m 30m 2h 5h 10h 10h jitter=20%', '96:00:00', '[]', 32, 30000, NULL, '2021-07-12 22:31:54.673925+00', '2021-07-12 22:31:54.673925+00', NULL, NULL, '300-599', 'default', 'v1 svix', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', 'svix', false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, 'profile ordering gap_timeout_seconds format retry retry_statuses health_policy signature timeout_seconds connect_timeout_seconds', false, NULL, NULL, true),
	(3, '017a9cd9-28b3-7f91-aedd-85332b23f858', 'org:eu.17', 'hook:signed', 8, 3, 'http://127.0.0.1:33775/signed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:55.307465+00', '2021-07-12 22:31:55.307465+00', NULL, NULL, NULL, 'default', 'github header=X-Sig sha1 signed=${method}\n${body}', '{"password":"********","type":"basic","username":"ann"}', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, true, NULL, NULL, true),
	(5, '017a9cd9-2a58-7c7d-a3ac-1b2f4df951f1', 'org:eu.17', 'hook:unlimited', 14, 5, 'http://127.0.0.1:33775/unlimited', '', 'strict', 'endpoint', '1s 2s 5s attempts=unlimited max_age=365d', '8760:00:00', '[]', 32, 5000, NULL, '2021-07-12 22:31:55.733482+00', '2021-07-12 22:31:55.733482+00', NULL, NULL, '300-599', 'default', 'v1', '', '', '{}', NULL, 0, NULL, NULL, false, false, 'envelope-typed', 'outbox-relay', false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, 'profile ordering gap_timeout_seconds format retry retry_statuses health_policy timeout_seconds connect_timeout_seconds', false, NULL, NULL, true),
	(6, '017a9cd9-2b27-77b1-a76c-9331b94fa6aa', 'org:eu.17', 'hook:filtered', 17, 6, 'http://127.0.0.1:33775/filtered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:55.940764+00', '2021-07-12 22:31:55.940764+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, '{"kind":["event"],"payload":{"ip":[{"cidr":"10.0.0.0/8"}]}}', '(exists ($"kind"[*]?(@ == "event")) && exists ($[*]."ip"[*]?(@ like_regex "^0{0,2}(?:1[0-0])\\.0{0,2}(?:[0-9]|1[0-9]|2[0-9]|3[0-9]|4[0-9]|5[0-9]|6[0-9]|7[0-9]|8[0-9]|9[0-9]|1[0-9][0-9]|20[0-9]|21[0-9]|22[0-9]|23[0-9]|24[0-9]|25[0-5])\\.0{0,2}(?:[0-9]|1[0-9]|2[0-9]|3[0-9]|4[0-9]|5[0-9]|6[0-9]|7[0-9]|8[0-9]|9[0-9]|1[0-9][0-9]|20[0-9]|21[0-9]|22[0-9]|23[0-9]|24[0-9]|25[0-5])\\.0{0,2}(?:[0-9]|1[0-9]|2[0-9]|3[0-9]|4[0-9]|5[0-9]|6[0-9]|7[0-9]|8[0-9]|9[0-9]|1[0-9][0-9]|20[0-9]|21[0-9]|22[0-9]|23[0-9]|24[0-9]|25[0-5])$" flag "s")))', '{"\"revision 2\"": 0, "$kind[*][*][*]": 1, "$[*].\"ip\"[*][*][*]": 8}', NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(7, '017a9cd9-2bf2-7d94-8121-9119996849a7', 'org:eu.17', 'hook:numbered', 20, 7, 'http://127.0.0.1:33775/numbered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:56.144648+00', '2021-07-12 22:31:56.144648+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, true, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(8, '017a9cd9-2cae-7b70-b93c-911f1931a7d2', 'org:eu.17', 'hook:chosen', 23, 8, 'http://127.0.0.1:33775/chosen', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:56.330342+00', '2021-07-12 22:31:56.330342+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(10, '017a9cd9-2e35-7840-9146-0013b45ef1a0', 'org:eu.17', 'hook:extensions', 29, 10, 'http://127.0.0.1:33775/extensions', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:56.706392+00', '2021-07-12 22:31:56.706392+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'cloudevents', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(11, '017a9cd9-2f14-78fd-a693-236e7494c1e3', 'org:eu.17', 'hook:compressed', 32, 11, 'http://127.0.0.1:33775/compressed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:56.937122+00', '2021-07-12 22:31:56.937122+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(12, '017a9cd9-2fb7-7eea-af7f-0670f3e70713', 'org:eu.17', 'hook:outbox', 35, 12, 'http://127.0.0.1:33775/outbox', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:57.090933+00', '2021-07-12 22:31:57.090933+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(14, '017a9cd9-30d0-70d7-88a8-2a58e8750f45', 'org:eu.17', 'hook:rejecting', 39, 14, 'http://127.0.0.1:33775/rejecting', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:57.389598+00', '2021-07-12 22:31:57.389598+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(13, '017a9cd9-308d-7841-9262-46babe146126', 'org:eu.17', 'hook:throttled', 40, 13, 'http://127.0.0.1:33775/throttled', '', 'fifo', 'endpoint', '1h on=429 1s', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:57.319382+00', '2021-07-12 22:31:57.319382+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(4, '017a9cd9-2992-7992-886f-133a35d58c55', 'org:eu.17', 'hook:declared', 43, 4, 'http://127.0.0.1:33775/declared', '', 'fifo', 'endpoint', 'default', '96:00:00', '[{"name": "X-Acme-Version", "value": "2"}]', 3, NULL, NULL, '2021-07-12 22:31:55.536941+00', '2021-07-12 22:31:58.11452+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, 'app', -41, false, false, 'raw', 'acme-v1', false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, 'profile max_in_flight headers/X-Acme-Version', false, NULL, NULL, true),
	(2, '017a9cd9-275d-7101-8f8d-e94de59960d4', 'org:eu.17', 'hook:templated', 47, 4, 'http://127.0.0.1:33775/templated', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:54.968469+00', '2021-07-12 22:31:58.240986+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, 'app', -41, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'PUT', '{"headers":{"X-Topic":"${type}","Authorization":"********"},"body":{"text":"Number ${payload.n}","n":"${payload.n}"}}', NULL, false, NULL, NULL, true),
	(9, '017a9cd9-2d67-7eba-a2dd-d2d3b126f0d6', 'org:eu.17', 'hook:draining', 48, 9, 'http://127.0.0.1:33775/draining', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:31:56.5102+00', '2021-07-12 22:31:58.434525+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, '2021-07-12 22:31:58.434525+00', '993', true),
	(15, '017a9cd9-8175-7a21-87f3-51b11d8de52a', 'features', NULL, 52, 15, 'https://127.0.0.1:35567/blocked', '', 'strict', 'endpoint', '1h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:18.017703+00', '2021-07-12 22:32:18.017703+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 0, 'app', -50, false, true, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(16, '017a9cd9-823c-7e73-b21f-9575a7cfef0a', 'features', NULL, 54, 16, 'https://127.0.0.1:35567/batched', '', 'fifo', 'endpoint', '1h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:18.21937+00', '2021-07-12 22:32:18.21937+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":10,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(17, '017a9cd9-82b5-735e-9292-33d3648cdd41', 'features', NULL, 56, 17, 'https://127.0.0.1:35567/scheduled', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:18.348153+00', '2021-07-12 22:32:18.348153+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'envelope', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(18, '017a9cd9-82de-7097-807c-bfd348bc6517', 'features', NULL, 58, 18, 'https://127.0.0.1:35567/filtered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:18.393855+00', '2021-07-12 22:32:18.393855+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, '{"payload":{"n":[{"numeric":[">",1]}]}}', 'exists ($[*]."n"[*]?(@ > 1))', '{"\"revision 2\"": 0, "$[*].\"n\"[*][*][*]": 1}', NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(19, '017a9cd9-8324-76c8-b003-88f753c968ff', 'features', NULL, 60, 19, 'https://127.0.0.1:35567/push', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:18.45016+00', '2021-07-12 22:32:18.45016+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(20, '017a9cd9-8b39-78d7-81de-fa2bddb240f2', 'features', NULL, 62, 20, 'https://127.0.0.1:35567/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:20.530744+00', '2021-07-12 22:32:20.530744+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(21, '017a9cd9-8ba8-7d10-99dc-118f37a10a35', 'features', NULL, 64, 21, 'https://127.0.0.1:35567/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:20.634815+00', '2021-07-12 22:32:20.634815+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(22, '017a9cd9-8c0e-7a23-ad80-6b12325a7fbc', 'features', NULL, 66, 22, 'https://127.0.0.1:35567/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:20.744277+00', '2021-07-12 22:32:20.744277+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(23, '017a9cd9-8c8d-7752-9769-56c60a6ae89d', 'features', NULL, 68, 23, 'https://127.0.0.1:35567/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:20.862322+00', '2021-07-12 22:32:20.862322+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(24, '017a9cd9-8d0c-71a3-bd7c-fce46f31232f', 'features', NULL, 70, 24, 'https://127.0.0.1:35567/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:20.984361+00', '2021-07-12 22:32:20.984361+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(25, '017a9cd9-8d86-74fe-8677-cf6381426752', 'features', NULL, 72, 25, 'https://127.0.0.1:35567/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:21.1083+00', '2021-07-12 22:32:21.1083+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(26, '017a9cd9-a36e-7b38-ac96-a6be7e4f8f14', 'acme', 'succeeded', 74, 26, 'https://127.0.0.1:46033/succeeded', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:26.725666+00', '2021-07-12 22:32:26.725666+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(29, '017a9cd9-a49c-71a9-9a09-57b9db0f097f', 'acme', 'failed', 80, 29, 'https://127.0.0.1:46033/failed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:27.024258+00', '2021-07-12 22:32:27.024258+00', NULL, NULL, NULL, 'default', 'v1', '{"token":"********","type":"bearer"}', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(30, '017a9cd9-a50b-7a0b-b423-888c5700e48e', 'acme', 'retrying', 82, 30, 'https://127.0.0.1:46033/retrying', '', 'fifo', 'endpoint', '1h 2h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:27.140242+00', '2021-07-12 22:32:27.140242+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(31, '017a9cd9-a562-7cb0-ba59-ac826b05eb4b', 'acme', 'queued', 85, 31, 'https://127.0.0.1:46033/queued', 'Every field is set', 'fifo', 'event', '1s 5s attempts=9 jitter=10% max_age=48h', '48:00:00', '[{"name": "X-Region", "value": "eu"}, {"name": "X-Api-Key", "value": "********"}]', 7, 19000, 18500, '2021-07-12 22:32:27.220725+00', '2021-07-12 22:32:27.220725+00', NULL, 250.5, '429,500-599,!501', 'shop', 'v1 v1a header=X-Signature prefix=sha256=', '{"password":"********","type":"basic","username":"user"}', '-----BEGIN CERTIFICATE-----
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
	(27, '017a9cd9-a401-7509-a04e-d8358de79805', 'acme', 'paused', 86, 27, 'https://127.0.0.1:46033/paused', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:26.872713+00', '2021-07-12 22:32:26.872713+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true),
	(28, '017a9cd9-a43e-73d9-b1fc-d1f613715ff6', 'acme', 'suspended', 89, 28, 'https://127.0.0.1:46033/suspended', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-12 22:32:26.941937+00', '2021-07-12 22:32:26.941937+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true, 'POST', NULL, NULL, false, NULL, NULL, true);

INSERT INTO postrider.endpoint_health VALUES
	(1, 1, 'healthy', '2021-07-12 22:31:54.673925+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:54.673925+00', '', false, 1000000, false, false, 1, DEFAULT, false, NULL),
	(3, 3, 'healthy', '2021-07-12 22:31:55.393053+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:55.393053+00', '', false, 1000000, false, false, 3, DEFAULT, false, NULL),
	(4, 4, 'healthy', '2021-07-12 22:31:55.61453+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:55.61453+00', '', false, 1000000, false, false, 4, DEFAULT, false, NULL),
	(5, 5, 'healthy', '2021-07-12 22:31:55.813912+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:55.813912+00', '', false, 1000000, false, false, 5, DEFAULT, false, NULL),
	(6, 6, 'healthy', '2021-07-12 22:31:56.02267+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:56.02267+00', '', false, 1000000, false, false, 6, DEFAULT, false, NULL),
	(7, 7, 'healthy', '2021-07-12 22:31:56.200216+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:56.200216+00', '', false, 1000000, false, false, 7, DEFAULT, false, NULL),
	(8, 8, 'healthy', '2021-07-12 22:31:56.407366+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:56.407366+00', '', false, 1000000, false, false, 8, DEFAULT, false, NULL),
	(9, 9, 'healthy', '2021-07-12 22:31:56.578007+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:56.578007+00', '', false, 1000000, false, false, 9, DEFAULT, false, NULL),
	(10, 10, 'healthy', '2021-07-12 22:31:56.810354+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:56.810354+00', '', false, 1000000, false, false, 10, DEFAULT, false, NULL),
	(11, 11, 'healthy', '2021-07-12 22:31:56.986522+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:56.986522+00', '', false, 1000000, false, false, 11, DEFAULT, false, NULL),
	(12, 12, 'healthy', '2021-07-12 22:31:57.204677+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:31:57.204677+00', '', false, 1000000, false, false, 12, DEFAULT, false, NULL),
	(13, 13, 'healthy', '2021-07-12 22:31:57.784774+00', '', 'engine', '', 0, NULL, NULL, NULL, '2021-07-12 23:31:57.784774+00', false, NULL, '', false, 1000000, false, false, 13, DEFAULT, false, NULL),
	(2, 4, 'healthy', '2021-07-12 22:31:55.048423+00', '', 'engine', '', 0, NULL, NULL, NULL, '2021-07-12 22:32:17.048423+00', true, '2021-07-12 22:31:55.048423+00', '', false, 1000000, false, false, 14, DEFAULT, false, '2021-07-12 22:32:17.048423+00'),
	(27, 27, 'healthy', '2021-07-12 22:32:27.475004+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-12 22:32:27.475004+00', 'Maintenance', false, 1000000, false, false, 15, DEFAULT, false, NULL),
	(28, 28, 'suspended', '2021-07-12 22:32:29.029463+00', 'gone', 'engine', '', 0, '2021-07-12 23:36:59.79432+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', NULL, false, NULL, '', false, 1000000, false, false, 16, DEFAULT, false, NULL);

INSERT INTO postrider.endpoint_secret OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '\x01a4283df0eda342f2f8a43f16486738e24d75417843fe74a96e06f689089441ef853c6a3f3874752e7b3b35eea02d09bf5d1a3941ad318091', '2021-07-12 22:31:54.673925+00', NULL, 'v1'),
	(2, 2, '\x01a4283df09a74e0795c2c10aa26e16f8a980659cd4782336acc764155b2e89cfb3746c1bc03ec5ac28f6eebad7b2fbde83ca090441c34acb72f5b3c55e36cc8d4e0295fc8435a1b4bde7f457dbf', '2021-07-12 22:31:54.968469+00', NULL, 'template'),
	(3, 2, '\x01a4283df026daf782240e11ef9bc585f9dc181104a650ed8b269774565adcc7a9f5e3fa23bc92c37052f75608bbb6556f610c431530fcc4284cb03eb1c350636c', '2021-07-12 22:31:54.968469+00', NULL, 'v1'),
	(4, 3, '\x01a4283df0862e4f1942ea1473da205ddfd74330053a2876ab7bef598c582b8decb2c0dd1d579cae561f20aac077e8d2762005558a1035532a4665e9e4907a8204d8f6eac86890b66bff287f465670a88dacbfd3', '2021-07-12 22:31:55.307465+00', NULL, 'auth'),
	(5, 3, '\x01a4283df00f1675aa5eeeffedd61adbc1ad077d81c48bf4e129f666c6ef4b1a94c566acba00', '2021-07-12 22:31:55.307465+00', NULL, 'text'),
	(6, 4, '\x01a4283df0a11e3d142090a4d68ff437e406f592ed619f710052187dae7bb19d6941057d13f672cf1aaa2a7baa7190df2f34d034105e629d17473362ac8e456672', '2021-07-12 22:31:55.536941+00', NULL, 'v1'),
	(7, 5, '\x01a4283df0e1df31017f795621ed5ab268afb836ae54b24492be0068e2b0a988bc8c1c684adbbff1b3ed94a76371f78b2a51b4782c43fa6e9f4b0d76c634da8d5b', '2021-07-12 22:31:55.733482+00', NULL, 'v1'),
	(8, 6, '\x01a4283df0a17473a238349f0bdc152555ae785649b52af4c130b903f36489ee5c00593211374c926a93b522f66ac469fefaba451d62f253418d39b029e8fb16cb', '2021-07-12 22:31:55.940764+00', NULL, 'v1'),
	(9, 7, '\x01a4283df0fbda9e52c0796acf7b5c804c382838ddacf92525ebbf8abe89b881a7db87043e20b64203c6f9a31b0444001d3e2ef7520c1c222cc03fc2ed873504a6', '2021-07-12 22:31:56.144648+00', NULL, 'v1'),
	(10, 8, '\x01a4283df06e05d81730b5df3b64f4a74cf182f1bd81e5bc2e6fa8fc1427f1f9e6651527daecbb5c9461f07300f96afaca059b9720ddcd0730ce6b591f8900137a', '2021-07-12 22:31:56.330342+00', NULL, 'v1'),
	(11, 9, '\x01a4283df084db8761f11fd0d0220dfb53a02d1506f439ec0d73b56122a341136c5fa9eca10d1eeee8390673eca54ee180b548b86829d543c41f3087d2325384be', '2021-07-12 22:31:56.5102+00', NULL, 'v1'),
	(12, 10, '\x01a4283df01c51172833fa110bcd65b2e56957b6c576f2ef983d67d9d04f4ab086661d23045051a51c380ff375b854c9ab35222480fd80f4ab35d5082bce055409', '2021-07-12 22:31:56.706392+00', NULL, 'v1'),
	(13, 11, '\x01a4283df08870027061cea9e2e5ffcd8f0222f72885d546933fc3daf1b74874a9c49d25f453d5034d1a5fb40d626f58a4de4f6ebdabec098c81584d3cb55265d6', '2021-07-12 22:31:56.937122+00', NULL, 'v1'),
	(14, 12, '\x01a4283df04be2e1b27a83e454d7a4792c6c990dd0c319844d225a85bf09545923dbbc70a21f2c76835b769dade8272209717e9e6464c5ced057d68424c779ba55', '2021-07-12 22:31:57.090933+00', NULL, 'v1'),
	(15, 13, '\x01a4283df070b0653fc1fd571b93dfe15b9c994bc03bb619ddecf0e181a15c2836fb593a9fa2bc111dac54f5e2a828db8aff956b70f80d75586ef209a3e99ac2cc', '2021-07-12 22:31:57.319382+00', NULL, 'v1'),
	(16, 14, '\x01a4283df0fc9813c487c31585c53b34475b1ed1b9813c1ac12a9be61ea0bb6479c377517b76bcdca36c3c214059c2f0a92fcf02dadb7a60f9cf7bed8c1b7ba273', '2021-07-12 22:31:57.389598+00', NULL, 'v1'),
	(17, 15, '\x01a4283df0108ffb97f96caaf27f55452d27a6e53d8c9afdbb82450110a1aa2cf1dcd080cf189c2c338a42ef6918dfb9fafd75a8861758388f2723eb668ae1b277', '2021-07-12 22:32:18.017703+00', NULL, 'v1'),
	(18, 16, '\x01a4283df0de03a2ffdef5551741e6ca2a9b3d8bdcd50a89cca0d808ba1ab8b4213cd4e2994b987eaf457001d68123b3a330bcccbdc13bab1e4b4ce451116d9aa7', '2021-07-12 22:32:18.21937+00', NULL, 'v1'),
	(19, 17, '\x01a4283df075f5eb0dbf094326a8548ad56fabe8a38a71780b6e8ddf0f940f66ec2b82f8158672ee797eb2ae9a6dccd838d65f39837a4cff889afa3ead5d7eeaf0', '2021-07-12 22:32:18.348153+00', NULL, 'v1'),
	(20, 18, '\x01a4283df0687f5f6e9f84bb515a94054c054266cde7e0952dcde5dfed483437dc7a1866977d2370219b73723e920466474481c7f584b5ef9cbcab9f55b284b447', '2021-07-12 22:32:18.393855+00', NULL, 'v1'),
	(21, 19, '\x01a4283df049c03cc8a1a48818d820ae685e9ff9ac5b3d5a289577d154c14ec0a613df577ecca73759477eb17a58128f41f6b5245b528a1f63ff791963d3a74f20', '2021-07-12 22:32:18.45016+00', NULL, 'v1'),
	(22, 20, '\x01a4283df0111c382da469d9055b591ec44faf6208caa5c69cfed7755190e9cff20215c0cac10931086257f4a53b3140d3e0b72085acf7d0db92979ce25045e249', '2021-07-12 22:32:20.530744+00', NULL, 'v1'),
	(23, 21, '\x01a4283df0023f280ac5d1efbf7a35baffd9ef55772aa79d4707bf59616b9e95b46eb94c12bc3bd9831def2cacf7239331cb6ab08a5d00e450708043bd808d7afb', '2021-07-12 22:32:20.634815+00', NULL, 'v1'),
	(24, 22, '\x01a4283df078fa1c77bf2115c8ce64a57d854aa275020d787a91fdd34093f12e80acec5eff25a004687deb180693cb33613e4d57807e8dccb49e47966c4e69a066', '2021-07-12 22:32:20.744277+00', NULL, 'v1'),
	(25, 23, '\x01a4283df013e8da5986ef8702eabfd3fe70de00bd5a01771d4cccefadefddbb9a067e914d3bff7f00ac9bb4831c856b0fd5f95190050b411ecf906018f18632e0', '2021-07-12 22:32:20.862322+00', NULL, 'v1'),
	(26, 24, '\x01a4283df0019840fd596aa6e41878a26025b105ec1664ca33d717b12f818f5da34df9294b8be1c9ceeea73e1c8241baeb2250279140a838625800525dc35b0118', '2021-07-12 22:32:20.984361+00', NULL, 'v1'),
	(27, 25, '\x01a4283df0ffaeca52018d38bb0ce949f733c965051df05d924c111b4fe948b79b9aca05ffa795c829208f577a9b11372bb9eadaffdd5ad20aa1185bf245e25cf4', '2021-07-12 22:32:21.1083+00', NULL, 'v1'),
	(28, 26, '\x01a4283df0d403917cf659c72460f847fabdbcc665760f99368f299bf892fe4dc50ab155d5671f88554be30a9d5b37c706ade6a7a47425604dbcce0d3a5eae24e9', '2021-07-12 22:32:26.725666+00', NULL, 'v1'),
	(29, 27, '\x01a4283df05d5a665984ff26814ef789fd743244643a28974b9058083f4318dfce026cac11eb9e44eeadc3555486c219d3a0fee449ce0d04cdf70739214e378678', '2021-07-12 22:32:26.872713+00', NULL, 'v1'),
	(30, 28, '\x01a4283df03f8696eed91534df542c634f5b84802e243f429dcadf81fa7f7d8bb380d2f729ea89974166cc2bb7132a28171c7a8fcc6cefd12126136a63623d037d', '2021-07-12 22:32:26.941937+00', NULL, 'v1'),
	(31, 29, '\x01a4283df0caf14a9f8a0404a11120e6ba9fa7c996562b46f5bdeea81e343d2fe6f2e1afced6f40f476f3dee94e85cfd3b7596f6a40d3c28f3214e633e4495c58caf6f0bf257f8', '2021-07-12 22:32:27.024258+00', NULL, 'auth'),
	(32, 29, '\x01a4283df03f28cc59ab2a88ab6f97538373e5b11676eac1cf21384ba03c1ac8c193a504262d281feee341d783ccbfd25f26eda5a9beea2096ef9338f518611581', '2021-07-12 22:32:27.024258+00', NULL, 'v1'),
	(33, 30, '\x01a4283df076bbb59152bb1f6a4e61f7d447ad2da1dd96baac433d1b67a5330b248920f4d2785d15f9a117e2f1e1cc1e37920584fd505838c182e104db61882a02', '2021-07-12 22:32:27.140242+00', NULL, 'v1'),
	(34, 31, '\x01a4283df0a699990e86d155d304cf3194f84354059160603ad712649da9c354570a40797d42f9d584c9e85ff58ab93a2cc43446afafe2c3e5f7a722afcce0711573077a1442c3e06341be951598d1f7d826a580c9', '2021-07-12 22:32:27.220725+00', NULL, 'auth'),
	(35, 31, '\x01a4283df04bb035f288a9692d7d8ca1c24227fb60513c5c214c17c22ca4bf4a0f7f1a6248616cee78e6d866411d652c548a9a118fe4c701c50d6ad61e5b519f68fd86c7e2a93ef888473ff61a0d6e74c94b30a21de7014d120ac0d674c68a8a5307b9de7ef71dfa7d01c3baa172ba4b46e0dcf05444be936b8958bb4846ecce6566b533ce9cc164c299acc520333d603788745d5da70f03', '2021-07-12 22:32:27.220725+00', NULL, 'certificate'),
	(36, 31, '\x01a4283df06fef209af1f580bae0a6a13993ceba6b8ebc44003a435c54c3d624493704263ac1989b95ff11c15f55fd750f1f17848ef9b84963ddb90d4d675c89d7', '2021-07-12 22:32:27.220725+00', NULL, 'v1a'),
	(37, 31, '\x01a4283df0b7f842eefcb37217140e1a3e556a6ac571aca15334bb4bc6304c2be05cdcf66fb4c46cdbd92d4108981a2be17ad82c21912b5d99142048', '2021-07-12 22:32:27.220725+00', NULL, 'headers'),
	(39, 31, '\x01a4283df0d7d7a3f0927d22551774174398777748f1756562ebaec13ae6e619e4e314bfdb5e1cae11cb29c6d46171883a695bf793f48e7d3c1f272f696e24456f', '2021-07-12 22:32:27.349331+00', NULL, 'v1'),
	(38, 31, '\x01a4283df09ab7805c37e633f5983eaae9583479c37c148561d8f6ce241e737de40c4b64111971b9abb81bff148749cdc9e6759746636aa716', '2021-07-12 22:32:27.220725+00', '2200-01-01 00:00:00+00', 'v1');

INSERT INTO postrider.endpoint_url VALUES
	(1, 1, 'http://127.0.0.1/'),
	(2, 3, 'http://127.0.0.1:33775/templated'),
	(3, 6, 'http://127.0.0.1:33775/signed'),
	(4, 9, 'http://127.0.0.1:33775/declared'),
	(5, 12, 'http://127.0.0.1:33775/unlimited'),
	(6, 15, 'http://127.0.0.1:33775/filtered'),
	(7, 18, 'http://127.0.0.1:33775/numbered'),
	(8, 21, 'http://127.0.0.1:33775/chosen'),
	(9, 24, 'http://127.0.0.1:33775/draining'),
	(10, 27, 'http://127.0.0.1:33775/extensions'),
	(11, 30, 'http://127.0.0.1:33775/compressed'),
	(12, 33, 'http://127.0.0.1:33775/outbox'),
	(13, 36, 'http://127.0.0.1:33775/throttled'),
	(14, 38, 'http://127.0.0.1:33775/rejecting'),
	(15, 49, 'https://127.0.0.1:35567/blocked'),
	(16, 53, 'https://127.0.0.1:35567/batched'),
	(17, 55, 'https://127.0.0.1:35567/scheduled'),
	(18, 57, 'https://127.0.0.1:35567/filtered'),
	(19, 59, 'https://127.0.0.1:35567/push'),
	(20, 61, 'https://127.0.0.1:35567/packed'),
	(21, 63, 'https://127.0.0.1:35567/packed'),
	(22, 65, 'https://127.0.0.1:35567/packed'),
	(23, 67, 'https://127.0.0.1:35567/packed'),
	(24, 69, 'https://127.0.0.1:35567/packed'),
	(25, 71, 'https://127.0.0.1:35567/packed'),
	(26, 73, 'https://127.0.0.1:46033/succeeded'),
	(27, 75, 'https://127.0.0.1:46033/paused'),
	(28, 77, 'https://127.0.0.1:46033/suspended'),
	(29, 79, 'https://127.0.0.1:46033/failed'),
	(30, 81, 'https://127.0.0.1:46033/retrying'),
	(31, 83, 'https://127.0.0.1:46033/queued');

INSERT INTO postrider.event_20210712 VALUES
	('017a9cd9-258a-7208-917f-da7e12bc4099', 'quota', 'event', 'nobody', '1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b7d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-3159-743a-8682-469ad831fb22', 'org:eu.17', 'event', 'templated', 'templated-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229029, 9935229029, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-3179-7e98-a897-ffdd0e82d42a', 'org:eu.17', 'event', 'signed', 'signed-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229030, 9935229030, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-318a-7b64-8e50-d86cfbaf7289', 'org:eu.17', 'event', 'declared', 'declared-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229031, 9935229031, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-319d-779d-899a-bb0863bbace0', 'org:eu.17', 'event', 'unlimited', 'unlimited-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229032, 9935229032, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-31ab-7206-8cf7-6a40d12cd7fc', 'org:eu.17', 'event', 'filtered', 'filtered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229033, 9935229033, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-31cc-7300-b704-579db2185e8b', 'org:eu.17', 'event', 'numbered', 'numbered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229034, 9935229034, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-31e6-71fb-87f4-85f4b44298e0', 'org:eu.17', 'event', 'draining', 'draining-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229035, 9935229035, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-321b-782c-b5ea-a1384e920c34', 'org:eu.17', 'event', 'throttled', 'throttled-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229036, 9935229036, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-3240-7076-8db6-f8d957a2b495', 'org:eu.17', 'event', 'rejecting', 'rejecting-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229037, 9935229037, 1, '\x7b226e223a20312c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-3250-73e1-a938-9bbe46c5fff7', 'org:eu.17', 'event', 'extensions', 'ce:e56023e664e1cad1f3cc5cf9ff905276ca67a03238b2c8e53e8a7baceb3f4cd5', 'application/json', '[{"name": "ce-id", "value": "1"}, {"name": "ce-priority", "value": "5", "unquoted": true}, {"name": "ce-source", "value": "/shop"}, {"name": "ce-specversion", "value": "1.0"}, {"name": "ce-type", "value": "extensions"}]', NULL, NULL, '/shop', NULL, NULL, NULL, 9935229038, 9935229038, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-3304-78cc-a018-91d36e97ed18', 'org:eu.17', 'event', 'compressed', 'webhook partner:eu 1', 'application/json', '[{"name": "Content-Encoding", "value": "gzip"}]', NULL, 'req_v5cq4z8t4h63ehrjvnwy7768bc', 'partner:eu', NULL, NULL, NULL, 9935229039, 9935229039, 1, '\x1f8b0800000000000203ab562aa92c4855b2524acecf2d284a2d2e4e4d51d251ca53b232ac05002310c8ee1b000000', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-332c-7001-875a-ace11b263c27', 'org:eu.17', 'event', 'signed', 'signed-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229040, 9935229040, 1, '\x7b226e223a20322c20226970223a202231302e302e302e31227d', NULL, NULL, NULL, NULL, '{8}'),
	('017a9cd9-3385-7001-84ca-d67d23560669', 'org:eu.17', 'event', 'orders_line_item', 'outbox:shop:1', 'application/json', '[{"name": "X-Message-Name", "value": "orders/line-item"}]', 'order-1', NULL, NULL, NULL, NULL, NULL, 9935229041, 9935229041, 1, '\x7b226e223a317d', NULL, NULL, NULL, 'orders/line-item', NULL),
	('017a9cd9-34fe-72b8-9756-0136f5fed62c', 'quota', 'event', 'nobody', NULL, 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b7d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-7143-724d-a9af-f8b6804abf36', 'postrider', 'event', 'incident.opened', NULL, 'application/json', NULL, NULL, NULL, 'postrider', '1', NULL, '2021-07-12 22:32:13.816468+00', NULL, NULL, 0, '\x7b22756964223a2022686f6f6b3a72656a656374696e67222c20226361757365223a2022646561645f6c657474657273222c202273696e6365223a2022323032312d30372d31325432323a33313a35372e3738385a222c20227374617465223a20226661696c696e67222c202274656e616e74223a20226f72673a65752e3137222c20226d657373616765223a202244656c69766572696573206661696c656420616e642077696c6c206e6f742062652072657472696564206175746f6d61746963616c6c7920286c617374206661696c7572653a204854545020343030292e222c20226166666563746564223a20312c2022656e64706f696e74223a202265705f3031666165646a633667653362726861316162336d3761337435222c2022696e636964656e74223a202234333435623239382d653632312d346630392d396239622d383731393562313833393966227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-847a-7001-8d5c-55d30ce2b7f3', 'features', 'event', 'blocked', 'blocked-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229042, 9935229042, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-847a-7002-880d-f1b64266bec8', 'features', 'event', 'blocked', 'blocked-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229043, 9935229043, 1, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-847a-7003-82a9-5e17699c5f54', 'features', 'event', 'blocked', 'blocked-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229044, 9935229044, 1, '\x7b226e223a20337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-84ef-7001-8039-634f0f668aa1', 'features', 'event', 'batched', 'batched-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229045, 9935229045, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-84ef-7002-8e9e-b206fd0fce30', 'features', 'event', 'batched', 'batched-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229046, 9935229046, 1, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-84ef-7003-881b-43b36762910d', 'features', 'event', 'batched', 'batched-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229047, 9935229047, 1, '\x7b226e223a20337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-854f-7001-883f-72f2caf2655e', 'features', 'event', 'scheduled', 'scheduled-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229048, 9935229048, 1, '\x7b226e223a20317d', NULL, '2021-07-13 22:32:18.956+00', NULL, NULL, NULL),
	('017a9cd9-85a9-79a5-9ffc-2fd75833766a', 'features', 'event', 'filtered', 'filtered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-85cc-7b34-b795-264820d28bae', 'features', 'event', 'filtered', 'filtered-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229049, 9935229049, 1, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-86cc-7aa6-b37e-3826d61e3013', 'features', 'event', 'push', 'webhook github 1', 'application/json', '[{"name": "X-GitHub-Event", "value": "push"}, {"name": "X-GitHub-Delivery", "value": "1"}]', NULL, 'req_bry22rkkz5zx1dfswaztsx99nf', 'github', NULL, NULL, NULL, 9935229050, 9935229050, 1, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7001-8f51-0ff76191e739', 'features', 'event', 'packed', 'packed-0', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229051, 9935229056, 6, '\x7b226e223a20307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7002-8c08-c72b64bf60d0', 'features', 'event', 'packed', 'packed-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229057, 9935229062, 6, '\x7b226e223a20317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7003-89cc-669644b0a62f', 'features', 'event', 'packed', 'packed-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229063, 9935229068, 6, '\x7b226e223a20327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7004-87d5-b3447c51af3d', 'features', 'event', 'packed', 'packed-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229069, 9935229074, 6, '\x7b226e223a20337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7005-8171-3de03b825e2f', 'features', 'event', 'packed', 'packed-4', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229075, 9935229080, 6, '\x7b226e223a20347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7006-8fe7-b0b700e89505', 'features', 'event', 'packed', 'packed-5', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229081, 9935229086, 6, '\x7b226e223a20357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7007-8c90-f4bb0e36c719', 'features', 'event', 'packed', 'packed-6', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229087, 9935229092, 6, '\x7b226e223a20367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7008-8a5d-9677ae0dde9c', 'features', 'event', 'packed', 'packed-7', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229093, 9935229098, 6, '\x7b226e223a20377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7009-82b1-eeb374ee592d', 'features', 'event', 'packed', 'packed-8', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229099, 9935229104, 6, '\x7b226e223a20387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-700a-8ac2-19f9aa4c40c4', 'features', 'event', 'packed', 'packed-9', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229105, 9935229110, 6, '\x7b226e223a20397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-700b-803a-4c83284f30e3', 'features', 'event', 'packed', 'packed-10', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229111, 9935229116, 6, '\x7b226e223a2031307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-700c-8685-f13d76bcd0b8', 'features', 'event', 'packed', 'packed-11', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229117, 9935229122, 6, '\x7b226e223a2031317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-700d-8f7b-31118d502ac5', 'features', 'event', 'packed', 'packed-12', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229123, 9935229128, 6, '\x7b226e223a2031327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-700e-8929-e0e8a2a93eb7', 'features', 'event', 'packed', 'packed-13', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229129, 9935229134, 6, '\x7b226e223a2031337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-700f-8f66-87cec0a3d403', 'features', 'event', 'packed', 'packed-14', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229135, 9935229140, 6, '\x7b226e223a2031347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7010-89f8-3a184fdc75e3', 'features', 'event', 'packed', 'packed-15', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229141, 9935229146, 6, '\x7b226e223a2031357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7011-8358-eba6532bdc9e', 'features', 'event', 'packed', 'packed-16', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229147, 9935229152, 6, '\x7b226e223a2031367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7012-8dac-7368013d4a5d', 'features', 'event', 'packed', 'packed-17', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229153, 9935229158, 6, '\x7b226e223a2031377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7013-8471-8e8ae20c2e66', 'features', 'event', 'packed', 'packed-18', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229159, 9935229164, 6, '\x7b226e223a2031387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7014-80fb-f6a0c82fa977', 'features', 'event', 'packed', 'packed-19', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229165, 9935229170, 6, '\x7b226e223a2031397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7015-8d6c-916c6d201e67', 'features', 'event', 'packed', 'packed-20', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229171, 9935229176, 6, '\x7b226e223a2032307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7016-8a92-ac8cbe275ec5', 'features', 'event', 'packed', 'packed-21', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229177, 9935229182, 6, '\x7b226e223a2032317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7017-8567-b4e5886b9d57', 'features', 'event', 'packed', 'packed-22', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229183, 9935229188, 6, '\x7b226e223a2032327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7018-8dce-c392c7cf9fdc', 'features', 'event', 'packed', 'packed-23', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229189, 9935229194, 6, '\x7b226e223a2032337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7019-85a7-1180b263e4f8', 'features', 'event', 'packed', 'packed-24', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229195, 9935229200, 6, '\x7b226e223a2032347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-701a-8500-0df6116362d7', 'features', 'event', 'packed', 'packed-25', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229201, 9935229206, 6, '\x7b226e223a2032357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-701b-88c6-019dafe261be', 'features', 'event', 'packed', 'packed-26', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229207, 9935229212, 6, '\x7b226e223a2032367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-701c-8410-a0119da974e0', 'features', 'event', 'packed', 'packed-27', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229213, 9935229218, 6, '\x7b226e223a2032377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-701d-8ad9-25591b8bb72c', 'features', 'event', 'packed', 'packed-28', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229219, 9935229224, 6, '\x7b226e223a2032387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-701e-831c-0597202b881f', 'features', 'event', 'packed', 'packed-29', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229225, 9935229230, 6, '\x7b226e223a2032397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-701f-80ee-e1c13e281d68', 'features', 'event', 'packed', 'packed-30', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229231, 9935229236, 6, '\x7b226e223a2033307d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7020-8bec-fa93671b44e4', 'features', 'event', 'packed', 'packed-31', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229237, 9935229242, 6, '\x7b226e223a2033317d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7021-8002-de536d72a13e', 'features', 'event', 'packed', 'packed-32', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229243, 9935229248, 6, '\x7b226e223a2033327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7022-8b16-b226380ff3a1', 'features', 'event', 'packed', 'packed-33', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229249, 9935229254, 6, '\x7b226e223a2033337d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7023-8cb7-74fe565aa84d', 'features', 'event', 'packed', 'packed-34', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229255, 9935229260, 6, '\x7b226e223a2033347d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7024-899e-c6a95c27ed7d', 'features', 'event', 'packed', 'packed-35', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229261, 9935229266, 6, '\x7b226e223a2033357d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7025-8072-ba7269f637ea', 'features', 'event', 'packed', 'packed-36', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229267, 9935229272, 6, '\x7b226e223a2033367d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7026-83ed-64e0a9ab52ac', 'features', 'event', 'packed', 'packed-37', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229273, 9935229278, 6, '\x7b226e223a2033377d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7027-8d8c-8c85ce782d16', 'features', 'event', 'packed', 'packed-38', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229279, 9935229284, 6, '\x7b226e223a2033387d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-8de3-7028-87e7-eb0e3d335b00', 'features', 'event', 'packed', 'packed-39', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 9935229285, 9935229290, 6, '\x7b226e223a2033397d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-a801-7436-86cd-264979b9d8bc', 'acme', 'event', 'order.succeeded', 'event-0', 'application/json', '[{"name": "X-Event", "value": "event-0"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229291, 9935229291, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-a96c-7eae-a40e-39c4ed0a586f', 'acme', 'event', 'order.failed', 'event-1', 'application/json', '[{"name": "X-Event", "value": "event-1"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229292, 9935229292, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-aba0-7be8-b48d-af558ccb6391', 'acme', 'event', 'order.retrying', 'event-2', 'application/json', '[{"name": "X-Event", "value": "event-2"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229293, 9935229293, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-ac51-7de9-83a2-1f97b4c23fd8', 'acme', 'event', 'order.suspended', 'event-3', 'application/json', '[{"name": "X-Event", "value": "event-3"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229294, 9935229294, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-ac95-7291-825e-6178156ce20a', 'postrider', 'event', 'endpoint.suspended', NULL, 'application/json', NULL, NULL, NULL, 'postrider', '1', NULL, '2021-07-12 22:32:29.029463+00', NULL, NULL, 0, '\x7b22746f223a202273757370656e646564222c2022756964223a202273757370656e646564222c202266726f6d223a20226865616c746879222c20226361757365223a2022676f6e65222c202273696e6365223a2022323032312d30372d31325432323a33323a32392e3032393436332b30303a3030222c20226f726967696e223a2022656e67696e65222c202274656e616e74223a202261636d65222c2022656e64706f696e74223a202265705f3031666165646b39317965666376337a36687972397132717a70222c20226e6578745f747269616c5f6174223a2022323032312d30372d31325432333a33363a35392e37393433322b30303a3030222c202273757370656e6465645f73696e6365223a2022323032312d30372d31325432323a33323a32392e3032393436332b30303a3030227d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-ad04-7123-b553-d716f2fc5efb', 'acme', 'event', 'order.suspended', 'event-4', 'application/json', '[{"name": "X-Event", "value": "event-4"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229295, 9935229295, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-ad5b-71aa-a44f-9c3bf1dc82e0', 'acme', 'event', 'order.paused', 'event-5', 'application/json', '[{"name": "X-Event", "value": "event-5"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229296, 9935229296, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-b453-794f-9f84-1f8319f1fe8f', 'acme', 'event', 'order.queued', 'event-6', 'application/json', '[{"name": "X-Event", "value": "event-6"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229297, 9935229297, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL, NULL, NULL),
	('017a9cd9-b5d2-72a3-9918-d87a76dc98a3', 'acme', 'event', 'order.queued', 'event-7', 'application/octet-stream', '[{"name": "X-Event", "value": "event-7"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 9935229298, 9935229298, 1, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', NULL, NULL, NULL, NULL, NULL);

INSERT INTO postrider.event_key VALUES
	('quota', '1', '017a9cd9-258a-7208-917f-da7e12bc4099', '\x5a5130b09197a946e88950716d32f0de7e14f07885f5e46650e76864dff7421a', '2021-07-12 22:31:54.4901+00'),
	('org:eu.17', 'templated-1', '017a9cd9-3159-743a-8682-469ad831fb22', '\x8984eb6f9d8ff319d211bc5fad6c971edfa442a8c085cf7b484d1466bd52e2af', '2021-07-12 22:31:57.52936+00'),
	('org:eu.17', 'signed-1', '017a9cd9-3179-7e98-a897-ffdd0e82d42a', '\x1cd407f978fff003a83c61628b9419e8a79fb872f89eb099a087995059ce681c', '2021-07-12 22:31:57.560441+00'),
	('org:eu.17', 'declared-1', '017a9cd9-318a-7b64-8e50-d86cfbaf7289', '\x95819d9d0bac34d9f58982b31b3afc50093e76e4c0220d3c897061ad26f830b6', '2021-07-12 22:31:57.57839+00'),
	('org:eu.17', 'unlimited-1', '017a9cd9-319d-779d-899a-bb0863bbace0', '\xfee4aa30241c4d6cf2bcb213bed271ec05aa3dfe3ac574353a932bb4d60d79ff', '2021-07-12 22:31:57.597328+00'),
	('org:eu.17', 'filtered-1', '017a9cd9-31ab-7206-8cf7-6a40d12cd7fc', '\xf9a0fab3b324256cb0b066eef8fc9c6c672fa321cf702e0834296ad693c7d1e4', '2021-07-12 22:31:57.610889+00'),
	('org:eu.17', 'numbered-1', '017a9cd9-31cc-7300-b704-579db2185e8b', '\xb514b0e5df9e1e9def110a1d8fc87ebbfa781c591b13f2f2b8e968f0f63a1f13', '2021-07-12 22:31:57.644422+00'),
	('org:eu.17', 'draining-1', '017a9cd9-31e6-71fb-87f4-85f4b44298e0', '\xfd2d80bdf18c3298cd2c17b659e23a96a6183df4acd56e37cd17ddb69804b0a1', '2021-07-12 22:31:57.670094+00'),
	('org:eu.17', 'throttled-1', '017a9cd9-321b-782c-b5ea-a1384e920c34', '\xacb7a94ba7779fe1e96d955071557f47668c3fcff7afe16b2050058d942962e3', '2021-07-12 22:31:57.723249+00'),
	('org:eu.17', 'rejecting-1', '017a9cd9-3240-7076-8db6-f8d957a2b495', '\x19c0e3e0e6930614a98650648c38c43d65d6c8a488ce986c93718686090a8755', '2021-07-12 22:31:57.760264+00'),
	('org:eu.17', 'ce:e56023e664e1cad1f3cc5cf9ff905276ca67a03238b2c8e53e8a7baceb3f4cd5', '017a9cd9-3250-73e1-a938-9bbe46c5fff7', '\x0ac94357fe06a513006d86cf9d8f9052ef8f690876787a83d2d5a00a6b1ff125', '2021-07-12 22:31:57.776519+00'),
	('org:eu.17', 'webhook partner:eu 1', '017a9cd9-3304-78cc-a018-91d36e97ed18', '\x9fd09dc33545f9cc19b81ebd0b98c4fd8c66ed1e34de89f4c9a81e6b26dc0d54', '2021-07-12 22:31:57.955864+00'),
	('org:eu.17', 'signed-2', '017a9cd9-332c-7001-875a-ace11b263c27', '\x1a497c942889268ec1f9800f38fe5e5c5eb3b88fbbb0ebae3d6c3890cbd8d580', '2021-07-12 22:31:57.970875+00'),
	('org:eu.17', 'outbox:shop:1', '017a9cd9-3385-7001-84ca-d67d23560669', '\xed431b47a06b264effcc4e90141f0b40668ddcad8d245f752df48b2d389a4156', '2021-07-12 22:31:58.083617+00'),
	('features', 'blocked-1', '017a9cd9-847a-7001-8d5c-55d30ce2b7f3', '\x02089f1816b794be9a4d3e1150767cef145067b62c7232fbfcdcee18c898edde', '2021-07-12 22:32:18.796733+00'),
	('features', 'blocked-2', '017a9cd9-847a-7002-880d-f1b64266bec8', '\x35056ab63604dfa32b1d0454ee97018cf5f02164a9bf54bd984da342a5293c9d', '2021-07-12 22:32:18.796733+00'),
	('features', 'blocked-3', '017a9cd9-847a-7003-82a9-5e17699c5f54', '\xe4de182fd26f5bead584b4b250465f32e5156e15f1887cdfe6e348c9e2411fe6', '2021-07-12 22:32:18.796733+00'),
	('features', 'batched-1', '017a9cd9-84ef-7001-8039-634f0f668aa1', '\x9309b8cf78f7c86e3a1711e1b7724e2b5d64ef1974d6aeaf77224c954224d982', '2021-07-12 22:32:18.92701+00'),
	('features', 'batched-2', '017a9cd9-84ef-7002-8e9e-b206fd0fce30', '\x7f1e1e2c9001c7e798ae1a2def31bb09d39f702e4df5c32bf08645e8e85cc554', '2021-07-12 22:32:18.92701+00'),
	('features', 'batched-3', '017a9cd9-84ef-7003-881b-43b36762910d', '\x8259a25bbfcd960ad3aa51c8d1b26808aa17dc49eb1ba86bb1f62533a89f323b', '2021-07-12 22:32:18.92701+00'),
	('features', 'scheduled-1', '017a9cd9-854f-7001-883f-72f2caf2655e', '\xc6d545dfa1ae4f4aeb7cdbee132173746a382db8261a980f1b24a5daaee60efa', '2021-07-12 22:32:19.004793+00'),
	('features', 'filtered-1', '017a9cd9-85a9-79a5-9ffc-2fd75833766a', '\xeeec4774232307a8c3985d43049c0eb6229cc21dd3e737774319cb1e381fbb84', '2021-07-12 22:32:19.112236+00'),
	('features', 'filtered-2', '017a9cd9-85cc-7b34-b795-264820d28bae', '\xd826c6a471124701303fe1b71c1a9ef3fa7658c98022960e9186abfcdec9fd03', '2021-07-12 22:32:19.147497+00'),
	('features', 'webhook github 1', '017a9cd9-86cc-7aa6-b37e-3826d61e3013', '\x9fd09dc33545f9cc19b81ebd0b98c4fd8c66ed1e34de89f4c9a81e6b26dc0d54', '2021-07-12 22:32:19.403999+00'),
	('features', 'packed-0', '017a9cd9-8de3-7001-8f51-0ff76191e739', '\x2e0b466b8fd1bcf9a48b9963f4a2b844e4d7ec3b1f5453340371fc86bdeb0868', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-1', '017a9cd9-8de3-7002-8c08-c72b64bf60d0', '\xff62637c0d5dd8d77f9a3cdd0bfe2aad9c935404e8823ee2282653786e306e6d', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-10', '017a9cd9-8de3-700b-803a-4c83284f30e3', '\x721693c77d64af3618077a3ec7e84a137d011c879e9f2ed2461e361e0e49db7a', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-11', '017a9cd9-8de3-700c-8685-f13d76bcd0b8', '\x65f65bc2a1ba4d2349e766027d73f2ec19f96431af0dd98cd473aadd79f7008f', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-12', '017a9cd9-8de3-700d-8f7b-31118d502ac5', '\x02df0ce52f4cf5ae7b7e877f48d1c06992ed26f92f844eb27317d0617598cbb0', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-13', '017a9cd9-8de3-700e-8929-e0e8a2a93eb7', '\x5a2e80b700468c1a998105696e4b18b34fe0d1f1a8ab9fb9d87014d61b3ce08e', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-14', '017a9cd9-8de3-700f-8f66-87cec0a3d403', '\x66752b886ec1de0e0107b6c6cae18807137c7202083e6d8e9a64a8ad93dc7c81', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-15', '017a9cd9-8de3-7010-89f8-3a184fdc75e3', '\x9c344b05b244331bb9c3ad4edb983a785fd9e5e9e9b87ea5373322152fa03e66', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-16', '017a9cd9-8de3-7011-8358-eba6532bdc9e', '\xe173096a2b522e7abc5599313cb36837e5fe1378fb7d6181a23f5bf772c0ed24', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-17', '017a9cd9-8de3-7012-8dac-7368013d4a5d', '\x18cbaf3283f4d1d140c73818d8bb7766be039007aedefaac467691af5ee2f1a4', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-18', '017a9cd9-8de3-7013-8471-8e8ae20c2e66', '\x65bc98320626f7557a043ea160890735315e764f17efe32cda46559c181c96ae', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-19', '017a9cd9-8de3-7014-80fb-f6a0c82fa977', '\x0e5bb9af554527e66aeffefecd95fa3041473867ae378e5f3b43175851de75f2', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-2', '017a9cd9-8de3-7003-89cc-669644b0a62f', '\x5181cfe65537c8463ffd0a3170ba566467b261f263e6c2dffd61c5073794cab2', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-20', '017a9cd9-8de3-7015-8d6c-916c6d201e67', '\xf049f8774ef71847822d62e7182ecfebedbe5c2191dfedea129479866967e449', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-21', '017a9cd9-8de3-7016-8a92-ac8cbe275ec5', '\xb949e054d5bb24faba51e74935d8681b62279633f17ec015e3ef1f24b00d6a89', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-22', '017a9cd9-8de3-7017-8567-b4e5886b9d57', '\x73994bdf899195022f30218e64a00b243f704246aa9cd87fa04b723d15d2416c', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-23', '017a9cd9-8de3-7018-8dce-c392c7cf9fdc', '\xe9394a6f0742fd56cc4f3bd2214e67c96af3af46402638dc9c13bc7fc3ada7e2', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-24', '017a9cd9-8de3-7019-85a7-1180b263e4f8', '\xe0e770ede802a2f37aec092bb30bd6073706a22ac933edb15985cfad6120a2cc', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-25', '017a9cd9-8de3-701a-8500-0df6116362d7', '\x6cb226927868883c41d5a43a454943dc82585c205964893200fbb620f841eecf', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-26', '017a9cd9-8de3-701b-88c6-019dafe261be', '\x793fa0dba40db2a17c0e578b4fe95e32027678e7b54b6c13efba1f158ceabf0d', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-27', '017a9cd9-8de3-701c-8410-a0119da974e0', '\xe2c1fbeddf071034f47543b9e2c157cfa4c2db96e66d8265dd3706877f5c25cd', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-28', '017a9cd9-8de3-701d-8ad9-25591b8bb72c', '\x79b5e8d82564ee4c95e6e19dd4c63633fed0f23e3981b55b6a34f14bc3130b62', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-29', '017a9cd9-8de3-701e-831c-0597202b881f', '\xb27b4a1c1885a5fb17bf4fbec87d5a0ba50e4435ac8905240629e286705ea5b4', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-3', '017a9cd9-8de3-7004-87d5-b3447c51af3d', '\x500d37d6b54c66a3495984a5a7f3503b75b81533726ea82a6d15385b56c55b2a', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-30', '017a9cd9-8de3-701f-80ee-e1c13e281d68', '\xd28666d49c0a284af2f11a4ec9b607527e1307eeb56b966dd97042611ffc5419', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-31', '017a9cd9-8de3-7020-8bec-fa93671b44e4', '\x37a134796334c4c885d507d3866ba1760e26aedde55ae8d0660b608504087956', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-32', '017a9cd9-8de3-7021-8002-de536d72a13e', '\x87771619f7c7ae270f552086872c0882f04180468f1cd94e63432de2c4c521f9', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-33', '017a9cd9-8de3-7022-8b16-b226380ff3a1', '\xb697e725078704c29d96c1dd8bfe37dce34cc6bb34c4bd015b52b92883a10907', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-34', '017a9cd9-8de3-7023-8cb7-74fe565aa84d', '\xcb0a93dbcd4cecf36279b58d583deb76f5ef512a1a1c2fa53d3f808467564671', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-35', '017a9cd9-8de3-7024-899e-c6a95c27ed7d', '\x189b628437a3c2c9d08112e190ede2b0a020b3bce70b9d4c9cda02999ada72bd', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-36', '017a9cd9-8de3-7025-8072-ba7269f637ea', '\xc2ae4cfe683f8dbe6e6f254ff821745873ae738a176bcb53f76ce08dcb277523', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-37', '017a9cd9-8de3-7026-83ed-64e0a9ab52ac', '\xb5b1ed5bfde77a67660f93b554d2fc8264c668847247ee8dc3f6f7a3a907248d', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-38', '017a9cd9-8de3-7027-8d8c-8c85ce782d16', '\x9fa04c9664134c18e9eac649474789ff1af500d412b65316cc6c0c5a4c2753de', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-39', '017a9cd9-8de3-7028-87e7-eb0e3d335b00', '\xd613ba0ffe6a01f0eed21ba2057668c9a41c133bcaddedc1c4d102b2536736bb', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-4', '017a9cd9-8de3-7005-8171-3de03b825e2f', '\x02754f3dd46396e28c8394d90ffdeedb98258b4a4b00b2ceb101ec8876c49b8b', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-5', '017a9cd9-8de3-7006-8fe7-b0b700e89505', '\x16af6dc86d8a81bf82adfbe8078954c9fd5e366a772dfab6c46589a50c6c6d1c', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-6', '017a9cd9-8de3-7007-8c90-f4bb0e36c719', '\xad635a9cdda2ea81adfbde05df9697e8c8412c35bb53615e102798912c38d3af', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-7', '017a9cd9-8de3-7008-8a5d-9677ae0dde9c', '\xa68feca1503ee6a5a60dc00a3604c661334d83eda9cdb747d3d4b64cb6ff9158', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-8', '017a9cd9-8de3-7009-82b1-eeb374ee592d', '\xda0780c9756b9a71a2f6bfa1d7d852e350c1b65aee302cb2fee27f9296faf12a', '2021-07-12 22:32:21.219085+00'),
	('features', 'packed-9', '017a9cd9-8de3-700a-8ac2-19f9aa4c40c4', '\x380d9619cff2d1906ab3cd9573372da17c3a500ec71b193cc79a0dd70426a413', '2021-07-12 22:32:21.219085+00'),
	('acme', 'event-0', '017a9cd9-a801-7436-86cd-264979b9d8bc', '\x1c750e423b9e1bf2d288329b2bd73d89b288baf0b2a57da6986e62d100f0b6a3', '2021-07-12 22:32:27.896236+00'),
	('acme', 'event-1', '017a9cd9-a96c-7eae-a40e-39c4ed0a586f', '\x2d7d5f1baecbdf25580409b8c895613e7dd86e22bd95cdc2c4d5099fc190fd08', '2021-07-12 22:32:28.26742+00'),
	('acme', 'event-2', '017a9cd9-aba0-7be8-b48d-af558ccb6391', '\x66123f3d43a793c05075576644422f01f47613dd19493902618c26e7abcf755b', '2021-07-12 22:32:28.831682+00'),
	('acme', 'event-3', '017a9cd9-ac51-7de9-83a2-1f97b4c23fd8', '\x1411afa8a703df49000bd947abc0a64b41049d56bf6a8d2eb1b4c59ff0025628', '2021-07-12 22:32:29.008631+00'),
	('acme', 'event-4', '017a9cd9-ad04-7123-b553-d716f2fc5efb', '\xaa4aa53f77d0cf60ddfe5b8b5ea4e77e14f301b88315c607c6bfe1f3e4ddc38c', '2021-07-12 22:32:29.188326+00'),
	('acme', 'event-5', '017a9cd9-ad5b-71aa-a44f-9c3bf1dc82e0', '\x27bfcce8f3a0718f67b8df497fcf013913e0a47cf8fe8192a2d3cd48feec275b', '2021-07-12 22:32:29.274875+00'),
	('acme', 'event-6', '017a9cd9-b453-794f-9f84-1f8319f1fe8f', '\x15c31206dc4743239e57439e4d4f5b349353bc059e55e21b2b7c15428d01f3f4', '2021-07-12 22:32:31.053711+00'),
	('acme', 'event-7', '017a9cd9-b5d2-72a3-9918-d87a76dc98a3', '\xb222a55ca80cf77a113b8812bc3e7000e8660a74033aa22905e19fcbaac740ab', '2021-07-12 22:32:31.44241+00');

INSERT INTO postrider.event_type VALUES
	('orders/line-item', '', 'reject', '{"required": ["n"]}', '[["min_items", 0, "", "metered"], ["required", "n", "/required/0", "must have the field \"n\""]]', '{}', NULL, 1, '2021-07-12 22:31:54.557247+00', '2021-07-12 22:31:54.557247+00', false, NULL, false),
	('invoice.paid', 'An invoice was paid', 'reject', '{"type": "object", "required": ["total"], "properties": {"total": {"type": "number"}}}', '[["min_items", 0, "", "metered"], ["type", ["object"], "/type", "must be an object"], ["required", "total", "/required/0", "must have the field \"total\""], ["property", ["total", [["type", ["number"], "/properties/total/type", "must be a number"]]], "", ""]]', '{}', '{"total": 1}', 2, '2021-07-12 22:32:26.529731+00', '2021-07-12 22:32:26.529731+00', false, NULL, false);

INSERT INTO postrider.event_type_generation VALUES
	(true, 2);

INSERT INTO postrider.failing_endpoint VALUES
	(13, '2021-07-12 22:32:00.11235+00', 1),
	(14, '2021-07-12 22:32:00.11235+00', 2),
	(15, '2021-07-12 22:32:24.360653+00', 1),
	(16, '2021-07-12 22:32:24.360653+00', 3),
	(28, '2021-07-12 22:32:29.382932+00', 1),
	(29, '2021-07-12 22:32:29.382932+00', 1),
	(30, '2021-07-12 22:32:29.382932+00', 1);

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
	('2021-07-12 22:31:50+00', '{0,1,2,0,0,0,0,1,0,1,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,1}'),
	('2021-07-12 22:32:20+00', '{243,5,2,0,0,0,0,0,0,0,1,0,1,7,1,0,120,0,120,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,4,1,0,80}');

INSERT INTO postrider.health_change OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '2021-07-12 22:31:54.673925+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(2, 2, '2021-07-12 22:31:55.048423+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(3, 3, '2021-07-12 22:31:55.393053+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(4, 4, '2021-07-12 22:31:55.61453+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(5, 5, '2021-07-12 22:31:55.813912+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(6, 6, '2021-07-12 22:31:56.02267+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(7, 7, '2021-07-12 22:31:56.200216+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(8, 8, '2021-07-12 22:31:56.407366+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(9, 9, '2021-07-12 22:31:56.578007+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(10, 10, '2021-07-12 22:31:56.810354+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(11, 11, '2021-07-12 22:31:56.986522+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(12, 12, '2021-07-12 22:31:57.204677+00', 'healthy', 'paused', 'operator', 'operator', ''),
	(27, 13, '2021-07-12 22:32:27.475004+00', 'healthy', 'paused', 'operator', 'operator', 'Maintenance'),
	(28, 14, '2021-07-12 22:32:29.029463+00', 'healthy', 'suspended', 'gone', 'engine', '');

INSERT INTO postrider.history VALUES
	(1, 'dec17d9a-69e2-40d3-a5cf-32aa78d47dd1', 'install', NULL, NULL, NULL, '2021-07-12 22:31:46.865022+00', NULL, false, false, 'intact', '2021-07-12 22:31:46.834709+00', 0, 0),
	(2, '4799fc6e-334c-4c2e-995b-31a708ec167e', 'declared', '7726341613210066163', '16384/16386/1626129099.566543', 1, '2021-07-12 22:31:51.5729+00', '2021-07-12 22:31:46.834709+00', true, false, 'jumped', '2021-07-12 22:31:51.606116+00', 0, 64770972);

INSERT INTO postrider.history_witness VALUES
	('017a9cd9-b985-714f-84fb-5ad2bd91f5bb', '4799fc6e-334c-4c2e-995b-31a708ec167e', 5, 0, '2021-07-12 22:32:36.722823+00', '2021-07-12 22:31:37.050018+00', 0, '1970-01-01 00:00:00+00');

INSERT INTO postrider.imported_application VALUES
	('app_AAAAAAAAAAAAAAAAAAAAAAAAAAA', 'imported');

INSERT INTO postrider.imported_endpoint VALUES
	('imported', 'ep_BBBBBBBBBBBBBBBBBBBBBBBBBBB', 1);

INSERT INTO postrider.incident VALUES
	(14, '4345b298-e621-4f09-9b9b-87195b18399f', 'opened', '2021-07-12 22:31:57.788+00', '2021-07-12 22:32:03.713176+00', NULL, NULL),
	(28, 'd37b7763-e263-4660-903c-2e05a762352e', 'pending', '2021-07-12 22:32:29.016+00', '2021-07-12 22:32:33.661924+00', NULL, NULL),
	(29, '126bef93-198d-4eed-ab43-6fab83ba06dc', 'pending', '2021-07-12 22:32:28.305+00', '2021-07-12 22:32:33.661924+00', NULL, NULL),
	(15, 'a5e4d1d2-1413-4621-9bf5-268d82caaef5', 'pending', '2021-07-12 22:32:20.27+00', '2021-07-12 22:32:33.661924+00', NULL, NULL),
	(16, '6c7ab274-fe55-44b9-b46b-ed6a70a8858b', 'pending', '2021-07-12 22:32:19.7+00', '2021-07-12 22:32:33.661924+00', NULL, NULL);

INSERT INTO postrider.kept_answer VALUES
	('', 'succeeded', '\xf7ea05eaeba0f4e5bad76ca00956fdb75e444f193b7166b430d1fc672264d980', '2200-01-01 00:00:00+00', '\x01a4283df0dd2f427044fa12a4b74bc77e9cab10659bab1da186463579cc31b78ca908becbfa44c336e45561d2d6e84d476e73ee418bdcf091e6a30376ab34ec0f71d26ee56f74cc50f3078a19ef232754925a374434da3602fdf1aac7df673bb25855bba94fcf1403de67b0d0e74b8947f70eb35c618cf05c555558d6f3652938dec766f74a47143bc0acf1a6d5912cb427c8815f99330ab0b61b182566b44c3aca0220d052b73688d3d42edd3071c2b99e8d79262cfb90e4f6d9e0080aee8d1ff07f39a3ba36b094440d2faf4aaf3c078163349b8bcc24b07c489ab6f28d67d7bd767c72d205814eb313a8b5c06d47b423103c59e40cc034e62658b1a4005e237c7e1cdbd4a1f13c0a3e93c1e8f0aa1fb3713eb019df9c24aa7182cc8211a84488046e5f7749004abef1820c3f63679bcfd2a96cbb1135a9375cc35ba9ac8c8c0c63334b35373f84d57aee1470219304cbb9d4148f42d15a602c33521f06647ebe99509e1bd32d9d6394450099ba028297fad99fbdb6c4a8502e63a661ec16f0d79877cc74638f038fe48c3c8d89628bfab2bd58421c4933747cc979659f744375cadb4de76fe1ae97410f6995ecb173f78c06ad1df86e6d806ffb5f61008a62274c68bd37854a1ceb436c342871837dbf67e0c8e7634e5254892401ce7a676a0bb8cdba3f97e216b4b7d893daacdf70328698c64009f802bf66e086286cd2ed0c0b817e96e3bb052b126ac715cf1c7834c25adc4cdc5f579a7e228cfe4a3667578352fa14ea61ee71eb16d3df59f2dd71055a0af2528d5e60a9b73e4ca9d1afb97c78f3ada8afc122cd7a8fbd5bd670b95b0602b294150d3fed51c1b967cc10b56e41e38a37580b057ca13af5faa64ba11f0292b230553b224db0dfd2d28bc803a66bb906c7282bdf7a39bf5032cfdd79594b28df5873db9d5e49a5316dba59ec979bec9c5c42c3799c0fd3b18f7777c4233f303508cfbc1474416ef7a594e9520cf0eba6f48f9f5160a1b1fe66cfc624d18189b529806b2ec021dccc95f16e31fc4a6c09434dbbdef69363c778fcd95398fca1fb6d5f48e7ab35c846567e5b34df4134a840ec9e6d1fada90b1b2ee61f5429f7504d152327823310efcfa80d3a7c66d8d13fafabf8a888656e7c626fb51dd207ccaddfc626c829c47d55bc276e6012126e9207004f7c8dd4326a93f6b088be05b4d9a5e113e30722946a5be885351efd6417e522dd9ab9a21204fd28a3b8a1b331861029e2beb0c2b1efd425b39e72bd6361d8430e25709c3f52dec06b2e2ca65618d37b4c2e7375bb7689cd3e650b3cd6574d54ad669c760d9f8de0fa71195a343f2b023113d263d438a935e892c23d7151181e0fa5de26d3046db0634fa2411769a7c3da0f1c2887196bee9ae3e871d8bd30a6b297a1029575a7e8f3cac61530650de51dcb918eb32459cb4e3dac453aa01071fe2274b78b7ec11f5eee17fea8075cb29428df3a1c078c3beedd8b46993dadcacd33ef090c7001b3409be8dcfb7aefee8c5399233f0a4b5b4276'),
	('', 'paused', '\x7873eefe102bf72e5c16ce048cd91afaed4e587bc410d50a12dd492068bb3ea1', '2200-01-01 00:00:00+00', '\x01a4283df062077195ef5433d8aab7e9ba17bed1ce47383c72f96dd40cfb8acba46172dbe72a43e1eb82b56a4ae236934414f6ba9e0f49d2313dd5af47ae1fccedda042894d92ae43bf6650cbe7a2cc9fe4b801220ace0863caf4da2c823a251b03898cfb03c9ef5cb567677164ee12bbd7fd3f983c38d2e57c79afc80d3d842abf7ce3f6baa951adeac7e1dea4f485103bedd0b1c8ba8c514a4478ffb52ee76aad00624d683c42cfc8cfef452709eab4047d5346d45d942728de53863f1bca75d1ae3f610f8768fe001ab981f58ac61058be732fe3de5c1c660d2f304123b2b48bcbfa6e038bac7bcd09338309231f5d8baf3038b4d780b2e3e1b66f58650b459b070c8c98c7f9c11349819dba56e377a812ca387c6559927d6682f063b0025e746f062b4ada4cc95520bd852f838bea4b9ad14435ac0bde2b2b7ed755def0abbd07da22615bf4c7b547ce73a91c17440e3e3cb25d53aa3c3b6f44d36fd438d69e65dae4b0e546a06743be4e5509a1c72bbdcd4364e4fd490c03843c86f75c1d9e55141a60d4a8709239cf7cc9607b091b5d4235498d935b8020dfa5a767bc195b2da359546318062c0858eb3bcc68a4f3c9803ddcc2ae71d732d942980e69f8bc14dc1f7941928937b6ff2efc13ce71884956bd8d5dc0547df47ed7483280356dc3f5591bad10c32fdf70c3f4253654a409ea0786bce34d792d65d4eb1f2b02b9b1931c3344bf0db5762f34c7683bbfd47c0a4a85ce54cb7befe12273b898c3fdb6945765727b910897de0381ae117fca9b359030365faeb1d164c04d5089e66a20ddfcd5b1e8fe280973167d05eeb1234ea1d03c3642f5a32e2842f991bb1652650e9b85806bc18f069c05d47b8fec9a232e5e7cb7423cf0a0e2e7663e3503eac6ed7f7a984d5613bd2e5810f3dc788ee08393f52fcaa5072090d7b9e8de41348c095d9a6a0d1ba18a5edd6cc5eb85bb2786b6928b259b15206c0ce8fc5c5c0b5d5c19e9ae233b28e2e4724ceecf48d3dea2ee8da37bfaceda977ffda64b92668b92cb89440dce2aa4c572d730030dc6229a85cd6d065485a34f7cf941b05a19b28382f239075eab02d10a25a1e090b1d51c5161b07bee56a8d41742df116a788f02061b2e51bc2096556e4ddd9c2c2c755d7ec446f6c34ad844dca4eab29e155107050be7afb36b928f1914391090847ad38eacf161825df50bcabf4b8cbdd34f56afd0b3f5d61231cfe35054fceed9e049abc41b031ecd0aceb83417dd0639caea5765291d44947a4e27b0516e999629e3472221ba88ba7ea9c2bea6b8db553c4cf268994e6201110c919e46e464331c501673a2a63d2a26296bda703df746ad5e10ecc1345a129e94db5a5f07c44e1406697a45ee5b089f1f4b563fa5725e023a6e22b892e5ad21ac239cf6e27de8f42c9364f695a78c694bae03bae8bf4bf6e8dd0cd721d88356b5ea9e4f8bab7ebc182acabd6a4b13baf318402d14754fcce58682178c2039f2dba13968b8d95decea5bee1a94c758c'),
	('', 'suspended', '\x15c078e4b33d76e5bb09fa83fe66c7d68a427720337e8fcf16ba664b36d83247', '2200-01-01 00:00:00+00', '\x01a4283df09ae08ab3fbb7731ec93154bbd8bad7e0285fb632f8de0e925b08a98cc4b9ac8252885f1659635f0459c4a9044df5ffc51297b066f84613bbff217c41068099b56d7fc90ef9bc84c67f7a427f8f1af85b99fe459f614f8119880c7f13b176f19dc538b30d1c1242251f8af44ecc494cf9b9d6cac1713dfa0a908ff2711f2bc343d05b3a020c9fd72284be467da021c28370130a2032c87c1e334f5be36b1142e201fe8e3100cf84e692d086fdea7df968e7b6b56fe8c928886f85cc47367be084787eed1d85b7701240dd16f10a51f10918e6019b5d224a07ee371f3a5dab339a01fb695b55efb21d54928c5e6b40a5ab4baade6afc2bd2989041d49a0d688541bc121a0574fd4c7b67dafab22da8d2aacfb57a225eb2ef96f8f68c2c1de88a7d94d46df1119c0c87a0557188df1f1bfa7e26f2e98523d03058d5e9e20e1597fb9f440934783d71b0551998bf34290e4f543cc7b13c144473ed6b337617f26be1ceabc0ef54a7b8c77f56977695214c241ecd970c73d6eb2eaae24aa90b87a734bdc93c720a7d014b18a7c38c2f2d84c17f6ad7b31d630b791df287c8adb62a4f472837fb135b2ab62e71f7e795c2979e6ce7a38a71e535dc0ca13a6d5576f6edd3c9e08a9b68f1bf932951a85668a03a138dae268decd338d536c71a3ffe5eee9247fc77105ace6acb166c19cfe39e6842db567301f9e018204fe5db3fcdea5327acd6e70f6cb01bc8eee899348bd37ac9c30e318ccb1442c19a24639b858416b24f1f87a6a0f5e1015ebd3585860cc672b8fa99f05a6a0b7a937b3604a1b0798e38a7d3517beaa288cc2b22332b18aa4296bb51be22b2c771503018670bbd2be78db8a46d79108012cc67b90e0ca6c2d371d6fdfe08fe13a7f54b2000afa17c5435174d6516780a7d2f22567a681f533af1632efdde188feb50ad4ebc22a548acc4c37e977311a4e8e782508e95f1681e640c0d4ddf3484e07679f58799d1f344390f4b2547af52c29b226cacd5d0b98ed2829a05c82aa55f1ac18d87be51fa87c74e01df99c755dd90811c898895973bff5b930dba6081d120bd8444d0424796a3b923410461d56cbecbce7b2b8ecfa6b71f35fa40796642f6e2e06cbf17aa289c5ce985ba94a23b58778082a5bd326fd74a090aea89cf531f687d749caefb1e16f2e2a9516eb28875c9db7ce82515352ab095f76a2cdafaf2312697f46d11b9daaedb80b91d99778691f63aa46c2640b980390b86b8f7e72b0137ef00ebb7389f17b8f966098fd16567cb6ba14a99ca9dea39b23e37a2484675bab0fea13c78260e9d72442efc270ce3171b1124c851b3550efad1faffb971866ec585b3b10c3bb776ca11fdd29d889938ceea0f4349b4ec14148fd49d02de6fcd76bf4e40c5b104b65a44330c342a12103936e25f126e2053c6f5dc572f7b59b8c6f563cc79f2417221482316add4b53db0127744de01c4daf9d066edf04c40f9a5dc61864903b61179b1d0bc7d259312d09f4676cc4d1f5570dd1222e8519c2467f9'),
	('', 'failed', '\x0dcf37029d4f972d06a7adaa74785eeb186816efb275e5b0966d697c096e6a2d', '2200-01-01 00:00:00+00', '\x01a4283df0733e6727383274125cbb9ca21d05bdda60f1c3b08ec8b45085465ec8f40e284b2b63c1edfcae0fc58a27fb15d77ac1df8235ec8b38ec0b661cc09738fa0dc1c4a23e6468c7ae9e7050d0628af708168a09106983e4dcb32d7b613d64efc9d50adac5513df9b72339b113d4b7150181f764a74178690890f4643ae71414547f497a69a7ea2a7aa0ad33203d89ddfb35c00852b4fbfbd1ad9e84d1cf4f530dbd59042be4c13373cdf5b79bf9cada9f77a740d21ed0f7044cdbb48fb9fdea1304484316c5b6c8bec4b36d1900ce409dff05402880db52cb81aba865ac5514e6656c6ad225a0053e49a44ce1d3ff6b975db630da5342e04a6f313a3586e8cb05a6c1697218d1893abfdc69dc1342d22a22538db0f1ea0a48369dc21d7f704c7fc7bcd530e99f8d44de286ed4a1507341014cb6aacdf85c103e781d8ac8f62f0908907841158b48d3b493bfc8fb762b55505f741c12ccfa9e3380b7156572fe7ea71d137ee49f944e09d7bdd36a4cec75628c7a585a6cc56dd6888136283ebf33a8f5fab16795a6295cc62525b2c91dabda663ae99d6784938f615c2e5c48ecd66c1eb48f483461a58fb9f7d5657c26770c38930307cf0c3374c44e91aa828e01ba997e395be8524ed08b8bfe8d3fd1af8fbd80ed2a2767b188a8ff571143b800247c455d2f8109c409c69673a72c63eb62fda36700fd221d53cce58303083727da3285af5231268b033aa0c528624d6fb0446514202ecf46c087c6b6daa335bf7dda4b0600a5f770c225d5d9a4efca605fbf1abbbf7f3c78a427a53458bec27784da1c3f88bac3ae61d9f5763bc0fda34f25d918799c266148ca7df7a97445f14e24f021af56e116ae083faba985b4b18ebb2c1470732f7c49efdb68aff23cb74aaf23b3101f948903df9ee8ba57c28e7e3bc4e58ed6a4db4851f9e5fe0141222ed9ba6ecd05385fec2e1f13459892f79dbe38772dad390264ced0029d43f5fe1754edd3e44c3bf158b03207d61c92fbb274110e92d74a797a2e2163e07156acdbc57dd221c78b9ffd0d84c4282883bf62c4a04adf6d1c86c878c27a73709496edbd58dc74b79c25a0bf6c3ebcb33f893508e7e1dfa04c14a5d9c44bd6072edbcf215368373a73e46a9f05102f6fa7dd691c1000c35f211174e6b8be5a1beb999bfbbb9d58ad5637934e2e7681d7486404ee4f7eb738f37290ad511a57e06efaa4fd7ba8a8e734d77e5d88e6e06f053fe6e4fb3cbdc77a18d2888be5917133b22ce8182e851753364224cd5be8a9ec4d3b8b6ce5e49c0fe44cf1771caf06012dd5b5ab3fda36a8980056a3669ea86a87fa0e6a11f835a0a225bd60fe5ca61d1040adc094e51b493c8a7fc6829c4d56844aafec25025ca3baad40032efb3a83c0b869bbadbfa360207b4757615c5173366a6b2404e1bf5dabd903ba79961b72b9bd1d388b9e91d2c3d06c72f25dd1299315df1e719dcb6ad3e134529ac1c69f8c6bf5733a3b4db3a82b55638dd1857d5bc4127115815ed47c72e02cc9375e4380a6007401d945c2fed143d34a5e7b149167e7ee2ed49e09'),
	('', 'retrying', '\xf7bf028bc5eb700fca976754c7aaa283cacb4ab50b9484bf489d588e2ff03587', '2200-01-01 00:00:00+00', '\x01a4283df0365746948c3b11de4ce5592a13ced31f1c887e0504e860289eb16c2d2285399e911330babf6f3593a5a77b65cd272bbbfd56283b380e206d821bf49ec4cd079a3fa48608683e6b78e1b11b69b01cc8b6af79a94ddbb6d39409bf7e2956c254ec15b8c4cc0eaf414168b70e2a8fe3203a258f6bacbc602fdf70fbdcf4894b6f0be26e80c1144cbfc5b3a919ad7ed690bd86e95eb55780c756e520236603f60df8c958743c9f2a9932808df17e3199c10f359608da1a6926296897d452c7bbc966cbbc9b612b27074e961d9d51a3d556471758417cb493aa1f15a7f7976371f180cac580b9d454dd953dba10792fc257ae9b3ff3c70d5a8a8a55bbcf80b5815da58989b3a11fe22c7b2fbb8ef0a09401a30fe4f541bd07af226b9d2fe534bf9da4234dc4db30f17ffcbc1484df9e6aea79cb41442d365c44f6c596704d2e60f1bc3317619fa354718cf87a4827510358eccc931308a7b5e7b0bd979b732e48f56f8963ca23a984e439d901ea585f202998ab658dfe08fc5162c72c1e5a1ab1bdd63fea4b1766ba0a51e86bdb023831a0549a8511fdbc3886a9f3ee602d6d289c95432c5b2e81d4ab2ff78f66cc58df9d2d4d4b30b1418397e1b563ccab1e4173123ca97a51d3f52401824cbfe8b86fd30acf773f5d66022f47303ea8174a91d74e255dda6d49fa8b8f9e0ca3d9b353b78b8926eb87839f4cfbe3658dcc0716ed4391533f93fdb9c33086f05ce1e3f9c2526eaa3ce22817ab30c4bbe413336d28b0ec09b6579d1576023bc3d889be86bb5aa4a3a81a887785fea9e4d4401a817b3c46fafd78e474e189755fb9e0f8b7575fa83816d84b7d26fa3876e82280e4bc4fdae831aa30141fcc7ee07cd56bd1ccb8fa4b587a6f2c5462ab04e63e813ed212b6ffc298baeef140ae002ec26eb36e9dce6953c868da80f9dbcaeb325fe54fc4411eeb7199f4e5683e3098adc24bbb7753f937c1f80063ebb5be6897938532e067036a91c24986601366029152ceabf32a77c4956a3c3b8880128404e81ed3c626787d5ae54b48542ff5e5eb6091135ddc0d6ce917bb96df01660a7a85adcc25a2b9de6e96d8a219bb7d616f6a253e9833d7eda7083313d43196a2ae1a25e8066229b4c8c68ed8804ab0f9316dfbaa195ef734ac4bceaabe392d510635e7b97584f14c6b9139e287efbb2b8f66ed1acf3e98e3045d0a29e4d65823411f4819f925cc149e58fccabda7993590c0a77d5ad2dfbf8f032c9babc8254e59768e906cc41026b60dea4bf6bcfd529cea4e9b8561f4bb650d97debcbd5ed1962f3e3e61e5823a9b9f2c12faff5e43615540c56164af34b859bf9b8b87b70e85efc6d32435d5bdc7bd72eddfefb9c5eae4348d99a0d5c51cdfd34ca88f0d0dc614f2deff77894e118e42577a0bf8826ba9e6e7d8c38eedc421bee80c1b92815804097e967228d6733c6c30d551b2897b019656c0375d9ca10cf263387c55b262be02a496d850ad5a3c804ad27db8489e2e2fc0e428182ec85850912a09'),
	('', 'queued', '\x0ceab285b6a05e720ce6ba15c2206117e5366b7441ea717aff24c87b0822179d', '2200-01-01 00:00:00+00', '\x01a4283df075e772b404ad4b70c3b9639dbc6ad8a798d45fb664cca081790882177994f739cc4971e8695f53fa02beb4cf67584abad19e77bc2c3e5ef41064163d47493f52ede650a6975a48f8153c5d65f291d5446937c1126cbc18a84c5ca159a7eda21bea1271b36f202456f50b2c73faabc077f6af89288980f04f5d416de070d2c3a3acc4dddd48012e38eb34ffa46b6515d03a0cfe5e16ce66b187ace7ac73981148dfa38645dc13450caa2fbc9a20de7f3931ebeb51333518b0a586ad510eb58307f1db853e083002fcfb815889c596aae4f2ec182e17413b7bd4c1698a48dc673989b44db656cd8d43c8163480c9da83fd0a663c8775345c069fc137f9d33f395574dd2b6e0d6bac854aa96443bd3aa6c54807bd7cdc84727fbddccf202f1f94feb2eef5c7b2f8b2995a07734b4a24d94961298bfa533cfb7ada4bfd06508278d41130c1fd1d771ff262873852033bfc373dd5101cdb642c92315f53dd13fbc35ff5b1d6ea70806ad84b53401ee17a62a931b40384c01fe2927ba9b1b03264f416bb0d6866ff8bf85fd0eb5142442957855762e420f3c39c866181946497dca754dfcd4ba98f0dfaac90a44e0a71217310b4afd6136534d98430b4a77a1f4d8e8d9aa5b8f29dcb722e7064943a47e03adfc00f45e30958d57d5a37cbc4352c23f959d5d918d45807dc070b88482f279f51f3bfd766ea8c58caa0036e26bf7317aa5011a9ed694487e7d2602cdc3b3905453dd0ab07f42d86b499f24c0a710d2d6a9d66a2aea4b8e33cfee870836782e1b4027e02f4889acc3f4bf3cdcf5024f94d11b67ce409f4f01699150fb3ee38f318fd17d018d40fff81dff81651fb3028060109b87a82cac985d72ff1b9a6b3d566d7146b390dd92740cb7223c025c381398351ca87827e85a696d30ae4bfba70b28c432c1d583a0b7f138cf105808f7add46deadbf4d5f92227f2e5a4b1c15823d04eccf18556e4bb598306e1e69f7d4da5f9f48ec7b0882aa60592e33b5e4393b3e9e301c9cdf2ce9fb94c131c17167e6527a93c7e0a92220013d782f97feec0f1e09905957be6787f3450704f58117a2ef58399d86db731ecc92f1e8bd686cbaf888fe278606f837ace1bf2ca07c59b18117b17da672de37fb9deecd2a0a166f2571705f852e932cd38713ef3005295ceff15cdd6f538b1ed8e5d62b093c9505230b7fddffcb845140589b713ac10e3faa3f5c801fc744cfa2b0c0398c795ae9518e4bad9ccc317564bb85fd48c829b17877b8a210877ff0bc7b901bd2478e98a05ac2803a96f2716c8dd44a50e35f466a695f27344439e0860566a30b3e54af732ba2f45e26f064baf7487af3bfa78a50393bb304405deacd7ae02548faf20e4cdcd4d161d2752435822749679989ee26ee5d0ea6251ea5718e4a516b93b886c61998a1f5d4af6673b2452d4c490b22d7f642f20c690787792f377296352571da57b63c8d207fc810ebf4450e9bc9e31227a68b9e4cb923fff94b38d310b735a8593c7a4e35394e03e58bc328927a9d3e72db18bebe276c7478fabad3a3e5599510420467fd9de286a8d9d333867c90fdae54035e4a80c169b06adde95ba4053f0ef280ea64a4ef4de91976bcf953437d9390b957d0c31454304eb8560c27a4ec1e6ed427046465718b3adb89b7a7864d2f3c32f877c95c9f2b2716a9ccf2e0038d30d4124178831a06059119708fecb9e4d2a518b408730b34fe6bb05488a217ec9963487b69b4e6afc08ab583c85731dae238fe2125951a00ff1ecef2df39ea2c3da1132069d387b507a9e825b2f61cec55b7af535f4a8be741814e71c0982d48cc7b90303609a1b5f45ed6c0c5fa1d01742d1d52f4a15b7cebdcbf2d34f2612ab4467a5e4c2fd8aa6a04832f213887f2a53ae2c2245a8792b5eff4a86190360540da0950198e597f0bfc10b7c8850521c5e6c7090f46ce08f81db89d3d818dae76edcc4cc8cd539fab71efc4011580409c2b2ad3513820cd95192bae012e268678e8fab1c08032378ffd792f0d4e0e729a42202e8d9ee999429b21083aedd6431f477d7c1ffaa3b74527a7d3e291b9fb8385a7b42374b6971e54e4311b07d878810bf160e86de2b8c6fd10f5cd1d1004f3ce0a7a89bd24c794a99837f4a0a1e7b2abcbb48240cef080384f50518da0be3f445571de6a2892895387d31d62621ffefb446703144f2e786fdb19b019558160e41e8989976c1f4b66beac1e31cafacee6f188c2cf4846cde2fce3de1f8bce43c621917aecfe951a5d07c6aeeae440b8cb27823181d7f51c0377d8967adf983019a2c3302d2a43134ad3a49b9334fe9d7c7dc98ab076f937042a41d1de660ba7505679367ebdc9b9755d40edcff7a166c73d5ffb20c301ba53ce0075f5692b2d14734a576bff4301d77458242742b54b3f7052fa25584d0810f907144d6766cefdb4f8c059af923c98f112d84dd2e9e80d34c200b3f19ae10cf1db28a4131adeb574c79ef6fe6d116d6481a6769fc7f0cf44b38baf80be7d99cd612871627ad39ab3bf0661a8da106e045286de');

INSERT INTO postrider.migration VALUES
	(1, '0001_tables', 'c40f870be6459ebbfd52824c869301498b4a14d85ef1320c70eb572aaf42aca1', '2021-07-12 22:31:39.566543+00', 0),
	(2, '0002_partitions', '3fa5f4e2a2f94099410994bbc7bd5e21b10119c0f537423d2ffdec5090ab7ec2', '2021-07-12 22:31:39.755961+00', 0),
	(3, '0003_ingest', 'c5becd7db4cd751c7d3328f259936a58f39558d05831c007965167d691c735f2', '2021-07-12 22:31:39.773616+00', 0),
	(4, '0004_publish', 'a0a70946831fa936d96a94a407a1b121fe8ab9356f773ae887c7cfab0ecc135d', '2021-07-12 22:31:39.816385+00', 0),
	(5, '0005_status', '62556d85096a985d27e3c836fae7801e32ef16d366e3f45acc5fac073c24a54a', '2021-07-12 22:31:39.868947+00', 0),
	(6, '0006_header_names', '0c4205fb029c2ae52b09365999cc665eb96da9d454fc565e7a71e664d696cc18', '2021-07-12 22:31:39.89753+00', 0),
	(7, '0007_attempt_urls', 'ef13781a3954027f85ba83216eeb6d97b5406478653c2a35ea77e04a6c972bec', '2021-07-12 22:31:39.899952+00', 0),
	(8, '0008_default_timeouts', 'a3078a923084a3605b141778bd9f24e85b3828ca3ffa7c951238b3d95f7ef3a0', '2021-07-12 22:31:39.932774+00', 0),
	(9, '0009_lists', '4a025e045953e3c4f609c05659d13248039121f2572b76169bf5668407eeece5', '2021-07-12 22:31:39.939997+00', 0),
	(10, '0010_health', '5a1bc9c3f830a07dd929fc8a9f60254196e937c90bb1956689719e6e3cc36dcd', '2021-07-12 22:31:39.979232+00', 0),
	(11, '0011_intake', 'da0bc2459a6c7bdc5fdb7a4f70e5e9a4ec5c0427fa78dfbe72d7c14a189b15c2', '2021-07-12 22:31:40.054018+00', 0),
	(12, '0012_health_moves', '5eaa8139ad060e98c23b590d34750ec23270202b9f664f11d1e2e394a4705ed4', '2021-07-12 22:31:40.087155+00', 0),
	(13, '0013_held', '5d52dbd3ce26a657bfae3bea5a65f72fb235aab4cd0163a9208a3549f4ce0f13', '2021-07-12 22:31:40.117556+00', 0),
	(14, '0014_health_lists', 'a5e39a85b78b66ab25e35f64a87b5f930f64e309b234a298381d1fd9ef98ad69', '2021-07-12 22:31:40.156356+00', 0),
	(15, '0015_caution', '549853ad4ff888e81b1fc2b81651116ca4ac6ce45ed7e4a275f5f876f1319b49', '2021-07-12 22:31:40.166299+00', 0),
	(16, '0016_nodes', '10269462720fc8b590f06ad407d7d162d96dfb4eab50fbf71be6aedfd5854c98', '2021-07-12 22:31:40.184723+00', 0),
	(17, '0017_retention', 'ea24c962d3e00b6541fca70054254407ef5da22039b2f01d86142d485502e023', '2021-07-12 22:31:40.214619+00', 0),
	(18, '0018_bell', 'b9df1bdf1146493f4b047dc52fabdf29d7d433d6d3db3a99e6463ff84a0498e9', '2021-07-12 22:31:40.229463+00', 0),
	(19, '0019_cheaper_batches', '7619b221654e8c1766079b190f57766fb072d45b516174f13de6ed6ece2774ea', '2021-07-12 22:31:40.244686+00', 0),
	(20, '0020_handover', 'c502f0bbf7c8b229935d4b793e578e2d9c27bbf2774b8b536ab3054db2e96f09', '2021-07-12 22:31:40.269823+00', 0),
	(21, '0021_leaps', '6d65e9c98ad7978f87b0890dfdcf4c4ffe579d382179c677e4389c8ca6382ac7', '2021-07-12 22:31:40.309803+00', 0),
	(22, '0022_api_keys', '288f931a97e509d1b08d9fa8dd29beb98a90af9faf709190c9218a977ba87d4a', '2021-07-12 22:31:40.324286+00', 0),
	(23, '0023_receiver_access', 'b3ff90cf50de1a4c54f473c6a9f3ebc626a19958cf71cdaf882768ff9900da1a', '2021-07-12 22:31:40.368828+00', 0),
	(24, '0024_event_types', 'b99768eeb5e8f10994cc35b890c3074faf8adf1320e5f5e29f758680fbfd162d', '2021-07-12 22:31:40.379104+00', 0),
	(25, '0025_kept_answers', '5c077a81715d5bfdf8ff5021605db01a9875532336f1757fd7a331319d8f287f', '2021-07-12 22:31:40.440487+00', 0),
	(26, '0026_tenants', '32ad3e2eaf321b245937853d5fe9031f6855f8cdb6d83d43ebbb94489f42171a', '2021-07-12 22:31:40.453327+00', 0),
	(27, '0027_tried', 'afbc30e3179302d8f35bfa1825965fd150dc0728c3504932a97162d19e98c35d', '2021-07-12 22:31:40.466044+00', 0),
	(28, '0028_audit_log', 'f1a60d82ab87507f491e6b014f7f141f5d7def30ca7cffa070f938805546316d', '2021-07-12 22:31:40.48026+00', 0),
	(29, '0029_operations', 'dec06498163f764d4b0963a2a4953ad8d21a67e333c975df614f5f5108577767', '2021-07-12 22:31:40.501711+00', 0),
	(30, '0030_withdrawals', 'd4981e0d946e7370f5bea10aaab6c1ab1b12732062386f0235d0d15713fd3593', '2021-07-12 22:31:40.537595+00', 0),
	(31, '0031_tallies', 'cc5c68257ac670f5b6e6e0426920aee5a5640c519251627d146bb29fd1e9854c', '2021-07-12 22:31:40.545347+00', 0),
	(32, '0032_finding', 'ee67c23d603d34d134bc70bfbb746aabd5b5e5a3c64fb7cc09f1f7fa15364736', '2021-07-12 22:31:40.56986+00', 0),
	(33, '0033_recovery', '056823c7f7f57aad68f42b8d4f1453ee7301ddc7b36659d6a810b17c8db63542', '2021-07-12 22:31:40.603538+00', 0),
	(34, '0034_kinds_of_operations', '313eef97b870b2b84a93313af790ee507113c74e4c61f3dffe4ff6fe517f85cc', '2021-07-12 22:31:40.617488+00', 0),
	(35, '0035_daily_bytes', '91dd0c6364b595875ddd78f4bf59e7a048f3c572a966803f33c6f897d65cf24a', '2021-07-12 22:31:40.643332+00', 0),
	(36, '0036_receivers', '570bdca932a3745aadc8606db7f3a6e13c40edab32260a3cb1bc4bbc88920848', '2021-07-12 22:31:40.684102+00', 0),
	(37, '0037_retries_by_endpoint', 'c24d159a8b64dd211eb83a61851fd72d0c6332bf93aafce32eaac059feff1f62', '2021-07-12 22:31:40.745286+00', 0),
	(38, '0038_probes', '9deab9cdbfcf81815204772ee0f25c56183b03f69dcd22d034f173aa1421c2ef', '2021-07-12 22:31:40.757489+00', 0),
	(39, '0039_bottlenecks', 'bb7f056d0fb33767435bf93cde75d48700920e43eb90e6d4444e069f9756b224', '2021-07-12 22:31:40.769718+00', 0),
	(40, '0040_error_messages', '579df35c9c274c44ca9291ea5459f930723f7ec1d6ff510747742fa6dd4ceff4', '2021-07-12 22:31:40.780924+00', 0),
	(41, '0041_node_migrations', 'fc47a080dc4066af7a5f2e6aec1b20d31d1bbd01e8dd08bfdb52eb166fa02c39', '2021-07-12 22:31:40.804992+00', 0),
	(42, '0042_tenant_reuse', '8fcb573bbcec36cfd99cff59befecf2389e97625e70a35a507cfe460c3d81a4d', '2021-07-12 22:31:40.813506+00', 0),
	(43, '0043_svix_fields', '2f0ba52165379b5e5690bd7219d8ec73a36dae12cce53d3b3d4386c556dbf406', '2021-07-12 22:31:40.840851+00', 0),
	(44, '0044_replica_identity', '15cab792d9daaff19c5dc00d61c649aa6e19534fd30f7d5ca9d2d6b1a943643f', '2021-07-12 22:31:40.853593+00', 0),
	(45, '0045_driver_types', 'e8758a0bcb99dfb8b5f3f57867bb2b89e0d0999b8bd486fb128257ee47a1994e', '2021-07-12 22:31:40.876496+00', 0),
	(46, '0046_status_and_times', '3ca382b144882271b746898f1ba2969c75a85112e7947efb311c619dbbc331b9', '2021-07-12 22:31:40.973727+00', 0),
	(47, '0047_uncounted_outcomes', 'd8f9d2005a9e088452311bb415d65032f11286f79de3fd3f6ce1b190c926f8fb', '2021-07-12 22:31:41.012829+00', 0),
	(48, '0048_ranges_backfill', '856b7139f268b191a3dcd37c8a3a812c1ae53c6117b8334782c5bbf5248f2483', '2021-07-12 22:31:41.036891+00', 0),
	(49, '0049_endpoint_ranges', '0f2d2078526482dfdd3b9729f1be646ae0fd929929d9c0ffd6e3fe79aa5867e2', '2021-07-12 22:31:41.052796+00', 0),
	(50, '0050_partition_ranges', '9a1f6109e45ec3ab65c6bbcc7a4336ae621bbc7c5a8afc94a9f7885b9c7adf18', '2021-07-12 22:31:41.061814+00', 0),
	(51, '0051_delivery_ranges', '98ed041374f26570e5622cd7c122d5a740ae54dbe5c3ba74da60693948857e26', '2021-07-12 22:31:41.070518+00', 0),
	(52, '0052_schema_drafts', '58b391799f10bf291b62717b6d7244482840b60992b5a73e7918889389a43849', '2021-07-12 22:31:41.078053+00', 0),
	(53, '0053_tenant_reuse_backfill', 'ebb0a558a38ce70395fa90b7c4f95cc101767818264d0eff6c6b19bb39235e78', '2021-07-12 22:31:41.108876+00', 0),
	(54, '0054_clamped_event_bounds', '334f2175d50a42f722fda23a61e65bcd55bef2b2223e9d01e8328964751b1460', '2021-07-12 22:31:41.120747+00', 0),
	(55, '0055_expired_held_notice', 'ad4ab59b24976e2448af18cda82f91db3859a5381be87ad6e6a391c7c1823387', '2021-07-12 22:31:41.13821+00', 0),
	(56, '0056_ordering', 'a77ac9bfb38e8eae85232fba06bb5d38d46d532dd948f5f4b2dcd08a352a2f98', '2021-07-12 22:31:41.165315+00', 0),
	(57, '0057_group_members', 'b722a31234805b3c787979ceca2c69cc2eccbcc0799e5217623c4b3f0ffc98af', '2021-07-12 22:31:41.244982+00', 0),
	(58, '0058_stream_blockers', '562c68820170c1c5a7f5a2cb070c51d6cf719bcaebb3dcaf97151df9c50cf022', '2021-07-12 22:31:41.25447+00', 0),
	(59, '0059_declared_resources', '741c0523d9044702c9210851b4367ee5e113d1969881e8b73b53531f77a8eda3', '2021-07-12 22:31:41.2647+00', 0),
	(60, '0060_strict_streams', '8ffe320c449430473688493bf7fb1d351561266958b53ca7155be8b366323a90', '2021-07-12 22:31:41.31233+00', 0),
	(61, '0061_reset', '3d3c7a7f1783cc5caf435b0f5e6c68ece40261ba7695633312f277fcf84e3c17', '2021-07-12 22:31:41.384939+00', 0),
	(62, '0062_processors', 'bb4e1d31e637628bb9b84cae376a264fea6738148a3ba4393236cfa09649383d', '2021-07-12 22:31:41.393546+00', 0),
	(63, '0063_broker_targets', 'c9c112575d36794742e8ffa62a7e50a2a6bdab77fe263a543e99b71753b413c8', '2021-07-12 22:31:41.410654+00', 0),
	(64, '0064_sources', '3a400b6cbe535476047f8bbb65200f101b2c0f5cff992c2749460ac26d15ef2a', '2021-07-12 22:31:41.418056+00', 0),
	(65, '0065_ingest_rows', '77dad56cf00ff25dad3316dcad411eadf56913e175dfa04f4339d730537c6b88', '2021-07-12 22:31:41.460771+00', 0),
	(66, '0066_filter_and_batch_fields', '7144aefde23275ccb8f92dd2e101b4862cca01ccf0c73d1d336dfef655867804', '2021-07-12 22:31:41.488046+00', 0),
	(67, '0067_scheduling', 'c8adea46e28076b3d55c4aafb290149ad8fb1cf0aa50ba5ae5dfb1c2e8736a05', '2021-07-12 22:31:41.510331+00', 0),
	(68, '0068_released_deliveries', '9de0986a65ff4926c98ad54bf0c859d52eb7c19aa72858cf7b9c1367b1a42fca', '2021-07-12 22:31:42.691955+00', 0),
	(69, '0069_expiring_deliveries', 'd0cf25c9e807b881facfc9dfcf8bd8b4ba3b7a707ac4878b4d6770765fc0e785', '2021-07-12 22:31:42.714979+00', 0),
	(70, '0070_advance_past_batches', 'a05f0fda3c72904e5c5843e6d8d3e26ded33bf7ca5f7718a5e30ab6eff9ca122', '2021-07-12 22:31:42.748607+00', 0),
	(71, '0071_webhook_sources', 'c110832417d796a27ea18f725d7a39f09b21cd041fbe47a942d309a9521c4219', '2021-07-12 22:31:42.804285+00', 0),
	(72, '0072_filters', '3c98d99ca9f9d653467ede573081e075389030a0bfba6386e9b2e9ec31b97aef', '2021-07-12 22:31:42.878755+00', 0),
	(73, '0073_portal', '3dd84faf7be493e73f9ef379b0379d8adc261ae3ffa7d57f5ed81f72e9393e7a', '2021-07-12 22:31:42.956954+00', 0),
	(74, '0074_recent_statistics', '9be17268d6f77e28825bb174c6b7d67047b3def11abf83c326d6986d30408876', '2021-07-12 22:31:43.029489+00', 0),
	(75, '0075_health_history', '9abb774b4867074cb0ef0e193c37b77bc53166c614961c0ebc3b02cc635bbb48', '2021-07-12 22:31:43.063626+00', 0),
	(76, '0076_endpoint_protocol', '0d8732aa744afdc4a46a0b9cd8112b6a0381394a9be77c2516685d4945ae2580', '2021-07-12 22:31:43.137146+00', 0),
	(77, '0077_faster_ingest', 'b4bad17c89fffbe5518e6aa3c1414dc19d4f0d29e57909221c0ac6eee2cc7808', '2021-07-12 22:31:43.156893+00', 0),
	(78, '0078_compressed_payloads', 'fe7479e097fee227411b8b1e14d994619da2b75d2c350f84b10c8d6400f437e7', '2021-07-12 22:31:43.213593+00', 0),
	(79, '0079_packed_successes', '090ad4a5ed339502a41f129d53c570c0dcf6ededd4e1b862e24c0355a3662e4e', '2021-07-12 22:31:43.237452+00', 0),
	(80, '0080_citus', '247a8ca90f09508fc61383707b8fb502726c9973ff1b13494cb5ad7585dabf42', '2021-07-12 22:31:44.3803+00', 0),
	(81, '0081_publish_many', 'ac134839c3235e9ef20cab48704e1ded5bfe7e6b7e3c4643a3afaf3fc1ccd53c', '2021-07-12 22:31:45.580212+00', 0),
	(82, '0082_rollback_guard', '9a2ac80a6b2afc6af18d0d9893502aa5a91b760e98b96ebfabbbba44f917f504', '2021-07-12 22:31:45.645832+00', 0),
	(83, '0083_status_lookup', '3c8bc65a4dce5ef30c09d8d2b8ab14b34c61ea5d0b2be0c0f50834b7aac99145', '2021-07-12 22:31:45.712694+00', 0),
	(84, '0084_missing_connections', '52c988812b8409ea453aa942dd8f015bfb97230a5f58d6f141aa37efdf6bcca3', '2021-07-12 22:31:46.818992+00', 0),
	(85, '0085_database_history', '29b9b5853cc30c4e956bad85a19abd76545373d5fc1992ae73cf8b2d33178108', '2021-07-12 22:31:46.834709+00', 0),
	(86, '0086_repeated_restores', '9e40d977905444d4b15e8f573a6817b2e3d994f6348b66612c2e103e7ca5b3d8', '2021-07-12 22:31:46.932281+00', 0),
	(87, '0087_one_status_view', '35fe3c46aabb7b76c5b48599096d60065b39479e00c4ab91d6ba72552f879b76', '2021-07-12 22:31:46.979623+00', 0),
	(88, '0088_features', '7e786e23a47bc0c052046198db8cceb9ddfd9106c3b90f11f9831a3701adf526', '2021-07-12 22:31:47.02746+00', 0),
	(89, '0089_owner_endings', 'b32b980626a36a48bff2a3cead468164b47f549b797b41315f5b4e3692176a20', '2021-07-12 22:31:47.093071+00', 0),
	(90, '0090_group_gap_timeout', '54b1d5defc3cd4fbcbf0e86caf58884d980d9320c79d2b19c15236941e0e3045', '2021-07-12 22:31:47.159817+00', 0),
	(91, '0091_erase_former_batches', 'b25035e8d99afa3f89c2f1115d48eceb7a82f5769799c5e00ec9e9a9585fc86c', '2021-07-12 22:31:47.205208+00', 0),
	(92, '0092_handover', '035fdf9f380ff2230186c3a242e46d0dea4a0ae22e546ad2d82555be164b711d', '2021-07-12 22:31:47.246848+00', 0),
	(93, '0093_enable', '6d9b8a61ff5ee2f84c8c55d45c925c136e5dcd1e7ec733da4f52f27d1fb0b1f4', '2021-07-12 22:31:47.285914+00', 0),
	(94, '0094_enable_older_owner', '64bdf0b7a8895f73866175397ab86cfe527fe030a59f2bdec75c80b6ee9bc187', '2021-07-12 22:31:47.319044+00', 0),
	(95, '0095_unnumbered_deliveries', '4f50181a1a6b722bc8a5ac4ef06204a8e19d8bc7ba6f6817428ddc9b1e719447', '2021-07-12 22:31:47.38266+00', 0),
	(96, '0096_number_passed_members', '4c463672bdc7cd658eed4b4ffd60652394f60a922ffd5eb6bba74f19539c68a4', '2021-07-12 22:31:47.401879+00', 0),
	(97, '0097_number_after_reading', 'fbf0d542019a1bc1d698e1e059fd2b2b20b337069d1f3ac29654e9f7850d9702', '2021-07-12 22:31:47.440729+00', 0),
	(98, '0098_signatures', '48d5b4eb8ca766ef749bad5359c678323eed252fa5e19bc5fca05647834a6cd8', '2021-07-12 22:31:47.482133+00', 0),
	(99, '0099_templates', 'd67a26798cdc2377f7b51e7986fd0d35677ac7118d07b2e715031b7df531d55d', '2021-07-12 22:31:47.501084+00', 0),
	(100, '0100_profiles', '8aedbb3a5e4f71e4094fd9f4bbbddac1b1534a9939efc3f4aa04e628f4ae4f19', '2021-07-12 22:31:47.524931+00', 0),
	(101, '0101_tenant_ids', 'f852d99d29e1a92f7aded2bcef3dabc853ea9a1a5fd60fcb578b3ce9d14ea0a9', '2021-07-12 22:31:47.538633+00', 0),
	(102, '0102_endpoint_uids', 'b6eab91c4c9924515411b75555df8b4e8fdec334876ea1643803c9928d21a7ae', '2021-07-12 22:31:47.554553+00', 0),
	(103, '0103_event_type_names', '11bfd1af788ae709de936bb417ae78c434739a61896acd73f7f376cb61b258dc', '2021-07-12 22:31:47.580464+00', 0),
	(104, '0104_names', 'f77b9001ad30553604d64d8ff703b0731bccde6e641e6305bc38b9bd5ccc8700', '2021-07-12 22:31:47.592889+00', 0),
	(105, '0105_imports', '5e2ee15a9ff3963bf727ccda58bd8c7185126c2770f653cfc6e1ad3ff31b65ea', '2021-07-12 22:31:47.660917+00', 0),
	(106, '0106_svix', '6f9900e5cb1d685093f71b041433717ed4f6680d75c9d57b1cfaa3ffb3e2ae42', '2021-07-12 22:31:47.704629+00', 0),
	(107, '0107_svix_fail_since', '493b6b585435b58e04e844456cdfa80dcc24ca92a9c9aa0566f41279db2d68d8', '2021-07-12 22:31:47.775112+00', 0),
	(108, '0108_url_credentials', '7fe95bf80df1a6d2b588f84cd8f57afb4a84d769ce03b09fc174a1a8e3f7b8b7', '2021-07-12 22:31:47.832877+00', 0),
	(109, '0109_source_slots', 'c6aecf7e8cb39e880869faa31d26058c2cf13a84ef7b0f3acc979c7c0c0a476e', '2021-07-12 22:31:47.848078+00', 0),
	(110, '0110_system_profiles', '3b63974aea4292192fbe565f2ac316c968bcf097ac8a264827d8613bf319c4a4', '2021-07-12 22:31:47.872556+00', 0),
	(111, '0111_gzip_payloads', '467b39107a3268e86e498045606aa774c7443b4fb0de852532df6873b33b7751', '2021-07-12 22:31:47.932308+00', 0),
	(112, '0112_source_rows', 'd365fad03215b234beba41bc6d992f91f409a7a67ae03f7c6250016c437346d8', '2021-07-12 22:31:47.94274+00', 0),
	(113, '0113_directed_events', 'fdb133e5d10f6ce63c7a596af622ea1e15f14516eadb272d72356461cd921a3a', '2021-07-12 22:31:47.971505+00', 0),
	(114, '0114_draining_endpoints', '1497f538803211f86945681fe2568c69df4e68adea0ce8d401e7266efeaada8a', '2021-07-12 22:31:49.101037+00', 0),
	(115, '0115_monthly_quotas', '69df06470e34eeef027a746c415a47627dac89f35f242d362b2eb93d14af7551', '2021-07-12 22:31:49.128999+00', 0),
	(116, '0116_problems', '466ac0003a2335598f12b7f67617fe7b7bd64133bb4fd3e8addec93478f70e5e', '2021-07-12 22:31:49.146453+00', 0),
	(117, '0117_recover', '082abab3eb35c82d35b41c172ac44116b34e5eeeb74c4bc1908fa1e715744420', '2021-07-12 22:31:49.245286+00', 0),
	(118, '0118_recover_index', '18c3d66ba0359568324a769d3ca99ce9efbd4df1ec9b7e920ce90074ee1fb8c4', '2021-07-12 22:31:49.282368+00', 0),
	(119, '0119_notifications', '37bfb24f86450d8d9df2bb25bc9d5bea5d96887b8d2471f818a50e0d27f6b942', '2021-07-12 22:31:49.30639+00', 0),
	(120, '0120_ordering_changes', 'cf4519f548eb5cb051a7c0165b3837de4741f6aaa9fba49890080f340f612dea', '2021-07-12 22:31:49.372367+00', 0),
	(121, '0121_integrations', 'a1591fc66174ac6bde72faabcfbda3ae33fc476492c8a68f7b55a9a55c0478a1', '2021-07-12 22:31:49.43223+00', 0),
	(122, '0122_late_successes', '1342c2ab6f7ccc61e71b06c68f7a562061541f131a7ea4c6869d22e44d96c6d6', '2021-07-12 22:31:49.475821+00', 0),
	(123, '0123_cheaper_publish', '3c04fef6034e12dd0884ba8b9d782bac825a5d36535b7737968a14bd2a1337df', '2021-07-12 22:31:49.510465+00', 0),
	(124, '0124_short_state_check', '80295d5189fc58b305fe5919f8259c00ac5437c87833adef00c4e0d62d446545', '2021-07-12 22:31:49.596771+00', 0),
	(125, '0125_lighter_routes', '1c1e619e320cd78e57b3b4b7d97d1397f38f44581140f4f8daf0990c9ce202da', '2021-07-12 22:31:49.612698+00', 0),
	(126, '0126_citus_batches', '229d9978f62aa13c62d87cf900d3f2c0bc442fef3b2b26fc5be21b4b76bbf3a6', '2021-07-12 22:31:49.675359+00', 0),
	(127, '0127_citus_deletions', '8f0fd107d9ea1a5034f83d3c95907d9cf40a7e28d55d368736e20110adf580bc', '2021-07-12 22:31:49.717762+00', 0),
	(128, '0128_citus_declared_writes', 'f3ec61c3211713a1f479985a424bf3c393011e4393fbe3f92ce3ef6418383dcc', '2021-07-12 22:31:49.766433+00', 0),
	(129, '0129_citus_producer_writes', '54a763835d37459f35ceee0ce3f927f51c61f882563dfbe551ecc6d2ded13e42', '2021-07-12 22:31:49.841462+00', 0),
	(130, '0130_ensure_tenant', '5dfbba65249dc091ba42d504bdbb5ee332a32c9c7b8a5a6ceb7a8a6b5de1d0b9', '2021-07-12 22:31:49.892222+00', 0),
	(131, '0131_shared_keys', '9c8e47ff603c0e1f2136ca6f3e392cda150acf6f7bfe58932b6796bcfbd230a9', '2021-07-12 22:31:49.92343+00', 0);

INSERT INTO postrider.monthly_events VALUES
	('quota', '2021-07-01', 1);

INSERT INTO postrider.node_bottleneck VALUES
	('017a9cd9-1dd8-76c9-a1a1-0dc0e49d0972', '2021-07-12 22:32:09.566293+00', '{13}', '{retry_after}');

INSERT INTO postrider.notice OVERRIDING SYSTEM VALUE VALUES
	(14, 1, 'org:eu.17', 'failing', 'Deliveries failed and will not be retried automatically (last failure: HTTP 400).', 'Fix the cause of the failures, then send what the endpoint missed.', 1, false, '2021-07-12 22:31:57.788+00', NULL, '2021-07-12 22:32:13.816468+00');

INSERT INTO postrider.operation OVERRIDING SYSTEM VALUE VALUES
	(1, '017a9cd9-35dc-76bb-aaa2-0c34933bf8d5', 'recover', 'done', 'org:eu.17', 'failed', '{14}', NULL, NULL, NULL, NULL, NULL, 500, '00000000-0000-0000-0000-000000000000', 9935229037, 9935229037, 1, 1, 0, 'infinity', '2021-07-12 22:31:58.620221+00', '2200-01-01 00:00:00+00', '2021-07-12 22:31:58.72457+00', NULL);

INSERT INTO postrider.partition VALUES
	(1, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(0, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(2, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(3, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(4, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(5, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(6, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(7, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(8, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(9, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(10, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(11, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(12, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(13, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(14, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(15, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(16, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(17, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(18, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(19, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(20, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(21, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(22, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(23, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(24, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(25, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(26, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(27, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(28, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(29, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(30, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(31, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(32, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(33, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(34, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(35, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(36, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(37, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(38, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(39, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(40, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(41, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(42, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(43, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(44, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(45, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(46, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(47, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(48, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(49, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(50, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(51, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(52, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(53, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(54, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(55, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(56, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(57, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(58, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(59, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(60, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(61, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(62, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(63, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(64, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(65, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(66, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(67, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(68, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(69, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(70, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(71, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(72, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(73, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(74, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(75, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(76, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(77, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(78, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(79, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(80, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(81, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(82, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(83, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(84, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(85, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(86, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(87, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(88, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(89, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(90, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(91, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(92, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(93, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(94, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(95, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(96, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(97, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(98, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(99, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(100, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(101, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(102, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(103, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(104, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(105, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(106, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(107, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(108, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(109, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(110, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(111, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(112, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(113, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(114, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(115, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(116, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(117, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(118, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(119, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(120, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(121, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(122, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(123, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(124, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(125, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(126, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(127, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(128, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(129, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(130, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(131, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(132, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(133, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(134, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(135, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(136, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(137, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(138, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(139, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(140, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(141, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(142, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(143, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(144, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(145, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(146, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(147, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(148, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(149, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(150, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(151, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(152, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(153, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(154, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(155, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(156, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(157, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(158, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(159, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(160, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(161, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(162, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(163, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(164, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(165, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(166, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(167, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(168, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(169, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(170, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(171, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(172, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(173, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(174, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(175, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(176, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(177, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(178, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(179, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(180, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(181, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(182, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(183, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(184, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(185, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(186, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(187, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(188, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(189, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(190, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(191, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(192, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(193, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(194, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(195, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(196, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(197, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(198, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(199, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(200, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(201, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(202, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(203, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(204, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(205, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(206, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(207, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(208, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(209, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(210, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(211, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(212, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(213, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(214, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(215, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(216, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(217, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(218, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(219, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(220, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(221, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(222, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(223, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(224, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(225, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(226, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(227, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(228, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(229, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(230, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(231, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(232, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(233, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(234, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(235, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(236, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(237, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(238, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(239, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(240, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(241, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(242, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(243, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(244, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(245, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(246, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(247, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(248, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(249, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(250, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(251, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(252, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(253, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(254, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0),
	(255, NULL, 3, '-infinity', '2021-07-12 22:32:26.068292+00', 0, NULL, NULL, 0);

INSERT INTO postrider.portal_link OVERRIDING SYSTEM VALUE VALUES
	(3, '017a9cd9-876f-78de-ac77-3194458caffb', '\xafb97e942e4d6afc6b6627722911429026200b74a0b25e70f8003ba974172cd5', 'features', false, '', '-infinity'),
	(1, '017a9cd9-8710-7c77-a2a4-478751e96f56', '\x5b1733e6f31a12b3ba3c9f55d63fb921857ed9bcb4f533e54406329a8447bee7', 'features', false, '', '2200-01-01 00:00:00+00'),
	(2, '017a9cd9-8737-7b6a-b41b-c3f9f8f3b0a1', '\xc083c754489416920abd5ebc36aa32c981a339d19383f9236cc89fe7c3f1b663', 'features', true, '', '2200-01-01 00:00:00+00');

INSERT INTO postrider.problem OVERRIDING SYSTEM VALUE VALUES
	(0, 'shop', '', 54, 'failing', 'no_owner', 3, '2021-07-12 22:32:13.665+00', 0, 0, true, '', '', '2021-07-12 22:32:30.853324+00'),
	(27, '', 'acme', 53, 'paused', 'operator', 6, '2021-07-12 22:32:27.475+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(14, '', 'org:eu.17', 24, 'failing', 'dead_letters', 3, '2021-07-12 22:31:57.788+00', 0, 1, false, 'HTTP 400', '', '2021-07-12 22:32:30.853324+00'),
	(1, '', 'imported', 23, 'paused', 'operator', 6, '2021-07-12 22:31:54.673+00', 0, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(2, '', 'org:eu.17', 1, 'paused', 'operator', 6, '2021-07-12 22:31:55.048+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(3, '', 'org:eu.17', 2, 'paused', 'operator', 6, '2021-07-12 22:31:55.393+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(4, '', 'org:eu.17', 3, 'paused', 'operator', 6, '2021-07-12 22:31:55.614+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(5, '', 'org:eu.17', 4, 'paused', 'operator', 6, '2021-07-12 22:31:55.813+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(6, '', 'org:eu.17', 5, 'paused', 'operator', 6, '2021-07-12 22:31:56.022+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(7, '', 'org:eu.17', 6, 'paused', 'operator', 6, '2021-07-12 22:31:56.2+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(8, '', 'org:eu.17', 7, 'paused', 'operator', 6, '2021-07-12 22:31:56.407+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(9, '', 'org:eu.17', 8, 'paused', 'operator', 6, '2021-07-12 22:31:56.578+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(10, '', 'org:eu.17', 9, 'paused', 'operator', 6, '2021-07-12 22:31:56.81+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(11, '', 'org:eu.17', 10, 'paused', 'operator', 6, '2021-07-12 22:31:56.986+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(12, '', 'org:eu.17', 11, 'paused', 'operator', 6, '2021-07-12 22:31:57.204+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(28, '', 'acme', 56, 'failing', 'circuit_open', 3, '2021-07-12 22:32:29.016+00', 1, 1, false, 'HTTP 410', '', '2021-07-12 22:32:30.853324+00'),
	(13, '', 'org:eu.17', 25, 'behind', 'retry_after', 4, '2021-07-12 22:31:57.782+00', 1, 0, false, '', '', '2021-07-12 22:32:30.853324+00'),
	(29, '', 'acme', 57, 'failing', 'dead_letters', 3, '2021-07-12 22:32:28.305+00', 0, 1, false, 'HTTP 400', '', '2021-07-12 22:32:30.853324+00'),
	(15, '', 'features', 58, 'blocked', 'failed_delivery', 2, '2021-07-12 22:32:20.27+00', 3, 0, false, 'HTTP 500', 'dlv_000982z43j007rtq2ntc6e5dzk', '2021-07-12 22:32:30.853324+00'),
	(16, '', 'features', 59, 'failing', 'errors', 3, '2021-07-12 22:32:19.7+00', 3, 0, false, 'HTTP 500', '', '2021-07-12 22:32:30.853324+00');

INSERT INTO postrider.problem_scan VALUES
	(true, '2021-07-12 22:32:30.853324+00', '2021-07-12 22:32:30.853324+00', '2021-07-12 22:32:40.853324+00', 0);

INSERT INTO postrider.recipient VALUES
	('org:eu.17', 'ops@example.com', 0, 1, '2021-07-12 22:32:13.816468+00', '2021-07-12 22:32:18.816468+00', 0);

INSERT INTO postrider.scheduled_delivery VALUES
	(9935229048, 17, '2200-01-01 00:00:00+00', '017a9cd9-854f-7001-883f-72f2caf2655e', 17);

INSERT INTO postrider.source VALUES
	('shop', 'postgresql-outbox', NULL, 'compatibility', 1, '2021-07-12 22:32:33.665165+00', '2021-07-12 22:32:13.665165+00', 'running', 0, NULL, NULL, NULL, NULL, 1, NULL, NULL);

INSERT INTO postrider.source_row VALUES
	('017a9cd9-3385-7001-84ca-d67d23560669', 'shop', '1', false, 0, 0);

INSERT INTO postrider.starting_schema VALUES
	(0);

INSERT INTO postrider.stream_counter VALUES
	(-50, 0, 3, 162778792656896, 64770972);

INSERT INTO postrider.stream_floor VALUES
	(7, -64765972);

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
	('2021-07-12 22:32:22.916322+00', 2425593, 20, 62, 20, 204, 'compatibility', '{9935229051,9935229057,9935229063,9935229069,9935229075,9935229081,9935229087,9935229093,9935229099,9935229105,9935229111,9935229117,9935229123,9935229129,9935229135,9935229141,9935229147,9935229153,9935229159,9935229165,9935229171,9935229177,9935229183,9935229189,9935229195,9935229201,9935229207,9935229213,9935229219,9935229225,9935229231,9935229237,9935229243,9935229249,9935229255,9935229261,9935229267,9935229273,9935229279,9935229285}', '{017a9cd9-8de3-7001-8f51-0ff76191e739,017a9cd9-8de3-7002-8c08-c72b64bf60d0,017a9cd9-8de3-7003-89cc-669644b0a62f,017a9cd9-8de3-7004-87d5-b3447c51af3d,017a9cd9-8de3-7005-8171-3de03b825e2f,017a9cd9-8de3-7006-8fe7-b0b700e89505,017a9cd9-8de3-7007-8c90-f4bb0e36c719,017a9cd9-8de3-7008-8a5d-9677ae0dde9c,017a9cd9-8de3-7009-82b1-eeb374ee592d,017a9cd9-8de3-700a-8ac2-19f9aa4c40c4,017a9cd9-8de3-700b-803a-4c83284f30e3,017a9cd9-8de3-700c-8685-f13d76bcd0b8,017a9cd9-8de3-700d-8f7b-31118d502ac5,017a9cd9-8de3-700e-8929-e0e8a2a93eb7,017a9cd9-8de3-700f-8f66-87cec0a3d403,017a9cd9-8de3-7010-89f8-3a184fdc75e3,017a9cd9-8de3-7011-8358-eba6532bdc9e,017a9cd9-8de3-7012-8dac-7368013d4a5d,017a9cd9-8de3-7013-8471-8e8ae20c2e66,017a9cd9-8de3-7014-80fb-f6a0c82fa977,017a9cd9-8de3-7015-8d6c-916c6d201e67,017a9cd9-8de3-7016-8a92-ac8cbe275ec5,017a9cd9-8de3-7017-8567-b4e5886b9d57,017a9cd9-8de3-7018-8dce-c392c7cf9fdc,017a9cd9-8de3-7019-85a7-1180b263e4f8,017a9cd9-8de3-701a-8500-0df6116362d7,017a9cd9-8de3-701b-88c6-019dafe261be,017a9cd9-8de3-701c-8410-a0119da974e0,017a9cd9-8de3-701d-8ad9-25591b8bb72c,017a9cd9-8de3-701e-831c-0597202b881f,017a9cd9-8de3-701f-80ee-e1c13e281d68,017a9cd9-8de3-7020-8bec-fa93671b44e4,017a9cd9-8de3-7021-8002-de536d72a13e,017a9cd9-8de3-7022-8b16-b226380ff3a1,017a9cd9-8de3-7023-8cb7-74fe565aa84d,017a9cd9-8de3-7024-899e-c6a95c27ed7d,017a9cd9-8de3-7025-8072-ba7269f637ea,017a9cd9-8de3-7026-83ed-64e0a9ab52ac,017a9cd9-8de3-7027-8d8c-8c85ce782d16,017a9cd9-8de3-7028-87e7-eb0e3d335b00}', '{232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232}', '{1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127}'),
	('2021-07-12 22:32:22.916322+00', 2425593, 23, 68, 23, 204, 'compatibility', '{9935229054,9935229060,9935229066,9935229072,9935229078,9935229084,9935229090,9935229096,9935229102,9935229108,9935229114,9935229120,9935229126,9935229132,9935229138,9935229144,9935229150,9935229156,9935229162,9935229168,9935229174,9935229180,9935229186,9935229192,9935229198,9935229204,9935229210,9935229216,9935229222,9935229228,9935229234,9935229240,9935229246,9935229252,9935229258,9935229264,9935229270,9935229276,9935229282,9935229288}', '{017a9cd9-8de3-7001-8f51-0ff76191e739,017a9cd9-8de3-7002-8c08-c72b64bf60d0,017a9cd9-8de3-7003-89cc-669644b0a62f,017a9cd9-8de3-7004-87d5-b3447c51af3d,017a9cd9-8de3-7005-8171-3de03b825e2f,017a9cd9-8de3-7006-8fe7-b0b700e89505,017a9cd9-8de3-7007-8c90-f4bb0e36c719,017a9cd9-8de3-7008-8a5d-9677ae0dde9c,017a9cd9-8de3-7009-82b1-eeb374ee592d,017a9cd9-8de3-700a-8ac2-19f9aa4c40c4,017a9cd9-8de3-700b-803a-4c83284f30e3,017a9cd9-8de3-700c-8685-f13d76bcd0b8,017a9cd9-8de3-700d-8f7b-31118d502ac5,017a9cd9-8de3-700e-8929-e0e8a2a93eb7,017a9cd9-8de3-700f-8f66-87cec0a3d403,017a9cd9-8de3-7010-89f8-3a184fdc75e3,017a9cd9-8de3-7011-8358-eba6532bdc9e,017a9cd9-8de3-7012-8dac-7368013d4a5d,017a9cd9-8de3-7013-8471-8e8ae20c2e66,017a9cd9-8de3-7014-80fb-f6a0c82fa977,017a9cd9-8de3-7015-8d6c-916c6d201e67,017a9cd9-8de3-7016-8a92-ac8cbe275ec5,017a9cd9-8de3-7017-8567-b4e5886b9d57,017a9cd9-8de3-7018-8dce-c392c7cf9fdc,017a9cd9-8de3-7019-85a7-1180b263e4f8,017a9cd9-8de3-701a-8500-0df6116362d7,017a9cd9-8de3-701b-88c6-019dafe261be,017a9cd9-8de3-701c-8410-a0119da974e0,017a9cd9-8de3-701d-8ad9-25591b8bb72c,017a9cd9-8de3-701e-831c-0597202b881f,017a9cd9-8de3-701f-80ee-e1c13e281d68,017a9cd9-8de3-7020-8bec-fa93671b44e4,017a9cd9-8de3-7021-8002-de536d72a13e,017a9cd9-8de3-7022-8b16-b226380ff3a1,017a9cd9-8de3-7023-8cb7-74fe565aa84d,017a9cd9-8de3-7024-899e-c6a95c27ed7d,017a9cd9-8de3-7025-8072-ba7269f637ea,017a9cd9-8de3-7026-83ed-64e0a9ab52ac,017a9cd9-8de3-7027-8d8c-8c85ce782d16,017a9cd9-8de3-7028-87e7-eb0e3d335b00}', '{146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146}', '{1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128,1128}'),
	('2021-07-12 22:32:22.916322+00', 2425593, 22, 66, 22, 204, 'compatibility', '{9935229053,9935229059,9935229065,9935229071,9935229077,9935229083,9935229089,9935229095,9935229101,9935229107,9935229113,9935229119,9935229125,9935229131,9935229137,9935229143,9935229149,9935229155,9935229161,9935229167,9935229173,9935229179,9935229185,9935229191,9935229197,9935229203,9935229209,9935229215,9935229221,9935229227,9935229233,9935229239,9935229245,9935229251,9935229257,9935229263,9935229269,9935229275,9935229281,9935229287}', '{017a9cd9-8de3-7001-8f51-0ff76191e739,017a9cd9-8de3-7002-8c08-c72b64bf60d0,017a9cd9-8de3-7003-89cc-669644b0a62f,017a9cd9-8de3-7004-87d5-b3447c51af3d,017a9cd9-8de3-7005-8171-3de03b825e2f,017a9cd9-8de3-7006-8fe7-b0b700e89505,017a9cd9-8de3-7007-8c90-f4bb0e36c719,017a9cd9-8de3-7008-8a5d-9677ae0dde9c,017a9cd9-8de3-7009-82b1-eeb374ee592d,017a9cd9-8de3-700a-8ac2-19f9aa4c40c4,017a9cd9-8de3-700b-803a-4c83284f30e3,017a9cd9-8de3-700c-8685-f13d76bcd0b8,017a9cd9-8de3-700d-8f7b-31118d502ac5,017a9cd9-8de3-700e-8929-e0e8a2a93eb7,017a9cd9-8de3-700f-8f66-87cec0a3d403,017a9cd9-8de3-7010-89f8-3a184fdc75e3,017a9cd9-8de3-7011-8358-eba6532bdc9e,017a9cd9-8de3-7012-8dac-7368013d4a5d,017a9cd9-8de3-7013-8471-8e8ae20c2e66,017a9cd9-8de3-7014-80fb-f6a0c82fa977,017a9cd9-8de3-7015-8d6c-916c6d201e67,017a9cd9-8de3-7016-8a92-ac8cbe275ec5,017a9cd9-8de3-7017-8567-b4e5886b9d57,017a9cd9-8de3-7018-8dce-c392c7cf9fdc,017a9cd9-8de3-7019-85a7-1180b263e4f8,017a9cd9-8de3-701a-8500-0df6116362d7,017a9cd9-8de3-701b-88c6-019dafe261be,017a9cd9-8de3-701c-8410-a0119da974e0,017a9cd9-8de3-701d-8ad9-25591b8bb72c,017a9cd9-8de3-701e-831c-0597202b881f,017a9cd9-8de3-701f-80ee-e1c13e281d68,017a9cd9-8de3-7020-8bec-fa93671b44e4,017a9cd9-8de3-7021-8002-de536d72a13e,017a9cd9-8de3-7022-8b16-b226380ff3a1,017a9cd9-8de3-7023-8cb7-74fe565aa84d,017a9cd9-8de3-7024-899e-c6a95c27ed7d,017a9cd9-8de3-7025-8072-ba7269f637ea,017a9cd9-8de3-7026-83ed-64e0a9ab52ac,017a9cd9-8de3-7027-8d8c-8c85ce782d16,017a9cd9-8de3-7028-87e7-eb0e3d335b00}', '{119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119,119}', '{1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129,1129}'),
	('2021-07-12 22:32:22.916322+00', 2425593, 24, 70, 24, 204, 'compatibility', '{9935229055,9935229061,9935229067,9935229073,9935229079,9935229085,9935229091,9935229097,9935229103,9935229109,9935229115,9935229121,9935229127,9935229133,9935229139,9935229145,9935229151,9935229157,9935229163,9935229169,9935229175,9935229181,9935229187,9935229193,9935229199,9935229205,9935229211,9935229217,9935229223,9935229229,9935229235,9935229241,9935229247,9935229253,9935229259,9935229265,9935229271,9935229277,9935229283,9935229289}', '{017a9cd9-8de3-7001-8f51-0ff76191e739,017a9cd9-8de3-7002-8c08-c72b64bf60d0,017a9cd9-8de3-7003-89cc-669644b0a62f,017a9cd9-8de3-7004-87d5-b3447c51af3d,017a9cd9-8de3-7005-8171-3de03b825e2f,017a9cd9-8de3-7006-8fe7-b0b700e89505,017a9cd9-8de3-7007-8c90-f4bb0e36c719,017a9cd9-8de3-7008-8a5d-9677ae0dde9c,017a9cd9-8de3-7009-82b1-eeb374ee592d,017a9cd9-8de3-700a-8ac2-19f9aa4c40c4,017a9cd9-8de3-700b-803a-4c83284f30e3,017a9cd9-8de3-700c-8685-f13d76bcd0b8,017a9cd9-8de3-700d-8f7b-31118d502ac5,017a9cd9-8de3-700e-8929-e0e8a2a93eb7,017a9cd9-8de3-700f-8f66-87cec0a3d403,017a9cd9-8de3-7010-89f8-3a184fdc75e3,017a9cd9-8de3-7011-8358-eba6532bdc9e,017a9cd9-8de3-7012-8dac-7368013d4a5d,017a9cd9-8de3-7013-8471-8e8ae20c2e66,017a9cd9-8de3-7014-80fb-f6a0c82fa977,017a9cd9-8de3-7015-8d6c-916c6d201e67,017a9cd9-8de3-7016-8a92-ac8cbe275ec5,017a9cd9-8de3-7017-8567-b4e5886b9d57,017a9cd9-8de3-7018-8dce-c392c7cf9fdc,017a9cd9-8de3-7019-85a7-1180b263e4f8,017a9cd9-8de3-701a-8500-0df6116362d7,017a9cd9-8de3-701b-88c6-019dafe261be,017a9cd9-8de3-701c-8410-a0119da974e0,017a9cd9-8de3-701d-8ad9-25591b8bb72c,017a9cd9-8de3-701e-831c-0597202b881f,017a9cd9-8de3-701f-80ee-e1c13e281d68,017a9cd9-8de3-7020-8bec-fa93671b44e4,017a9cd9-8de3-7021-8002-de536d72a13e,017a9cd9-8de3-7022-8b16-b226380ff3a1,017a9cd9-8de3-7023-8cb7-74fe565aa84d,017a9cd9-8de3-7024-899e-c6a95c27ed7d,017a9cd9-8de3-7025-8072-ba7269f637ea,017a9cd9-8de3-7026-83ed-64e0a9ab52ac,017a9cd9-8de3-7027-8d8c-8c85ce782d16,017a9cd9-8de3-7028-87e7-eb0e3d335b00}', '{232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232,232}', '{1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122,1122}'),
	('2021-07-12 22:32:22.916322+00', 2425593, 21, 64, 21, 204, 'compatibility', '{9935229052,9935229058,9935229064,9935229070,9935229076,9935229082,9935229088,9935229094,9935229100,9935229106,9935229112,9935229118,9935229124,9935229130,9935229136,9935229142,9935229148,9935229154,9935229160,9935229166,9935229172,9935229178,9935229184,9935229190,9935229196,9935229202,9935229208,9935229214,9935229220,9935229226,9935229232,9935229238,9935229244,9935229250,9935229256,9935229262,9935229268,9935229274,9935229280,9935229286}', '{017a9cd9-8de3-7001-8f51-0ff76191e739,017a9cd9-8de3-7002-8c08-c72b64bf60d0,017a9cd9-8de3-7003-89cc-669644b0a62f,017a9cd9-8de3-7004-87d5-b3447c51af3d,017a9cd9-8de3-7005-8171-3de03b825e2f,017a9cd9-8de3-7006-8fe7-b0b700e89505,017a9cd9-8de3-7007-8c90-f4bb0e36c719,017a9cd9-8de3-7008-8a5d-9677ae0dde9c,017a9cd9-8de3-7009-82b1-eeb374ee592d,017a9cd9-8de3-700a-8ac2-19f9aa4c40c4,017a9cd9-8de3-700b-803a-4c83284f30e3,017a9cd9-8de3-700c-8685-f13d76bcd0b8,017a9cd9-8de3-700d-8f7b-31118d502ac5,017a9cd9-8de3-700e-8929-e0e8a2a93eb7,017a9cd9-8de3-700f-8f66-87cec0a3d403,017a9cd9-8de3-7010-89f8-3a184fdc75e3,017a9cd9-8de3-7011-8358-eba6532bdc9e,017a9cd9-8de3-7012-8dac-7368013d4a5d,017a9cd9-8de3-7013-8471-8e8ae20c2e66,017a9cd9-8de3-7014-80fb-f6a0c82fa977,017a9cd9-8de3-7015-8d6c-916c6d201e67,017a9cd9-8de3-7016-8a92-ac8cbe275ec5,017a9cd9-8de3-7017-8567-b4e5886b9d57,017a9cd9-8de3-7018-8dce-c392c7cf9fdc,017a9cd9-8de3-7019-85a7-1180b263e4f8,017a9cd9-8de3-701a-8500-0df6116362d7,017a9cd9-8de3-701b-88c6-019dafe261be,017a9cd9-8de3-701c-8410-a0119da974e0,017a9cd9-8de3-701d-8ad9-25591b8bb72c,017a9cd9-8de3-701e-831c-0597202b881f,017a9cd9-8de3-701f-80ee-e1c13e281d68,017a9cd9-8de3-7020-8bec-fa93671b44e4,017a9cd9-8de3-7021-8002-de536d72a13e,017a9cd9-8de3-7022-8b16-b226380ff3a1,017a9cd9-8de3-7023-8cb7-74fe565aa84d,017a9cd9-8de3-7024-899e-c6a95c27ed7d,017a9cd9-8de3-7025-8072-ba7269f637ea,017a9cd9-8de3-7026-83ed-64e0a9ab52ac,017a9cd9-8de3-7027-8d8c-8c85ce782d16,017a9cd9-8de3-7028-87e7-eb0e3d335b00}', '{202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202,202}', '{1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127}'),
	('2021-07-12 22:32:22.916322+00', 2425593, 25, 72, 25, 204, 'compatibility', '{9935229056,9935229062,9935229068,9935229074,9935229080,9935229086,9935229092,9935229098,9935229104,9935229110,9935229116,9935229122,9935229128,9935229134,9935229140,9935229146,9935229152,9935229158,9935229164,9935229170,9935229176,9935229182,9935229188,9935229194,9935229200,9935229206,9935229212,9935229218,9935229224,9935229230,9935229236,9935229242,9935229248,9935229254,9935229260,9935229266,9935229272,9935229278,9935229284,9935229290}', '{017a9cd9-8de3-7001-8f51-0ff76191e739,017a9cd9-8de3-7002-8c08-c72b64bf60d0,017a9cd9-8de3-7003-89cc-669644b0a62f,017a9cd9-8de3-7004-87d5-b3447c51af3d,017a9cd9-8de3-7005-8171-3de03b825e2f,017a9cd9-8de3-7006-8fe7-b0b700e89505,017a9cd9-8de3-7007-8c90-f4bb0e36c719,017a9cd9-8de3-7008-8a5d-9677ae0dde9c,017a9cd9-8de3-7009-82b1-eeb374ee592d,017a9cd9-8de3-700a-8ac2-19f9aa4c40c4,017a9cd9-8de3-700b-803a-4c83284f30e3,017a9cd9-8de3-700c-8685-f13d76bcd0b8,017a9cd9-8de3-700d-8f7b-31118d502ac5,017a9cd9-8de3-700e-8929-e0e8a2a93eb7,017a9cd9-8de3-700f-8f66-87cec0a3d403,017a9cd9-8de3-7010-89f8-3a184fdc75e3,017a9cd9-8de3-7011-8358-eba6532bdc9e,017a9cd9-8de3-7012-8dac-7368013d4a5d,017a9cd9-8de3-7013-8471-8e8ae20c2e66,017a9cd9-8de3-7014-80fb-f6a0c82fa977,017a9cd9-8de3-7015-8d6c-916c6d201e67,017a9cd9-8de3-7016-8a92-ac8cbe275ec5,017a9cd9-8de3-7017-8567-b4e5886b9d57,017a9cd9-8de3-7018-8dce-c392c7cf9fdc,017a9cd9-8de3-7019-85a7-1180b263e4f8,017a9cd9-8de3-701a-8500-0df6116362d7,017a9cd9-8de3-701b-88c6-019dafe261be,017a9cd9-8de3-701c-8410-a0119da974e0,017a9cd9-8de3-701d-8ad9-25591b8bb72c,017a9cd9-8de3-701e-831c-0597202b881f,017a9cd9-8de3-701f-80ee-e1c13e281d68,017a9cd9-8de3-7020-8bec-fa93671b44e4,017a9cd9-8de3-7021-8002-de536d72a13e,017a9cd9-8de3-7022-8b16-b226380ff3a1,017a9cd9-8de3-7023-8cb7-74fe565aa84d,017a9cd9-8de3-7024-899e-c6a95c27ed7d,017a9cd9-8de3-7025-8072-ba7269f637ea,017a9cd9-8de3-7026-83ed-64e0a9ab52ac,017a9cd9-8de3-7027-8d8c-8c85ce782d16,017a9cd9-8de3-7028-87e7-eb0e3d335b00}', '{146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146,146}', '{1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127,1127}');

INSERT INTO postrider.tally VALUES
	('org:eu.17', 0, '2021-07-12 22:30:00+00', '{0,1,2,0,0,0,0,1,0,1,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,1}'),
	('org:eu.17', 13, '2021-07-12 22:30:00+00', '{0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('org:eu.17', 14, '2021-07-12 22:30:00+00', '{0,0,2,0,0,0,0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('features', 0, '2021-07-12 22:30:00+00', '{242,4,0,0,0,0,0,0,0,0,0,0,0,6,0,0,120,0,120,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,4,0,0,80}'),
	('features', 15, '2021-07-12 22:30:00+00', '{0,1,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('features', 16, '2021-07-12 22:30:00+00', '{0,3,0,0,0,0,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,3}'),
	('features', 18, '2021-07-12 22:30:00+00', '{1,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 19, '2021-07-12 22:30:00+00', '{1,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 20, '2021-07-12 22:30:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 21, '2021-07-12 22:30:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 22, '2021-07-12 22:30:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 23, '2021-07-12 22:30:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40}'),
	('', 0, '2021-07-12 22:30:00+00', '{243,6,4,0,0,0,0,1,0,1,1,0,2,7,1,0,120,0,120,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,2,0,4,1,0,80}'),
	('features', 24, '2021-07-12 22:30:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 25, '2021-07-12 22:30:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,40}'),
	('acme', 0, '2021-07-12 22:30:00+00', '{1,1,2,0,0,0,0,0,0,0,1,0,1,1,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,1}'),
	('acme', 26, '2021-07-12 22:30:00+00', '{1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('acme', 28, '2021-07-12 22:30:00+00', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('acme', 29, '2021-07-12 22:30:00+00', '{0,0,1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,1}'),
	('acme', 30, '2021-07-12 22:30:00+00', '{0,1,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');

INSERT INTO postrider.tenant VALUES
	('postrider', 'Operational events', '2021-07-12 22:31:40.087155+00', '2021-07-12 22:31:40.087155+00', NULL, NULL, 1, NULL, NULL, NULL, false, NULL, '{}'),
	('org:eu.17', '', '2021-07-12 22:31:51.713109+00', '2021-07-12 22:31:54.025511+00', NULL, NULL, 2, NULL, NULL, NULL, false, NULL, '{ops@example.com}'),
	('quota', '', '2021-07-12 22:31:54.215929+00', '2021-07-12 22:31:54.215929+00', NULL, NULL, 1, NULL, NULL, NULL, false, 1, '{}'),
	('imported', 'Imported', '2021-07-12 22:31:54.673925+00', '2021-07-12 22:31:54.925444+00', NULL, NULL, 2, NULL, NULL, '{}', false, NULL, '{}'),
	('features', '', '2021-07-12 22:32:17.860238+00', '2021-07-12 22:32:17.860238+00', NULL, NULL, 1, NULL, NULL, NULL, false, NULL, '{}'),
	('acme', 'Acme', '2021-07-12 22:32:26.400188+00', '2021-07-12 22:32:26.400188+00', 50, 500, 1, 1000, 10000000, NULL, false, NULL, '{}');

INSERT INTO postrider.webhook_acceptance VALUES
	('partner:eu', '2021-07-12 22:31:58.088386+00'),
	('github', '2021-07-12 22:32:19.608957+00');

INSERT INTO postrider.webhook_rejection OVERRIDING SYSTEM VALUE VALUES
	(1, 'partner:eu', 'bad_signature', 1, '2021-07-12 22:31:57.9+00', '127.0.0.1', 'req_4043npr0xjaeb329c7fkv6p36c'),
	(2, 'github', 'bad_signature', 1, '2021-07-12 22:32:19.441+00', '127.0.0.1', 'req_dxqpfhsd5pvqb6k6kjn1qat2a1');

INSERT INTO postrider.webhook_source VALUES
	('partner:eu', 'org:eu.17', '{"provider": "hmac", "signature": "header=X-Sig signed=${delivery_id}:${body} id_header=X-Id"}', '\x01a4283df0c596682d37a07caea7143bcfb69c45596d9beff808adc28cc9468d27f557bdb93150682e20dc482e4791ffe98a50b7582696ce2d', NULL, false, '2021-07-12 22:31:57.813408+00', '2021-07-12 22:31:57.813408+00', 1),
	('github', 'features', '{"provider": "github"}', '\x01a4283df0823ef391a9c567d9b5a2a22202650950e7098d297a8983af02caf4efa0d08833dbc742b33a3693019a8359f206f53fce684a61321e170b89370186d29b4b4a48a6ffc79c6940705c38290ff5b0d1', '2200-01-01 00:00:00+00', false, '2021-07-12 22:32:19.168243+00', '2021-07-12 22:32:19.271005+00', 5);

INSERT INTO public.outbox VALUES
	('1', 'orders/line-item', 'order-1', '{"n":1}', NULL);

SELECT pg_catalog.setval('postrider.api_key_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.audit_log_id_seq', 76, true);

SELECT pg_catalog.setval('postrider.delivery_id', 9935229298, true);

SELECT pg_catalog.setval('postrider.endpoint_health_revision', 16, true);

SELECT pg_catalog.setval('postrider.endpoint_id_seq', 31, true);

SELECT pg_catalog.setval('postrider.endpoint_secret_id_seq', 39, true);

SELECT pg_catalog.setval('postrider.endpoint_version', 89, true);

SELECT pg_catalog.setval('postrider.health_change_id_seq', 14, true);

SELECT pg_catalog.setval('postrider.notice_id_seq', 1, true);

SELECT pg_catalog.setval('postrider.operation_id_seq', 1, true);

SELECT pg_catalog.setval('postrider.portal_link_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.problem_number_seq', 73, true);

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
