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
      select e.gap_timeout_ms * interval '1 ms'
      into gap from endpoint as e where e.id = one.endpoint;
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
        left join lateral routes_of(tenants[o] collate "C",
                                    types[o] collate "C") as r on true
        where leaders[o] = o
          and (r.endpoint is not null
               or not exists (select from tenant as t
                              where t.id = tenants[o] collate "C" offset 0))
        order by o, r.endpoint) as route;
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

CREATE FUNCTION postrider.check_event(label text, tenant text, type text, payload bytea, key text, kind text, ordering_key text, content_type text, correlation_id text, producer text, schema_version text, traceparent text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
begin
  if tenant is null then
    perform refuse(label || 'tenant', 'is null', 'pass the tenant ID');
  end if;
  if type is null or type = '' or length(type) > 255
     or type ~ '[^A-Za-z0-9_.]' or '.' || type || '.' like '%..%' then
    perform refuse(label || 'type', coalesce(quote_literal(left(type, 64))
                                             || ' is not a valid event type',
                                             'is null'),
                   'use letters, digits and underscores, separated by '
                   'dots, such as order.created; at most 255 characters');
  end if;
  if kind is null or kind not in ('event', 'command') then
    perform refuse(label || 'kind', coalesce(quote_literal(left(kind, 64)),
                                             'null') || ' is not a valid kind',
                   'use event or command');
  end if;
  if key = '' or length(key) > 255 or key ~ '[^\x21-\x7e]' then
    perform refuse(label || 'key', 'invalid idempotency key',
                   'use 1 to 255 visible ASCII characters without spaces');
  end if;
  if content_type = 'application/json' then
    null; -- the usual one
  elsif content_type is null or length(content_type) > 255 or content_type
     !~ '^[!#$%&''*+.^_`|~0-9A-Za-z-]+/[!#$%&''*+.^_`|~0-9A-Za-z-]+ *(;[\x20-\x7e]*)?$'
  then
    perform refuse(label || 'content_type', 'not a media type',
                   'use a type such as application/json or text/plain');
  end if;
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
  perform check_payload(label, payload, content_type);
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
      perform convert_from(payload, 'UTF8')::json;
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


SET default_tablespace = '';

SET default_table_access_method = heap;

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
    CONSTRAINT delivery_state_check CHECK (
CASE state
    WHEN 'queued'::text THEN (due_at IS NULL)
    WHEN 'retrying'::text THEN ((due_at IS NOT NULL) AND (due_at < 'infinity'::timestamp with time zone))
    WHEN 'held'::text THEN ((due_at IS NOT NULL) AND (due_at = 'infinity'::timestamp with time zone))
    ELSE false
END)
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

CREATE FUNCTION postrider.endpoint_health_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  update endpoint set version = version where id = new.endpoint;
  return null;
end $$;

CREATE FUNCTION postrider.endpoint_stamp() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  -- Held until the writer commits: versions become visible in their order.
  perform pg_advisory_xact_lock(7305452001);
  -- Compares the rows' bytes, since jsonpath has no equality operator.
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

CREATE FUNCTION postrider.epoch_ms(moment timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  select case when moment < '0001-01-01 00:00+00' then -62135596800000
              when moment >= '10000-01-01 00:00+00' then 253402300799999
              else floor(extract(epoch from moment) * 1000)::bigint end
$$;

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
  ids bigint[];
  names text[];
  endpoints bigint[];
  events uuid[];
  streams bigint[];
begin
  with overdue as materialized (
    select partition, id /*citus: , endpoint, deadline, state, due_at */
    from delivery
    where expires and deadline <= now() order by deadline limit chunk
  ), idle as materialized (
    select d.partition, d.id, d.due_at
    from /*citus: overdue as d */ /*plain*/ overdue as o
    join delivery as d on d.partition = any(array[o.partition]) and d.id = o.id
    /*end*/
    left join endpoint_health as h on h.endpoint = d.endpoint
    where d.deadline <= now() - interval '90 s'
       or d.state = 'retrying' and d.due_at > now()
       or d.state = 'held' and not h.releasing and not h.resuming
          and (h.paused or h.trial_at is null or h.trial_at > now())
    /*plain*/ for update of d skip locked /*end*/
  ), gone as (
    delete from delivery as d using idle as i
    where d.partition = any(array[i.partition]) and d.id = i.id
      and d.due_at is not distinct from i.due_at
    returning d.*
  ), noted as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at,
                         sequence)
    select id, endpoint, event, 0, partition, attempts, false, true, 'failed',
           'expired', now(), sequence
    from gone
  )
  select array_agg(id),
         array_agg(delivery_public_id(coalesce(scheduled_as / 256, id),
                                      coalesce(scheduled_as % 256, partition)::int,
                                      event)),
         array_agg(endpoint), array_agg(event), array_agg(stream)
  into ids, names, endpoints, events, streams from gone;
  if ids is null then
    return 0;
  end if;

  -- Other deliveries may be blocked behind these.
  perform wake_streams(w.endpoint, w.stream)
  from (select distinct * from unnest(endpoints, streams) as u(endpoint, stream)) as w
  join endpoint as e on e.id = w.endpoint and e.ordering = 'strict';
  perform tell_exhausted(ids, names, endpoints, events,
                         array_fill('expired'::text, array[cardinality(ids)]));
  return cardinality(ids);
end $$;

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
    LANGUAGE plpgsql STABLE
    AS $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.filter_variables(type, headers);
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
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select sha256(
    convert_to(jsonb_build_array(type, coalesce(kind, 'event'),
                                 coalesce(content_type, 'application/json'),
                                 ordering_key, headers)::text, 'UTF8')
    || payload)
$$;

CREATE FUNCTION postrider.forget_health_changes() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  delete from health_change where endpoint = new.id;
  return null;
end $$;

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
                                        payloads[i]) end;
    end if;
    counts[i] := hi - lo + 1 - cardinality(skipped);
    if kinds[i] = 'command' and counts[i] <> 1 then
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
      end if;
    end loop;
  end loop;

  if num_nonnulls(variadic keys) > 0 then
    with keyed as (
      -- In one order for everybody: two batches with the same keys wait for
      -- each other but never in a circle.
      insert into event_key (tenant, key, event, fingerprint)
      select distinct on (1, 2) tenants[o] collate "C", keys[o] collate "C",
             ids[o],
             coalesce(fingerprints[o],
                      fingerprint(types[o], kinds[o], content_types[o],
                                  ordering_keys[o], headers[o], payloads[o]))
      from generate_series(1, n) as o
      where keys[o] is not null and ids[o] is not null
      order by 1, 2, o
      on conflict do nothing
      returning event)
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
  /*citus: drawn := draw_delivery_ids(total); */
  for d in 1 .. total loop
    i := event_of[d];
    continue when ids[i] is null;
    delivery_ids[d] := /*plain*/ nextval('delivery_id') /*end*/
                       /*citus: drawn[d] */;
    first_deliveries[i] := coalesce(first_deliveries[i], delivery_ids[d]);
    last_deliveries[i] := delivery_ids[d];
    if key_sources[route_of[d]] = 'event' then
      streams[d] := hashtextextended(ordering_keys[i], 0);
    elsif key_sources[route_of[d]] is not null then
      streams[d] := stream_of(key_sources[route_of[d]], ordering_keys[i],
                              headers[i], payloads[i]);
    end if;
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
    first_delivery, last_delivery, deliveries, payload)
  select ids[o], tenant, coalesce(kind, 'event'), type, key,
         coalesce(content_type, 'application/json'), headers[o], ordering_key,
         correlation_id, producer, schema_version, traceparent, occurred_ats[o],
         first_deliveries[o], last_deliveries[o], counts[o], payload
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

CREATE FUNCTION postrider.ingest_one(tenant text, type text, kind text, payload bytea, key text, fingerprint bytea, content_type text, headers jsonb, ordering_key text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, tell boolean DEFAULT false, OUT status text, OUT event uuid, OUT deliveries integer, OUT made bigint[]) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_memoize TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
declare
  before xid8 := pg_current_xact_id(); -- as below, ahead of delivery ids
  moment timestamptz := clock_timestamp();
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  id uuid := (lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                   12, '0')
              || '7' || substr(gen_random_uuid()::text, 16))::uuid;
  endpoints bigint[];
  partitions smallint[];
  by_event boolean[];
  ages interval[];
  intakes text[];
  predicates jsonpath[];
  filtered boolean;
  skipped bigint;
  first bigint;
  last bigint;
  known bytea;
  won boolean := false;
begin
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  kind := coalesce(kind, 'event');
  content_type := coalesce(content_type, 'application/json');
  if key is not null and fingerprint is null then
    fingerprint := fingerprint(type, kind, content_type, ordering_key,
                               headers, payload);
  end if;

  -- Once for all that follows, so that a command has the one receiver that it
  -- was counted to have.
  select array_agg(r.endpoint), array_agg(r.partition), array_agg(r.by_event),
         array_agg(r.max_age), array_agg(r.intake), array_agg(r.predicate),
         count(r.predicate) > 0
  into endpoints, partitions, by_event, ages, intakes, predicates, filtered
  from (select * from routes_of(tenant, type) order by endpoint) as r;
  deliveries := coalesce(cardinality(endpoints), 0);
  if filtered then
    foreach skipped in array filtered_out(endpoints, predicates, type, headers,
                                          payload) loop
      -- Without an intake, neither insert below takes it.
      intakes[array_position(endpoints, skipped)] := null;
      deliveries := deliveries - 1;
    end loop;
  end if;
  if deliveries = 0
     and not exists (select from tenant as t where t.id = tenant) then
    status := 'unknown_tenant';
  elsif kind = 'command' and deliveries <> 1 then
    status := 'not_one_receiver';
  elsif key is not null then
    insert into event_key (tenant, key, event, fingerprint)
    values (tenant, key, id, fingerprint) on conflict do nothing;
    won := found;
  else
    won := true;
  end if;

  if not won then
    select k.event, k.fingerprint into event, known
    from event_key as k where k.tenant = tenant and k.key = key;
    if event is not null then
      status := case when known = fingerprint
                     then 'duplicate' else 'key_conflict' end;
      /*citus: perform await_event(event); */
      select e.deliveries into deliveries from event as e where e.id = event;
      deliveries := coalesce(deliveries, 0);
    elsif status is null then
      status := run_again(); -- the key was purged meanwhile
    end if;
    return;
  end if;

  if deliveries > 0 then
    with queued as (
      insert into delivery (endpoint, stream, deadline, event, size, partition,
                            state, due_at)
      select r.endpoint,
             case when r.by_event and ordering_key is not null
                  then hashtextextended(ordering_key, 0)
                  when r.by_event is null
                  then stream_of((select e.ordering_key from endpoint as e
                                  where e.id = r.endpoint),
                                 ordering_key, headers, payload)
                  else 0 end,
             now() + r.max_age, id, octet_length(payload), r.partition,
             r.intake,
             case when r.intake = 'held' then 'infinity'::timestamptz end
      from unnest(endpoints, partitions, by_event, ages, intakes)
        as r(endpoint, partition, by_event, max_age, intake)
      where r.intake <> 'cancelled'
      -- Citus cannot start the savepoints of `stream_of` while it sends rows.
      /*citus: order by 1, 2 */
      returning delivery.id, delivery.endpoint, delivery.partition,
                delivery.stream, delivery.state, delivery.deadline)
    select min(q.id), max(q.id),
           case when tell and count(*) <= 1024
                then array_agg(array[1, q.id,
                                     case q.state when 'queued' then q.endpoint
                                          else 0 end,
                                     q.partition, q.stream,
                                     millis_left(q.deadline)]) end
    into first, last, made from queued as q;
    if 'cancelled' = any (intakes) then
      if to_regclass(partition_name('attempt', utc_day())) is null then
        perform make_partition('attempt', utc_day());
      end if;
      with refused as (
        insert into attempt (delivery, endpoint, event, duration_ms, partition,
                             number, sent, final, outcome, reason, started_at)
        select nextval('delivery_id'), r.endpoint, id, 0, r.partition, 0,
               false, true, 'cancelled', cancel_reason(r.endpoint), now()
        from unnest(endpoints, partitions, intakes)
          as r(endpoint, partition, intake)
        where r.intake = 'cancelled'
        returning attempt.delivery)
      select least(first, min(delivery)), greatest(last, max(delivery)),
             case when tell
                  then made || array_agg(array[1, delivery, 0, 0, 0, 0]) end
      into first, last, made from refused;
    end if;
  end if;
  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload)
  values (id, tenant, kind, type, key, content_type, headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload);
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
      select array_agg(status order by ordinal),
             array_agg(event order by ordinal),
             array_agg(deliveries order by ordinal), max(made)
      into statuses, ids, counts, told
      from ingest(tenants[:n], types[:n], kinds, payloads, keys, fingerprints,
                  content_types, headers, ordering_keys, correlation_ids,
                  producers, schema_versions, traceparents, occurred_ats, tell);
      foreach o in array array_positions(statuses, 'key_conflict') loop
        if exists (select 1 from event as e
                   where e.id = ids[o] and e.type = types[o]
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
  select name from postrider.node
  where migrations < 67 and -postrider.ms_until(heartbeat_at) < lease_ms
  limit 1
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
begin
  -- Locks the counters, in case a former owner of the partition is here too.
  insert into stream_counter as c (scope, stream, sequence, stream_order)
  select distinct scope, stream, 0, 0
  from unnest(scopes, streams) as w(scope, stream) order by scope, stream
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
             c.sequence + row_number() over line as sequence,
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
      set sequence = n.sequence, stream_order = n.place
      from (select scope, stream, max(sequence) as sequence, max(place) as place
            from numbered group by scope, stream) as n
      where c.scope = any(array[n.scope]) and c.stream = n.stream
    )
    select id, sequence, place from numbered
    union all
    select id, sequence, coalesce(stream_order, 0) from asked
    where sequence is not null;
end $$;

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
    fresh.not_before := null;
    fresh.shedding := false;
    -- What is open goes out, or is cancelled.
    fresh.releasing := true;
    fresh.resuming := action = 'enable';
  end case;
  -- A pause is the operator's until the caller marks it as the portal's.
  if action in ('pause', 'resume') and was.paused_by_portal then
    update endpoint_health as h set paused_by_portal = false
    where h.endpoint = endpoint;
  end if;
  perform put_health(coalesce(was.state, 'healthy'), fresh, name);
  return true;
end $$;

CREATE FUNCTION postrider.partition_name(parent text, day date) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  select format('%s_%s', parent, to_char(day, 'YYYYMMDD'))
$$;

CREATE FUNCTION postrider.patterns_of(type text) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
declare
  groups text[] := string_to_array(type, '.');
  prefix text := '';
  patterns text[] := array[type, '*'];
begin
  for i in 1 .. cardinality(groups) - 1 loop
    prefix := prefix || groups[i] || '.';
    patterns := patterns || (prefix || '*');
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
  status text;
begin
  perform check_event('' collate "default", tenant, type, payload, key, kind,
                      ordering_key, content_type, correlation_id, producer,
                      schema_version, traceparent);
  select t.validate, t.rules into validate, rules from event_type as t
  where t.name = type collate "C" and t.validate <> 'off';
  if validate is not null then
    perform check_schema('' collate "default", type, validate, rules, payload,
                         content_type);
  end if;
  if headers is not null then
    stored := checked_headers('', headers);
  end if;
  select * into status, event, deliveries
  from ingest_one(tenant collate "default", type, kind, payload, key, null,
                  content_type, stored, ordering_key, correlation_id, producer,
                  schema_version, traceparent, occurred_at);
  duplicate := status = 'duplicate';
  if status not in ('accepted', 'duplicate') then
    perform raise_refusal('', status, tenant, type, key, deliveries);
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
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, convert_to(payload, 'UTF8'), key, kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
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

CREATE FUNCTION postrider.publish_batch(tenants text[], types text[], payloads text, keys text[] DEFAULT NULL::text[], kinds text[] DEFAULT NULL::text[], ordering_keys text[] DEFAULT NULL::text[], headers jsonb[] DEFAULT NULL::jsonb[], content_types text[] DEFAULT NULL::text[], correlation_ids text[] DEFAULT NULL::text[], producers text[] DEFAULT NULL::text[], schema_versions text[] DEFAULT NULL::text[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], deliver_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], expires_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  events uuid[] := '{}';
begin
  for ordinal, event, duplicate, deliveries in
    select * from publish_batch(
      tenants, types, payload_array(payloads), keys, kinds, ordering_keys,
      headers, content_types, correlation_ids, producers, schema_versions,
      traceparents, occurred_ats)
  loop
    events := events || case when not duplicate then event end;
    return next;
  end loop;
  perform schedule_published(events, deliver_ats, expires_ats);
end $$;

CREATE FUNCTION postrider.publish_batch(tenants postrider.argument[], types text[], payloads anycompatible, keys postrider.argument[] DEFAULT NULL::postrider.argument[], kinds text[] DEFAULT NULL::text[], ordering_keys postrider.argument[] DEFAULT NULL::postrider.argument[], headers postrider.argument[] DEFAULT NULL::postrider.argument[], content_types text[] DEFAULT NULL::text[], correlation_ids postrider.argument[] DEFAULT NULL::postrider.argument[], producers text[] DEFAULT NULL::text[], schema_versions postrider.argument[] DEFAULT NULL::postrider.argument[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], deliver_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[], expires_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  events uuid[] := '{}';
begin
  for ordinal, event, duplicate, deliveries in
    select * from publish_batch(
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
            hint = 'create it first: PUT /v1/tenants/{id}';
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
    from pair left join lateral routes_of(pair.tenant, pair.type) as r
      on true;
end $$;

CREATE FUNCTION postrider.routes_of(tenant text, type text) RETURNS TABLE(endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text, predicate jsonpath)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select e.id, e.partition,
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age, coalesce(h.intake, 'queued'), e.filter_predicate
  -- Distinct, since an endpoint that matches by several patterns is one.
  from (select distinct s.endpoint
        from unnest(postrider.patterns_of($2)) as asked(pattern)
        cross join lateral (
          select s.endpoint from postrider.subscription as s
          where s.tenant = $1 and s.pattern = asked.pattern offset 0) as s
       ) as wanted
  cross join lateral (
    select * from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null
$_$;

CREATE FUNCTION postrider.run_again() RETURNS text
    LANGUAGE plpgsql
    AS $$
begin
  raise 'an idempotency key was modified concurrently: retry the transaction'
    using errcode = 'serialization_failure';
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

CREATE FUNCTION postrider.shrink_day(day date, kept uuid[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  child text := partition_name('event', day);
  saved event[];
begin
  execute format('lock table %I', child);
  saved := array(select e::event
                 from (select * from event where id = any(kept) offset 0) as e);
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

CREATE FUNCTION postrider.tell_exhausted(deliveries bigint[], names text[], endpoints bigint[], events uuid[], reasons text[]) RETURNS integer
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
declare
  one record;
  told int := 0;
begin
  if not exists (select from subscription where tenant = 'postrider') then
    return 0;
  end if;
  for one in
    select g.*, e.tenant, e.uid, v.type
    from unnest(deliveries, names, endpoints, events, reasons)
           as g(delivery, name, endpoint, event, reason)
    join endpoint as e on e.id = g.endpoint
    left join event_summary(g.event) as v on true
    where e.tenant <> 'postrider'
    limit 1000
  loop
    perform tell_operators(
      'delivery.exhausted',
      jsonb_strip_nulls(jsonb_build_object(
        'delivery', one.name, 'event', one.event, 'type', one.type,
        'tenant', one.tenant, 'uid', one.uid, 'reason', one.reason)));
    told := told + 1;
  end loop;
  return told;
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
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
declare
  one record;
  surplus bigint;
  ended int := 0;
  many int;
  expired_ids bigint[];
  expired_names text[];
  expired_events uuid[];
  /*citus: homes smallint[]; */
begin
  for one in
    -- A due probe may be in flight: the oldest, or the oldest unattempted.
    select h.endpoint, h.held_max,
           coalesce(h.trial_at <= now(), false) as spares_oldest
    from endpoint_health as h
    where h.intake = 'held' or h.state = 'suspended'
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
    with oldest as (
      select d.partition, d.id, d.attempts, d.deadline <= now() as expired
      from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) limit chunk
    ), chosen as (
      -- What somebody has locked is being settled.
      select d.partition, d.id, o.expired
      from oldest as o
      join delivery as d on d.partition = o.partition and d.id = o.id
      where (o.expired or o.id <= surplus) and d.due_at = 'infinity'
        and (not one.spares_oldest
             or o.id not in (select min(id) from oldest group by attempts = 0))
      /*plain*/ for update of d skip locked /*end*/
    ), gone as (
      delete from delivery as d using chosen as c
      where d.partition = c.partition and d.id = c.id and d.due_at = 'infinity'
      returning d.*, c.expired
    ), noted as (
      insert into attempt (delivery, endpoint, event, duration_ms, partition,
                           number, sent, final, outcome, reason, started_at)
      select id, endpoint, event, 0, partition, attempts, false, true,
             case when expired then 'failed' else 'cancelled' end,
             case when expired then 'expired' else 'evicted' end, now()
      from gone
    )
    select count(*), array_agg(id) filter (where expired),
           array_agg(delivery_public_id(
                       coalesce(scheduled_as / 256, id),
                       coalesce(scheduled_as % 256, partition)::int, event))
             filter (where expired),
           array_agg(event) filter (where expired)
    into many, expired_ids, expired_names, expired_events from gone;
    if expired_ids is not null then
      perform tell_exhausted(
        expired_ids, expired_names,
        array_fill(one.endpoint, array[cardinality(expired_ids)]),
        expired_events,
        array_fill('expired'::text, array[cardinality(expired_ids)]));
    end if;
    ended := ended + many;
  end loop;
  return ended;
end $$;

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

CREATE TABLE postrider.attempt_20210706 (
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

ALTER TABLE ONLY postrider.attempt_20210706 REPLICA IDENTITY FULL;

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
    CONSTRAINT endpoint_connect_timeout_ms_check CHECK (((connect_timeout_ms >= 100) AND (connect_timeout_ms <= 60000))),
    CONSTRAINT endpoint_headers_check CHECK ((jsonb_typeof(headers) = 'array'::text)),
    CONSTRAINT endpoint_max_age_check CHECK ((max_age > '00:00:00'::interval)),
    CONSTRAINT endpoint_max_in_flight_check CHECK (((max_in_flight >= 1) AND (max_in_flight <= 1000))),
    CONSTRAINT endpoint_rate_check CHECK (((rate > (0)::double precision) AND (rate <= (100000)::double precision))),
    CONSTRAINT endpoint_timeout_ms_check CHECK (((timeout_ms >= 1000) AND (timeout_ms <= 60000))),
    CONSTRAINT endpoint_uid_check CHECK ((uid ~ '^[A-Za-z0-9_-]{1,128}$'::text))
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

CREATE VIEW postrider.delivery_status AS
 SELECT s.delivery,
    s.event,
    s.endpoint,
    s.partition,
    s.state,
    s.reason,
    GREATEST(((s.number + (s.sent)::integer) -
        CASE
            WHEN (s.number <= 0) THEN 0
            ELSE ( SELECT (count(*))::integer AS count
               FROM postrider.attempt u
              WHERE ((u.delivery = s.delivery) AND (u.number < s.number) AND (NOT u.sent) AND u.final AND (u.outcome <> 'succeeded'::text)))
        END), 0) AS attempts,
    s.due_at,
    s.ended_at,
    ( SELECT ('dlv_'::text || string_agg(substr(base32.alphabet, (("substring"((bits.bits)::"bit", i.i, 5))::integer + 1), 1), ''::text ORDER BY i.i))
           FROM bitcat(((('00'::"bit")::bit varying || ((COALESCE((s.scheduled_as / 256), s.delivery))::bit(48))::bit varying) || ((COALESCE((s.scheduled_as % (256)::bigint), (s.partition)::bigint))::bit(16))::bit varying), ((('x'::text || "right"(replace((s.event)::text, '-'::text, ''::text), 16)))::bit(64))::bit varying) bits(bits),
            generate_series(1, 126, 5) i(i)) AS delivery_id,
    ( SELECT ('ep_'::text || string_agg(substr(base32.alphabet, (("substring"((bits.bits)::"bit", i.i, 5))::integer + 1), 1), ''::text ORDER BY i.i))
           FROM postrider.endpoint e,
            LATERAL bitcat(('00'::"bit")::bit varying, ((('x'::text || replace((e.public_id)::text, '-'::text, ''::text)))::bit(128))::bit varying) bits(bits),
            generate_series(1, 126, 5) i(i)
          WHERE (e.id = s.endpoint)) AS endpoint_id
   FROM ( SELECT d.id AS delivery,
            d.event,
            d.endpoint,
            d.partition,
                CASE
                    WHEN ((d.state = 'retrying'::text) AND (d.attempts = 0) AND (d.blocked_at IS NOT NULL)) THEN 'queued'::text
                    ELSE d.state
                END AS state,
            (NULL::text COLLATE "C") AS reason,
            d.attempts AS number,
            false AS sent,
                CASE
                    WHEN ((d.blocked_at IS NULL) OR (d.state = 'held'::text)) THEN d.due_at
                    ELSE NULL::timestamp with time zone
                END AS due_at,
            NULL::timestamp with time zone AS ended_at,
            d.scheduled_as
           FROM postrider.delivery d
        UNION ALL
         SELECT w.id,
            w.event,
            w.endpoint,
            w.partition,
            'scheduled'::text,
            NULL::text,
            (0)::smallint AS int2,
            false,
            w.due_at,
            NULL::timestamp with time zone,
            NULL::bigint
           FROM postrider.scheduled_delivery w
        UNION ALL
         SELECT a.delivery,
            a.event,
            a.endpoint,
            a.partition,
            a.outcome,
            a.reason,
            a.number,
            a.sent,
            NULL::timestamp with time zone,
            a.at,
            ( SELECT r.scheduled_as
                   FROM postrider.replayed r
                  WHERE ((r.event = a.event) AND (r.endpoint = a.endpoint) AND (r.delivery = a.delivery))) AS scheduled_as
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
            p.endpoint,
            p.partition,
            p.outcome,
            p.reason,
            p.number,
            p.sent,
            NULL::timestamp with time zone,
            p.at,
            ( SELECT r.scheduled_as
                   FROM postrider.replayed r
                  WHERE ((r.event = p.event) AND (r.endpoint = p.endpoint) AND (r.delivery = p.delivery))) AS scheduled_as
           FROM postrider.packed_attempt p) s,
    ( VALUES ('0123456789abcdefghjkmnpqrstvwxyz'::text)) base32(alphabet);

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
    kind text DEFAULT 'v1'::text NOT NULL COLLATE pg_catalog."C",
    CONSTRAINT endpoint_secret_kind_check CHECK ((kind = ANY (ARRAY['v1'::text, 'text'::text, 'v1a'::text, 'auth'::text, 'headers'::text, 'certificate'::text])))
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

CREATE TABLE postrider.event_20210706 (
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
    CONSTRAINT event_kind_check CHECK ((kind = ANY (ARRAY['event'::text, 'command'::text])))
)
WITH (autovacuum_vacuum_insert_threshold='-1', toast.autovacuum_vacuum_insert_threshold='-1');
ALTER TABLE ONLY postrider.event_20210706 ALTER COLUMN payload SET COMPRESSION lz4;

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
    CONSTRAINT event_type_name_check CHECK ((((length(name) >= 1) AND (length(name) <= 255)) AND (name !~ '[^A-Za-z0-9_.]'::text) AND ((('.'::text || name) || '.'::text) !~~ '%..%'::text))),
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
    CONSTRAINT operation_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'retry'::text, 'bulk_replay'::text, 'erase'::text]))),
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
    error_at timestamp with time zone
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

CREATE TABLE postrider.stream_counter (
    scope bigint NOT NULL,
    stream bigint NOT NULL,
    sequence bigint NOT NULL,
    stream_order bigint NOT NULL
)
WITH (fillfactor='70');

CREATE TABLE postrider.subscription (
    tenant text NOT NULL COLLATE pg_catalog."C",
    pattern text NOT NULL COLLATE pg_catalog."C",
    endpoint bigint NOT NULL
);

CREATE TABLE postrider.success_20210706 (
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
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN deliveries SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN deliveries SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN events SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN events SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN durations_ms SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN durations_ms SET STORAGE EXTERNAL;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN started_ms_ago SET STATISTICS 0;
ALTER TABLE ONLY postrider.success_20210706 ALTER COLUMN started_ms_ago SET STORAGE EXTERNAL;

ALTER TABLE ONLY postrider.success_20210706 REPLICA IDENTITY FULL;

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
    CONSTRAINT tenant_daily_bytes_check CHECK (((daily_bytes >= 1) AND (daily_bytes <= '1125899906842624'::bigint))),
    CONSTRAINT tenant_id_check CHECK ((id ~ '^[A-Za-z0-9_-]{1,128}$'::text)),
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

ALTER TABLE ONLY postrider.attempt ATTACH PARTITION postrider.attempt_20210706 FOR VALUES FROM ('2021-07-06 00:00:00+00') TO ('2021-07-07 00:00:00+00');

ALTER TABLE ONLY postrider.event ATTACH PARTITION postrider.event_20210706 FOR VALUES FROM ('017a791d-4800-0000-0000-000000000000') TO ('017a7e43-a400-0000-0000-000000000000');

ALTER TABLE ONLY postrider.success ATTACH PARTITION postrider.success_20210706 FOR VALUES FROM ('2021-07-06 00:00:00+00') TO ('2021-07-07 00:00:00+00');

ALTER TABLE ONLY postrider.delivery ALTER COLUMN id SET DEFAULT nextval('postrider.delivery_id'::regclass);

INSERT INTO postrider.api_key OVERRIDING SYSTEM VALUE VALUES
	(1, '017a7b9c-1c13-7d47-9e67-b380481ac429', '\xd627a798d35c8cddf213af942d3e424342af8946dd83a9660a22b54ec1255cfe', 'admin', '{admin}', NULL, '2021-07-06 11:37:46.257778+00', NULL),
	(2, '017a7b9c-1c1f-727b-88c8-a8febfaa7d4e', '\xbc4fd5c24737db9533243f7f47682a6d92e51682aa3ccb0c9a977a56870333e8', 'ingest', '{ingest}', 'acme', '2021-07-06 11:37:46.269959+00', NULL),
	(3, '017a7b9c-1c2b-75dd-9a1e-44476e3fde41', '\x8ba89dfc25b97dc5184c3fa878544f393f04d0a7efcaba37aeba7f385134fe87', 'read', '{read}', NULL, '2021-07-06 11:37:46.280556+00', '2200-01-01 00:00:00+00');

INSERT INTO postrider.api_key_generation VALUES
	(true, 3);

INSERT INTO postrider.attempt_20210706 VALUES
	('2021-07-06 11:37:42.89149+00', 8, 4, '017a7b9c-0af3-7a36-b510-813da50bf806', 6, 4, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-06 11:37:41.91649+00', 'compatibility', NULL, 10, NULL),
	('2021-07-06 11:37:42.89149+00', 9, 5, '017a7b9c-0b21-7c06-9406-b2b98910e3e4', 12, 5, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-06 11:37:41.96249+00', 'compatibility', NULL, 12, NULL),
	('2021-07-06 11:37:42.89149+00', 1, 1, '017a7b9c-0a76-7001-87b8-572b03107940', 10, 1, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-06 11:37:41.87849+00', 'compatibility', NULL, 4, 1),
	('2021-07-06 11:37:42.89149+00', 4, 2, '017a7b9c-0aaa-7001-8587-99cb84df36d6', 9, 2, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-06 11:37:42.37949+00', 'compatibility', NULL, 6, NULL),
	('2021-07-06 11:37:42.89149+00', 5, 2, '017a7b9c-0aaa-7002-8a97-7379406173c7', 9, 2, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-06 11:37:42.37949+00', 'compatibility', NULL, 6, NULL),
	('2021-07-06 11:37:42.89149+00', 6, 2, '017a7b9c-0aaa-7003-8d49-668f29e91a23', 9, 2, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-06 11:37:42.37949+00', 'compatibility', NULL, 6, NULL),
	('2021-07-06 11:37:46.734073+00', 250, 12, '017a7b9c-1d8a-745c-a5f3-3bd1ed578890', 8, 12, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-06 11:37:46.717073+00', 'compatibility', NULL, 26, NULL),
	('2021-07-06 11:37:46.931173+00', 251, 15, '017a7b9c-1e83-7908-8396-bd69fa67cdbb', 22, 15, 0, 400, true, true, 'failed', 'rejected', NULL, '2021-07-06 11:37:46.901173+00', 'compatibility', NULL, 33, NULL),
	('2021-07-06 11:37:47.042818+00', 252, 16, '017a7b9c-1f14-7f88-a019-20493d80986d', 3, 16, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-06 11:37:47.034818+00', 'compatibility', NULL, 35, NULL),
	('2021-07-06 11:37:47.117739+00', 253, 14, '017a7b9c-1f53-7953-baa6-bbab1de90356', 12, 14, 0, 410, true, true, 'failed', 'gone', NULL, '2021-07-06 11:37:47.101739+00', 'compatibility', NULL, 30, NULL);

INSERT INTO postrider.audit_log OVERRIDING SYSTEM VALUE VALUES
	(1, '2021-07-06 11:37:41.55131+00', 'configuration', '', '127.0.0.1', 'req_k8zkjhcrvbge2x4n70j07tqq2a', 'tenant.created', 'features', 'features', NULL, '{"name": "", "rate": null, "metadata": {}, "daily_bytes": null, "ingest_rate": null, "max_in_flight": null}'),
	(2, '2021-07-06 11:37:41.584261+00', 'configuration', '', '127.0.0.1', 'req_6jkdj9zrfjfjesbe83v1ex9jza', 'endpoint.created', 'ep_01f9xsr2ehf03a65t5gbakeqxy', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h", "state": "healthy", "types": ["blocked"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "strict", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "app", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 0, "retry_statuses": "", "stream_sequence": true, "client_certificate": "", "connect_timeout_ms": 0}'),
	(3, '2021-07-06 11:37:41.615155+00', 'configuration', '', '127.0.0.1', 'req_hcfjgxczhhm7djx7x7txr84rzf', 'endpoint.created', 'ep_01f9xsr2fffkpbma23dxe38mbs', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 10, "max_wait_ms": 500}, "http2": true, "retry": "1h", "state": "healthy", "types": ["batched"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(4, '2021-07-06 11:37:41.640223+00', 'configuration', '', '127.0.0.1', 'req_y26kt85f8p5zf24wvm8jbftkmc', 'endpoint.created', 'ep_01f9xsr2g8eyyvcp4npt21r1ts', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["scheduled"], "filter": "", "format": "envelope", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(5, '2021-07-06 11:37:41.658294+00', 'configuration', '', '127.0.0.1', 'req_jem4k2s1hpf56kc8n7ycv65hn1', 'endpoint.created', 'ep_01f9xsr2gzfdebb661hjajrc2h', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["filtered"], "filter": {"payload": {"n": [{"numeric": [">", 1]}]}}, "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(6, '2021-07-06 11:37:41.676031+00', 'configuration', '', '127.0.0.1', 'req_k72mmbex803adzqn7dp068xfb3', 'endpoint.created', 'ep_01f9xsr2hfesna4jczbw5h85nf', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["push"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(7, '2021-07-06 11:37:41.88413+00', 'configuration', '', '127.0.0.1', 'req_0sbrxg3wskj426d2ydeakbzn73', 'source.created', 'github', 'features', NULL, '{"provider": "github"}'),
	(8, '2021-07-06 11:37:41.909262+00', 'configuration', '', '127.0.0.1', 'req_mjzf47cz2f6w3r779ce92mnd67', 'source.secret_rotated', 'github', 'features', NULL, NULL),
	(9, '2021-07-06 11:37:41.937961+00', 'configuration', '', '127.0.0.1', 'req_rbgab9781fmgfzbvm00mwdcb6b', 'portal_link.created', 'pl_01f9xsr2swf8vv792pnh440rvd', 'features', NULL, '{"read_only": false, "expires_in_seconds": 3600}'),
	(10, '2021-07-06 11:37:41.951896+00', 'configuration', '', '127.0.0.1', 'req_jr49ce71vxb5c3dkwpsmatf791', 'portal_link.created', 'pl_01f9xsr2t0efyry84tgy45s2wq', 'features', NULL, '{"read_only": true, "expires_in_seconds": 3600}'),
	(11, '2021-07-06 11:37:41.960137+00', 'configuration', '', '127.0.0.1', 'req_4a7e72tja5vt4g38kczzqmw6w6', 'portal_link.created', 'pl_01f9xsr2tce1br9qwr25r12zpd', 'features', NULL, '{"read_only": false, "expires_in_seconds": 3600}'),
	(12, '2021-07-06 11:37:41.967344+00', 'configuration', '', '127.0.0.1', 'req_v3c8zba316d71bw95zvh48rxj4', 'portal_link.revoked', 'pl_01f9xsr2tce1br9qwr25r12zpd', 'features', NULL, '{"count": 1, "grace_seconds": 0}'),
	(13, '2021-07-06 11:37:43.062582+00', 'configuration', '', '127.0.0.1', 'req_g616w45efhdg6vsd3ja6z9asg2', 'endpoint.created', 'ep_01f9xsr3wqepcvgmxzdn8pdqcd', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(14, '2021-07-06 11:37:43.087393+00', 'configuration', '', '127.0.0.1', 'req_g0t5zaj226vg41m81vtb3fs2ye', 'endpoint.created', 'ep_01f9xsr3xgeam8xyfknapzvh4f', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(15, '2021-07-06 11:37:43.110215+00', 'configuration', '', '127.0.0.1', 'req_w8v1c1wd3s4rc0dqzet1sem853', 'endpoint.created', 'ep_01f9xsr3y7e3mrc7d0ngk970m3', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(16, '2021-07-06 11:37:43.143314+00', 'configuration', '', '127.0.0.1', 'req_b1az1dve6c2z8n6mevef287dbe', 'endpoint.created', 'ep_01f9xsr3zheftt2k6jabmck56b', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(17, '2021-07-06 11:37:43.187205+00', 'configuration', '', '127.0.0.1', 'req_15ghkrv6y5f60hhnaxctzmy294', 'endpoint.created', 'ep_01f9xsr40rec5ar3t1bwb2sg4n', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(18, '2021-07-06 11:37:43.208313+00', 'configuration', '', '127.0.0.1', 'req_vm63bfq4p64v3xfw6qm9syves0', 'endpoint.created', 'ep_01f9xsr419f8ws607w88p18w7v', 'features', NULL, '{"uid": "", "url": "https://127.0.0.1:37551/…", "auth": {}, "rate": null, "batch": {"max_bytes": 1048576, "max_events": 100, "max_wait_ms": 500}, "http2": true, "retry": "default", "state": "healthy", "types": ["packed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(19, '2021-07-06 11:37:46.211949+00', 'configuration', '', '127.0.0.1', 'req_k5jwyz6drwj3es3cgj5vxtk6ae', 'tenant.created', 'acme', 'acme', NULL, '{"name": "Acme", "rate": 500.0, "metadata": {}, "daily_bytes": 10000000, "ingest_rate": 1000.0, "max_in_flight": 50}'),
	(20, '2021-07-06 11:37:46.248605+00', 'configuration', '', '127.0.0.1', 'req_ys6w081zawbt92zjhy2c1es9g9', 'event_type.created', 'invoice.paid', NULL, NULL, '{"validate": "reject"}'),
	(21, '2021-07-06 11:37:46.257778+00', 'configuration', '', '127.0.0.1', 'req_5m2ezxjszwwsdmxf1fd6gzw79d', 'api_key.created', 'key_01f9xsr70kfn3swsxkg141nh19', NULL, NULL, '{"name": "admin", "scopes": ["admin"], "tenant": null, "expires_at_seconds": null}'),
	(22, '2021-07-06 11:37:46.269959+00', 'configuration', '', '127.0.0.1', 'req_f1x64njr0nyb8ekfyq86m7rxj2', 'api_key.created', 'key_01f9xsr70ze9xrhj58ztztmzae', 'acme', NULL, '{"name": "ingest", "scopes": ["ingest"], "tenant": "acme", "expires_at_seconds": null}'),
	(23, '2021-07-06 11:37:46.280556+00', 'configuration', '', '127.0.0.1', 'req_tzg2mcb55y8f926zajdnwxwk81', 'api_key.created', 'key_01f9xsr71beqesm7j48xq3zqj1', NULL, NULL, '{"name": "read", "scopes": ["read"], "tenant": null, "expires_at_seconds": 7258118400}'),
	(24, '2021-07-06 11:37:46.292585+00', 'configuration', '', '127.0.0.1', 'req_rv9wc5nt0tkx1jvccf0y99djd1', 'endpoint.created', 'ep_01f9xsr71qfcj8q9mcs5p94ejg', 'acme', NULL, '{"uid": "succeeded", "url": "https://127.0.0.1:34003/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.succeeded"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(25, '2021-07-06 11:37:46.356999+00', 'configuration', '', '127.0.0.1', 'req_7ea0fc2dcsc56qjfg9wfrtvj1d', 'endpoint.created', 'ep_01f9xsr73nfn5r34j6n7x13epj', 'acme', NULL, '{"uid": "paused", "url": "https://127.0.0.1:34003/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.paused"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(26, '2021-07-06 11:37:46.375182+00', 'configuration', '', '127.0.0.1', 'req_h22kpjmhb81bctjkyce0kvkm36', 'endpoint.created', 'ep_01f9xsr74gf7dv9gq5m10c647m', 'acme', NULL, '{"uid": "suspended", "url": "https://127.0.0.1:34003/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.suspended"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(27, '2021-07-06 11:37:46.437828+00', 'configuration', '', '127.0.0.1', 'req_2k12gq8xmc1s4je5fba9c2ap47', 'endpoint.created', 'ep_01f9xsr766fx9sv28ejq9nsp2d', 'acme', NULL, '{"uid": "failed", "url": "https://127.0.0.1:34003/…", "auth": {"type": "bearer", "token": "********"}, "rate": null, "batch": "", "http2": true, "retry": "default", "state": "healthy", "types": ["order.failed"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(29, '2021-07-06 11:37:46.495491+00', 'configuration', '', '127.0.0.1', 'req_maqxjrqyn3g0ek5jetstf4m04d', 'endpoint.created', 'ep_01f9xsr780ev0vmb9mr0bzz9ps', 'acme', NULL, '{"uid": "queued", "url": "https://127.0.0.1:34003/…", "auth": {"type": "basic", "password": "********", "username": "user"}, "rate": 250.5, "batch": "", "http2": true, "retry": "1s 5s attempts=9 jitter=10% max_age=48h", "state": "healthy", "types": ["order.queued"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {"X-Region": "eu", "X-Api-Key": "********"}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1 v1a header=X-Signature prefix=sha256=", "timeout_ms": 19000, "description": "Every field is set", "order_group": "", "commit_order": false, "ordering_key": "event", "health_policy": "shop", "max_in_flight": 7, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "429,500-599,!501", "stream_sequence": false, "client_certificate": "-----BEGIN CERTIFICATE-----\nMIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ\nBgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw\nMFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX\nK6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw\nBTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ\n2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg\njY1VAQ==\n-----END CERTIFICATE-----\n", "connect_timeout_ms": 18500}'),
	(30, '2021-07-06 11:37:46.530476+00', 'configuration', '', '127.0.0.1', 'req_6zzv8vw0tekv6chygsg8hnfqb9', 'endpoint.secret_rotated', 'ep_01f9xsr780ev0vmb9mr0bzz9ps', 'acme', NULL, '{"grace_seconds": 86400}'),
	(31, '2021-07-06 11:37:46.563978+00', 'configuration', '', '127.0.0.1', 'req_5pqz5vrbb0r140vf08n9ga29n3', 'endpoint.paused', 'ep_01f9xsr73nfn5r34j6n7x13epj', 'acme', '{"paused": false, "paused_reason": ""}', '{"paused": true, "paused_reason": "Maintenance"}'),
	(28, '2021-07-06 11:37:46.460097+00', 'configuration', '', '127.0.0.1', 'req_94d9y7wvrp1rdbkmg1wsc51a53', 'endpoint.created', 'ep_01f9xsr770e8e9hvprs44qgfeh', 'acme', NULL, '{"uid": "retrying", "url": "https://127.0.0.1:34003/…", "auth": {}, "rate": null, "batch": "", "http2": true, "retry": "1h 2h", "state": "healthy", "types": ["order.retrying"], "filter": "", "format": "raw", "paused": false, "reason": "", "target": "", "headers": {}, "profile": "", "metadata": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "order_group": "", "commit_order": false, "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "gap_timeout_ms": 60000, "retry_statuses": "", "stream_sequence": false, "client_certificate": "", "connect_timeout_ms": 0}'),
	(32, '2021-07-06 11:37:49.498559+00', 'configuration', '', '127.0.0.1', 'req_b78by129yezgaez1ayas7njn09', 'endpoint.secret_shown', 'ep_01f9xsr71qfcj8q9mcs5p94ejg', 'acme', NULL, NULL),
	(33, '2021-07-06 11:37:49.536674+00', 'configuration', '', '127.0.0.1', 'req_xg45vhcef11m6jcw1ysec8x360', 'endpoint.secret_shown', 'ep_01f9xsr73nfn5r34j6n7x13epj', 'acme', NULL, NULL),
	(34, '2021-07-06 11:37:49.557516+00', 'configuration', '', '127.0.0.1', 'req_5fmpvf3jxf106n3d6tszy9stz0', 'endpoint.secret_shown', 'ep_01f9xsr74gf7dv9gq5m10c647m', 'acme', NULL, NULL),
	(35, '2021-07-06 11:37:49.585618+00', 'configuration', '', '127.0.0.1', 'req_mwk9q3h1sre9f2z2sktr39572f', 'endpoint.secret_shown', 'ep_01f9xsr766fx9sv28ejq9nsp2d', 'acme', NULL, NULL),
	(36, '2021-07-06 11:37:49.609078+00', 'configuration', '', '127.0.0.1', 'req_5wrg376nbpxa6f1g2c9az20sj1', 'endpoint.secret_shown', 'ep_01f9xsr770e8e9hvprs44qgfeh', 'acme', NULL, NULL),
	(37, '2021-07-06 11:37:49.634376+00', 'configuration', '', '127.0.0.1', 'req_xdnxjhe4q64sfyr2afg0kjdd22', 'endpoint.secret_shown', 'ep_01f9xsr780ev0vmb9mr0bzz9ps', 'acme', NULL, NULL);

INSERT INTO postrider.daily_bytes VALUES
	('acme', '2021-07-06', 98);

INSERT INTO postrider.delivery VALUES
	(1, 1, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a7b9c-0a76-7001-87b8-572b03107940', 8, 1, 1, NULL, 'retrying', false, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL),
	(2, 1, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a7b9c-0a76-7002-83d0-df03cbfdc2f7', 8, 1, 0, NULL, 'retrying', false, '2021-07-06 11:37:42.89149+00', NULL, 2, NULL, NULL, NULL, NULL, NULL),
	(3, 1, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a7b9c-0a76-7003-86e5-3a5bee8d92e6', 8, 1, 0, NULL, 'retrying', false, '2021-07-06 11:37:42.89149+00', NULL, 3, NULL, NULL, NULL, NULL, NULL),
	(4, 2, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a7b9c-0aaa-7001-8587-99cb84df36d6', 8, 2, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(5, 2, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a7b9c-0aaa-7002-8a97-7379406173c7', 8, 2, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(6, 2, 0, '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', '017a7b9c-0aaa-7003-8d49-668f29e91a23', 8, 2, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(252, 16, 0, '2200-01-01 00:00:00+00', '2021-07-06 12:37:47.042818+00', '017a7b9c-1f14-7f88-a019-20493d80986d', 49, 16, 1, NULL, 'retrying', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(254, 14, 0, '2200-01-01 00:00:00+00', 'infinity', '017a7b9c-1fd7-76b4-8164-64629f45d6ce', 49, 14, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(255, 13, 0, '2200-01-01 00:00:00+00', 'infinity', '017a7b9c-201b-76e5-a9af-7aa9c8b2bf0c', 49, 13, 0, NULL, 'held', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(256, 17, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a7b9c-2379-78a9-8a75-0a5b57aab996', 49, 17, 0, NULL, 'queued', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
	(257, 17, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a7b9c-241d-75be-b670-6a9a415bbb6b', 256, 17, 0, NULL, 'queued', false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO postrider.endpoint OVERRIDING SYSTEM VALUE VALUES
	(1, '017a7b9c-09d1-7806-a317-4582d5375fbe', 'features', NULL, 4, 1, 'https://127.0.0.1:37551/blocked', '', 'strict', 'endpoint', '1h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:41.584261+00', '2021-07-06 11:37:41.584261+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 0, 'app', -2, false, true, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(2, '017a7b9c-09ef-7cec-ba28-436f5c345179', 'features', NULL, 6, 2, 'https://127.0.0.1:37551/batched', '', 'fifo', 'endpoint', '1h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:41.615155+00', '2021-07-06 11:37:41.615155+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":10,"max_bytes":1048576,"max_wait_ms":500}', true),
	(3, '017a7b9c-0a08-77bd-b658-95b6841c0759', 'features', NULL, 8, 3, 'https://127.0.0.1:37551/scheduled', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:41.640223+00', '2021-07-06 11:37:41.640223+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'envelope', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(4, '017a7b9c-0a1f-7b5c-b598-c18c952c3051', 'features', NULL, 10, 4, 'https://127.0.0.1:37551/filtered', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:41.658294+00', '2021-07-06 11:37:41.658294+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, '{"payload":{"n":[{"numeric":[">",1]}]}}', 'exists ($[*]."n"[*]?(@ > 1))', '{"$[*][*][*]": 1, "$[*].\"n\"[*][*][*]": 1}', NULL, true),
	(5, '017a7b9c-0a2f-766a-a249-9f5f0b1416af', 'features', NULL, 12, 5, 'https://127.0.0.1:37551/push', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:41.676031+00', '2021-07-06 11:37:41.676031+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(6, '017a7b9c-0f97-7599-b853-bf6d5166dd8d', 'features', NULL, 14, 6, 'https://127.0.0.1:37551/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:43.062582+00', '2021-07-06 11:37:43.062582+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true),
	(7, '017a7b9c-0fb0-72a8-8ef9-f3aaadfdc48f', 'features', NULL, 16, 7, 'https://127.0.0.1:37551/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:43.087393+00', '2021-07-06 11:37:43.087393+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true),
	(8, '017a7b9c-0fc7-70e9-861d-a0ac26938283', 'features', NULL, 18, 8, 'https://127.0.0.1:37551/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:43.110215+00', '2021-07-06 11:37:43.110215+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true),
	(9, '017a7b9c-0ff1-73f5-a14c-d252e8c994cb', 'features', NULL, 20, 9, 'https://127.0.0.1:37551/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:43.143314+00', '2021-07-06 11:37:43.143314+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true),
	(10, '017a7b9c-1018-730a-ac0f-415f162cc095', 'features', NULL, 22, 10, 'https://127.0.0.1:37551/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:43.187205+00', '2021-07-06 11:37:43.187205+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true),
	(11, '017a7b9c-1029-7a39-9300-fc422c1470fb', 'features', NULL, 24, 11, 'https://127.0.0.1:37551/packed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:43.208313+00', '2021-07-06 11:37:43.208313+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, '{"max_events":100,"max_bytes":1048576,"max_wait_ms":500}', true),
	(12, '017a7b9c-1c37-7b24-8ba6-8cc96c923a50', 'acme', 'succeeded', 26, 12, 'https://127.0.0.1:34003/succeeded', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:46.292585+00', '2021-07-06 11:37:46.292585+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(15, '017a7b9c-1cc6-7f53-9d89-0e95d35cd84d', 'acme', 'failed', 33, 15, 'https://127.0.0.1:34003/failed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:46.437828+00', '2021-07-06 11:37:46.437828+00', NULL, NULL, NULL, 'default', 'v1', '{"token":"********","type":"bearer"}', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(16, '017a7b9c-1ce0-721c-98ee-d8c909783dd1', 'acme', 'retrying', 35, 16, 'https://127.0.0.1:34003/retrying', '', 'fifo', 'endpoint', '1h 2h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:46.460097+00', '2021-07-06 11:37:46.460097+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(17, '017a7b9c-1d00-76c1-ba2d-34c017ffa6d9', 'acme', 'queued', 39, 17, 'https://127.0.0.1:34003/queued', 'Every field is set', 'fifo', 'event', '1s 5s attempts=9 jitter=10% max_age=48h', '48:00:00', '[{"name": "X-Region", "value": "eu"}, {"name": "X-Api-Key", "value": "********"}]', 7, 19000, 18500, '2021-07-06 11:37:46.495491+00', '2021-07-06 11:37:46.495491+00', NULL, 250.5, '429,500-599,!501', 'shop', 'v1 v1a header=X-Signature prefix=sha256=', '{"password":"********","type":"basic","username":"user"}', '-----BEGIN CERTIFICATE-----
MIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ
BgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw
MFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX
K6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw
BTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB
Af8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ
2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg
jY1VAQ==
-----END CERTIFICATE-----
', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(13, '017a7b9c-1c75-7d4b-8192-46a9fa11bad2', 'acme', 'paused', 40, 13, 'https://127.0.0.1:34003/paused', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:46.356999+00', '2021-07-06 11:37:46.356999+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true),
	(14, '017a7b9c-1c90-79db-b4c2-e5a040c310f4', 'acme', 'suspended', 43, 14, 'https://127.0.0.1:34003/suspended', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-06 11:37:46.375182+00', '2021-07-06 11:37:46.375182+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}', NULL, 60000, NULL, NULL, false, false, 'raw', NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, true);

INSERT INTO postrider.endpoint_health VALUES
	(13, 13, 'healthy', '2021-07-06 11:37:46.563978+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-06 11:37:46.563978+00', 'Maintenance', false, 1000000, false, false, 1, DEFAULT, false),
	(14, 14, 'suspended', '2021-07-06 11:37:47.120475+00', 'gone', 'engine', '', 0, '2021-07-06 12:38:06.779483+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', NULL, false, NULL, '', false, 1000000, false, false, 2, DEFAULT, false);

INSERT INTO postrider.endpoint_secret OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '\x01a4283df0970310e88e28ae0799eb4b830383b7147aa53a231bb41ef5abec803761af0712bb11b88fd33ae125f8a747bea64de281f1330c00fa0c53f9020d165c', '2021-07-06 11:37:41.584261+00', NULL, 'v1'),
	(2, 2, '\x01a4283df051e09ed91134823bb75aada58341682306e4e789f979ee74b4aa21e9de564ffa98b229efb58744f59f6ab821c8bcf4e4c02a33d1970e169a41103655', '2021-07-06 11:37:41.615155+00', NULL, 'v1'),
	(3, 3, '\x01a4283df09de29bc36b3b03a571110c8213b87cb2b270b0fbff82e88cfac2af5df60a30370ab0a7a589995bc040df569da460a00cc6f51d862de54f4ff8cce0af', '2021-07-06 11:37:41.640223+00', NULL, 'v1'),
	(4, 4, '\x01a4283df0e163210b5bd3cc0b2b8045501f69c87b18086d7a91a87e87a4b36595b875c1ad869744652f37b31ee8a717df6455a1921c4517a8ef34476c07f9f0a5', '2021-07-06 11:37:41.658294+00', NULL, 'v1'),
	(5, 5, '\x01a4283df0e09b9ba96a5143f8cec8da1f28c031697d17e569597d21cfb788e8ea3b5a5706d117d652a91ceae6481485e964bcbdd78ad0e23742ae88ea3cf7d030', '2021-07-06 11:37:41.676031+00', NULL, 'v1'),
	(6, 6, '\x01a4283df0d81c3bed258fe732477892ddf9be8c2215e96c3206dbf68cccb789e435d08b8813b5eadd82e87f4403158557db9653ede021442cdeebb82576aa4fee', '2021-07-06 11:37:43.062582+00', NULL, 'v1'),
	(7, 7, '\x01a4283df038899dd0262e3b6543ca34fd8f3d61eec2de75130739a651527438ba300fa1aec06e7abcb92aa59933ba356e987a6910523d18c759aa37ab20350ff6', '2021-07-06 11:37:43.087393+00', NULL, 'v1'),
	(8, 8, '\x01a4283df07fba9cf6fba9a6cec024174be2262ecea84e408e1866a225e443ce8dcfaf8fedd8700828f87b78620a3b4b79d15c9f3493c46c6e4e520a07c3217a68', '2021-07-06 11:37:43.110215+00', NULL, 'v1'),
	(9, 9, '\x01a4283df021bff5f41a5e54cbd7186d8904feadcc27a389409947b08293f475f0c590d02fb9448403e5b064f0ca44093f633a80f79bc2d082a9b1627b08ff7080', '2021-07-06 11:37:43.143314+00', NULL, 'v1'),
	(10, 10, '\x01a4283df0b2033940543517c199ddc830047f5c53b8d4520080e6f97e4e96c4e6064733ae4411ffc1410ce0c8dcccea344a462181ff3964189a07bb2b156df7d9', '2021-07-06 11:37:43.187205+00', NULL, 'v1'),
	(11, 11, '\x01a4283df093bb829c9b3c366cec8c1ccd91095984ad8e4d74d3046fc84575d964c350b0cb3ebf8920bdbb9115745fa866b43099033c8df8562f18b791a6fd893d', '2021-07-06 11:37:43.208313+00', NULL, 'v1'),
	(12, 12, '\x01a4283df00bedf70032afce766adac93fd1a5e1ad6ee6f8c265d9762e0c53d0551f487455507aa3e15312f45223a9694bff3e7cebcbfb250a628fbbb3f2cdd3bc', '2021-07-06 11:37:46.292585+00', NULL, 'v1'),
	(13, 13, '\x01a4283df075ce97fcf803e70ee2631a9aeb1309ee719afad50da7c8b68d90ef0e31ca279ef4f72e0e59ce9624051c5111fc10543773defeb5920cd403b5af6358', '2021-07-06 11:37:46.356999+00', NULL, 'v1'),
	(14, 14, '\x01a4283df052a63c82561ebf29adfc4e68393f188804a84749074190589ba80f9c51b6c1516b1db6994af66ff03adaf7b1fed475f83f895e0ad6ca9ce53dc4fdc4', '2021-07-06 11:37:46.375182+00', NULL, 'v1'),
	(15, 15, '\x01a4283df06411ea1c1a3cc912c76391c7540652a5cb1d5d1723bc5523e9f097074c26d5d0b0bb41c192b06e7ec107239de3fd4b347ef0788f128c2e05fe6d879ab98bf7ec2e7d', '2021-07-06 11:37:46.437828+00', NULL, 'auth'),
	(16, 15, '\x01a4283df0747c209d8891b9b9ccfb38dfc1bb879590415451211f2973037130e40115d7f3ad851c08e4d7e52dcb4293f08a363889d09327c27a2868f923197075', '2021-07-06 11:37:46.437828+00', NULL, 'v1'),
	(17, 16, '\x01a4283df02c8c4a1995f5958fb831881de3832d4aca5bb6c71b5caec8969e9dfcb3dce4a106192bf2137a97dfbaf14ae1e9ad5a678acd6ddd2cb26d9d81aa0420', '2021-07-06 11:37:46.460097+00', NULL, 'v1'),
	(18, 17, '\x01a4283df0f0567769f8c95e86012463e081acebb6a88e68391728694da79a50c875a9f017080205b68a6572babbfe2e6000ccd4272bb00b81015cb72ea2ab2501798ab2ac1d227ba0f51d11b1fdf7e49eba2a6d5c', '2021-07-06 11:37:46.495491+00', NULL, 'auth'),
	(19, 17, '\x01a4283df0d0efeaee5e952d818e5c1df3b0aa04d3981fbe4c3037562dcee06b6f133a08a933f0432c05d9c9002857a2c20a69a711ae33f8517cd88858fc100fab80e7d100fe4d333221efb6a9914e1fd85635a68fd2e9cc73feca33095e686fe294fe835cec004e46b7a034021c9eeda2d5ba01e751b6eee8c5f26b6705c67819e1eeaf706109f6ad0ff5a2d0b4e28029a380a4dc8a281c', '2021-07-06 11:37:46.495491+00', NULL, 'certificate'),
	(20, 17, '\x01a4283df0d75e84353bf7d150c5d1eac1ba09b007b53e05365f8c487de881bb6cf53ef1444475b4347405cc3e88dc59408dda5aec51b2e03d90503645278fbbd3', '2021-07-06 11:37:46.495491+00', NULL, 'v1a'),
	(21, 17, '\x01a4283df063d27735e106d736faebdd4452175599c1a1f70ba153ad0f4427923a7cdb9eb4f99f6d2c5fefbe6139d435af6c6f5877701b9cb2de226f', '2021-07-06 11:37:46.495491+00', NULL, 'headers'),
	(23, 17, '\x01a4283df06b8366888da30e6f23227378754c4f0239a772e21af9525b0949250328dfdbb0bfc8ef6182ce1b8b93c134b05c0a0c2f777fa72c091c8b170baba82e', '2021-07-06 11:37:46.530476+00', NULL, 'v1'),
	(22, 17, '\x01a4283df00c8491230d780c50ed7502470bc0410cb1f23fb2e27756d1cc39da3747843df4df967542c105978d10cd02862e52767a0d1dcd3a', '2021-07-06 11:37:46.495491+00', '2200-01-01 00:00:00+00', 'v1');

INSERT INTO postrider.endpoint_url VALUES
	(1, 1, 'https://127.0.0.1:37551/blocked'),
	(2, 5, 'https://127.0.0.1:37551/batched'),
	(3, 7, 'https://127.0.0.1:37551/scheduled'),
	(4, 9, 'https://127.0.0.1:37551/filtered'),
	(5, 11, 'https://127.0.0.1:37551/push'),
	(6, 13, 'https://127.0.0.1:37551/packed'),
	(7, 15, 'https://127.0.0.1:37551/packed'),
	(8, 17, 'https://127.0.0.1:37551/packed'),
	(9, 19, 'https://127.0.0.1:37551/packed'),
	(10, 21, 'https://127.0.0.1:37551/packed'),
	(11, 23, 'https://127.0.0.1:37551/packed'),
	(12, 25, 'https://127.0.0.1:34003/succeeded'),
	(13, 27, 'https://127.0.0.1:34003/paused'),
	(14, 29, 'https://127.0.0.1:34003/suspended'),
	(15, 31, 'https://127.0.0.1:34003/failed'),
	(16, 34, 'https://127.0.0.1:34003/retrying'),
	(17, 36, 'https://127.0.0.1:34003/queued');

INSERT INTO postrider.event_20210706 VALUES
	('017a7b9c-0a76-7001-87b8-572b03107940', 'features', 'event', 'blocked', 'blocked-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, 1, 1, '\x7b226e223a20317d', NULL, NULL, NULL),
	('017a7b9c-0a76-7002-83d0-df03cbfdc2f7', 'features', 'event', 'blocked', 'blocked-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2, 2, 1, '\x7b226e223a20327d', NULL, NULL, NULL),
	('017a7b9c-0a76-7003-86e5-3a5bee8d92e6', 'features', 'event', 'blocked', 'blocked-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3, 3, 1, '\x7b226e223a20337d', NULL, NULL, NULL),
	('017a7b9c-0aaa-7001-8587-99cb84df36d6', 'features', 'event', 'batched', 'batched-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4, 4, 1, '\x7b226e223a20317d', NULL, NULL, NULL),
	('017a7b9c-0aaa-7002-8a97-7379406173c7', 'features', 'event', 'batched', 'batched-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 5, 5, 1, '\x7b226e223a20327d', NULL, NULL, NULL),
	('017a7b9c-0aaa-7003-8d49-668f29e91a23', 'features', 'event', 'batched', 'batched-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 6, 6, 1, '\x7b226e223a20337d', NULL, NULL, NULL),
	('017a7b9c-0acc-7001-8a3c-bb2edfde8e7e', 'features', 'event', 'scheduled', 'scheduled-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7, 7, 1, '\x7b226e223a20317d', NULL, '2021-07-07 11:37:41.815+00', NULL),
	('017a7b9c-0ae5-7a81-a056-d4ba630ec0d5', 'features', 'event', 'filtered', 'filtered-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '\x7b226e223a20317d', NULL, NULL, NULL),
	('017a7b9c-0af3-7a36-b510-813da50bf806', 'features', 'event', 'filtered', 'filtered-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 8, 8, 1, '\x7b226e223a20327d', NULL, NULL, NULL),
	('017a7b9c-0b21-7c06-9406-b2b98910e3e4', 'features', 'event', 'push', 'webhook github 1', 'application/json', '[{"name": "X-GitHub-Event", "value": "push"}, {"name": "X-GitHub-Delivery", "value": "1"}]', NULL, 'req_z6w9y4nnnnj6aqhxwkg4md82rc', 'github', NULL, NULL, NULL, 9, 9, 1, '\x7b226e223a20317d', NULL, NULL, NULL),
	('017a7b9c-1040-7001-80af-ccf99b0d3ac7', 'features', 'event', 'packed', 'packed-0', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 10, 15, 6, '\x7b226e223a20307d', NULL, NULL, NULL),
	('017a7b9c-1040-7002-8665-0db792ef5562', 'features', 'event', 'packed', 'packed-1', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 16, 21, 6, '\x7b226e223a20317d', NULL, NULL, NULL),
	('017a7b9c-1040-7003-8ac5-d9825646e039', 'features', 'event', 'packed', 'packed-2', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 22, 27, 6, '\x7b226e223a20327d', NULL, NULL, NULL),
	('017a7b9c-1040-7004-8015-d0b872c6609f', 'features', 'event', 'packed', 'packed-3', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 28, 33, 6, '\x7b226e223a20337d', NULL, NULL, NULL),
	('017a7b9c-1040-7005-82a7-81f9015bede1', 'features', 'event', 'packed', 'packed-4', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 34, 39, 6, '\x7b226e223a20347d', NULL, NULL, NULL),
	('017a7b9c-1040-7006-8e63-25fda4628832', 'features', 'event', 'packed', 'packed-5', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 40, 45, 6, '\x7b226e223a20357d', NULL, NULL, NULL),
	('017a7b9c-1040-7007-8a75-08ebc5bd3a6d', 'features', 'event', 'packed', 'packed-6', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 46, 51, 6, '\x7b226e223a20367d', NULL, NULL, NULL),
	('017a7b9c-1040-7008-82ed-c980ac034ecf', 'features', 'event', 'packed', 'packed-7', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 52, 57, 6, '\x7b226e223a20377d', NULL, NULL, NULL),
	('017a7b9c-1040-7009-8939-56c083a1c0cb', 'features', 'event', 'packed', 'packed-8', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 58, 63, 6, '\x7b226e223a20387d', NULL, NULL, NULL),
	('017a7b9c-1040-700a-8b51-20e505888a9a', 'features', 'event', 'packed', 'packed-9', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 64, 69, 6, '\x7b226e223a20397d', NULL, NULL, NULL),
	('017a7b9c-1040-700b-8453-bf6885aa281b', 'features', 'event', 'packed', 'packed-10', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 70, 75, 6, '\x7b226e223a2031307d', NULL, NULL, NULL),
	('017a7b9c-1040-700c-84d3-7d4f837a645d', 'features', 'event', 'packed', 'packed-11', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 76, 81, 6, '\x7b226e223a2031317d', NULL, NULL, NULL),
	('017a7b9c-1040-700d-84fd-c45a55a3fb2a', 'features', 'event', 'packed', 'packed-12', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 82, 87, 6, '\x7b226e223a2031327d', NULL, NULL, NULL),
	('017a7b9c-1040-700e-840d-165edc801372', 'features', 'event', 'packed', 'packed-13', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 88, 93, 6, '\x7b226e223a2031337d', NULL, NULL, NULL),
	('017a7b9c-1040-700f-84a0-49506ecc65af', 'features', 'event', 'packed', 'packed-14', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 94, 99, 6, '\x7b226e223a2031347d', NULL, NULL, NULL),
	('017a7b9c-1040-7010-8262-2406779e5531', 'features', 'event', 'packed', 'packed-15', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 100, 105, 6, '\x7b226e223a2031357d', NULL, NULL, NULL),
	('017a7b9c-1040-7011-8cfe-ac90c1cc2d1f', 'features', 'event', 'packed', 'packed-16', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 106, 111, 6, '\x7b226e223a2031367d', NULL, NULL, NULL),
	('017a7b9c-1040-7012-8a80-1cecdfad1178', 'features', 'event', 'packed', 'packed-17', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 112, 117, 6, '\x7b226e223a2031377d', NULL, NULL, NULL),
	('017a7b9c-1040-7013-8f11-e27ca166fe95', 'features', 'event', 'packed', 'packed-18', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 118, 123, 6, '\x7b226e223a2031387d', NULL, NULL, NULL),
	('017a7b9c-1040-7014-83d1-937c20bdd18f', 'features', 'event', 'packed', 'packed-19', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 124, 129, 6, '\x7b226e223a2031397d', NULL, NULL, NULL),
	('017a7b9c-1040-7015-8ab3-7cccaa92ca16', 'features', 'event', 'packed', 'packed-20', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 130, 135, 6, '\x7b226e223a2032307d', NULL, NULL, NULL),
	('017a7b9c-1040-7016-80ba-e65f890c2aef', 'features', 'event', 'packed', 'packed-21', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 136, 141, 6, '\x7b226e223a2032317d', NULL, NULL, NULL),
	('017a7b9c-1040-7017-8e68-641653d2ff27', 'features', 'event', 'packed', 'packed-22', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 142, 147, 6, '\x7b226e223a2032327d', NULL, NULL, NULL),
	('017a7b9c-1040-7018-8bca-49bdeb293ece', 'features', 'event', 'packed', 'packed-23', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 148, 153, 6, '\x7b226e223a2032337d', NULL, NULL, NULL),
	('017a7b9c-1040-7019-8949-5c04ffd8bb1b', 'features', 'event', 'packed', 'packed-24', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 154, 159, 6, '\x7b226e223a2032347d', NULL, NULL, NULL),
	('017a7b9c-1040-701a-850a-7e981708398c', 'features', 'event', 'packed', 'packed-25', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 160, 165, 6, '\x7b226e223a2032357d', NULL, NULL, NULL),
	('017a7b9c-1040-701b-8979-8b5f8b664567', 'features', 'event', 'packed', 'packed-26', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 166, 171, 6, '\x7b226e223a2032367d', NULL, NULL, NULL),
	('017a7b9c-1040-701c-86d9-f83164d02a02', 'features', 'event', 'packed', 'packed-27', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 172, 177, 6, '\x7b226e223a2032377d', NULL, NULL, NULL),
	('017a7b9c-1040-701d-8054-a7d832fdbbf5', 'features', 'event', 'packed', 'packed-28', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 178, 183, 6, '\x7b226e223a2032387d', NULL, NULL, NULL),
	('017a7b9c-1040-701e-80da-f1ff2e28251a', 'features', 'event', 'packed', 'packed-29', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 184, 189, 6, '\x7b226e223a2032397d', NULL, NULL, NULL),
	('017a7b9c-1040-701f-80b3-d8747447161f', 'features', 'event', 'packed', 'packed-30', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 190, 195, 6, '\x7b226e223a2033307d', NULL, NULL, NULL),
	('017a7b9c-1040-7020-85c2-41a7fda94cad', 'features', 'event', 'packed', 'packed-31', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 196, 201, 6, '\x7b226e223a2033317d', NULL, NULL, NULL),
	('017a7b9c-1040-7021-81ad-e42601318a05', 'features', 'event', 'packed', 'packed-32', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 202, 207, 6, '\x7b226e223a2033327d', NULL, NULL, NULL),
	('017a7b9c-1040-7022-8f5f-e55d3fb8f6be', 'features', 'event', 'packed', 'packed-33', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 208, 213, 6, '\x7b226e223a2033337d', NULL, NULL, NULL),
	('017a7b9c-1040-7023-85a6-705e204135c4', 'features', 'event', 'packed', 'packed-34', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 214, 219, 6, '\x7b226e223a2033347d', NULL, NULL, NULL),
	('017a7b9c-1040-7024-852a-6ddb8a4768ba', 'features', 'event', 'packed', 'packed-35', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 220, 225, 6, '\x7b226e223a2033357d', NULL, NULL, NULL),
	('017a7b9c-1040-7025-887e-97988ba2756a', 'features', 'event', 'packed', 'packed-36', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 226, 231, 6, '\x7b226e223a2033367d', NULL, NULL, NULL),
	('017a7b9c-1040-7026-8ad4-c11f255593b9', 'features', 'event', 'packed', 'packed-37', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 232, 237, 6, '\x7b226e223a2033377d', NULL, NULL, NULL),
	('017a7b9c-1040-7027-82fb-9b740f417c9f', 'features', 'event', 'packed', 'packed-38', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 238, 243, 6, '\x7b226e223a2033387d', NULL, NULL, NULL),
	('017a7b9c-1040-7028-81a3-4f9ec088eea1', 'features', 'event', 'packed', 'packed-39', 'application/json', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 244, 249, 6, '\x7b226e223a2033397d', NULL, NULL, NULL),
	('017a7b9c-1d8a-745c-a5f3-3bd1ed578890', 'acme', 'event', 'order.succeeded', 'event-0', 'application/json', '[{"name": "X-Event", "value": "event-0"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 250, 250, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-1e83-7908-8396-bd69fa67cdbb', 'acme', 'event', 'order.failed', 'event-1', 'application/json', '[{"name": "X-Event", "value": "event-1"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 251, 251, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-1f14-7f88-a019-20493d80986d', 'acme', 'event', 'order.retrying', 'event-2', 'application/json', '[{"name": "X-Event", "value": "event-2"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 252, 252, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-1f53-7953-baa6-bbab1de90356', 'acme', 'event', 'order.suspended', 'event-3', 'application/json', '[{"name": "X-Event", "value": "event-3"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 253, 253, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-1f86-7117-b2c4-aae56dd0209a', 'postrider', 'event', 'endpoint.suspended', NULL, 'application/json', NULL, NULL, NULL, 'postrider', '1', NULL, '2021-07-06 11:37:47.120475+00', NULL, NULL, 0, '\x7b22746f223a202273757370656e646564222c2022756964223a202273757370656e646564222c202266726f6d223a20226865616c746879222c20226361757365223a2022676f6e65222c202273696e6365223a2022323032312d30372d30365431313a33373a34372e3132303437352b30303a3030222c20226f726967696e223a2022656e67696e65222c202274656e616e74223a202261636d65222c2022656e64706f696e74223a202265705f3031663978737237346766376476396771356d3130633634376d222c20226e6578745f747269616c5f6174223a2022323032312d30372d30365431323a33383a30362e3737393438332b30303a3030222c202273757370656e6465645f73696e6365223a2022323032312d30372d30365431313a33373a34372e3132303437352b30303a3030227d', NULL, NULL, NULL),
	('017a7b9c-1fd7-76b4-8164-64629f45d6ce', 'acme', 'event', 'order.suspended', 'event-4', 'application/json', '[{"name": "X-Event", "value": "event-4"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 254, 254, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-201b-76e5-a9af-7aa9c8b2bf0c', 'acme', 'event', 'order.paused', 'event-5', 'application/json', '[{"name": "X-Event", "value": "event-5"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 255, 255, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-2379-78a9-8a75-0a5b57aab996', 'acme', 'event', 'order.queued', 'event-6', 'application/json', '[{"name": "X-Event", "value": "event-6"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 256, 256, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL, NULL, NULL),
	('017a7b9c-241d-75be-b670-6a9a415bbb6b', 'acme', 'event', 'order.queued', 'event-7', 'application/octet-stream', '[{"name": "X-Event", "value": "event-7"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 257, 257, 1, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', NULL, NULL, NULL);

INSERT INTO postrider.event_key VALUES
	('features', 'blocked-1', '017a7b9c-0a76-7001-87b8-572b03107940', '\x02089f1816b794be9a4d3e1150767cef145067b62c7232fbfcdcee18c898edde', '2021-07-06 11:37:41.747548+00'),
	('features', 'blocked-2', '017a7b9c-0a76-7002-83d0-df03cbfdc2f7', '\x35056ab63604dfa32b1d0454ee97018cf5f02164a9bf54bd984da342a5293c9d', '2021-07-06 11:37:41.747548+00'),
	('features', 'blocked-3', '017a7b9c-0a76-7003-86e5-3a5bee8d92e6', '\xe4de182fd26f5bead584b4b250465f32e5156e15f1887cdfe6e348c9e2411fe6', '2021-07-06 11:37:41.747548+00'),
	('features', 'batched-1', '017a7b9c-0aaa-7001-8587-99cb84df36d6', '\x9309b8cf78f7c86e3a1711e1b7724e2b5d64ef1974d6aeaf77224c954224d982', '2021-07-06 11:37:41.8023+00'),
	('features', 'batched-2', '017a7b9c-0aaa-7002-8a97-7379406173c7', '\x7f1e1e2c9001c7e798ae1a2def31bb09d39f702e4df5c32bf08645e8e85cc554', '2021-07-06 11:37:41.8023+00'),
	('features', 'batched-3', '017a7b9c-0aaa-7003-8d49-668f29e91a23', '\x8259a25bbfcd960ad3aa51c8d1b26808aa17dc49eb1ba86bb1f62533a89f323b', '2021-07-06 11:37:41.8023+00'),
	('features', 'scheduled-1', '017a7b9c-0acc-7001-8a3c-bb2edfde8e7e', '\xc6d545dfa1ae4f4aeb7cdbee132173746a382db8261a980f1b24a5daaee60efa', '2021-07-06 11:37:41.835602+00'),
	('features', 'filtered-1', '017a7b9c-0ae5-7a81-a056-d4ba630ec0d5', '\xeeec4774232307a8c3985d43049c0eb6229cc21dd3e737774319cb1e381fbb84', '2021-07-06 11:37:41.861374+00'),
	('features', 'filtered-2', '017a7b9c-0af3-7a36-b510-813da50bf806', '\xd826c6a471124701303fe1b71c1a9ef3fa7658c98022960e9186abfcdec9fd03', '2021-07-06 11:37:41.875755+00'),
	('features', 'webhook github 1', '017a7b9c-0b21-7c06-9406-b2b98910e3e4', '\x9fd09dc33545f9cc19b81ebd0b98c4fd8c66ed1e34de89f4c9a81e6b26dc0d54', '2021-07-06 11:37:41.921261+00'),
	('features', 'packed-0', '017a7b9c-1040-7001-80af-ccf99b0d3ac7', '\x2e0b466b8fd1bcf9a48b9963f4a2b844e4d7ec3b1f5453340371fc86bdeb0868', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-1', '017a7b9c-1040-7002-8665-0db792ef5562', '\xff62637c0d5dd8d77f9a3cdd0bfe2aad9c935404e8823ee2282653786e306e6d', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-10', '017a7b9c-1040-700b-8453-bf6885aa281b', '\x721693c77d64af3618077a3ec7e84a137d011c879e9f2ed2461e361e0e49db7a', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-11', '017a7b9c-1040-700c-84d3-7d4f837a645d', '\x65f65bc2a1ba4d2349e766027d73f2ec19f96431af0dd98cd473aadd79f7008f', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-12', '017a7b9c-1040-700d-84fd-c45a55a3fb2a', '\x02df0ce52f4cf5ae7b7e877f48d1c06992ed26f92f844eb27317d0617598cbb0', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-13', '017a7b9c-1040-700e-840d-165edc801372', '\x5a2e80b700468c1a998105696e4b18b34fe0d1f1a8ab9fb9d87014d61b3ce08e', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-14', '017a7b9c-1040-700f-84a0-49506ecc65af', '\x66752b886ec1de0e0107b6c6cae18807137c7202083e6d8e9a64a8ad93dc7c81', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-15', '017a7b9c-1040-7010-8262-2406779e5531', '\x9c344b05b244331bb9c3ad4edb983a785fd9e5e9e9b87ea5373322152fa03e66', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-16', '017a7b9c-1040-7011-8cfe-ac90c1cc2d1f', '\xe173096a2b522e7abc5599313cb36837e5fe1378fb7d6181a23f5bf772c0ed24', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-17', '017a7b9c-1040-7012-8a80-1cecdfad1178', '\x18cbaf3283f4d1d140c73818d8bb7766be039007aedefaac467691af5ee2f1a4', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-18', '017a7b9c-1040-7013-8f11-e27ca166fe95', '\x65bc98320626f7557a043ea160890735315e764f17efe32cda46559c181c96ae', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-19', '017a7b9c-1040-7014-83d1-937c20bdd18f', '\x0e5bb9af554527e66aeffefecd95fa3041473867ae378e5f3b43175851de75f2', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-2', '017a7b9c-1040-7003-8ac5-d9825646e039', '\x5181cfe65537c8463ffd0a3170ba566467b261f263e6c2dffd61c5073794cab2', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-20', '017a7b9c-1040-7015-8ab3-7cccaa92ca16', '\xf049f8774ef71847822d62e7182ecfebedbe5c2191dfedea129479866967e449', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-21', '017a7b9c-1040-7016-80ba-e65f890c2aef', '\xb949e054d5bb24faba51e74935d8681b62279633f17ec015e3ef1f24b00d6a89', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-22', '017a7b9c-1040-7017-8e68-641653d2ff27', '\x73994bdf899195022f30218e64a00b243f704246aa9cd87fa04b723d15d2416c', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-23', '017a7b9c-1040-7018-8bca-49bdeb293ece', '\xe9394a6f0742fd56cc4f3bd2214e67c96af3af46402638dc9c13bc7fc3ada7e2', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-24', '017a7b9c-1040-7019-8949-5c04ffd8bb1b', '\xe0e770ede802a2f37aec092bb30bd6073706a22ac933edb15985cfad6120a2cc', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-25', '017a7b9c-1040-701a-850a-7e981708398c', '\x6cb226927868883c41d5a43a454943dc82585c205964893200fbb620f841eecf', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-26', '017a7b9c-1040-701b-8979-8b5f8b664567', '\x793fa0dba40db2a17c0e578b4fe95e32027678e7b54b6c13efba1f158ceabf0d', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-27', '017a7b9c-1040-701c-86d9-f83164d02a02', '\xe2c1fbeddf071034f47543b9e2c157cfa4c2db96e66d8265dd3706877f5c25cd', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-28', '017a7b9c-1040-701d-8054-a7d832fdbbf5', '\x79b5e8d82564ee4c95e6e19dd4c63633fed0f23e3981b55b6a34f14bc3130b62', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-29', '017a7b9c-1040-701e-80da-f1ff2e28251a', '\xb27b4a1c1885a5fb17bf4fbec87d5a0ba50e4435ac8905240629e286705ea5b4', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-3', '017a7b9c-1040-7004-8015-d0b872c6609f', '\x500d37d6b54c66a3495984a5a7f3503b75b81533726ea82a6d15385b56c55b2a', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-30', '017a7b9c-1040-701f-80b3-d8747447161f', '\xd28666d49c0a284af2f11a4ec9b607527e1307eeb56b966dd97042611ffc5419', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-31', '017a7b9c-1040-7020-85c2-41a7fda94cad', '\x37a134796334c4c885d507d3866ba1760e26aedde55ae8d0660b608504087956', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-32', '017a7b9c-1040-7021-81ad-e42601318a05', '\x87771619f7c7ae270f552086872c0882f04180468f1cd94e63432de2c4c521f9', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-33', '017a7b9c-1040-7022-8f5f-e55d3fb8f6be', '\xb697e725078704c29d96c1dd8bfe37dce34cc6bb34c4bd015b52b92883a10907', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-34', '017a7b9c-1040-7023-85a6-705e204135c4', '\xcb0a93dbcd4cecf36279b58d583deb76f5ef512a1a1c2fa53d3f808467564671', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-35', '017a7b9c-1040-7024-852a-6ddb8a4768ba', '\x189b628437a3c2c9d08112e190ede2b0a020b3bce70b9d4c9cda02999ada72bd', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-36', '017a7b9c-1040-7025-887e-97988ba2756a', '\xc2ae4cfe683f8dbe6e6f254ff821745873ae738a176bcb53f76ce08dcb277523', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-37', '017a7b9c-1040-7026-8ad4-c11f255593b9', '\xb5b1ed5bfde77a67660f93b554d2fc8264c668847247ee8dc3f6f7a3a907248d', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-38', '017a7b9c-1040-7027-82fb-9b740f417c9f', '\x9fa04c9664134c18e9eac649474789ff1af500d412b65316cc6c0c5a4c2753de', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-39', '017a7b9c-1040-7028-81a3-4f9ec088eea1', '\xd613ba0ffe6a01f0eed21ba2057668c9a41c133bcaddedc1c4d102b2536736bb', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-4', '017a7b9c-1040-7005-82a7-81f9015bede1', '\x02754f3dd46396e28c8394d90ffdeedb98258b4a4b00b2ceb101ec8876c49b8b', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-5', '017a7b9c-1040-7006-8e63-25fda4628832', '\x16af6dc86d8a81bf82adfbe8078954c9fd5e366a772dfab6c46589a50c6c6d1c', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-6', '017a7b9c-1040-7007-8a75-08ebc5bd3a6d', '\xad635a9cdda2ea81adfbde05df9697e8c8412c35bb53615e102798912c38d3af', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-7', '017a7b9c-1040-7008-82ed-c980ac034ecf', '\xa68feca1503ee6a5a60dc00a3604c661334d83eda9cdb747d3d4b64cb6ff9158', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-8', '017a7b9c-1040-7009-8939-56c083a1c0cb', '\xda0780c9756b9a71a2f6bfa1d7d852e350c1b65aee302cb2fee27f9296faf12a', '2021-07-06 11:37:43.23215+00'),
	('features', 'packed-9', '017a7b9c-1040-700a-8b51-20e505888a9a', '\x380d9619cff2d1906ab3cd9573372da17c3a500ec71b193cc79a0dd70426a413', '2021-07-06 11:37:43.23215+00'),
	('acme', 'event-0', '017a7b9c-1d8a-745c-a5f3-3bd1ed578890', '\x1c750e423b9e1bf2d288329b2bd73d89b288baf0b2a57da6986e62d100f0b6a3', '2021-07-06 11:37:46.62867+00'),
	('acme', 'event-1', '017a7b9c-1e83-7908-8396-bd69fa67cdbb', '\x2d7d5f1baecbdf25580409b8c895613e7dd86e22bd95cdc2c4d5099fc190fd08', '2021-07-06 11:37:46.883169+00'),
	('acme', 'event-2', '017a7b9c-1f14-7f88-a019-20493d80986d', '\x66123f3d43a793c05075576644422f01f47613dd19493902618c26e7abcf755b', '2021-07-06 11:37:47.0282+00'),
	('acme', 'event-3', '017a7b9c-1f53-7953-baa6-bbab1de90356', '\x1411afa8a703df49000bd947abc0a64b41049d56bf6a8d2eb1b4c59ff0025628', '2021-07-06 11:37:47.091173+00'),
	('acme', 'event-4', '017a7b9c-1fd7-76b4-8164-64629f45d6ce', '\xaa4aa53f77d0cf60ddfe5b8b5ea4e77e14f301b88315c607c6bfe1f3e4ddc38c', '2021-07-06 11:37:47.223362+00'),
	('acme', 'event-5', '017a7b9c-201b-76e5-a9af-7aa9c8b2bf0c', '\x27bfcce8f3a0718f67b8df497fcf013913e0a47cf8fe8192a2d3cd48feec275b', '2021-07-06 11:37:47.291497+00'),
	('acme', 'event-6', '017a7b9c-2379-78a9-8a75-0a5b57aab996', '\x15c31206dc4743239e57439e4d4f5b349353bc059e55e21b2b7c15428d01f3f4', '2021-07-06 11:37:48.150934+00'),
	('acme', 'event-7', '017a7b9c-241d-75be-b670-6a9a415bbb6b', '\xb222a55ca80cf77a113b8812bc3e7000e8660a74033aa22905e19fcbaac740ab', '2021-07-06 11:37:48.317452+00');

INSERT INTO postrider.event_type VALUES
	('invoice.paid', 'An invoice was paid', 'reject', '{"type": "object", "required": ["total"], "properties": {"total": {"type": "number"}}}', '[["min_items", 0, "", "metered"], ["type", ["object"], "/type", "must be an object"], ["required", "total", "/required/0", "must have the field \"total\""], ["property", ["total", [["type", ["number"], "/properties/total/type", "must be a number"]]], "", ""]]', '{}', '{"total": 1}', 1, '2021-07-06 11:37:46.248605+00', '2021-07-06 11:37:46.248605+00', false, NULL, false);

INSERT INTO postrider.event_type_generation VALUES
	(true, 1);

INSERT INTO postrider.failing_endpoint VALUES
	(1, '2021-07-06 11:37:45.109137+00', 1),
	(2, '2021-07-06 11:37:45.109137+00', 3),
	(14, '2021-07-06 11:37:47.405449+00', 1),
	(15, '2021-07-06 11:37:47.405449+00', 1),
	(16, '2021-07-06 11:37:47.405449+00', 1);

INSERT INTO postrider.fine_tally VALUES
	('2021-07-06 11:37:40+00', '{243,5,2,0,0,0,1,0,1,5,2,0,81,120,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');

INSERT INTO postrider.health_change OVERRIDING SYSTEM VALUE VALUES
	(13, 1, '2021-07-06 11:37:46.563978+00', 'healthy', 'paused', 'operator', 'operator', 'Maintenance'),
	(14, 2, '2021-07-06 11:37:47.120475+00', 'healthy', 'suspended', 'gone', 'engine', '');

INSERT INTO postrider.kept_answer VALUES
	('', 'succeeded', '\x2ec673fde21e7c905047235d250f40a89154d598045cb5e3f4fe935c14476e29', '2200-01-01 00:00:00+00', '\x01a4283df0214ce0ba764dae5692bf11bd5ce0bdbcaf9dc99e2000c33f66e6149963d612d331c765d383371c59e9413f392136b1a3ee9d4820f6d23eb8e022534fbd9270092632f303f4e0a5ca8807d70b3df200c2187edcea2e17b2e3d62ce6759a26338cd447946b310772fa40776787bcf96f8f15f1915038dbe2e1f636502df4510813b922e3fd54eb1fd0f96c7d9c43134af1e8fb3c3590122aa34ebbe7945bee55f52c1185604b37fa1670332c443c1877dcfde8ce5cf3cc6b99fb1183f9e5c44ddcbcc8a5219e424c9459fd271e7f5bd63ccddcd31f9364e7be8212905b71f8e7dba8836b0486614e8d2c2dac26b39733db2c2d12c89782076c1d75fa769cc8337dcbb7ce3d92376323d369022872b4db6c778647534e15efda6dde7ebb4753bab5036deceac9750da77ad6d9888383dd6135f1481b7c12dc168d43511ae3af2bc813974999eecbbf80331f3c512cb11ec0e3147d2f91f30fbf5b92f87dffa6acd723b11eaf40b58824875ade966060d4a941a89a9daf557fcec392e17f9923f08c4832c3a5ee2abe2e7faae0a427bb33219fe7a2b98897da4433e488e874205d074616feeee064579a9cfefceb31ded4935aeb9263b77d2a27978539be61f1404cd625f22f19772267e2ec84fa834f93330d225836a5b1fcd49ebcd06919867b2073f33cada48384e6b7f118c97695ef3e7675245d01d7ab967aee0ccbd6351efa3d1753633c94aab73589755433e19649ec07d82208d8f47f4a0e178f0a2ee3a4de23f71e5bcf1377926ad91b772099bcb37e0c4f6e787a740019f813868b7e48426d75ab8a87d0bc9d7463d869d4cc7211f725a6c572d0b974dc271bbcd2b266fdd5ddaa628c541fcca4883845dbb1ce38393b26a88529469a01a48924c6eb276860cc4ba53966216c1ea9b865a7ddeea264451fd84839d945fb3582a039505d74d2073030f40323bcc4b0286055df6254619099d9669324d14f847c43c97e909ac93499572da88c158057ab37be79d8176bbbebbf76c42476e1922f2863a49e4e436b286831cdf2b026ea9ada4a11115e551f0a89a15817e72259549d6a66ad5b1f1ed69d0230ee22a88407442782125ea884e7376b643913c3c0477f9fd5ce988f16be33c72df7dc7f39bd3bf1f1b422411b56350ba8ed983fdc6850a44449501ef131b17284f4e7d853dc72b766bced06bd64aada9cf5dc9f05efeb66ec1930aa3476f39316e021ccfacd5fb8362153604c04c0715ecaa20e12165f323efccf10902bec6bcd34c654d2b1c56469ddc37a40390f4d9565a7cd63e69ebbca0981affd939923b91dd9edb4c3e8c7f2b5a17472ef5d7cb65a57523d0684da9f517d4fe5ed9ab7591290abadf8a9cb4081598a239468878ce4ca5c962a121838a95b4a8122ee6b381adcadb8c9059fc033ec5272237af2'),
	('', 'paused', '\xfb96d986ee067f45261b5d1ca3577c6f08a5621afeced59e6335c2d5a6689197', '2200-01-01 00:00:00+00', '\x01a4283df0f576433924c72723f2db8dff671adf2ad67c124acbc023150ef13375c518881e3bb6c57602be4c55c3c652546585997fd617f1beeb2667df1484ba801f61fe02a39960c12d79aaae404dd47d4b837ed3f1ee3f2a07d63359c8a772f1f1980020ac0d64ba6eaae5e9ccdbb94dd5fa1baa32121af119ccf06f35bf677bf06666540417b4c0f05ddd16c498c58ce6b43ff07df22751437380ba9a6c4dabba1c657e0d6d7385352598529f8d277bc80bf2679b6a509e0476c8596d2e2e38fb5dfdb97a368d96e6dd844aa23acce977457b003d323280b12ed35e5ede180b0efe647df6d0fca1b3fce9cd4195ece25df04ef6f93599510ae4c7366b56dafc96f6c86ee9f20c8ceaed9186bb7730a77b2738e237749146bc0cdeac444c732da847a8f94006a948c9475845ee9037f202f93ecd604084284a821716b4acdbfbb4cf2e5a5215ec590c4803b7b0ca8389938447f42cb814de50cc9f8a6c819badd6a4ea7f35127a20c134a4a30b147c3f6c6bbe0d87640fa3d6aa5bc53ef7a109167dd135351262d4873966b0686a0fdf0ce55e352ac847dc48058c0ab5f786e84af729dff90bb06fdd8639658b6582a3d407174abf248b111cf396f49898f97467814c6224fbbf56815c325dfd48127a6b0ca25a3e948c1fddc7c0cfe12e45719b0df417bf498a4b347f23fdff29af35d5e702784187a15d7c83eda0066dbe37b19419756e5ed9e061c17ffeb8783abdfa6bb05e36c4b310f71d47d72322ddc1e968e71a31ad9b4b4980c6eaa5ba76e61c598dd7f8e30d46972dd5eff8d40b9bf43ba4c31aeb5ac0a5cdc87527fc74d1f8add11dab80694bc280620e1aa555455f40b6482f65f64fa1320fd2259c91a3b8cf3c46d5b46b1f5304f3c8f08c707252ba319388dbf354d2f489815b6b4a1ea6c1d952fb1310a8b31018f2e5c3077a6ead017666c116de866ca9c5c5269b3ab8802f1d2dedbed672291c0b9fdb0fbf2c4d9062e1be3f5a197a951bd38c98e14c1bdd16d3f58fc1a22e928d8b4204a0498d9922120af126329d772001a842fa690be9af321828678ebbf8552c6de9e1a8af4396e29a3a83e89b5784a5de4eac70c464313c207fbcff490324a9ce9501d46586ba1bb84bdc33b2b05c4cf201154cf879d80da37aabc02eff384751db52856e798663949b69e9b0ad7df279217684c348821074672c4d7bea960f5e752b2866e2a5faf9ae11bf6c76dc30438bbe242b1dc202e69cf6129c2c1bbef04c7a0d6a074d3685faaad32e2c9d31f088f029e0c2d85e989c050bf0a265b2d3086510d167d5fbbdfec226b1c9ec3e0d2b366a8a3ae7b36c48706960398f75261cd65c42bf2f4c452a9b2a8546e4e9f6d2245642418cd1d88a675c702727acd7d0bf5ee38492a9a3bb752033c26682a8520e60'),
	('', 'suspended', '\x9da2f4649e0cdeacfa3779caee5450d13cacb19f109c8191ecf895229c763f85', '2200-01-01 00:00:00+00', '\x01a4283df0273ac03b6daf7f9f254837505dc39f91d0bbef359a0a435119b6cb8a83e61c6f3c517216e1fea26ecee50c8c832501cb92f651b730a6a9e812788dfb2390d25c769e34930d87e042737d2fef1d8e3aa1a238d9e9fd41232d8f77280269a447eb66e001ced8766def869b6e0692b1cecef57413ee330f0d4ff72d8fb4a568022203bb0b81f008c7ed17c24f95d48d22ebb3a8458c325318ebc2c22e9b9423e8b316507d643ccbd16a5a6841b1d37caac5fca056148db772e74aebad17128f8094cd91b33603bfb2f79975a30b3fc0fb1d03bff06d4ddbe57f81635b487f587a47c30240ca0caf45f3b227242be084fbf12058fadd61ed4e71f267922221219298558d19c38d66d68c5b276b1fbb6292184122f4815d307555ea79335ac63cbb5f1fbdbdcdc3bf66e9f795f5d46ae189d0bd931bfaa587c0d2f54e782a4f003f312d16a025e7e53c6467887a2c0cd299b9842fddc1e8c6b88cd9b41c9ae0e0dd8440c4477fa30cd9123dfe0597895050e70e863b1c1d4330c6203180ccf40736577b83870afea5b8e5727f1cd82ca8e3f275300cae4cef4449608b61539cd4f84757e98480870078735452b59f3bcfd2572cabfeddb5baf8128db4d521a3ff9b3389592acbf566fe9be45171777c9b9252364c5c2491f8e8edffb542db493335b40690be1d7763089e9218bdaf25fbb5e89c84a32e1f285bab21c3b63fe0190a3f9ed0fcf7abeb60a61c6ee0824c01541580f28ca0420b8c612adcbc2c4f1deb692d067af40885c17aa03764c9edf2ae055b66d0f0d39f391be5c78bc2bd3180b6c05bb374b1f8663ad696e0d4d9e1f12db4d5eebacd4f2fb89d40a3a55d8dda8cbeaceba3379b5218217cc5b9c0d0acd0c4f95e0f147ef4da8eb1ec8c0ebddbb36b99462365ddd1811cac47e262e97f5cf24f89973fef4e6bc1ead3299bb5b97211809c4de0edb1ca5f7874534095c109264b6cb53c04f5def115a860108c97759bb232f862599db1121743b985593a4949622cc2066316403c51076daac40f63c76d01abda1be87176f07f0ccf051acc4376104a58b4bac895a7022be38dc98bdb851039142e23d47ff2ce344b47d68d4357d24b5e012d4ba57ff05a0b6f473bb06043a1358688946f6fd6050d72742a92087406d7737963cf86b554b18b17afe11807b5e8c706d20081b917dc631f0d39e1062bb31c2481b3a00660c10bce9d5aae359c987767af52e099c80ea204a95cf0a6736a740dffa12d46b246620269bd17c011d16b2d3835f4f845fac547546410982e33c0e7ceac3eb278ab885ee78bbe655796f0de5752313d340537c95d241da871e22c9442c682936c2046ff8dd745e571a8cf63037c5f29f2e5d1de9cc70cbd9537746697387d398cd8a4f030e35b86eeb2fdc1a4610c3775840f5ceaa7603e80e13d'),
	('', 'failed', '\x7243250a8a674240f3b661c4767d9ef0f6da782e4e9e8574bbfe1d790dd583af', '2200-01-01 00:00:00+00', '\x01a4283df0be96d19d271559a47d1e693c28b82c37619b02b39b194d3f24129157ad5ef840858d34607880974156e119c3b85058b66578d63137012564a7cb41766f513b9b4c33a1ba9df831103e79ff8b36e64f0bebe304c3e05950a4f34f76f4e291852cee406e7706e8e3c640ac24393db781d51ad96dac6f9a3d5d2b5555e0e1988cfb2783d133f6807247d48a79cd1352070303b238e8e61c2a8d8333f410dca0c40ea4716d9b4a4995057dbc9aace988c1cb8edd3faa2fc049d3637fea7fe316bd4b3e67cd316ee40a7fd384bafc0c0f2d4105bebb6e4ce6882d2fdd5a5508dac925c4988467acde5b7b00776ca6d00432315d840ea193db192614b7fe9f3540ef8ff371182b4adf4780c93f6cdbfba19e7d3675ac4059ef8edf38726efa8b5f1091a035656f51b82f629a1e5b162bdc2f07f821652805f94768695b092d714b7a3fe935970a99dd2ba6be16078b8f2731a7e1ffcd7ef34315d3d7047d20cacc281fd725d9b8b05f61745ffd19c3c78b1401ead1cb011292f37daa709ddd46d247e4561635cd634faf7de5d77a0252d796bcb39f43782cf9b98218cb6fe09ea2b5b49545be2ddb5735231ced2853d647557cda45475024ccd1384c9ce1815cc852f5b6a5882d0899255c7ea485fb58ee03479642aa42dde19c4e6c42a91fe679d32207526b5a8944cfcda91d7e245d6258a134bec97cd65a881b924015b0e62b6fa28959f1bcb94d51c6fafa34995f84ec3a61e15c5d01fd4b50532d2ca2c020b156fbc44c58b8625b2e0a63d61ede60f0534a92ce25d40c9ba2027b3d0cbf5c43a1619359cd7980e55779f00f2e31b788c0fc5aadf9b306f9639fac7e29b2d5258f548194c62a896386d360e41104cd9a941566d43d6fc5611aa902baca241dfe3126a7e014b063fcce91cec379bb3c58f87290a6660aa30a7e002720a368a30a3a155ecf78c2740eb621b8ca7d6b2fe49f10b8ad01c47eb00db97c4e496ce132bc8815c1fbd2780404e837f9b904aa5e0c4eb4894a6d63c333e096392cf0f41ab868aeae99ffaf40e41d53c62d37b3ea066bdae7165db3d1ad81242cbe41dfe1944c496f964d5116f958bfea96dbc3997895e96d618241737162303ea0f3f30b8a9da06edd735d3472951e3b03a1029ff02a8596d18c9eb152db4869bb1ea4b45347010cef756078720adb8844a6f89b53fdb829dc0508790354127664c35cbdd0bd6389f0458336bb1d1b06fc3e1c02401cde928b99de8c0e82b43a81e10a3bfcc531c4413e118e53a2baf72eea9453c646de5b6b0aaa4d1ad14d4d153bb1c969a02b15bd7796f0ca0c8ff91d6f661880cbbcf78282254b6959ff71107b84f10d5be7163f5f4141e31d0bf8845241605f252bfd27d32a7a7a15b96bd7a29a3de94d14e531fcd29ccf6fcbd8c90023528b9308bba65f5d6cbe9f0a9b7cff8c83db10340b27cdf86cff8149f22a1e'),
	('', 'retrying', '\xc97427d0d1efeac07595bad204e87a625eea32b470c66958056cb12c91c69925', '2200-01-01 00:00:00+00', '\x01a4283df0f9fd77953cabab742c6fccd0518ee6424489ed5a29d07ccea2cff19dda1d66894c943f0a615ca824f149f4cbac02ce9c7a80a26161a865aa508a912b5b9ef2f3c0dd5a598987832b2517ea5de2bffaa92404842ed9e480ad7a09b67648b00fe791448579d5b96536481f8605066d64074b88bbc3a0ef10a8576c5c5503799989f5ddf42118ed479fc4756330929015323b14b713f19b2e5e307bde7eadab209a15d516cbc25c9b68761361b149ad5f6ba6bc00d474411fecad6b8d08ee5742ab932d85ad05a41eab3dfabb08cbd5a288cdeb5553f68247eb6a8e444934b893f9a1a4331229f1a36e68be6862fcf22dd653e838a73f60bc90088f6c31c86fb9400394577a9a5b2072df32b1fc66608992c9fdd6a9fd16fa4f726c17120dc2309aa6e5034eb6cd549f7f51edb8874010cb29f1ce7a4470a08894bab1fa90a513e6cc21e8f5af41f6a0e251086f0c26261d8da74f83bc965455d8a56cc1310b2a575d7060edffe1fbadcae46a3f0ab7299bc0d59eeca8596f1e8263241846af3461a98488eb0d773ac8e21cdbd3f48f75e64df4aa4a02d4ccc178a2da45afa966407701309c3b7757355c5c258c89b2b898d0a1306292c55075285c620a4c769e9346bab94998f76962e129ed0b2946a5aa87a29fc2474552a491208875b8c1e89964b6455e6207b580c1d241b799a6426942f6d2815a4cdeb841943717a7b337f88917a045a481f3f8040f45dd3738386c6dbf4916f3b0c7b05dceb5fa41534bf14076cc707fa398c0e613c79fc2e224a323caf937273adb4eb24a44b2695f8beeda558dd15384db199aeec0fcebebbd6bdbe04418de32b14fc61ab80a8e4b27054e29da838f1ba43e22628683ec20566852d8d85743fbe56b72e7a82feee1eb60e05344cd58a4ba98397c2d41eba85d20881100aaf06bdf4b7ac57729eb59feabc286367828a5c116f64babc3468322e8a38b0fd101721f961a6b8c9a0cdccdf1a85ae6c771a534ceb15fe821420be0e474abe6752bf5ae471f61feddbb3b8ee38f98df4d5e2f7a687d24c06af06542680b0893506ef51894cbf807e495a679e7e42e22706882bc5269a72db336ea591ae9c252958dc10b31b8f322bffe3ff4179ee9dd9e80d10acf48b70d020095b0413e7151587049e8aa2076df77c0e5f1efa9ebde3d1652cba408b1d0bb0cbb7f7e46f35fc80fee69d4d58cf2d9f05771b56c42e48558e227a23fdb0a1a30d1c18afe8f2384bc1542d81110b3ed88b80e61a171a035dc1de8f7e22445835b5363319bac1a13255e3abc783a88ceafe43c88582a9aff3802a6fa915c49b132c83e6f27a6a6f802e3a9e90ab5c46d2aaa6f8681924ea51de1a58ceecc181d3cc5f1f77d4bb873e45eb1d52693a268edfdb412cfab092ffe30d215f67d5ef9e2268d394c'),
	('', 'queued', '\x535ab573e93cc4eaec4cb069372fe09500e62c0a49875858872df19f75e7b3e3', '2200-01-01 00:00:00+00', '\x01a4283df0fb0c461821732acab1d61f8174e184056a2827d2e272d2846f9a8aa2a3e353687310e6b83e2ca91c7bd78b62652b6fa371e7d4c72e91d256f7787790ed73f6ce2d42ae831f43e6fd3c1a0d7807710b970efc0498adc6af881fce20d43d54516fbfc0bca5181c9d9d294b3986a3e2907ca433e6e887b7b906a16961ace8c7db778b88107b76970884e3530f5d2ab877934878f40436978f772844b0fb6793dc7b796b3c779be16f0f28c08c88b8f012ce332c83dfedc2ef7db99830eb1a6f119c319894ab4c762cfcc69009611680b8b1e2e02d58f44a00731979cc76d746e9e06c73d19c379810e6016ef26aabe8e4e87aa65e9c2046b14b8bb8a0aa9bd953a9706606cab68b24ff8dd9180c44726f967587462af515fde898b38e47a5622f4f7b4085ce18abd59fac68d2e84c0022855ce0a823d410394e7cd764f48a764374788816d68c06fa801e40019233ab85ca72eb2510b23e60e6f86007ce5f84d861589d904a375a06c71b12ccdf5ba74e89c8bb66419a812cf4319c167cf825b7a9e77fe546e323638d330af0794d5229f6b33e7c3d12a944660927ed1e885c0c36ff7abe612140d1ffec6cd13f8b9a3e50921af53db9280be9f930d1997a8944ccf394247fbe496530496b8812770c02e0c38eab85e386137ea62065ebdbe1e161b9b80baf15412d4e574419999be71bb9e5aeaa1bea787d7fc6769a5703f7120ceabbd05a0fc05830a3bf741e48af50f091b7af4e7137f6736fb70ad97b97d9b777fd8f412304713535cd266928f8c6f8e2798c4b7ca3fd80345c4c7a2720351cd43c94f80b4c933697e84b6e76c2ff73c5f1c387d7b7932682342223517ed57d807329ace47aee5bb06b688945374a1215e003fe7051c9c03c236a47946e3816a5524250ab22798ed4299a57b0c2338773e99572aeadd0679520bedb30df4133cad11f561058b6b9380a2aa44b1a3223585ac66faf69df676cfb3c3a334068657adf2fb4b98960266bc3b323fe749fb05dd584e10a2171f66b291c3b4339fc60cc2436382af5ffc325eeec26ac1b560551e7ff72ebfaf8a7ac0b55b45fcb265908b598c70633e8b95d72394d8a85e28bdd91c475690f818aa7e71acbbc8103a17eae8d43ddc25afe758b939bf292d0bea2d5de73a04b07554a3bb1f155fdd5cb5ddb7cc380e6190f62bde0306154b4b376fa3a9071fc4e6915c2b6b39b45691fc043b063a34d52b43c0802b9acffeb85396f98eb699cb874d2664ad7b33617b71208393dff987200af2e7cade889ff58ffacefc76df7d68677379b4544e332b590bf35c2e4a934e1df782459e9d851b123a56296727d723f899254a880c8a2c30b25a6cc407ffb66a1a08e6f861cb482380a5f451f99ac1aa79691d9da31ec3cf3e9bdd75964b34f2f41d778a49b5b1c5b92e9a696bdc04e470ea4580db4adf61d778effbfd79160efbbf0ebb5d62586f2e2711c9ae547c95e0d5523811609550af835f5b33ba12e1715075daa3ba0336015c0898931fb7c5b36169b37e99f1b62087ee41f7c72aeef2c52db63faa78aeb6a0cce12008dd5a3511be088e7fa054e0db84cdd34f3cc447cd3726d87a43d5d085a1ab417210f1510cb0b1525f6471b936d1ca85ee355b5fe269a7aca68f8b9728be2c29e257009ef536fd019808d2e62a83597eb96458908d8da0028e8bfe524a810d7e4866d509264e923ef9e5746c06bc0fa96fb599fe95f15e59b29be24bd14b121153afb9d05f8121672f90244a52e695bf2251b80d9919974167c3db41f02868a089dc9fe970f9ae6df088385cb90cf95bf9658dbdf94ca061ad5e57ba4343f76f2a9093e84429bac45550892b878655ccb85c2559df2f37f72c6bfe4eae5bcdd3b7e0149f011713cfa4ae5678d73e97c75e0aaab5d3783d7477882715966f4906d76ce5b1d17c7ab19bff62165670ebb97d97978fc2122275eae5e0d4de7fc6351480276061d40d7c48ab3a12a619f04d149a720de9f84b017291d973f9b5d9c6a4e50996d8b7ee3917cbb5d16a4057071dd9ec1ea201857cd3c37f3d642871204d25f4d64e57c30469b13c994164463c09b0341532cecd1af5038b55d943e678906c41467e0626213c692e5061077e8b9bfcee0bd1091de10879f0ae961dc50b969cac87c6e28b3e641aa9e958e2bd4b80b49a2b4730aada817fd474666b27fd9267c18175f4d4397f607d93aaec9b45b795636725f520a594545d2db2f743a21465f667f320749bbd9da7a57bb7a1ab8488739f6be4b850057bcddb1aea64639c2afd485b7b6ebc0b18b8a5d478394eddfe4069626ddd67cf3016ec39202aa05070b520eeda2120e19a93c6c6d7e10c82cad7b478098ec16e26c73cab3076ab1047645f76c8acb9b647b940a85d94431ed43cb12288389fb0947506dfe0329df89ccb9e7fe06f537d9da7ea4825a41b44b6d');

INSERT INTO postrider.migration VALUES
	(1, '0001_tables', 'c40f870be6459ebbfd52824c869301498b4a14d85ef1320c70eb572aaf42aca1', '2021-07-06 11:37:40.387219+00', 0),
	(2, '0002_partitions', '3fa5f4e2a2f94099410994bbc7bd5e21b10119c0f537423d2ffdec5090ab7ec2', '2021-07-06 11:37:40.472228+00', 0),
	(3, '0003_ingest', 'c5becd7db4cd751c7d3328f259936a58f39558d05831c007965167d691c735f2', '2021-07-06 11:37:40.474703+00', 0),
	(4, '0004_publish', 'a0a70946831fa936d96a94a407a1b121fe8ab9356f773ae887c7cfab0ecc135d', '2021-07-06 11:37:40.483279+00', 0),
	(5, '0005_status', '62556d85096a985d27e3c836fae7801e32ef16d366e3f45acc5fac073c24a54a', '2021-07-06 11:37:40.495318+00', 0),
	(6, '0006_header_names', '0c4205fb029c2ae52b09365999cc665eb96da9d454fc565e7a71e664d696cc18', '2021-07-06 11:37:40.507295+00', 0),
	(7, '0007_attempt_urls', 'ef13781a3954027f85ba83216eeb6d97b5406478653c2a35ea77e04a6c972bec', '2021-07-06 11:37:40.51125+00', 0),
	(8, '0008_default_timeouts', 'a3078a923084a3605b141778bd9f24e85b3828ca3ffa7c951238b3d95f7ef3a0', '2021-07-06 11:37:40.523321+00', 0),
	(9, '0009_lists', '4a025e045953e3c4f609c05659d13248039121f2572b76169bf5668407eeece5', '2021-07-06 11:37:40.527269+00', 0),
	(10, '0010_health', '5a1bc9c3f830a07dd929fc8a9f60254196e937c90bb1956689719e6e3cc36dcd', '2021-07-06 11:37:40.539258+00', 0),
	(11, '0011_intake', 'da0bc2459a6c7bdc5fdb7a4f70e5e9a4ec5c0427fa78dfbe72d7c14a189b15c2', '2021-07-06 11:37:40.551266+00', 0),
	(12, '0012_health_moves', '5eaa8139ad060e98c23b590d34750ec23270202b9f664f11d1e2e394a4705ed4', '2021-07-06 11:37:40.559267+00', 0),
	(13, '0013_held', '5d52dbd3ce26a657bfae3bea5a65f72fb235aab4cd0163a9208a3549f4ce0f13', '2021-07-06 11:37:40.571288+00', 0),
	(14, '0014_health_lists', 'a5e39a85b78b66ab25e35f64a87b5f930f64e309b234a298381d1fd9ef98ad69', '2021-07-06 11:37:40.575232+00', 0),
	(15, '0015_caution', '549853ad4ff888e81b1fc2b81651116ca4ac6ce45ed7e4a275f5f876f1319b49', '2021-07-06 11:37:40.579216+00', 0),
	(16, '0016_nodes', '10269462720fc8b590f06ad407d7d162d96dfb4eab50fbf71be6aedfd5854c98', '2021-07-06 11:37:40.58323+00', 0),
	(17, '0017_retention', 'ea24c962d3e00b6541fca70054254407ef5da22039b2f01d86142d485502e023', '2021-07-06 11:37:40.595227+00', 0),
	(18, '0018_bell', 'b9df1bdf1146493f4b047dc52fabdf29d7d433d6d3db3a99e6463ff84a0498e9', '2021-07-06 11:37:40.597224+00', 0),
	(19, '0019_cheaper_batches', '7619b221654e8c1766079b190f57766fb072d45b516174f13de6ed6ece2774ea', '2021-07-06 11:37:40.598481+00', 0),
	(20, '0020_handover', 'c502f0bbf7c8b229935d4b793e578e2d9c27bbf2774b8b536ab3054db2e96f09', '2021-07-06 11:37:40.601616+00', 0),
	(21, '0021_leaps', '6d65e9c98ad7978f87b0890dfdcf4c4ffe579d382179c677e4389c8ca6382ac7', '2021-07-06 11:37:40.606213+00', 0),
	(22, '0022_api_keys', '288f931a97e509d1b08d9fa8dd29beb98a90af9faf709190c9218a977ba87d4a', '2021-07-06 11:37:40.607468+00', 0),
	(23, '0023_receiver_access', 'b3ff90cf50de1a4c54f473c6a9f3ebc626a19958cf71cdaf882768ff9900da1a', '2021-07-06 11:37:40.614518+00', 0),
	(24, '0024_event_types', 'b99768eeb5e8f10994cc35b890c3074faf8adf1320e5f5e29f758680fbfd162d', '2021-07-06 11:37:40.619801+00', 0),
	(25, '0025_kept_answers', '5c077a81715d5bfdf8ff5021605db01a9875532336f1757fd7a331319d8f287f', '2021-07-06 11:37:40.635765+00', 0),
	(26, '0026_tenants', '32ad3e2eaf321b245937853d5fe9031f6855f8cdb6d83d43ebbb94489f42171a', '2021-07-06 11:37:40.64384+00', 0),
	(27, '0027_tried', 'afbc30e3179302d8f35bfa1825965fd150dc0728c3504932a97162d19e98c35d', '2021-07-06 11:37:40.647598+00', 0),
	(28, '0028_audit_log', 'f1a60d82ab87507f491e6b014f7f141f5d7def30ca7cffa070f938805546316d', '2021-07-06 11:37:40.649188+00', 0),
	(29, '0029_operations', 'dec06498163f764d4b0963a2a4953ad8d21a67e333c975df614f5f5108577767', '2021-07-06 11:37:40.659975+00', 0),
	(30, '0030_withdrawals', 'd4981e0d946e7370f5bea10aaab6c1ab1b12732062386f0235d0d15713fd3593', '2021-07-06 11:37:40.671965+00', 0),
	(31, '0031_tallies', 'cc5c68257ac670f5b6e6e0426920aee5a5640c519251627d146bb29fd1e9854c', '2021-07-06 11:37:40.673688+00', 0),
	(32, '0032_finding', 'ee67c23d603d34d134bc70bfbb746aabd5b5e5a3c64fb7cc09f1f7fa15364736', '2021-07-06 11:37:40.679725+00', 0),
	(33, '0033_recovery', '056823c7f7f57aad68f42b8d4f1453ee7301ddc7b36659d6a810b17c8db63542', '2021-07-06 11:37:40.688073+00', 0),
	(34, '0034_kinds_of_operations', '313eef97b870b2b84a93313af790ee507113c74e4c61f3dffe4ff6fe517f85cc', '2021-07-06 11:37:40.69046+00', 0),
	(35, '0035_daily_bytes', '91dd0c6364b595875ddd78f4bf59e7a048f3c572a966803f33c6f897d65cf24a', '2021-07-06 11:37:40.69268+00', 0),
	(36, '0036_receivers', '570bdca932a3745aadc8606db7f3a6e13c40edab32260a3cb1bc4bbc88920848', '2021-07-06 11:37:40.70003+00', 0),
	(37, '0037_retries_by_endpoint', 'c24d159a8b64dd211eb83a61851fd72d0c6332bf93aafce32eaac059feff1f62', '2021-07-06 11:37:40.713189+00', 0),
	(38, '0038_probes', '9deab9cdbfcf81815204772ee0f25c56183b03f69dcd22d034f173aa1421c2ef', '2021-07-06 11:37:40.716329+00', 0),
	(39, '0039_bottlenecks', 'bb7f056d0fb33767435bf93cde75d48700920e43eb90e6d4444e069f9756b224', '2021-07-06 11:37:40.71885+00', 0),
	(40, '0040_error_messages', '579df35c9c274c44ca9291ea5459f930723f7ec1d6ff510747742fa6dd4ceff4', '2021-07-06 11:37:40.723624+00', 0),
	(41, '0041_node_migrations', 'fc47a080dc4066af7a5f2e6aec1b20d31d1bbd01e8dd08bfdb52eb166fa02c39', '2021-07-06 11:37:40.731907+00', 0),
	(42, '0042_tenant_reuse', '8fcb573bbcec36cfd99cff59befecf2389e97625e70a35a507cfe460c3d81a4d', '2021-07-06 11:37:40.733559+00', 0),
	(43, '0043_svix_fields', '2f0ba52165379b5e5690bd7219d8ec73a36dae12cce53d3b3d4386c556dbf406', '2021-07-06 11:37:40.736609+00', 0),
	(44, '0044_replica_identity', '15cab792d9daaff19c5dc00d61c649aa6e19534fd30f7d5ca9d2d6b1a943643f', '2021-07-06 11:37:40.743848+00', 0),
	(45, '0045_driver_types', 'e8758a0bcb99dfb8b5f3f57867bb2b89e0d0999b8bd486fb128257ee47a1994e', '2021-07-06 11:37:40.745932+00', 0),
	(46, '0046_status_and_times', '3ca382b144882271b746898f1ba2969c75a85112e7947efb311c619dbbc331b9', '2021-07-06 11:37:40.762309+00', 0),
	(47, '0047_uncounted_outcomes', 'd8f9d2005a9e088452311bb415d65032f11286f79de3fd3f6ce1b190c926f8fb', '2021-07-06 11:37:40.77186+00', 0),
	(48, '0048_ranges_backfill', '856b7139f268b191a3dcd37c8a3a812c1ae53c6117b8334782c5bbf5248f2483', '2021-07-06 11:37:40.776581+00', 0),
	(49, '0049_endpoint_ranges', '0f2d2078526482dfdd3b9729f1be646ae0fd929929d9c0ffd6e3fe79aa5867e2', '2021-07-06 11:37:40.780364+00', 0),
	(50, '0050_partition_ranges', '9a1f6109e45ec3ab65c6bbcc7a4336ae621bbc7c5a8afc94a9f7885b9c7adf18', '2021-07-06 11:37:40.782126+00', 0),
	(51, '0051_delivery_ranges', '98ed041374f26570e5622cd7c122d5a740ae54dbe5c3ba74da60693948857e26', '2021-07-06 11:37:40.783578+00', 0),
	(52, '0052_schema_drafts', '58b391799f10bf291b62717b6d7244482840b60992b5a73e7918889389a43849', '2021-07-06 11:37:40.784728+00', 0),
	(53, '0053_tenant_reuse_backfill', 'ebb0a558a38ce70395fa90b7c4f95cc101767818264d0eff6c6b19bb39235e78', '2021-07-06 11:37:40.789541+00', 0),
	(54, '0054_clamped_event_bounds', '334f2175d50a42f722fda23a61e65bcd55bef2b2223e9d01e8328964751b1460', '2021-07-06 11:37:40.791411+00', 0),
	(55, '0055_expired_held_notice', 'ad4ab59b24976e2448af18cda82f91db3859a5381be87ad6e6a391c7c1823387', '2021-07-06 11:37:40.794051+00', 0),
	(56, '0056_ordering', 'a77ac9bfb38e8eae85232fba06bb5d38d46d532dd948f5f4b2dcd08a352a2f98', '2021-07-06 11:37:40.797005+00', 0),
	(57, '0057_group_members', 'b722a31234805b3c787979ceca2c69cc2eccbcc0799e5217623c4b3f0ffc98af', '2021-07-06 11:37:40.807943+00', 0),
	(58, '0058_stream_blockers', '562c68820170c1c5a7f5a2cb070c51d6cf719bcaebb3dcaf97151df9c50cf022', '2021-07-06 11:37:40.810138+00', 0),
	(59, '0059_declared_resources', '741c0523d9044702c9210851b4367ee5e113d1969881e8b73b53531f77a8eda3', '2021-07-06 11:37:40.811572+00', 0),
	(60, '0060_strict_streams', '8ffe320c449430473688493bf7fb1d351561266958b53ca7155be8b366323a90', '2021-07-06 11:37:40.815608+00', 0),
	(61, '0061_reset', '3d3c7a7f1783cc5caf435b0f5e6c68ece40261ba7695633312f277fcf84e3c17', '2021-07-06 11:37:40.823205+00', 0),
	(62, '0062_processors', 'bb4e1d31e637628bb9b84cae376a264fea6738148a3ba4393236cfa09649383d', '2021-07-06 11:37:40.825044+00', 0),
	(63, '0063_broker_targets', 'c9c112575d36794742e8ffa62a7e50a2a6bdab77fe263a543e99b71753b413c8', '2021-07-06 11:37:40.826378+00', 0),
	(64, '0064_sources', '3a400b6cbe535476047f8bbb65200f101b2c0f5cff992c2749460ac26d15ef2a', '2021-07-06 11:37:40.827526+00', 0),
	(65, '0065_ingest_rows', '77dad56cf00ff25dad3316dcad411eadf56913e175dfa04f4339d730537c6b88', '2021-07-06 11:37:40.832639+00', 0),
	(66, '0066_filter_and_batch_fields', '7144aefde23275ccb8f92dd2e101b4862cca01ccf0c73d1d336dfef655867804', '2021-07-06 11:37:40.835667+00', 0),
	(67, '0067_scheduling', 'c8adea46e28076b3d55c4aafb290149ad8fb1cf0aa50ba5ae5dfb1c2e8736a05', '2021-07-06 11:37:40.837473+00', 0),
	(68, '0068_released_deliveries', '9de0986a65ff4926c98ad54bf0c859d52eb7c19aa72858cf7b9c1367b1a42fca', '2021-07-06 11:37:40.859232+00', 0),
	(69, '0069_expiring_deliveries', 'd0cf25c9e807b881facfc9dfcf8bd8b4ba3b7a707ac4878b4d6770765fc0e785', '2021-07-06 11:37:40.861168+00', 0),
	(70, '0070_advance_past_batches', 'a05f0fda3c72904e5c5843e6d8d3e26ded33bf7ca5f7718a5e30ab6eff9ca122', '2021-07-06 11:37:40.862673+00', 0),
	(71, '0071_webhook_sources', 'c110832417d796a27ea18f725d7a39f09b21cd041fbe47a942d309a9521c4219', '2021-07-06 11:37:40.866062+00', 0),
	(72, '0072_filters', '3c98d99ca9f9d653467ede573081e075389030a0bfba6386e9b2e9ec31b97aef', '2021-07-06 11:37:40.873501+00', 0),
	(73, '0073_portal', '3dd84faf7be493e73f9ef379b0379d8adc261ae3ffa7d57f5ed81f72e9393e7a', '2021-07-06 11:37:40.887347+00', 0),
	(74, '0074_recent_statistics', '9be17268d6f77e28825bb174c6b7d67047b3def11abf83c326d6986d30408876', '2021-07-06 11:37:40.894891+00', 0),
	(75, '0075_health_history', '9abb774b4867074cb0ef0e193c37b77bc53166c614961c0ebc3b02cc635bbb48', '2021-07-06 11:37:40.899333+00', 0),
	(76, '0076_endpoint_protocol', '0d8732aa744afdc4a46a0b9cd8112b6a0381394a9be77c2516685d4945ae2580', '2021-07-06 11:37:40.905983+00', 0),
	(77, '0077_faster_ingest', 'b4bad17c89fffbe5518e6aa3c1414dc19d4f0d29e57909221c0ac6eee2cc7808', '2021-07-06 11:37:40.907541+00', 0),
	(78, '0078_compressed_payloads', 'fe7479e097fee227411b8b1e14d994619da2b75d2c350f84b10c8d6400f437e7', '2021-07-06 11:37:40.912479+00', 0),
	(79, '0079_packed_successes', '090ad4a5ed339502a41f129d53c570c0dcf6ededd4e1b862e24c0355a3662e4e', '2021-07-06 11:37:40.915502+00', 0),
	(80, '0080_citus', '247a8ca90f09508fc61383707b8fb502726c9973ff1b13494cb5ad7585dabf42', '2021-07-06 11:37:40.948094+00', 0);

INSERT INTO postrider.partition VALUES
	(1, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(0, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(2, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(3, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(4, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(5, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(6, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(7, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(8, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(9, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(10, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(11, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(12, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(13, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(14, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(15, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(16, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(17, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(18, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(19, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(20, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(21, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(22, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(23, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(24, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(25, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(26, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(27, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(28, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(29, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(30, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(31, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(32, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(33, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(34, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(35, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(36, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(37, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(38, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(39, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(40, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(41, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(42, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(43, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(44, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(45, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(46, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(47, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(48, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(49, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(50, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(51, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(52, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(53, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(54, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(55, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(56, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(57, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(58, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(59, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(60, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(61, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(62, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(63, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(64, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(65, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(66, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(67, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(68, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(69, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(70, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(71, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(72, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(73, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(74, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(75, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(76, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(77, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(78, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(79, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(80, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(81, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(82, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(83, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(84, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(85, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(86, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(87, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(88, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(89, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(90, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(91, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(92, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(93, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(94, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(95, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(96, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(97, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(98, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(99, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(100, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(101, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(102, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(103, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(104, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(105, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(106, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(107, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(108, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(109, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(110, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(111, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(112, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(113, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(114, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(115, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(116, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(117, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(118, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(119, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(120, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(121, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(122, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(123, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(124, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(125, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(126, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(127, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(128, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(129, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(130, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(131, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(132, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(133, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(134, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(135, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(136, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(137, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(138, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(139, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(140, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(141, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(142, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(143, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(144, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(145, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(146, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(147, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(148, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(149, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(150, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(151, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(152, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(153, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(154, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(155, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(156, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(157, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(158, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(159, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(160, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(161, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(162, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(163, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(164, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(165, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(166, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(167, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(168, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(169, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(170, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(171, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(172, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(173, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(174, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(175, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(176, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(177, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(178, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(179, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(180, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(181, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(182, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(183, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(184, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(185, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(186, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(187, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(188, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(189, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(190, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(191, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(192, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(193, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(194, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(195, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(196, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(197, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(198, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(199, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(200, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(201, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(202, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(203, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(204, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(205, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(206, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(207, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(208, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(209, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(210, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(211, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(212, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(213, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(214, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(215, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(216, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(217, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(218, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(219, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(220, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(221, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(222, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(223, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(224, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(225, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(226, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(227, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(228, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(229, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(230, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(231, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(232, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(233, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(234, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(235, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(236, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(237, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(238, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(239, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(240, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(241, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(242, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(243, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(244, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(245, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(246, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(247, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(248, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(249, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(250, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(251, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(252, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(253, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(254, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0),
	(255, NULL, 2, '-infinity', '2021-07-06 11:37:46.106153+00', 0, NULL, NULL, 0);

INSERT INTO postrider.portal_link OVERRIDING SYSTEM VALUE VALUES
	(3, '017a7b9c-0b4c-7057-84df-981170117ecd', '\x7c2aa6933f75c2f2b5a454c0694f483e28eb54c211f94ae21faad7715cbde591', 'features', false, '', '-infinity'),
	(1, '017a7b9c-0b3c-7a37-b3a4-56ac4840636d', '\x84d99673b6943bc0ffa6ed51884bc3cfdff71cc3a42dc04131fca7b8b94ea2c1', 'features', false, '', '2200-01-01 00:00:00+00'),
	(2, '017a7b9c-0b40-73fd-8f20-9a87885c8b97', '\x13aa5e5f2cf49ede9fc315013f127442daf08cea488618cb57965cb952591f63', 'features', true, '', '2200-01-01 00:00:00+00');

INSERT INTO postrider.scheduled_delivery VALUES
	(7, 3, '2200-01-01 00:00:00+00', '017a7b9c-0acc-7001-8a3c-bb2edfde8e7e', 3);

INSERT INTO postrider.stream_counter VALUES
	(-2, 0, 3, 49152);

INSERT INTO postrider.subscription VALUES
	('features', 'blocked', 1),
	('features', 'batched', 2),
	('features', 'scheduled', 3),
	('features', 'filtered', 4),
	('features', 'push', 5),
	('features', 'packed', 6),
	('features', 'packed', 7),
	('features', 'packed', 8),
	('features', 'packed', 9),
	('features', 'packed', 10),
	('features', 'packed', 11),
	('acme', 'order.succeeded', 12),
	('acme', 'order.paused', 13),
	('acme', 'order.suspended', 14),
	('acme', 'order.failed', 15),
	('acme', 'order.retrying', 16),
	('acme', 'order.queued', 17);

INSERT INTO postrider.success_20210706 VALUES
	('2021-07-06 11:37:44.789982+00', 0, 7, 16, 7, 204, 'compatibility', '{11,17,23,29,35,41,47,53,59,65,71,77,83,89,95,101,107,113,119,125,131,137,143,149,155,161,167,173,179,185,191,197,203,209,215,221,227,233,239,245}', '{017a7b9c-1040-7001-80af-ccf99b0d3ac7,017a7b9c-1040-7002-8665-0db792ef5562,017a7b9c-1040-7003-8ac5-d9825646e039,017a7b9c-1040-7004-8015-d0b872c6609f,017a7b9c-1040-7005-82a7-81f9015bede1,017a7b9c-1040-7006-8e63-25fda4628832,017a7b9c-1040-7007-8a75-08ebc5bd3a6d,017a7b9c-1040-7008-82ed-c980ac034ecf,017a7b9c-1040-7009-8939-56c083a1c0cb,017a7b9c-1040-700a-8b51-20e505888a9a,017a7b9c-1040-700b-8453-bf6885aa281b,017a7b9c-1040-700c-84d3-7d4f837a645d,017a7b9c-1040-700d-84fd-c45a55a3fb2a,017a7b9c-1040-700e-840d-165edc801372,017a7b9c-1040-700f-84a0-49506ecc65af,017a7b9c-1040-7010-8262-2406779e5531,017a7b9c-1040-7011-8cfe-ac90c1cc2d1f,017a7b9c-1040-7012-8a80-1cecdfad1178,017a7b9c-1040-7013-8f11-e27ca166fe95,017a7b9c-1040-7014-83d1-937c20bdd18f,017a7b9c-1040-7015-8ab3-7cccaa92ca16,017a7b9c-1040-7016-80ba-e65f890c2aef,017a7b9c-1040-7017-8e68-641653d2ff27,017a7b9c-1040-7018-8bca-49bdeb293ece,017a7b9c-1040-7019-8949-5c04ffd8bb1b,017a7b9c-1040-701a-850a-7e981708398c,017a7b9c-1040-701b-8979-8b5f8b664567,017a7b9c-1040-701c-86d9-f83164d02a02,017a7b9c-1040-701d-8054-a7d832fdbbf5,017a7b9c-1040-701e-80da-f1ff2e28251a,017a7b9c-1040-701f-80b3-d8747447161f,017a7b9c-1040-7020-85c2-41a7fda94cad,017a7b9c-1040-7021-81ad-e42601318a05,017a7b9c-1040-7022-8f5f-e55d3fb8f6be,017a7b9c-1040-7023-85a6-705e204135c4,017a7b9c-1040-7024-852a-6ddb8a4768ba,017a7b9c-1040-7025-887e-97988ba2756a,017a7b9c-1040-7026-8ad4-c11f255593b9,017a7b9c-1040-7027-82fb-9b740f417c9f,017a7b9c-1040-7028-81a3-4f9ec088eea1}', '{47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47,47}', '{1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038}'),
	('2021-07-06 11:37:44.789982+00', 0, 8, 18, 8, 204, 'compatibility', '{12,18,24,30,36,42,48,54,60,66,72,78,84,90,96,102,108,114,120,126,132,138,144,150,156,162,168,174,180,186,192,198,204,210,216,222,228,234,240,246}', '{017a7b9c-1040-7001-80af-ccf99b0d3ac7,017a7b9c-1040-7002-8665-0db792ef5562,017a7b9c-1040-7003-8ac5-d9825646e039,017a7b9c-1040-7004-8015-d0b872c6609f,017a7b9c-1040-7005-82a7-81f9015bede1,017a7b9c-1040-7006-8e63-25fda4628832,017a7b9c-1040-7007-8a75-08ebc5bd3a6d,017a7b9c-1040-7008-82ed-c980ac034ecf,017a7b9c-1040-7009-8939-56c083a1c0cb,017a7b9c-1040-700a-8b51-20e505888a9a,017a7b9c-1040-700b-8453-bf6885aa281b,017a7b9c-1040-700c-84d3-7d4f837a645d,017a7b9c-1040-700d-84fd-c45a55a3fb2a,017a7b9c-1040-700e-840d-165edc801372,017a7b9c-1040-700f-84a0-49506ecc65af,017a7b9c-1040-7010-8262-2406779e5531,017a7b9c-1040-7011-8cfe-ac90c1cc2d1f,017a7b9c-1040-7012-8a80-1cecdfad1178,017a7b9c-1040-7013-8f11-e27ca166fe95,017a7b9c-1040-7014-83d1-937c20bdd18f,017a7b9c-1040-7015-8ab3-7cccaa92ca16,017a7b9c-1040-7016-80ba-e65f890c2aef,017a7b9c-1040-7017-8e68-641653d2ff27,017a7b9c-1040-7018-8bca-49bdeb293ece,017a7b9c-1040-7019-8949-5c04ffd8bb1b,017a7b9c-1040-701a-850a-7e981708398c,017a7b9c-1040-701b-8979-8b5f8b664567,017a7b9c-1040-701c-86d9-f83164d02a02,017a7b9c-1040-701d-8054-a7d832fdbbf5,017a7b9c-1040-701e-80da-f1ff2e28251a,017a7b9c-1040-701f-80b3-d8747447161f,017a7b9c-1040-7020-85c2-41a7fda94cad,017a7b9c-1040-7021-81ad-e42601318a05,017a7b9c-1040-7022-8f5f-e55d3fb8f6be,017a7b9c-1040-7023-85a6-705e204135c4,017a7b9c-1040-7024-852a-6ddb8a4768ba,017a7b9c-1040-7025-887e-97988ba2756a,017a7b9c-1040-7026-8ad4-c11f255593b9,017a7b9c-1040-7027-82fb-9b740f417c9f,017a7b9c-1040-7028-81a3-4f9ec088eea1}', '{46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46,46}', '{1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039}'),
	('2021-07-06 11:37:44.789982+00', 0, 10, 22, 10, 204, 'compatibility', '{14,20,26,32,38,44,50,56,62,68,74,80,86,92,98,104,110,116,122,128,134,140,146,152,158,164,170,176,182,188,194,200,206,212,218,224,230,236,242,248}', '{017a7b9c-1040-7001-80af-ccf99b0d3ac7,017a7b9c-1040-7002-8665-0db792ef5562,017a7b9c-1040-7003-8ac5-d9825646e039,017a7b9c-1040-7004-8015-d0b872c6609f,017a7b9c-1040-7005-82a7-81f9015bede1,017a7b9c-1040-7006-8e63-25fda4628832,017a7b9c-1040-7007-8a75-08ebc5bd3a6d,017a7b9c-1040-7008-82ed-c980ac034ecf,017a7b9c-1040-7009-8939-56c083a1c0cb,017a7b9c-1040-700a-8b51-20e505888a9a,017a7b9c-1040-700b-8453-bf6885aa281b,017a7b9c-1040-700c-84d3-7d4f837a645d,017a7b9c-1040-700d-84fd-c45a55a3fb2a,017a7b9c-1040-700e-840d-165edc801372,017a7b9c-1040-700f-84a0-49506ecc65af,017a7b9c-1040-7010-8262-2406779e5531,017a7b9c-1040-7011-8cfe-ac90c1cc2d1f,017a7b9c-1040-7012-8a80-1cecdfad1178,017a7b9c-1040-7013-8f11-e27ca166fe95,017a7b9c-1040-7014-83d1-937c20bdd18f,017a7b9c-1040-7015-8ab3-7cccaa92ca16,017a7b9c-1040-7016-80ba-e65f890c2aef,017a7b9c-1040-7017-8e68-641653d2ff27,017a7b9c-1040-7018-8bca-49bdeb293ece,017a7b9c-1040-7019-8949-5c04ffd8bb1b,017a7b9c-1040-701a-850a-7e981708398c,017a7b9c-1040-701b-8979-8b5f8b664567,017a7b9c-1040-701c-86d9-f83164d02a02,017a7b9c-1040-701d-8054-a7d832fdbbf5,017a7b9c-1040-701e-80da-f1ff2e28251a,017a7b9c-1040-701f-80b3-d8747447161f,017a7b9c-1040-7020-85c2-41a7fda94cad,017a7b9c-1040-7021-81ad-e42601318a05,017a7b9c-1040-7022-8f5f-e55d3fb8f6be,017a7b9c-1040-7023-85a6-705e204135c4,017a7b9c-1040-7024-852a-6ddb8a4768ba,017a7b9c-1040-7025-887e-97988ba2756a,017a7b9c-1040-7026-8ad4-c11f255593b9,017a7b9c-1040-7027-82fb-9b740f417c9f,017a7b9c-1040-7028-81a3-4f9ec088eea1}', '{27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27,27}', '{1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039}'),
	('2021-07-06 11:37:44.789982+00', 0, 9, 20, 9, 204, 'compatibility', '{13,19,25,31,37,43,49,55,61,67,73,79,85,91,97,103,109,115,121,127,133,139,145,151,157,163,169,175,181,187,193,199,205,211,217,223,229,235,241,247}', '{017a7b9c-1040-7001-80af-ccf99b0d3ac7,017a7b9c-1040-7002-8665-0db792ef5562,017a7b9c-1040-7003-8ac5-d9825646e039,017a7b9c-1040-7004-8015-d0b872c6609f,017a7b9c-1040-7005-82a7-81f9015bede1,017a7b9c-1040-7006-8e63-25fda4628832,017a7b9c-1040-7007-8a75-08ebc5bd3a6d,017a7b9c-1040-7008-82ed-c980ac034ecf,017a7b9c-1040-7009-8939-56c083a1c0cb,017a7b9c-1040-700a-8b51-20e505888a9a,017a7b9c-1040-700b-8453-bf6885aa281b,017a7b9c-1040-700c-84d3-7d4f837a645d,017a7b9c-1040-700d-84fd-c45a55a3fb2a,017a7b9c-1040-700e-840d-165edc801372,017a7b9c-1040-700f-84a0-49506ecc65af,017a7b9c-1040-7010-8262-2406779e5531,017a7b9c-1040-7011-8cfe-ac90c1cc2d1f,017a7b9c-1040-7012-8a80-1cecdfad1178,017a7b9c-1040-7013-8f11-e27ca166fe95,017a7b9c-1040-7014-83d1-937c20bdd18f,017a7b9c-1040-7015-8ab3-7cccaa92ca16,017a7b9c-1040-7016-80ba-e65f890c2aef,017a7b9c-1040-7017-8e68-641653d2ff27,017a7b9c-1040-7018-8bca-49bdeb293ece,017a7b9c-1040-7019-8949-5c04ffd8bb1b,017a7b9c-1040-701a-850a-7e981708398c,017a7b9c-1040-701b-8979-8b5f8b664567,017a7b9c-1040-701c-86d9-f83164d02a02,017a7b9c-1040-701d-8054-a7d832fdbbf5,017a7b9c-1040-701e-80da-f1ff2e28251a,017a7b9c-1040-701f-80b3-d8747447161f,017a7b9c-1040-7020-85c2-41a7fda94cad,017a7b9c-1040-7021-81ad-e42601318a05,017a7b9c-1040-7022-8f5f-e55d3fb8f6be,017a7b9c-1040-7023-85a6-705e204135c4,017a7b9c-1040-7024-852a-6ddb8a4768ba,017a7b9c-1040-7025-887e-97988ba2756a,017a7b9c-1040-7026-8ad4-c11f255593b9,017a7b9c-1040-7027-82fb-9b740f417c9f,017a7b9c-1040-7028-81a3-4f9ec088eea1}', '{36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36,36}', '{1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039,1039}'),
	('2021-07-06 11:37:44.789982+00', 0, 6, 14, 6, 204, 'compatibility', '{10,16,22,28,34,40,46,52,58,64,70,76,82,88,94,100,106,112,118,124,130,136,142,148,154,160,166,172,178,184,190,196,202,208,214,220,226,232,238,244}', '{017a7b9c-1040-7001-80af-ccf99b0d3ac7,017a7b9c-1040-7002-8665-0db792ef5562,017a7b9c-1040-7003-8ac5-d9825646e039,017a7b9c-1040-7004-8015-d0b872c6609f,017a7b9c-1040-7005-82a7-81f9015bede1,017a7b9c-1040-7006-8e63-25fda4628832,017a7b9c-1040-7007-8a75-08ebc5bd3a6d,017a7b9c-1040-7008-82ed-c980ac034ecf,017a7b9c-1040-7009-8939-56c083a1c0cb,017a7b9c-1040-700a-8b51-20e505888a9a,017a7b9c-1040-700b-8453-bf6885aa281b,017a7b9c-1040-700c-84d3-7d4f837a645d,017a7b9c-1040-700d-84fd-c45a55a3fb2a,017a7b9c-1040-700e-840d-165edc801372,017a7b9c-1040-700f-84a0-49506ecc65af,017a7b9c-1040-7010-8262-2406779e5531,017a7b9c-1040-7011-8cfe-ac90c1cc2d1f,017a7b9c-1040-7012-8a80-1cecdfad1178,017a7b9c-1040-7013-8f11-e27ca166fe95,017a7b9c-1040-7014-83d1-937c20bdd18f,017a7b9c-1040-7015-8ab3-7cccaa92ca16,017a7b9c-1040-7016-80ba-e65f890c2aef,017a7b9c-1040-7017-8e68-641653d2ff27,017a7b9c-1040-7018-8bca-49bdeb293ece,017a7b9c-1040-7019-8949-5c04ffd8bb1b,017a7b9c-1040-701a-850a-7e981708398c,017a7b9c-1040-701b-8979-8b5f8b664567,017a7b9c-1040-701c-86d9-f83164d02a02,017a7b9c-1040-701d-8054-a7d832fdbbf5,017a7b9c-1040-701e-80da-f1ff2e28251a,017a7b9c-1040-701f-80b3-d8747447161f,017a7b9c-1040-7020-85c2-41a7fda94cad,017a7b9c-1040-7021-81ad-e42601318a05,017a7b9c-1040-7022-8f5f-e55d3fb8f6be,017a7b9c-1040-7023-85a6-705e204135c4,017a7b9c-1040-7024-852a-6ddb8a4768ba,017a7b9c-1040-7025-887e-97988ba2756a,017a7b9c-1040-7026-8ad4-c11f255593b9,017a7b9c-1040-7027-82fb-9b740f417c9f,017a7b9c-1040-7028-81a3-4f9ec088eea1}', '{66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66,66}', '{1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038,1038}'),
	('2021-07-06 11:37:44.789982+00', 0, 11, 24, 11, 204, 'compatibility', '{15,21,27,33,39,45,51,57,63,69,75,81,87,93,99,105,111,117,123,129,135,141,147,153,159,165,171,177,183,189,195,201,207,213,219,225,231,237,243,249}', '{017a7b9c-1040-7001-80af-ccf99b0d3ac7,017a7b9c-1040-7002-8665-0db792ef5562,017a7b9c-1040-7003-8ac5-d9825646e039,017a7b9c-1040-7004-8015-d0b872c6609f,017a7b9c-1040-7005-82a7-81f9015bede1,017a7b9c-1040-7006-8e63-25fda4628832,017a7b9c-1040-7007-8a75-08ebc5bd3a6d,017a7b9c-1040-7008-82ed-c980ac034ecf,017a7b9c-1040-7009-8939-56c083a1c0cb,017a7b9c-1040-700a-8b51-20e505888a9a,017a7b9c-1040-700b-8453-bf6885aa281b,017a7b9c-1040-700c-84d3-7d4f837a645d,017a7b9c-1040-700d-84fd-c45a55a3fb2a,017a7b9c-1040-700e-840d-165edc801372,017a7b9c-1040-700f-84a0-49506ecc65af,017a7b9c-1040-7010-8262-2406779e5531,017a7b9c-1040-7011-8cfe-ac90c1cc2d1f,017a7b9c-1040-7012-8a80-1cecdfad1178,017a7b9c-1040-7013-8f11-e27ca166fe95,017a7b9c-1040-7014-83d1-937c20bdd18f,017a7b9c-1040-7015-8ab3-7cccaa92ca16,017a7b9c-1040-7016-80ba-e65f890c2aef,017a7b9c-1040-7017-8e68-641653d2ff27,017a7b9c-1040-7018-8bca-49bdeb293ece,017a7b9c-1040-7019-8949-5c04ffd8bb1b,017a7b9c-1040-701a-850a-7e981708398c,017a7b9c-1040-701b-8979-8b5f8b664567,017a7b9c-1040-701c-86d9-f83164d02a02,017a7b9c-1040-701d-8054-a7d832fdbbf5,017a7b9c-1040-701e-80da-f1ff2e28251a,017a7b9c-1040-701f-80b3-d8747447161f,017a7b9c-1040-7020-85c2-41a7fda94cad,017a7b9c-1040-7021-81ad-e42601318a05,017a7b9c-1040-7022-8f5f-e55d3fb8f6be,017a7b9c-1040-7023-85a6-705e204135c4,017a7b9c-1040-7024-852a-6ddb8a4768ba,017a7b9c-1040-7025-887e-97988ba2756a,017a7b9c-1040-7026-8ad4-c11f255593b9,017a7b9c-1040-7027-82fb-9b740f417c9f,017a7b9c-1040-7028-81a3-4f9ec088eea1}', '{29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29,29}', '{1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040,1040}');

INSERT INTO postrider.tally VALUES
	('features', 0, '2021-07-06 11:35:00+00', '{242,4,0,0,0,0,0,0,1,4,1,0,80,120,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 1, '2021-07-06 11:35:00+00', '{0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 2, '2021-07-06 11:35:00+00', '{0,3,0,0,0,0,0,0,0,3,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 4, '2021-07-06 11:35:00+00', '{1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 5, '2021-07-06 11:35:00+00', '{1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 6, '2021-07-06 11:35:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 7, '2021-07-06 11:35:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 8, '2021-07-06 11:35:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 9, '2021-07-06 11:35:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 10, '2021-07-06 11:35:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('features', 11, '2021-07-06 11:35:00+00', '{40,0,0,0,0,0,0,0,0,0,0,0,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('', 0, '2021-07-06 11:35:00+00', '{243,5,2,0,0,0,1,0,1,5,2,0,81,120,40,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('acme', 0, '2021-07-06 11:35:00+00', '{1,1,2,0,0,0,1,0,0,1,1,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('acme', 12, '2021-07-06 11:35:00+00', '{1,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('acme', 14, '2021-07-06 11:35:00+00', '{0,0,1,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('acme', 15, '2021-07-06 11:35:00+00', '{0,0,1,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}'),
	('acme', 16, '2021-07-06 11:35:00+00', '{0,1,0,0,0,0,1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}');

INSERT INTO postrider.tenant VALUES
	('postrider', 'Operational events', '2021-07-06 11:37:40.559267+00', '2021-07-06 11:37:40.559267+00', NULL, NULL, 1, NULL, NULL, NULL, false),
	('features', '', '2021-07-06 11:37:41.55131+00', '2021-07-06 11:37:41.55131+00', NULL, NULL, 1, NULL, NULL, NULL, false),
	('acme', 'Acme', '2021-07-06 11:37:46.211949+00', '2021-07-06 11:37:46.211949+00', 50, 500, 1, 1000, 10000000, NULL, false);

INSERT INTO postrider.webhook_rejection OVERRIDING SYSTEM VALUE VALUES
	(1, 'github', 'bad_signature', 1, '2021-07-06 11:37:41.924+00', '127.0.0.1', 'req_h19z8feyn599134f63zbk1e653');

INSERT INTO postrider.webhook_source VALUES
	('github', 'features', '{"provider": "github"}', '\x01a4283df07534ba5b66e89070483a0a3da46227cfc4481b00e1ede3be37f56ff5711ece582044fcfc78c74abb625332a96580db8505fa9d539f9ec0dadec7ec7c78b6d94eb22588989ea0f28d92de829682f9', '2200-01-01 00:00:00+00', false, '2021-07-06 11:37:41.88413+00', '2021-07-06 11:37:41.909262+00', 4);

SELECT pg_catalog.setval('postrider.api_key_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.audit_log_id_seq', 37, true);

SELECT pg_catalog.setval('postrider.delivery_id', 257, true);

SELECT pg_catalog.setval('postrider.endpoint_health_revision', 2, true);

SELECT pg_catalog.setval('postrider.endpoint_id_seq', 17, true);

SELECT pg_catalog.setval('postrider.endpoint_secret_id_seq', 23, true);

SELECT pg_catalog.setval('postrider.endpoint_version', 43, true);

SELECT pg_catalog.setval('postrider.health_change_id_seq', 2, true);

SELECT pg_catalog.setval('postrider.operation_id_seq', 1, false);

SELECT pg_catalog.setval('postrider.portal_link_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.source_failure_number_seq', 1, false);

SELECT pg_catalog.setval('postrider.uncounted_outcome_id_seq', 1, false);

SELECT pg_catalog.setval('postrider.webhook_rejection_number_seq', 1, true);

SELECT pg_catalog.setval('postrider.webhook_source_version', 4, true);

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_digest_key UNIQUE (digest);

ALTER TABLE ONLY postrider.api_key_generation
    ADD CONSTRAINT api_key_generation_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_public_id_key UNIQUE (public_id);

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

ALTER TABLE ONLY postrider.endpoint_health
    ADD CONSTRAINT endpoint_health_pkey PRIMARY KEY (endpoint);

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

ALTER TABLE ONLY postrider.endpoint_secret
    ADD CONSTRAINT endpoint_secret_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.endpoint_url
    ADD CONSTRAINT endpoint_url_pkey PRIMARY KEY (endpoint, version);

ALTER TABLE ONLY postrider.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.event_20210706
    ADD CONSTRAINT event_20210706_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.event_key
    ADD CONSTRAINT event_key_pkey PRIMARY KEY (tenant, key);

ALTER TABLE ONLY postrider.event_type_generation
    ADD CONSTRAINT event_type_generation_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY postrider.event_type
    ADD CONSTRAINT event_type_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.failing_endpoint
    ADD CONSTRAINT failing_endpoint_pkey PRIMARY KEY (endpoint);

ALTER TABLE ONLY postrider.fine_tally
    ADD CONSTRAINT fine_tally_pkey PRIMARY KEY (at);

ALTER TABLE ONLY postrider.health_change
    ADD CONSTRAINT health_change_pkey PRIMARY KEY (endpoint, id);

ALTER TABLE ONLY postrider.kept_answer
    ADD CONSTRAINT kept_answer_pkey PRIMARY KEY (caller, key);

ALTER TABLE ONLY postrider.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.node_bottleneck
    ADD CONSTRAINT node_bottleneck_pkey PRIMARY KEY (node);

ALTER TABLE ONLY postrider.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (id);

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

ALTER TABLE ONLY postrider.replayed
    ADD CONSTRAINT replayed_pkey PRIMARY KEY (event, endpoint, delivery);

ALTER TABLE ONLY postrider.scheduled_delivery
    ADD CONSTRAINT scheduled_delivery_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.source_failure
    ADD CONSTRAINT source_failure_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.stream_counter
    ADD CONSTRAINT stream_counter_pkey PRIMARY KEY (scope, stream);

ALTER TABLE ONLY postrider.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (tenant, pattern, endpoint);

ALTER TABLE ONLY postrider.tally
    ADD CONSTRAINT tally_pkey PRIMARY KEY (tenant, endpoint, at);

ALTER TABLE ONLY postrider.tenant
    ADD CONSTRAINT tenant_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.tenant_reuse
    ADD CONSTRAINT tenant_reuse_pkey PRIMARY KEY (tenant);

ALTER TABLE ONLY postrider.uncounted_outcome
    ADD CONSTRAINT uncounted_outcome_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.webhook_rejection
    ADD CONSTRAINT webhook_rejection_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.webhook_source
    ADD CONSTRAINT webhook_source_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.webhook_source
    ADD CONSTRAINT webhook_source_version_key UNIQUE (version);

CREATE INDEX api_key_tenant ON postrider.api_key USING btree (tenant);

CREATE INDEX attempt_at ON ONLY postrider.attempt USING btree (at);

CREATE INDEX attempt_20210706_at_idx ON postrider.attempt_20210706 USING btree (at);

CREATE INDEX attempt_unsuccessful_at ON ONLY postrider.attempt USING btree (at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_20210706_at_idx1 ON postrider.attempt_20210706 USING btree (at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_delivery ON ONLY postrider.attempt USING btree (delivery);

CREATE INDEX attempt_20210706_delivery_idx ON postrider.attempt_20210706 USING btree (delivery);

CREATE INDEX attempt_unsuccessful ON ONLY postrider.attempt USING btree (delivery) WHERE (final AND (outcome <> 'succeeded'::text));

CREATE INDEX attempt_20210706_delivery_idx1 ON postrider.attempt_20210706 USING btree (delivery) WHERE (final AND (outcome <> 'succeeded'::text));

CREATE INDEX attempt_unsuccessful_endpoint ON ONLY postrider.attempt USING btree (endpoint, at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_20210706_endpoint_at_idx ON postrider.attempt_20210706 USING btree (endpoint, at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_endpoint ON ONLY postrider.attempt USING btree (endpoint, delivery) WHERE final;

CREATE INDEX attempt_20210706_endpoint_delivery_idx ON postrider.attempt_20210706 USING btree (endpoint, delivery) WHERE final;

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

CREATE INDEX endpoint_any_of_tenant ON postrider.endpoint USING btree (tenant, id);

CREATE INDEX endpoint_by_version ON postrider.endpoint USING btree (version);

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

CREATE INDEX operation_running ON postrider.operation USING btree (next_at) WHERE (state = 'running'::text);

CREATE INDEX portal_link_expiry ON postrider.portal_link USING btree (expires_at);

CREATE INDEX portal_link_tenant ON postrider.portal_link USING btree (tenant, id);

CREATE INDEX replayed_scheduled ON postrider.replayed USING btree (scheduled_as) WHERE (scheduled_as IS NOT NULL);

CREATE INDEX scheduled_delivery_due ON postrider.scheduled_delivery USING btree (due_at, id);

CREATE INDEX scheduled_delivery_endpoint ON postrider.scheduled_delivery USING btree (endpoint, ((id + 0)));

CREATE UNIQUE INDEX source_failure_row ON postrider.source_failure USING btree (source, sha256(row_id));

CREATE INDEX subscription_endpoint ON postrider.subscription USING btree (endpoint);

CREATE INDEX subscription_pattern ON postrider.subscription USING btree (((pattern || ''::text)), endpoint);

CREATE INDEX success_at ON ONLY postrider.success USING btree (at);

CREATE INDEX success_20210706_at_idx ON postrider.success_20210706 USING btree (at);

CREATE INDEX success_block ON ONLY postrider.success USING btree (block);

CREATE INDEX success_20210706_block_idx ON postrider.success_20210706 USING btree (block);

CREATE INDEX success_endpoint ON ONLY postrider.success USING btree (endpoint, block);

CREATE INDEX success_20210706_endpoint_block_idx ON postrider.success_20210706 USING btree (endpoint, block);

CREATE INDEX tally_at ON postrider.tally USING btree (at);

CREATE INDEX tenant_daily_bytes ON postrider.tenant USING btree (id) WHERE (daily_bytes IS NOT NULL);

CREATE INDEX tenant_ingest_rate ON postrider.tenant USING btree (id) WHERE (ingest_rate IS NOT NULL);

CREATE INDEX webhook_rejection_source ON postrider.webhook_rejection USING btree (source, reason, number);

CREATE INDEX webhook_source_tenant ON postrider.webhook_source USING btree (tenant, id);

ALTER INDEX postrider.attempt_at ATTACH PARTITION postrider.attempt_20210706_at_idx;

ALTER INDEX postrider.attempt_unsuccessful_at ATTACH PARTITION postrider.attempt_20210706_at_idx1;

ALTER INDEX postrider.attempt_delivery ATTACH PARTITION postrider.attempt_20210706_delivery_idx;

ALTER INDEX postrider.attempt_unsuccessful ATTACH PARTITION postrider.attempt_20210706_delivery_idx1;

ALTER INDEX postrider.attempt_unsuccessful_endpoint ATTACH PARTITION postrider.attempt_20210706_endpoint_at_idx;

ALTER INDEX postrider.attempt_endpoint ATTACH PARTITION postrider.attempt_20210706_endpoint_delivery_idx;

ALTER INDEX postrider.event_pkey ATTACH PARTITION postrider.event_20210706_pkey;

ALTER INDEX postrider.success_at ATTACH PARTITION postrider.success_20210706_at_idx;

ALTER INDEX postrider.success_block ATTACH PARTITION postrider.success_20210706_block_idx;

ALTER INDEX postrider.success_endpoint ATTACH PARTITION postrider.success_20210706_endpoint_block_idx;

CREATE TRIGGER api_key_changed AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON postrider.api_key FOR EACH STATEMENT EXECUTE FUNCTION postrider.api_key_changed();

CREATE TRIGGER changed BEFORE INSERT OR UPDATE ON postrider.webhook_source FOR EACH ROW EXECUTE FUNCTION postrider.webhook_source_changed();

CREATE TRIGGER endpoint_health_note AFTER INSERT OR UPDATE ON postrider.endpoint_health FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_health_note();

CREATE TRIGGER endpoint_stamp BEFORE INSERT OR UPDATE ON postrider.endpoint FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_stamp();

CREATE TRIGGER endpoint_url_first AFTER INSERT ON postrider.endpoint FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_url_note();

CREATE TRIGGER endpoint_url_next AFTER UPDATE ON postrider.endpoint FOR EACH ROW WHEN ((old.url IS DISTINCT FROM new.url)) EXECUTE FUNCTION postrider.endpoint_url_note();

CREATE TRIGGER event_type_stamp BEFORE INSERT OR DELETE OR UPDATE ON postrider.event_type FOR EACH ROW EXECUTE FUNCTION postrider.event_type_stamp();

CREATE TRIGGER event_type_truncated BEFORE TRUNCATE ON postrider.event_type FOR EACH STATEMENT EXECUTE FUNCTION postrider.event_type_stamp();

CREATE TRIGGER forget_health_changes AFTER UPDATE OF deleted_at ON postrider.endpoint FOR EACH ROW WHEN ((new.deleted_at IS NOT NULL)) EXECUTE FUNCTION postrider.forget_health_changes();

CREATE TRIGGER queue_uncounted_outcome AFTER INSERT ON postrider.attempt FOR EACH ROW WHEN (((new.node IS NULL) AND new.final AND (NOT new.sent))) EXECUTE FUNCTION postrider.queue_uncounted_outcome();

CREATE TRIGGER record_health_change AFTER INSERT OR UPDATE ON postrider.endpoint_health FOR EACH ROW EXECUTE FUNCTION postrider.record_health_change();

CREATE TRIGGER ring AFTER INSERT ON postrider.event FOR EACH STATEMENT WHEN ((current_setting('postrider.notify'::text, true) = 'on'::text)) EXECUTE FUNCTION postrider.ring();

CREATE TRIGGER tenant_created AFTER INSERT ON postrider.tenant FOR EACH ROW EXECUTE FUNCTION postrider.tenant_created();

ALTER TABLE ONLY postrider.api_key
    ADD CONSTRAINT api_key_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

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

ALTER TABLE ONLY postrider.portal_link
    ADD CONSTRAINT portal_link_tenant_fkey FOREIGN KEY (tenant) REFERENCES postrider.tenant(id) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.source_failure
    ADD CONSTRAINT source_failure_source_fkey FOREIGN KEY (source) REFERENCES postrider.source(name) ON DELETE CASCADE;

ALTER TABLE ONLY postrider.subscription
    ADD CONSTRAINT subscription_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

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

REVOKE ALL ON FUNCTION postrider.block_held(endpoint bigint, stream bigint, place bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.blocker_of(endpoint bigint, stream bigint, place bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.cancel_reason(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_event(label text, tenant text, type text, payload bytea, key text, kind text, ordering_key text, content_type text, correlation_id text, producer text, schema_version text, traceparent text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_name(field text, value text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_payload(label text, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_schedule(label text, deliver_at timestamp with time zone, expires_at timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_schema(label text, type text, validate text, rules jsonb, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.checked_headers(label text, given jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.create_casts() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.delivery_by_id(home smallint, id bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.delivery_public_id(delivery bigint, partition integer, event uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.detach_deleted_tenant(reused text, created timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_health_note() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_stamp() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_url_note() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.epoch_ms(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_by_id(id uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_by_key(tenant text, key text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_deliveries(endpoint bigint, event uuid, first bigint, last bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_summary(event uuid) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_type_stamp() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.expire_deliveries(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.failure(status smallint, error text, reason text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_cost_of(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_matches(predicate jsonpath, cost jsonb, body jsonb, variables jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_payload(payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filter_variables(type text, headers jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.filtered_out(endpoints bigint[], predicates jsonpath[], type text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.fingerprint(type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.forget_health_changes() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.held_deliveries(endpoint bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_one(tenant text, type text, kind text, payload bytea, key text, fingerprint bytea, content_type text, headers jsonb, ordering_key text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, tell boolean, OUT status text, OUT event uuid, OUT deliveries integer, OUT made bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_rows(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean, stop_at_rejection boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_scheduled(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.key_text(key anyelement) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.make_partition(parent text, day date) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.make_partitions(ahead integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.millis_left(until timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.move_health(node uuid, epoch bigint, endpoint bigint, known bigint, name text, state text, cause text, origin text, rung integer, trial_in interval, in_incident boolean, retire_after interval, pause_for interval, shedding boolean, held_max integer, releasing boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ms_until(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.node_without_scheduling() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.number_deliveries(partitions smallint[], ids bigint[], scopes bigint[], streams bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.one_based(field text, given anyarray) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.open_deliveries(endpoint bigint, first bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.operate_health(endpoint bigint, name text, action text, note text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.partition_name(parent text, day date) FROM PUBLIC;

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

REVOKE ALL ON FUNCTION postrider.put_health(was text, fresh postrider.endpoint_health, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.queue_uncounted_outcome() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.raise_refusal(label text, status text, tenant text, type text, key text, receivers integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.receivers(tenants text[], types text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.receivers_of(tenant text, type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.record_health_change() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.refuse(field text, problem text, advice text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.release_scheduled(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.repaired_json(payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.rescue_held() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.retrying_deliveries(endpoint bigint, after timestamp with time zone, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ring() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.routes(tenants text[], types text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.routes_of(tenant text, type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.run_again() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.same_payload(a bytea, b bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schedule_published(events uuid[], deliver_ats timestamp with time zone[], expires_ats timestamp with time zone[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_fault(rule jsonb, value jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_fault_below(name text, fault text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_match_steps(pattern jsonb, subject text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_matches(rules jsonb, pattern jsonb, subject text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_walk(rules jsonb, rule jsonb, value jsonb, depth integer, collect boolean, steps bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.shrink_day(day date, kept uuid[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.stream_blockers(endpoint bigint, stream bigint, most integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.stream_of(source text, ordering_key text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.strict_members(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_exhausted(deliveries bigint[], names text[], endpoints bigint[], events uuid[], reasons text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_health(was text, now_is postrider.endpoint_health, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_operators(type text, about jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tenant_created() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.trim_held(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.unpack_successes(of_block bigint, holding bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.utc_day() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.uuid_at(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.wake_streams(endpoint bigint, stream bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.webhook_source_changed() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.sum_counts(bigint[]) FROM PUBLIC;
