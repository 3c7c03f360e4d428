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

CREATE FUNCTION postrider.add_counts(a bigint[], b bigint[]) RETURNS bigint[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select array_agg(coalesce(x, 0) + coalesce(y, 0) order by place)
  from unnest(a, b) with ordinality as both_of(x, y, place)
$$;

CREATE FUNCTION postrider.api_key_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
begin
  update postrider.api_key_generation set generation = generation + 1;
  return null;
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
    perform refuse(label || 'tenant', 'is null', 'give the tenant''s id');
  end if;
  if type is null or type = '' or length(type) > 255
     or type ~ '[^A-Za-z0-9_.]' or '.' || type || '.' like '%..%' then
    perform refuse(label || 'type', coalesce(quote_literal(left(type, 64))
                                             || ' is no event type',
                                             'is null'),
                   'use groups of letters, digits and underscores with dots '
                   'between, such as order.created; at most 255 characters');
  end if;
  if kind is null or kind not in ('event', 'command') then
    perform refuse(label || 'kind', coalesce(quote_literal(left(kind, 64)),
                                             'null') || ' is no kind',
                   'use event or command');
  end if;
  if key = '' or length(key) > 255 or key ~ '[^\x21-\x7e]' then
    perform refuse(label || 'key', 'not a key',
                   'use 1 to 255 visible ASCII characters without blanks');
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
    perform refuse(field, 'empty, too long, or holds a control character',
                   'give 1 to 255 characters, or null');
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
                   'give the bytes; an empty JSON payload is the text null');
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
        perform refuse(field, 'not valid JSON: ' || sqlerrm,
                       'give JSON in UTF-8, or name another content_type');
      when statement_too_complex then
        perform refuse(field, 'nested too deeply', 'flatten the JSON');
    end;
  end if;
end $_$;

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
  if jsonb_typeof(given) <> 'object' then
    perform refuse(field, 'not a JSON object',
                   'give {"name": "value", …} or null');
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
                     'leave it out');
    elsif jsonb_typeof(value) <> 'string' then
      perform refuse(field, format('the value of %L is not a string', name),
                     'give every value as a JSON string');
    elsif value #>> '{}' !~ '^[\x20-\x7e\t]*$'
          or length(value #>> '{}') > 4096 then
      perform refuse(field,
                     format('the value of %L can not be sent', name),
                     'use visible ASCII, at most 4096 characters');
    end if;
    if lower(name) = any (seen) then
      perform refuse(field, format('%L is given twice', name),
                     'the case of a name does not tell headers apart');
    end if;
    seen := seen || lower(name);
    stored := stored || jsonb_build_object('name', name, 'value', value);
  end loop;
  if jsonb_array_length(stored) > 64 then
    perform refuse(field, 'more than 64', 'send fewer');
  end if;
  return case when stored = '[]' then null else stored end;
end $_$;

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
  if tg_op = 'INSERT' or new is distinct from old then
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

CREATE FUNCTION postrider.fingerprint(type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select sha256(
    convert_to(jsonb_build_array(type, coalesce(kind, 'event'),
                                 coalesce(content_type, 'application/json'),
                                 ordering_key, headers)::text, 'UTF8')
    || payload)
$$;

CREATE FUNCTION postrider.ingest(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean DEFAULT false) RETURNS TABLE(ordinal integer, status text, event uuid, deliveries integer, made bigint[])
    LANGUAGE plpgsql ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_nestloop TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
  -- The reader takes a delivery for late only if its transaction was running,
  -- with an id, when a higher delivery id was seen: so the transaction's id
  -- comes first, then the deliveries' ids.
  before xid8 := pg_current_xact_id();
  n int := cardinality(types);
  moment timestamptz := clock_timestamp();
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  today text := to_char(now() at time zone 'UTC', 'YYYYMMDD');
  millis text := lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                      12, '0');
  seed bytea := uuid_send(gen_random_uuid());
  verdicts text[];
  ids uuid[];
  counts int[];
  repeats boolean;
  told bigint[];
begin
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  -- For what is cancelled at once.
  if to_regclass('attempt_' || today) is null then
    perform make_partition('attempt', today::date);
  end if;

  with item as materialized (
    select o, tenants[o] collate "C" as tenant, types[o] collate "C" as type,
           keys[o] collate "C" as key,
           coalesce(kinds[o], 'event') as kind,
           (millis || '7' || substr(to_hex(4096 + (o & 4095)), 2) || '8'
            || substr(encode(sha256(seed || int4send(o)), 'hex'), 1, 15))::uuid
             as id
    from generate_series(1, n) as o
  ), route as materialized (
    select * from receivers(tenants, types)
  ), reach as (
    select tenant, type, count(endpoint)::int as receivers
    from route group by tenant, type
  ), judged as materialized (
    select item.*, receivers,
           case when receivers is null then 'unknown_tenant'
                when kind = 'command' and receivers <> 1
                then 'not_one_receiver'
                else 'accepted' end as verdict
    from item left join reach using (tenant, type)
  ), keyed as (
    -- In one order for everybody: two batches with the same keys wait for
    -- each other but never in a circle.
    insert into event_key (tenant, key, event, fingerprint)
    select distinct on (tenant, key) tenant, key, id,
           coalesce(fingerprints[o],
                    fingerprint(type, kind, content_types[o],
                                ordering_keys[o], headers[o], payloads[o]))
    from judged
    where key is not null and verdict = 'accepted'
    order by tenant, key, o
    on conflict do nothing
    returning event
  ), accepted as materialized (
    select judged.*
    from judged left join keyed on keyed.event = judged.id
    where verdict = 'accepted' and (key is null or keyed.event is not null)
  ), queued as (
    -- Ids are drawn in the order of the batch: it is the order of sending.
    insert into delivery (endpoint, stream, deadline, event, size, partition,
                          state, due_at)
    select endpoint,
           case when by_event and ordering_keys[o] is not null
                then hashtextextended(ordering_keys[o], 0) else 0 end,
           now() + max_age, accepted.id, octet_length(payloads[o]), partition,
           intake, case when intake = 'held' then 'infinity'::timestamptz end
    from accepted join route using (tenant, type)
    where endpoint is not null and intake <> 'cancelled'
    order by o, endpoint
    returning id, event,
              case state when 'queued' then endpoint else 0 end as whom,
              partition, stream, deadline
  ), refused as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select nextval('delivery_id'), endpoint, accepted.id, 0, partition, 0,
           false, true, 'cancelled', cancel_reason(endpoint), now()
    from accepted join route using (tenant, type)
    where endpoint is not null and intake = 'cancelled'
    returning delivery as id, event, 0::bigint, 0::smallint, 0::bigint, now()
  ), fresh as materialized (
    table queued union all table refused
  ), span as (
    select event, min(id) as first, max(id) as last, count(*)::int as size
    from fresh group by event
  ), stored as (
    insert into event (
      id, tenant, kind, type, key, content_type, headers, ordering_key,
      correlation_id, producer, schema_version, traceparent, occurred_at,
      first_delivery, last_delivery, deliveries, payload)
    select id, tenant, kind, type, key,
           coalesce(content_types[o], 'application/json'), headers[o],
           ordering_keys[o], correlation_ids[o], producers[o],
           schema_versions[o], traceparents[o], occurred_ats[o],
           first, last, coalesce(size, 0), payloads[o]
    from accepted left join span on span.event = accepted.id
    returning id, deliveries
  )
  select array_agg(case when verdict = 'accepted' and stored.id is null
                        then 'repeat' else verdict end order by o),
         array_agg(stored.id order by o),
         array_agg(coalesce(stored.deliveries, receivers, 0) order by o),
         coalesce(bool_or(stored.id is null and key is not null), false),
         (select array_agg(array[o, fresh.id, whom, partition, stream,
                                 millis_left(deadline)])
          from fresh join accepted on accepted.id = fresh.event
          where tell and (select count(*) from fresh) <= 1024)
  into verdicts, ids, counts, repeats, told
  from judged left join stored on stored.id = judged.id;

  if not repeats then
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
      select k.event, k.fingerprint from event_key as k
      where ids[o] is null and k.tenant = tenants[o] and k.key = keys[o]
        -- Of two in this batch the earlier one was there first.
        and coalesce(array_position(ids, k.event), 0) < o
      offset 0) as winner on true
    left join lateral (
      select e.deliveries from event as e where e.id = winner.event
      offset 0) as first on true;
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
         array_agg(r.max_age), array_agg(r.intake)
  into endpoints, partitions, by_event, ages, intakes
  from (select * from receivers_of(tenant, type) order by endpoint) as r;
  deliveries := coalesce(cardinality(endpoints), 0);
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
                  then hashtextextended(ordering_key, 0) else 0 end,
             now() + r.max_age, id, octet_length(payload), r.partition,
             r.intake,
             case when r.intake = 'held' then 'infinity'::timestamptz end
      from unnest(endpoints, partitions, by_event, ages, intakes)
        as r(endpoint, partition, by_event, max_age, intake)
      where r.intake <> 'cancelled'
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
  status := 'accepted';
  event := id;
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
  if parent not in ('event', 'attempt') then
    raise '% has no time partitions', parent
      using errcode = 'invalid_parameter_value';
  end if;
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
  if parent = 'event' then
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, uuid_at(start), uuid_at(stop));
  else
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, start, stop);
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
  foreach parent in array array['event', 'attempt'] loop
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
  select (extract(epoch from until - clock_timestamp()) * 1000)::bigint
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
    return array['', '', 'must hold no \u0000, no half of a surrogate pair and '
                         'no number out of range'];
end $_$;

CREATE FUNCTION postrider.publish(tenant text, type text, payload bytea, key text DEFAULT NULL::text, kind text DEFAULT 'event'::text, ordering_key text DEFAULT NULL::text, headers jsonb DEFAULT NULL::jsonb, content_type text DEFAULT 'application/json'::text, correlation_id text DEFAULT NULL::text, producer text DEFAULT NULL::text, schema_version text DEFAULT NULL::text, traceparent text DEFAULT NULL::text, occurred_at timestamp with time zone DEFAULT NULL::timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) RETURNS record
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'postrider', 'pg_temp'
    AS $$
#variable_conflict use_variable
declare
  validate text;
  rules jsonb;
  stored jsonb;
  status text;
begin
  perform check_event('', tenant, type, payload, key, kind, ordering_key,
                      content_type, correlation_id, producer, schema_version,
                      traceparent);
  select t.validate, t.rules into validate, rules from event_type as t
  where t.name = type and t.validate <> 'off';
  if validate is not null then
    perform check_schema('', type, validate, rules, payload, content_type);
  end if;
  if headers is not null then
    stored := checked_headers('', headers);
  end if;
  select * into status, event, deliveries
  from ingest_one(tenant, type, kind, payload, key, null, content_type, stored,
                  ordering_key, correlation_id, producer, schema_version,
                  traceparent, occurred_at);
  duplicate := status = 'duplicate';
  if status not in ('accepted', 'duplicate') then
    perform raise_refusal('', status, tenant, type, key, deliveries);
  end if;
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

CREATE FUNCTION postrider.publish_batch(tenants text[], types text[], payloads bytea[], keys text[] DEFAULT NULL::text[], kinds text[] DEFAULT NULL::text[], ordering_keys text[] DEFAULT NULL::text[], headers jsonb[] DEFAULT NULL::jsonb[], content_types text[] DEFAULT NULL::text[], correlation_ids text[] DEFAULT NULL::text[], producers text[] DEFAULT NULL::text[], schema_versions text[] DEFAULT NULL::text[], traceparents text[] DEFAULT NULL::text[], occurred_ats timestamp with time zone[] DEFAULT NULL::timestamp with time zone[]) RETURNS TABLE(ordinal integer, event uuid, duplicate boolean, deliveries integer)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 500
    SET search_path TO 'postrider', 'pg_temp'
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
  for i in 1 .. n loop
    perform check_event(
      format('event %s: ', i), tenants[i], types[i], payloads[i], keys[i],
      coalesce(kinds[i], 'event'), ordering_keys[i],
      coalesce(content_types[i], 'application/json'), correlation_ids[i],
      producers[i], schema_versions[i], traceparents[i]);
    if headers[i] is not null then
      stored[i] := checked_headers(format('event %s: ', i), headers[i]);
    end if;
  end loop;
  for judged in
    select given.place, t.validate, t.rules
    from unnest(types) with ordinality as given(type, place)
    join event_type as t on t.name = given.type and t.validate <> 'off'
    order by given.place
  loop
    perform check_schema(
      format('event %s: ', judged.place), types[judged.place], judged.validate,
      judged.rules, payloads[judged.place],
      coalesce(content_types[judged.place], 'application/json'));
  end loop;
  for answer in
    select * from ingest(tenants, types, kinds, payloads, keys, null,
                         content_types, stored, ordering_keys,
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


SET default_tablespace = '';

SET default_table_access_method = heap;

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
            hint = 'a repeat has the same type, kind, payload, content type, '
                   'ordering key and headers; something new needs a new key';
  when 'not_one_receiver' then
    raise 'postrider: %kind: the command % has % receivers', label, type,
          receivers
      using errcode = 'check_violation',
            hint = 'a command goes to exactly one endpoint: see to its '
                   'subscriptions, or publish an event';
  end case;
end $$;

CREATE FUNCTION postrider.receivers(tenants text[], types text[]) RETURNS TABLE(tenant text, type text, endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text)
    LANGUAGE plpgsql STABLE ROWS 500
    SET enable_nestloop TO 'on'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_memoize TO 'off'
    AS $$
#variable_conflict use_column
begin
  -- A tenant without receivers has one row, of nulls; one that is not there none.
  return query
    with pair as materialized (
      select distinct t.id as tenant, u.type collate "C" as type
      from unnest(tenants, types) as u(tenant, type)
      cross join lateral (
        select t.id from tenant as t
        where t.id = u.tenant collate "C" offset 0) as t)
    select pair.tenant, pair.type, r.*
    from pair left join lateral receivers_of(pair.tenant, pair.type) as r
      on true;
end $$;

CREATE FUNCTION postrider.receivers_of(tenant text, type text) RETURNS TABLE(endpoint bigint, partition smallint, by_event boolean, max_age interval, intake text)
    LANGUAGE sql STABLE ROWS 1
    AS $_$
  select e.id, e.partition, e.ordering_key = 'event', e.max_age,
         coalesce(h.intake, 'queued')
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

CREATE FUNCTION postrider.refuse(field text, problem text, advice text) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  raise 'postrider: %: %', field, problem
    using errcode = 'invalid_parameter_value', hint = advice;
end $$;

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
      (select endpoint from delivery where due_at = 'infinity'
       order by endpoint, (id + 0) limit 1)
      union all
      select (select d.endpoint from delivery as d
              where d.due_at = 'infinity' and d.endpoint > h.endpoint
              order by d.endpoint, (d.id + 0) limit 1)
      from having_held as h where h.endpoint is not null)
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

CREATE FUNCTION postrider.ring() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  -- As one for each transaction, however many statements do it.
  notify postrider;
  return null;
end $$;

CREATE FUNCTION postrider.run_again() RETURNS text
    LANGUAGE plpgsql
    AS $$
begin
  raise 'an idempotency key changed hands meanwhile: run the transaction again'
    using errcode = 'serialization_failure';
end $$;

CREATE FUNCTION postrider.schema_fault(rule jsonb, value jsonb) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
#variable_conflict use_variable
declare
  kind text := jsonb_typeof(value);
  plain text;
  number numeric;
  one jsonb;
  given jsonb;
  name text;
  fault text[];
  good boolean;
  fitting int;
begin
  if kind = 'string' then
    plain := value #>> '{}';
  elsif kind = 'number' then
    number := value;
  end if;
  for i in 0 .. jsonb_array_length(rule) - 1 loop
    one := rule -> i;
    given := one -> 1;
    good := true;
    case one ->> 0
    when 'type' then
      good := given ? kind or (kind = 'number' and given ? 'integer'
                               and number = trunc(number));
    when 'property' then
      if kind = 'object' and value ? (given ->> 0) then
        fault := schema_fault(given -> 1, value -> (given ->> 0));
        if fault is not null then
          return schema_fault_below(given ->> 0, fault);
        end if;
      end if;
    when 'required' then
      good := kind <> 'object' or value ? (given #>> '{}');
    when 'enum' then
      good := exists (select from jsonb_array_elements(given) as e(known)
                      where e.known = value);
    when 'min_length' then
      good := kind <> 'string' or length(plain) >= given::int;
    when 'max_length' then
      good := kind <> 'string' or length(plain) <= given::int;
    when 'pattern' then
      good := kind <> 'string'
              or plain ~ ((given #>> '{}') collate "C");
    when 'minimum' then
      good := kind <> 'number' or number >= given::numeric;
    when 'maximum' then
      good := kind <> 'number' or number <= given::numeric;
    when 'above' then
      good := kind <> 'number' or number > given::numeric;
    when 'below' then
      good := kind <> 'number' or number < given::numeric;
    when 'multiple' then
      good := kind <> 'number' or mod(number, given::numeric) = 0;
    when 'items' then
      if kind = 'array' then
        for j in (given ->> 0)::int .. jsonb_array_length(value) - 1 loop
          fault := schema_fault(given -> 1, value -> j);
          if fault is not null then
            return schema_fault_below(j::text, fault);
          end if;
        end loop;
      end if;
    when 'item' then
      if kind = 'array'
         and (given ->> 0)::int < jsonb_array_length(value) then
        fault := schema_fault(given -> 1, value -> (given ->> 0)::int);
        if fault is not null then
          return schema_fault_below(given ->> 0, fault);
        end if;
      end if;
    when 'min_items' then
      good := kind <> 'array' or jsonb_array_length(value) >= given::int;
    when 'max_items' then
      good := kind <> 'array' or jsonb_array_length(value) <= given::int;
    when 'distinct' then
      good := kind <> 'array'
              or (select count(distinct e.item) = count(*)
                  from jsonb_array_elements(value) as e(item));
    when 'contains' then
      if kind = 'array' then
        good := false;
        for j in 0 .. jsonb_array_length(value) - 1 loop
          good := schema_fault(given, value -> j) is null;
          exit when good;
        end loop;
      end if;
    when 'like', 'others', 'names' then
      if kind = 'object' then
        for name in select jsonb_object_keys(value) loop
          continue when case one ->> 0
            when 'like' then name !~ ((given ->> 0) collate "C")
            when 'others' then given -> 0 ? name or exists (
              select from jsonb_array_elements_text(given -> 1) as p(pattern)
              where name ~ (p.pattern collate "C"))
            else false end;
          fault := case one ->> 0
                   when 'like' then schema_fault(given -> 1, value -> name)
                   when 'others' then schema_fault(given -> 2, value -> name)
                   else schema_fault(given, to_jsonb(name)) end;
          if fault is not null then
            return schema_fault_below(name, fault);
          end if;
        end loop;
      end if;
    when 'min_members' then
      good := kind <> 'object'
              or (select count(*) from jsonb_object_keys(value)) >= given::int;
    when 'max_members' then
      good := kind <> 'object'
              or (select count(*) from jsonb_object_keys(value)) <= given::int;
    when 'needs' then
      good := kind <> 'object' or not value ? (given ->> 0)
              or value ? (given ->> 1);
    when 'with' then
      if kind = 'object' and value ? (given ->> 0) then
        fault := schema_fault(given -> 1, value);
        if fault is not null then
          return fault;
        end if;
      end if;
    when 'any', 'one' then
      fitting := 0;
      for j in 0 .. jsonb_array_length(given) - 1 loop
        if schema_fault(given -> j, value) is null then
          fitting := fitting + 1;
          exit when one ->> 0 = 'any' or fitting > 1;
        end if;
      end loop;
      good := fitting = 1;
    when 'not' then
      good := schema_fault(given, value) is not null;
    when 'if' then
      fault := schema_fault(
        given -> case when schema_fault(given -> 0, value) is null
                      then 1 else 2 end, value);
      if fault is not null then
        return fault;
      end if;
    when 'never' then
      good := false;
    end case;
    if not good then
      return array['', one ->> 2, one ->> 3];
    end if;
  end loop;
  return null;
end $$;

CREATE FUNCTION postrider.schema_fault_below(name text, fault text[]) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select array['/' || replace(replace(left(name, 64), '~', '~0'), '/', '~1')
                   || fault[1], fault[2], fault[3]]
$$;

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
    left join event as v on v.id = g.event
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
begin
  for one in
    -- While a trial is due the oldest may be it, and in flight.
    select h.endpoint, h.held_max,
           coalesce(h.trial_at <= now(), false) as spares_oldest
    from endpoint_health as h
    where h.intake = 'held' or h.state = 'suspended'
    order by h.endpoint
  loop
    -- Ids that lie close together can't be many rows: nothing is counted then.
    surplus := null;
    if (select max(w.id) - min(w.id) >= one.held_max
        from ((select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
               order by (d.id + 0) limit 1)
              union all
              (select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
               order by (d.id + 0) desc limit 1)) as w) then
      select d.id into surplus from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
      order by (d.id + 0) desc offset one.held_max limit 1;
    end if;
    with oldest as (
      select d.partition, d.id, d.deadline <= now() as expired
      from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
      order by (d.id + 0) limit chunk
    ), chosen as (
      -- What somebody has locked is being settled.
      select d.partition, d.id, o.expired
      from oldest as o
      join delivery as d on d.partition = o.partition and d.id = o.id
      where (o.expired or o.id <= surplus) and d.due_at = 'infinity'
        and (not one.spares_oldest or o.id > (select min(id) from oldest))
      for update of d skip locked
    ), gone as (
      delete from delivery as d using chosen as c
      where d.partition = c.partition and d.id = c.id
      returning d.*, c.expired
    ), noted as (
      insert into attempt (delivery, endpoint, event, duration_ms, partition,
                           number, sent, final, outcome, reason, started_at)
      select id, endpoint, event, 0, partition, attempts, false, true,
             case when expired then 'failed' else 'cancelled' end,
             case when expired then 'expired' else 'evicted' end, now()
      from gone
      returning 1
    )
    select count(*) into many from noted;
    ended := ended + many;
  end loop;
  return ended;
end $$;

CREATE FUNCTION postrider.utc_day() RETURNS date
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
  select (now() at time zone 'UTC')::date
$$;

CREATE FUNCTION postrider.uuid_at(moment timestamp with time zone) RETURNS uuid
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
  select (lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
               12, '0') || repeat('0', 20))::uuid
$$;

CREATE AGGREGATE postrider.sum_counts(bigint[]) (
    SFUNC = postrider.add_counts,
    STYPE = bigint[],
    INITCOND = '{}'
);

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
    CONSTRAINT attempt_outcome_check CHECK ((outcome = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text])))
)
PARTITION BY RANGE (at);

CREATE TABLE postrider.attempt_20210704 (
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
    CONSTRAINT attempt_outcome_check CHECK ((outcome = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text])))
)
WITH (autovacuum_vacuum_insert_threshold='-1', toast.autovacuum_vacuum_insert_threshold='-1');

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

CREATE TABLE postrider.daily_bytes (
    tenant text NOT NULL COLLATE pg_catalog."C",
    day date NOT NULL,
    bytes bigint NOT NULL
)
WITH (fillfactor='70');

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
    CONSTRAINT delivery_state_check CHECK (
CASE state
    WHEN 'queued'::text THEN (due_at IS NULL)
    WHEN 'retrying'::text THEN ((due_at IS NOT NULL) AND (due_at < 'infinity'::timestamp with time zone))
    WHEN 'held'::text THEN ((due_at IS NOT NULL) AND (due_at = 'infinity'::timestamp with time zone))
    ELSE false
END)
)
WITH (fillfactor='85', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='2000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.2', autovacuum_vacuum_insert_scale_factor='0.5');

CREATE SEQUENCE postrider.delivery_id
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;

ALTER SEQUENCE postrider.delivery_id OWNED BY postrider.delivery.id;

CREATE VIEW postrider.delivery_status AS
 SELECT d.id AS delivery,
    d.event,
    d.endpoint,
    d.partition,
    d.state,
    (NULL::text COLLATE "C") AS reason,
    (d.attempts)::integer AS attempts,
    d.due_at,
    NULL::timestamp with time zone AS ended_at
   FROM postrider.delivery d
UNION ALL
 SELECT a.delivery,
    a.event,
    a.endpoint,
    a.partition,
    a.outcome AS state,
    a.reason,
    (a.number +
        CASE
            WHEN a.sent THEN 1
            ELSE 0
        END) AS attempts,
    NULL::timestamp with time zone AS due_at,
    a.at AS ended_at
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
            attempt.response
           FROM postrider.attempt
          WHERE attempt.final
          ORDER BY attempt.delivery, attempt.number DESC, attempt.at DESC) a
  WHERE (NOT (EXISTS ( SELECT
           FROM postrider.delivery d
          WHERE ((d.partition = a.partition) AND (d.id = a.delivery)))));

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
    CONSTRAINT endpoint_connect_timeout_ms_check CHECK (((connect_timeout_ms >= 100) AND (connect_timeout_ms <= 60000))),
    CONSTRAINT endpoint_headers_check CHECK ((jsonb_typeof(headers) = 'array'::text)),
    CONSTRAINT endpoint_max_age_check CHECK ((max_age > '00:00:00'::interval)),
    CONSTRAINT endpoint_max_in_flight_check CHECK (((max_in_flight >= 1) AND (max_in_flight <= 1000))),
    CONSTRAINT endpoint_ordering_check CHECK ((ordering = ANY (ARRAY['none'::text, 'fifo'::text]))),
    CONSTRAINT endpoint_ordering_key_check CHECK ((ordering_key = ANY (ARRAY['endpoint'::text, 'event'::text]))),
    CONSTRAINT endpoint_rate_check CHECK (((rate > (0)::double precision) AND (rate <= (100000)::double precision))),
    CONSTRAINT endpoint_timeout_ms_check CHECK (((timeout_ms >= 1000) AND (timeout_ms <= 60000))),
    CONSTRAINT endpoint_uid_check CHECK ((uid ~ '^[A-Za-z0-9_-]{1,128}$'::text))
);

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
    CONSTRAINT event_kind_check CHECK ((kind = ANY (ARRAY['event'::text, 'command'::text])))
)
PARTITION BY RANGE (id);
ALTER TABLE ONLY postrider.event ALTER COLUMN payload SET STORAGE EXTERNAL;

CREATE TABLE postrider.event_20210704 (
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
    CONSTRAINT event_kind_check CHECK ((kind = ANY (ARRAY['event'::text, 'command'::text])))
)
WITH (autovacuum_vacuum_insert_threshold='-1', toast.autovacuum_vacuum_insert_threshold='-1');
ALTER TABLE ONLY postrider.event_20210704 ALTER COLUMN payload SET STORAGE EXTERNAL;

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
    CONSTRAINT node_role_check CHECK ((role = ANY (ARRAY['all'::text, 'api'::text, 'worker'::text]))),
    CONSTRAINT node_standing_check CHECK ((standing = ANY (ARRAY['working'::text, 'leaving'::text, 'stalled'::text])))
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
    CONSTRAINT operation_check CHECK (((state = 'running'::text) = (ended_at IS NULL))),
    CONSTRAINT operation_kind_check CHECK ((kind = ANY (ARRAY['replay'::text, 'retry'::text]))),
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
    suspect_crashes integer DEFAULT 0 NOT NULL
)
WITH (fillfactor='10', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');

CREATE TABLE postrider.replayed (
    event uuid NOT NULL,
    endpoint bigint NOT NULL,
    delivery bigint NOT NULL
);

CREATE TABLE postrider.subscription (
    tenant text NOT NULL COLLATE pg_catalog."C",
    pattern text NOT NULL COLLATE pg_catalog."C",
    endpoint bigint NOT NULL
);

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
    CONSTRAINT tenant_daily_bytes_check CHECK (((daily_bytes >= 1) AND (daily_bytes <= '1125899906842624'::bigint))),
    CONSTRAINT tenant_id_check CHECK ((id ~ '^[A-Za-z0-9_-]{1,128}$'::text)),
    CONSTRAINT tenant_ingest_rate_check CHECK (((ingest_rate >= (0.001)::double precision) AND (ingest_rate <= (1000000)::double precision))),
    CONSTRAINT tenant_max_in_flight_check CHECK (((max_in_flight >= 1) AND (max_in_flight <= 100000))),
    CONSTRAINT tenant_rate_check CHECK (((rate > (0)::double precision) AND (rate <= (1000000)::double precision)))
);

ALTER TABLE ONLY postrider.attempt ATTACH PARTITION postrider.attempt_20210704 FOR VALUES FROM ('2021-07-04 00:00:00+00') TO ('2021-07-05 00:00:00+00');

ALTER TABLE ONLY postrider.event ATTACH PARTITION postrider.event_20210704 FOR VALUES FROM ('017a6ed0-9000-0000-0000-000000000000') TO ('017a73f6-ec00-0000-0000-000000000000');

ALTER TABLE ONLY postrider.delivery ALTER COLUMN id SET DEFAULT nextval('postrider.delivery_id'::regclass);

INSERT INTO postrider.api_key OVERRIDING SYSTEM VALUE VALUES
	(1, '017a7000-e039-7c39-9ecd-b595637fc61d', '\x62ecce0b1e89a42fe7f9bac30ae67f8dc1029f2a3d79ae5b8ae8c2b5fe9c1544', 'admin', '{admin}', NULL, '2021-07-04 05:32:23.480483+00', NULL),
	(2, '017a7000-e044-7b9f-969a-b2e0b4387745', '\xfda30a3057ce72002828dbaab6423a47f42981177bf64958b5bf26566c4f83b8', 'ingest', '{ingest}', 'acme', '2021-07-04 05:32:23.491707+00', NULL),
	(3, '017a7000-e04f-7fe8-9d2a-90ef425ffbfc', '\xff69f5056682108628d66eb30c40223598472b00ebb96be6670a4f465623bb19', 'read', '{read}', NULL, '2021-07-04 05:32:23.502493+00', '2200-01-01 00:00:00+00');

INSERT INTO postrider.api_key_generation VALUES
	(true, 3);

INSERT INTO postrider.attempt_20210704 VALUES
	('2021-07-04 05:32:23.888544+00', 1, 1, '017a7000-e18c-7774-8aa0-93ae43ebfac4', 31, 1, 0, 204, true, true, 'succeeded', NULL, NULL, '2021-07-04 05:32:23.854544+00', 'compatibility', NULL, 2),
	('2021-07-04 05:32:23.985742+00', 2, 4, '017a7000-e20a-72d1-88aa-e6b27480fde4', 15, 4, 0, 400, true, true, 'failed', 'rejected', NULL, '2021-07-04 05:32:23.966742+00', 'compatibility', NULL, 9),
	('2021-07-04 05:32:24.08995+00', 3, 5, '017a7000-e27a-7b58-b82e-77f15b3da7fc', 14, 5, 0, 500, true, false, 'failed', NULL, NULL, '2021-07-04 05:32:24.06795+00', 'compatibility', NULL, 11),
	('2021-07-04 05:32:24.194441+00', 4, 3, '017a7000-e2e6-7512-92f8-b7306c12255e', 14, 3, 0, 410, true, true, 'failed', 'gone', NULL, '2021-07-04 05:32:24.172441+00', 'compatibility', NULL, 6);

INSERT INTO postrider.audit_log OVERRIDING SYSTEM VALUE VALUES
	(1, '2021-07-04 05:32:23.443447+00', 'configuration', '', '127.0.0.1', 'req_5b16ssh0djz252tjnqz3kn8901', 'tenant.created', 'acme', 'acme', NULL, '{"name": "Acme", "rate": 500.0, "daily_bytes": 10000000, "ingest_rate": 1000.0, "max_in_flight": 50}'),
	(2, '2021-07-04 05:32:23.459266+00', 'configuration', '', '127.0.0.1', 'req_jz6vmxcse74y74n1sh9w7wrb5a', 'event_type.created', 'invoice.paid', NULL, NULL, '{"validate": "reject"}'),
	(3, '2021-07-04 05:32:23.480483+00', 'configuration', '', '127.0.0.1', 'req_zgs9jseej2960dhxckpr15jppd', 'api_key.created', 'key_01f9r01r1sfgwsxkdnjnhqzhgx', NULL, NULL, '{"name": "admin", "scopes": ["admin"], "tenant": null, "expires_at_seconds": null}'),
	(4, '2021-07-04 05:32:23.491707+00', 'configuration', '', '127.0.0.1', 'req_gc2gpgfk1fvff7x7c3g5e30nre', 'api_key.created', 'key_01f9r01r24fefsd6njw2t3gxt5', 'acme', NULL, '{"name": "ingest", "scopes": ["ingest"], "tenant": "acme", "expires_at_seconds": null}'),
	(5, '2021-07-04 05:32:23.502493+00', 'configuration', '', '127.0.0.1', 'req_jenxsg2456b55xs4sn36m977v6', 'api_key.created', 'key_01f9r01r2ffzm9tamgxx15zyzw', NULL, NULL, '{"name": "read", "scopes": ["read"], "tenant": null, "expires_at_seconds": 7258118400}'),
	(6, '2021-07-04 05:32:23.522179+00', 'configuration', '', '127.0.0.1', 'req_79gbn9e817gw8vd328dk18snf1', 'endpoint.created', 'ep_01f9r01r33e8sb2zv7np01hzxn', 'acme', NULL, '{"uid": "succeeded", "url": "https://127.0.0.1:35009/…", "auth": {}, "rate": null, "retry": "default", "state": "healthy", "types": ["order.succeeded"], "paused": false, "reason": "", "headers": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "retry_statuses": "", "client_certificate": "", "connect_timeout_ms": 0}'),
	(7, '2021-07-04 05:32:23.558148+00', 'configuration', '', '127.0.0.1', 'req_ynb0bt28dtrq24jj5bstmxv1r0', 'endpoint.created', 'ep_01f9r01r47f1086csmg7825qf2', 'acme', NULL, '{"uid": "paused", "url": "https://127.0.0.1:35009/…", "auth": {}, "rate": null, "retry": "default", "state": "healthy", "types": ["order.paused"], "paused": false, "reason": "", "headers": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "retry_statuses": "", "client_certificate": "", "connect_timeout_ms": 0}'),
	(8, '2021-07-04 05:32:23.591696+00', 'configuration', '', '127.0.0.1', 'req_1w0063d5fk5z2bjq1ax1p92dje', 'endpoint.created', 'ep_01f9r01r58e7t9r8ngp2459qmt', 'acme', NULL, '{"uid": "suspended", "url": "https://127.0.0.1:35009/…", "auth": {}, "rate": null, "retry": "default", "state": "healthy", "types": ["order.suspended"], "paused": false, "reason": "", "headers": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "retry_statuses": "", "client_certificate": "", "connect_timeout_ms": 0}'),
	(9, '2021-07-04 05:32:23.619638+00', 'configuration', '', '127.0.0.1', 'req_4dx1tnxgezzcdx0tj4m6dfpzz2', 'endpoint.created', 'ep_01f9r01r64eh3sa9kq4vfcwcbg', 'acme', NULL, '{"uid": "failed", "url": "https://127.0.0.1:35009/…", "auth": {"type": "bearer", "token": "********"}, "rate": null, "retry": "default", "state": "healthy", "types": ["order.failed"], "paused": false, "reason": "", "headers": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "retry_statuses": "", "client_certificate": "", "connect_timeout_ms": 0}'),
	(10, '2021-07-04 05:32:23.634543+00', 'configuration', '', '127.0.0.1', 'req_9svv5jybyrxkbhf2ypbx0ec1g1', 'endpoint.created', 'ep_01f9r01r6kf2xr6rc4ebhawvg3', 'acme', NULL, '{"uid": "retrying", "url": "https://127.0.0.1:35009/…", "auth": {}, "rate": null, "retry": "1h 2h", "state": "healthy", "types": ["order.retrying"], "paused": false, "reason": "", "headers": {}, "ordering": "fifo", "signature": "v1", "timeout_ms": 0, "description": "", "ordering_key": "endpoint", "health_policy": "default", "max_in_flight": 32, "paused_reason": "", "retry_statuses": "", "client_certificate": "", "connect_timeout_ms": 0}'),
	(11, '2021-07-04 05:32:23.653881+00', 'configuration', '', '127.0.0.1', 'req_8fe9dw1wkdhd4fr1h59yqg3d67', 'endpoint.created', 'ep_01f9r01r76ff393gx6v5gbp38w', 'acme', NULL, '{"uid": "queued", "url": "https://127.0.0.1:35009/…", "auth": {"type": "basic", "password": "********", "username": "user"}, "rate": 250.5, "retry": "1s 5s attempts=9 jitter=10% max_age=48h", "state": "healthy", "types": ["order.queued"], "paused": false, "reason": "", "headers": {"X-Region": "eu", "X-Api-Key": "********"}, "ordering": "fifo", "signature": "v1 v1a header=X-Signature prefix=sha256=", "timeout_ms": 19000, "description": "Every field is set", "ordering_key": "event", "health_policy": "shop", "max_in_flight": 7, "paused_reason": "", "retry_statuses": "429,500-599,!501", "client_certificate": "-----BEGIN CERTIFICATE-----\nMIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ\nBgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw\nMFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX\nK6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw\nBTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ\n2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg\njY1VAQ==\n-----END CERTIFICATE-----\n", "connect_timeout_ms": 18500}'),
	(12, '2021-07-04 05:32:23.671306+00', 'configuration', '', '127.0.0.1', 'req_mrty2rsxpr3113g3b799hn5c66', 'endpoint.secret_rotated', 'ep_01f9r01r76ff393gx6v5gbp38w', 'acme', NULL, '{"grace_seconds": 86400}'),
	(13, '2021-07-04 05:32:23.682052+00', 'configuration', '', '127.0.0.1', 'req_0ew75p8y7jbp18rfr6hw31bk31', 'endpoint.paused', 'ep_01f9r01r47f1086csmg7825qf2', 'acme', '{"paused": false, "paused_reason": ""}', '{"paused": true, "paused_reason": "Maintenance"}'),
	(14, '2021-07-04 05:32:25.329909+00', 'configuration', '', '127.0.0.1', 'req_b4m13cb25wt9fzhmz84y6sav3e', 'endpoint.secret_shown', 'ep_01f9r01r33e8sb2zv7np01hzxn', 'acme', NULL, NULL),
	(15, '2021-07-04 05:32:25.34839+00', 'configuration', '', '127.0.0.1', 'req_dvnjtemgqtggfyd3a6qnk4w5cd', 'endpoint.secret_shown', 'ep_01f9r01r47f1086csmg7825qf2', 'acme', NULL, NULL),
	(16, '2021-07-04 05:32:25.370287+00', 'configuration', '', '127.0.0.1', 'req_f65a2yh9jb0cd2fz8bg9hj12aa', 'endpoint.secret_shown', 'ep_01f9r01r58e7t9r8ngp2459qmt', 'acme', NULL, NULL),
	(17, '2021-07-04 05:32:25.387313+00', 'configuration', '', '127.0.0.1', 'req_34neevz3r2258f2mhtjx5mrpmc', 'endpoint.secret_shown', 'ep_01f9r01r64eh3sa9kq4vfcwcbg', 'acme', NULL, NULL),
	(18, '2021-07-04 05:32:25.40316+00', 'configuration', '', '127.0.0.1', 'req_9t281z1b3xzm0qq29yqtq90wza', 'endpoint.secret_shown', 'ep_01f9r01r6kf2xr6rc4ebhawvg3', 'acme', NULL, NULL),
	(19, '2021-07-04 05:32:25.418099+00', 'configuration', '', '127.0.0.1', 'req_r4hbt7ngdtwxe2qvg9z50z391b', 'endpoint.secret_shown', 'ep_01f9r01r76ff393gx6v5gbp38w', 'acme', NULL, NULL);

INSERT INTO postrider.daily_bytes VALUES
	('acme', '2021-07-04', 98);

INSERT INTO postrider.delivery VALUES
	(3, 5, 0, '2200-01-01 00:00:00+00', '2021-07-04 06:32:24.08995+00', '017a7000-e27a-7b58-b82e-77f15b3da7fc', 49, 5, 1, NULL, 'retrying'),
	(5, 3, 0, '2200-01-01 00:00:00+00', 'infinity', '017a7000-e354-7315-8937-21e55f2fa8ac', 49, 3, 0, NULL, 'held'),
	(6, 2, 0, '2200-01-01 00:00:00+00', 'infinity', '017a7000-e376-793a-80e1-31155fd3e982', 49, 2, 0, NULL, 'held'),
	(7, 6, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a7000-e4db-74c1-9309-54c4ebe5756f', 49, 6, 0, NULL, 'queued'),
	(8, 6, 4600028448891172555, '2200-01-01 00:00:00+00', NULL, '017a7000-e51a-7414-b23c-6b62c6514c84', 256, 6, 0, NULL, 'queued');

INSERT INTO postrider.endpoint OVERRIDING SYSTEM VALUE VALUES
	(1, '017a7000-e063-7232-b17f-67ad8018ffb5', 'acme', 'succeeded', 2, 1, 'https://127.0.0.1:35009/succeeded', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-04 05:32:23.522179+00', '2021-07-04 05:32:23.522179+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}'),
	(4, '017a7000-e0c4-7447-9526-7726dece3170', 'acme', 'failed', 9, 4, 'https://127.0.0.1:35009/failed', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-04 05:32:23.619638+00', '2021-07-04 05:32:23.619638+00', NULL, NULL, NULL, 'default', 'v1', '{"token":"********","type":"bearer"}', '', '{}'),
	(5, '017a7000-e0d3-78bb-8361-8472e2ae6e03', 'acme', 'retrying', 11, 5, 'https://127.0.0.1:35009/retrying', '', 'fifo', 'endpoint', '1h 2h', '96:00:00', '[]', 32, NULL, NULL, '2021-07-04 05:32:23.634543+00', '2021-07-04 05:32:23.634543+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}'),
	(6, '017a7000-e0e6-7bc6-91c3-a6d960bb0d1c', 'acme', 'queued', 15, 6, 'https://127.0.0.1:35009/queued', 'Every field is set', 'fifo', 'event', '1s 5s attempts=9 jitter=10% max_age=48h', '48:00:00', '[{"name": "X-Region", "value": "eu"}, {"name": "X-Api-Key", "value": "********"}]', 7, 19000, 18500, '2021-07-04 05:32:23.653881+00', '2021-07-04 05:32:23.653881+00', NULL, 250.5, '429,500-599,!501', 'shop', 'v1 v1a header=X-Signature prefix=sha256=', '{"password":"********","type":"basic","username":"user"}', '-----BEGIN CERTIFICATE-----
MIIBUDCCAQKgAwIBAgIUKzXpuqqPuXfXSQwNJrDZlwdsRvkwBQYDK2VwMBQxEjAQ
BgNVBAMMCXRlc3Qtb25seTAgFw0yMDAxMDEwMDAwMDBaGA8yMTg0MDQxMDAwMDAw
MFowFDESMBAGA1UEAwwJdGVzdC1vbmx5MCowBQYDK2VwAyEAXcEXlP+KARZqERsX
K6MMEeMklB0QSigB/yxNNsC5vDOjZDBiMB0GA1UdDgQWBBQUF3NbetROSChgCPMw
BTkN+WQMvjAfBgNVHSMEGDAWgBQUF3NbetROSChgCPMwBTkN+WQMvjAPBgNVHRMB
Af8EBTADAQH/MA8GA1UdEQQIMAaHBH8AAAEwBQYDK2VwA0EAgAFtzjUH+49j1CjJ
2okOLiFOr/CAn1FrUGwYGoFfNaKAnVh/1dyJ4LeVrN4B866vreZtJ1G0ykVJqudg
jY1VAQ==
-----END CERTIFICATE-----
', '{}'),
	(2, '017a7000-e087-7840-8333-3481d022dde2', 'acme', 'paused', 16, 2, 'https://127.0.0.1:35009/paused', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-04 05:32:23.558148+00', '2021-07-04 05:32:23.558148+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}'),
	(3, '017a7000-e0a8-71f4-9c22-b0b08854de9a', 'acme', 'suspended', 19, 3, 'https://127.0.0.1:35009/suspended', '', 'fifo', 'endpoint', 'default', '96:00:00', '[]', 32, NULL, NULL, '2021-07-04 05:32:23.591696+00', '2021-07-04 05:32:23.591696+00', NULL, NULL, NULL, 'default', 'v1', '', '', '{}');

INSERT INTO postrider.endpoint_health VALUES
	(2, 2, 'healthy', '2021-07-04 05:32:23.682052+00', '', 'engine', '', 0, NULL, NULL, NULL, NULL, true, '2021-07-04 05:32:23.682052+00', 'Maintenance', false, 1000000, false, false, 1, DEFAULT),
	(3, 3, 'suspended', '2021-07-04 05:32:24.188163+00', 'gone', 'engine', '', 0, '2021-07-04 06:34:12.701878+00', '2200-01-01 00:00:00+00', '2200-01-01 00:00:00+00', NULL, false, NULL, '', false, 1000000, false, false, 2, DEFAULT);

INSERT INTO postrider.endpoint_secret OVERRIDING SYSTEM VALUE VALUES
	(1, 1, '\x01a4283df04fb1e6a988e658fe3ce7db3af80a5e0d354ce76839875c8fa6a0b3d8a56de7e849ddd9c81e79187a9ba39cb9261dc0266843d917ca221452081bf2c6', '2021-07-04 05:32:23.522179+00', NULL, 'v1'),
	(2, 2, '\x01a4283df0693ca9b1a82d13a3d903b7a84aa9b492806355e4f7458f41bd1a375ad7d2ac37a22cab92a0fb93459b0f33db9c6dc3d5f4537e7efc3d19edcfcc353d', '2021-07-04 05:32:23.558148+00', NULL, 'v1'),
	(3, 3, '\x01a4283df0c464597cb3d6a05bd62b6419f574f4b543c46dc0417a767ad9a2968d9353d7898fd8fd2e6a811fa9bbddcb2e8bfda143550b0634f8943883141d5fa5', '2021-07-04 05:32:23.591696+00', NULL, 'v1'),
	(4, 4, '\x01a4283df0e8311ba72c31b005a6db814e6742279a0a68c71614e34a55facee3cb29dfd9a00677695153a1914db9772c6f2803b12da820d254e650bf6ac78d2c7e166df47774ae', '2021-07-04 05:32:23.619638+00', NULL, 'auth'),
	(5, 4, '\x01a4283df0f9637b5b7a92efc516a5403fcc50915707b948a73090ac1ae86842ea88295542b63ed9364be996f95be21c64ce17ffb85e27ef2705c86ea455b3bbda', '2021-07-04 05:32:23.619638+00', NULL, 'v1'),
	(6, 5, '\x01a4283df042db75b308c17ee599268b01cebc19feb9490994838c5707d019257530e56e9e47081f7c28ef38bac3decb128eefa142d8bb7254b55a276eb1da76c0', '2021-07-04 05:32:23.634543+00', NULL, 'v1'),
	(7, 6, '\x01a4283df0d9f3087e33347ebac96534d58d9a316684b544deecd01b963994af8e784d511b124e08aa7ce09fd4dd5f53292022a2983a78536003374c2e8e650864f5ad7c5b67465536399437608c935a995b108f41', '2021-07-04 05:32:23.653881+00', NULL, 'auth'),
	(8, 6, '\x01a4283df0532a9229206bbcda0c134ff8e2b2b2b40c70152f1a0b5b83bf1b4c0b1885cab8080af1359bd72743e682726b8237e8f81df4f2cb57cc637cd49067fddf1eeeda857ca882c8c131e2d8f71ef2afe41fb9d327eb807c1a3974f0e3a2bbb247e2e7331ab312a9026f1f1c1523a76d4f02bafe8670de4e02347bcf6e83f3ceafbca1cddb75ee0cce58a0bee8a3cef1d2ef348e3666', '2021-07-04 05:32:23.653881+00', NULL, 'certificate'),
	(9, 6, '\x01a4283df05b3950001f744ee0c839d1dab8b8a4ce3157b0fcdeb7f1d0416de5c14922832a407bda6fe8cac34264bca4a63de2524cb5397fd20ff387d1b491031a', '2021-07-04 05:32:23.653881+00', NULL, 'v1a'),
	(10, 6, '\x01a4283df0cedf910a6d94e0ef4b4b8289a07377cbfcb4c200c420705b74c609e09c0c5f6ee277f2d8f1adf4c498320d5f9823d55ffc2ff0b99ea7a1', '2021-07-04 05:32:23.653881+00', NULL, 'headers'),
	(12, 6, '\x01a4283df030f0f58f57f218dfe56d67a734b31e3240e6103547d4117bde985b472a8d18e4becbd4ac1bf43d222637722982a911e2982fa5617776f8688d19af08', '2021-07-04 05:32:23.671306+00', NULL, 'v1'),
	(11, 6, '\x01a4283df0897930b399db4c703bcf0db19025afc7c80b4cc91d5797de54994da3fb1957b429a08bc3f8be0515506429df407f687f3b40134d', '2021-07-04 05:32:23.653881+00', '2200-01-01 00:00:00+00', 'v1');

INSERT INTO postrider.endpoint_url VALUES
	(1, 1, 'https://127.0.0.1:35009/succeeded'),
	(2, 3, 'https://127.0.0.1:35009/paused'),
	(3, 5, 'https://127.0.0.1:35009/suspended'),
	(4, 7, 'https://127.0.0.1:35009/failed'),
	(5, 10, 'https://127.0.0.1:35009/retrying'),
	(6, 12, 'https://127.0.0.1:35009/queued');

INSERT INTO postrider.event_20210704 VALUES
	('017a7000-e18c-7774-8aa0-93ae43ebfac4', 'acme', 'event', 'order.succeeded', 'event-0', 'application/json', '[{"name": "X-Event", "value": "event-0"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 1, 1, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e20a-72d1-88aa-e6b27480fde4', 'acme', 'event', 'order.failed', 'event-1', 'application/json', '[{"name": "X-Event", "value": "event-1"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 2, 2, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e27a-7b58-b82e-77f15b3da7fc', 'acme', 'event', 'order.retrying', 'event-2', 'application/json', '[{"name": "X-Event", "value": "event-2"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 3, 3, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e2e6-7512-92f8-b7306c12255e', 'acme', 'event', 'order.suspended', 'event-3', 'application/json', '[{"name": "X-Event", "value": "event-3"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 4, 4, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e307-75c6-8ee6-ec06756446e9', 'postrider', 'event', 'endpoint.suspended', NULL, 'application/json', NULL, NULL, NULL, 'postrider', '1', NULL, '2021-07-04 05:32:24.188163+00', NULL, NULL, 0, '\x7b22746f223a202273757370656e646564222c2022756964223a202273757370656e646564222c202266726f6d223a20226865616c746879222c20226361757365223a2022676f6e65222c202273696e6365223a2022323032312d30372d30345430353a33323a32342e3138383136332b30303a3030222c20226f726967696e223a2022656e67696e65222c202274656e616e74223a202261636d65222c2022656e64706f696e74223a202265705f303166397230317235386537743972386e677032343539716d74222c20226e6578745f747269616c5f6174223a2022323032312d30372d30345430363a33343a31322e3730313837382b30303a3030222c202273757370656e6465645f73696e6365223a2022323032312d30372d30345430353a33323a32342e3138383136332b30303a3030227d', NULL),
	('017a7000-e354-7315-8937-21e55f2fa8ac', 'acme', 'event', 'order.suspended', 'event-4', 'application/json', '[{"name": "X-Event", "value": "event-4"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 5, 5, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e376-793a-80e1-31155fd3e982', 'acme', 'event', 'order.paused', 'event-5', 'application/json', '[{"name": "X-Event", "value": "event-5"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 6, 6, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e4db-74c1-9309-54c4ebe5756f', 'acme', 'event', 'order.queued', 'event-6', 'application/json', '[{"name": "X-Event", "value": "event-6"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 7, 7, 1, '\x7b2022746f74616c223a312e35302c0a20226e616d6522203a20225a6fc3ab205c7530306539222c202261223a3165327d', NULL),
	('017a7000-e51a-7414-b23c-6b62c6514c84', 'acme', 'event', 'order.queued', 'event-7', 'application/octet-stream', '[{"name": "X-Event", "value": "event-7"}]', 'order-1', 'checkout-1', 'shop', '2', '00-11111111111111111111111111111111-2222222222222222-01', '2020-01-02 03:04:05+00', 8, 8, 1, '\x000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff', NULL);

INSERT INTO postrider.event_key VALUES
	('acme', 'event-0', '017a7000-e18c-7774-8aa0-93ae43ebfac4', '\x1c750e423b9e1bf2d288329b2bd73d89b288baf0b2a57da6986e62d100f0b6a3', '2021-07-04 05:32:23.818689+00'),
	('acme', 'event-1', '017a7000-e20a-72d1-88aa-e6b27480fde4', '\x2d7d5f1baecbdf25580409b8c895613e7dd86e22bd95cdc2c4d5099fc190fd08', '2021-07-04 05:32:23.946763+00'),
	('acme', 'event-2', '017a7000-e27a-7b58-b82e-77f15b3da7fc', '\x66123f3d43a793c05075576644422f01f47613dd19493902618c26e7abcf755b', '2021-07-04 05:32:24.057991+00'),
	('acme', 'event-3', '017a7000-e2e6-7512-92f8-b7306c12255e', '\x1411afa8a703df49000bd947abc0a64b41049d56bf6a8d2eb1b4c59ff0025628', '2021-07-04 05:32:24.166664+00'),
	('acme', 'event-4', '017a7000-e354-7315-8937-21e55f2fa8ac', '\xaa4aa53f77d0cf60ddfe5b8b5ea4e77e14f301b88315c607c6bfe1f3e4ddc38c', '2021-07-04 05:32:24.276545+00'),
	('acme', 'event-5', '017a7000-e376-793a-80e1-31155fd3e982', '\x27bfcce8f3a0718f67b8df497fcf013913e0a47cf8fe8192a2d3cd48feec275b', '2021-07-04 05:32:24.310676+00'),
	('acme', 'event-6', '017a7000-e4db-74c1-9309-54c4ebe5756f', '\x15c31206dc4743239e57439e4d4f5b349353bc059e55e21b2b7c15428d01f3f4', '2021-07-04 05:32:24.665383+00'),
	('acme', 'event-7', '017a7000-e51a-7414-b23c-6b62c6514c84', '\xb222a55ca80cf77a113b8812bc3e7000e8660a74033aa22905e19fcbaac740ab', '2021-07-04 05:32:24.730711+00');

INSERT INTO postrider.event_type VALUES
	('invoice.paid', 'An invoice was paid', 'reject', '{"type": "object", "required": ["total"], "properties": {"total": {"type": "number"}}}', '[["type", ["object"], "/type", "must be an object"], ["required", "total", "/required/0", "must have the member \"total\""], ["property", ["total", [["type", ["number"], "/properties/total/type", "must be a number"]]], "/properties", ""]]', '{}', '{"total": 1}', 1, '2021-07-04 05:32:23.459266+00', '2021-07-04 05:32:23.459266+00');

INSERT INTO postrider.event_type_generation VALUES
	(true, 1);

INSERT INTO postrider.kept_answer VALUES
	('', 'succeeded', '\xb50670701382f319aca6d0a04c1c48a8a1b849c2d3c434abaacef3191be61ac2', '2200-01-01 00:00:00+00', '\x01a4283df0d63e9f9dc4f19a1636b2f15dcb88b0ed23f0e93b54bfd67e8c8be8a3fe7957e2d418b8254d9c1aadf8645321a106da972a77a9c5ef60681fc1157a906ac308aba58d4cfa599a5275e315780f6ba38b753be13c93c8186e24d79809aed6cf66c9c7c8985aa08a9e19bccbda470772e7cace89c3b6d66468be5849b3e6333b575c129c747b12156d0ac90ddfbe6cb5ebee4a240d431e4dd8500eae7a1b7e8ebcf0c8a825a42e013b55a20022ee036dc083012b4a32352d047ca6e58eb585f6df1409bfb0726d38da89d5a5c497891bdd65738a572819e8d0dad5c657a78e1fa7be409e84930651f4c7041788f7545c5242128176314fa5716a427787e3180ca50be0d29c6ad2729e37e58d6f306e9078799f9b8a53effe4f6629d6b4f372d1b0b5a2206bf0b1e799cf8a65283799571f6dc000d648baaa568c99c6e4f004821ea4cffb6ac5171858888e1a64c59fb41583312aada0b66d4c4558b6af9fdce35818b6fcc9b7b062a3ca85833240d277efd4189a908c076e14d581bc51eff49d37b839f0d55dcd671163d7c551c90c76d1590bdf28d678218d25c1cda1cd779f7051109af1edc98e9e597dbb0794aaf610c3ee6c67a3a7639ccd92d4afa010037af9e5c098f1f706f829faf1741284af2507b053f4bb170a021f4df6e8119b39a13a026f2caeb6a6acaa5e65f4d8691cfa90cd64c886d3d0b6e4aca2ec681d4f3bf35c8474e92143da8f74ca0e716df867eddb30ffa86420a17726bb3e25bcf11b0899f45ccbbc5174cd7220cecbbb4c0d79b72aee535b8cb5d562c7c558f918bc9d07bbedb4b34f4b3cab93759605396417c5a6d2ebbc2838489f80fd31133cac5d3eca59249ce7fbc75da2723d46bc920821f394e46a77a4fd550348e39a433016c10f08239a258e2ef670960f7191386a9c995c3a94295164ab95138dd956da34ca3e8e2afb2c972142a1d36f6aa3d62c8773f3e9f04f72c901af54b5f281da6ad9ce2a587647c0c28dcd3b3639dfcaf512098462b89fe149321de0e7797e45ebe2bf5e725052fa77a7137fdc69d07f8dc679e67f290cf0bd871232d3d17c72fbd20ba8fe2171dab1819019d2b11e3575ad482c452852ad62473039834708e34c464530c213238b4c15697e0f775be980d4391a3c58211a'),
	('', 'paused', '\x9ecced2dd5cb8503e5dcf554e7717d047710083d58e0b5e8de3a5667f303f730', '2200-01-01 00:00:00+00', '\x01a4283df0477815175667c6d91e68ac98f4d0ef4ef901102cb95a243c8418ef58cb4ecf57cb7d7db4be5d987850d2239a609bd7497b69ad8cf73e8c7191b053fcc69cd7eb6ec4695adb6fa7a435486ee002127686bd9d459f2d50f50135dc440d6ea7b81d2c6e1bfc25c290552eaf3778f8ac9793925125ca75ea300a4ebbfd4da5b59d62d1dd6b1cb2351a9102316bd4f39691dae38ab64f73cd8e21333db8d15c74c91140c4dc2dd2a0a9c975a1d60ce1a1ee10f48266ffd0919755f567a75cba7c5c77e1810904b1e7e85e54b191a986317822c5364af914c282cded2d02c4d60a1e8625a77119d7275e34cbe2b00c772e45aa806c115b438b8ad2f393e259d9f7734a28ebf2567e96168036d3a395d25dec4e0bd90f45d03a9d279c2d22349bf9edbf3212ba5560b2630ce847e6eaa25770772e5df3bd2d7472bb1efc2626eebcad810753d75c9579c6d65beb7319b0b3d37988e8057f742c7a944d5a2f3ab97d530903f152f700faee06ee20fbec14c9d6d25738c777c9d8bc871121f0a3f30e66a027246ab2f44c80e683ddf72177d141695804b03096421577d5494535866e17ddd3079a3c8f2a90030aa7c9e61c328ce7ea6d15b600360cfd118dce58116c17f9e47e4b1d43c383ff0f027ae69702a7072de5cadb566cf0bc3ef651c1bbf1a2cb7b80d9dfaae74fae8c92376e5cc1512eaa5852e780ce0d9282b383e0d1287217692188f6d1b40e259edfbe6cf1f10d2669bd1d2258d9737ae0fc927a9f36d9b201250c8c61c2b66b207f22387fa88d4b871065901fa0b1a56b4fbd25a74f5c61ac8a8687a3c6388e770e22e961fa0aac0ee0a93e71c2bb89fc0ce5f47fd1050c9152aed85591a8d7db21de47a7d219d4b947d834bceac9c3651bf1cbd23f91aef57d1d935b6e62021af18efb6f902d47132f8a07d5c3997948e7e916a516581c4f4b342c1cc53b5a91987acafc190c6738364fb2ced63ff8e5c8498ef64424d3a02ff3e2b854c828b48a322147029102e12522266f15f8651ae54ea0d2fd1b23a569b4e66d435f83813c09cbf5f4134ce6d532d5da5e889cbd2956e07a0b3c8eb966f35443d9aba4567fe95800749b847f89e7126818e05750fa45e838c66c243374d89a6795a8aedf9d6582ddbb'),
	('', 'suspended', '\x0676ea89b819cc0363482a44815d402a2fb4fa5575763b7ebc6c055bc4dda7e2', '2200-01-01 00:00:00+00', '\x01a4283df0e6a6805facaa8ad32feee5470ba884b8afa10ba3d45609b6097be1747609a70e4d41edc506bb2e698ff4443a62f908fcafc68c3bb3ee7a3ee010852985522b60591ad6b8e6b08ba51daefafb5f437bf9500a2633bcadc35d9a84c63e9b5ab5cd1a40987f9097170c56248d6e366e44e0ca8d5292f8102f645069552d882b9f02be0923d2412fbcad2b675aaa6729ce4d7191d06b4abad9ac38e7d908ee4ca7c7fb07e14e71cd343fc99f5cc28cbeae0fe769a1945cc1991cfaf0531e64ae0e127a736d55339324842b91b020046bb4cbcaf1bd3785d5634ea1eb31932834594ad48795941eb15bb372317e67d8e8609b802e3d3cfb5a57b345617835c988f1fb75dc7a7bd8bf18c64d8232e32db184ec89b66b2bbaf874198639cd5b3e9c801f10609dc2bff86128065bbee3ccd90fafdf959c16f3224d765905753192d2aaec338fd1d3024ab0b6e3d035f39c64371bd0c0707164516bae3855d2bee087f638f0b4dba7e2541e88635c9db0412d43b88a9f313ba2d7c165aadc1d80eb59ec3e69b1c4c0bcdc3119556fa70dfff91e6c3f5522f784c3101d398ae6f7b364263b84ccf5d0fd00feb47707d46aed66b863049958b1d2d12f469bffe5ae1937f391694f95d86560b180a714bccc401de9a293b0b018bf81561d43b7595da5aaf8390e00732ef7f972704e8fee4c60832dc41f86b1393b74b1be864d95d43a8fbaf12e0c15925cdf9ac4e5e4cf2a29bd9e18920da52ef03b901338decc868a3413eadfb051d4a5649e4df97d5ec51a5c27704fbc67819b7e9437f3ac225b2355ec0d71c66ca23ff0d3da8dd1aaa4b5241ce1e9732cef579ddb7870936b364f6e7a7b1d6fd5e4918b298c2396d84bb3b982c6a0c5d0d9b7f8ab804b581d76a5f71b9cc62d7f99454e6df2bf4ea11f7db30f4779ea6465ad51b2b9fb0d751f5f9eb19b0224f717ee544f94e4b3a6e6e2e1ceebd8226df57348c85309f1486bd64e08193993e8d6437de0bc931bf0a2152009843fff9154ed1d8bb3316dc7872bdb03bff4d9e46d96d41f353f5254db39109091cfa339675b7d9ef6746c6cd7ec4821031fb973eb61894d380d45e31c0051bddfd0ab44f9472c9ef2ff2438e734f003a51f7bf6aa5e22656f9495593be1b42ddd84ea8b477f2de5'),
	('', 'failed', '\x7aec9ab00a38680949227247482106c6ddd5e62a54166cec78988dddb0473626', '2200-01-01 00:00:00+00', '\x01a4283df0fe97bcf35ae280c5c7070b5daa13224787748c5b1d958989136ec312d08112711fa226fec150c27e0f5b36f2649adfdd1c6ceb9f4c35a22cfd225e739f75de68d01674561d2f3edf42022074b76b2c10766084e61bd1e4fee6919847e4f8de7c7527737f22111e0269884fb0a64fa98e5825f201ee9b9e52ad6c035178f162fbb716d2c905448510e4ac74ef3fd767adb428af93d52eb99768fd6b8b848d99a1b8e4413456e7ed553d04723db94c5377fa4126ca45bfdec262afa47bffc102e672f297ecd77c87318d4c2b6f7079ec235a41e18fee5993847926be015e75503e28d6363424bee4e3ef0ff0eb5872f1421e8132809769d721e9a9d8713ec4b13ec650a228befac196bb29ff13ca1c91d86e09e73efa22639c6d9556833c7c9e49d5125489f7a6327466d3aff2f53513d27add5d1c0424587fe2c323180cebcf983303f57cb361b4f28d5e339ae24bc9c4ed33648827efb8209f994affee5f8a41ccc7c8ff63e65a6c713ac0e6ae66d249cc612c7578ff99e32e800a4b724278aad24fed85526247db48a915afeb073d4fdfa1cbe63f799bd48f70337ad5378de0c91f7e222db31c2aab70a33750e0f24781b1acf4829f659f6cd09e74f1d2e5af503a78348f38cfc9b9c12f3e733046988e9cd8ef3418073c877d492239474d4df913a9f2975a3aeb6d53c1dd783584fa49b1a22eb33afd565cc38ee406a351f25b1010b78bef9cc15cb7de5f92f1a4b93005e1e4d7680d070a6fdb636f763d62d6e5a23fcfe7efcca47f1c7877b9ab76c730e717d246d606c58d3d347063e4f6c4267a513085ad1e8f73ff88dbbd88ba4dfff12b56969082ef257954ed69544514d18246c2b7f0de808d981fc6047a662eff069afeaaa90135b12c5166354e1c9f3070abb93983538673e6d0a94aade08d297415f0d4c20d25c0d0ec14bf9f8424d31602f3a1c98bbd92a07757f9ee41c888dbd6559f2d5dcc0f7e414bbc4189565231500635f60600c96c7b7c3cdf53fdb397eb482ca3f2387b3029e5a8f857b18565b6ee12ee82c1b9b1116eb3b16b83c2261bc4c3e7e67e9774b6e9b31cafcb20c4f22a6f418a8b9cab58665a5202f23ea13525d315b65bad153fec267a52678aa9e6a10d15e419cc31f20c55ffaa734536c8077b03bd4fa9746ce63702e38e5132334f2f74b18bb597af380f'),
	('', 'retrying', '\xa10af191858973adf0893f35cdd7b7ddf4d0c737f66f182eec42b7b115a4aca9', '2200-01-01 00:00:00+00', '\x01a4283df0b9120dafdb5f65b85bb217977a10a3c2326883c021ad61a50640d9ee375e9d93c11dbf0c4bb8c910376edae20bd04e7e97c22e5ad51e132b9d3f914f2cd6cc114ad777bc940dbd7b59c8ed557d7c0777d5abf769413920814f948eb5f9420a614d5f1a17264f6402801ec8c0ecd5f49cdd12754b89c729e92ec944c14221009952acf97735a6fafd2606186a0d082004b043a3cc5e19ff5b60b6082821e0779f637a23d18ae7371f6ffccec800641ba9a52e5259bf88dcef5b37cd3c8cd4fe3903d4fa6c63a4771c9a5ce8c30e40913728f4f1bb042b022959af74817cd7fe04d35f0fcd0825330a75575b7bc8af96298193f05a5b9663780ee889e0c29304ff3e0e2dff3be484f4e32353ef7a8ec3078d94845dcfe7e42aa5e57360ab06e6bf090eed1cfb72ea6a9b239901b2701166557af33558606c6f40168c9410795d3c0ab68dfe0ff507ffb25b5ff1cf469f74952b5fb02365eeb7eef5d2676dcff476eb8ac93b4b7a3a8261ddfbf0f798a1c9808cf0e5cd14aac8decb5864833a142aea2250b99464361bb2dda58756a558afdb33e20e243d5c3022fa202ca6f7c9b7b113cd8221f6aa2df23de242b2d04a01ea3bb0e46569e20caefd53bc72c6bbfc673a974c1724d87678d795076fa4eadb1bd70165b2cb49be08d48c66a32897b2680884b865a1d92ca0e5c2fcdfbfad98d44fc5e27a630aac8a1faa2084052fcb096f49760c4c062d2a010d2487e23d1841c5f94f46aef119721b521f511434943f07ad4d5c88e4eb55ccc9564e9f3fa9d3669ff16281a043165209fb0c9e093bb5d522d23934e45348abffc6e4a44512ceb5839a352b9d99100bc8aa1b547994f94dbca896d5f445dd117e6401c119d8fffd59a0fd29c68f32a8dee26d281011934cc7e7190663afced52f0f674bcd1b825e549ca6b05adfed1c4606d678f68a2df95dc088dfc7f2b25fdce4799980ccb35d00f5047f1ae5f79d91fffe98ac20753d6a9c5ab7641bf55f84dde5a9dba0a939fcd72091a676f0d1e15ed7c46cd0d39dab746f5a08e78a5f53b112f3ea761680a94af99727bf44c3399f9033048a2373f305a2ad202cc973b5a0988f7db287433adc6e82c6ec8a989c6b6a27fe58f6ff99e20bd30bd1c96c07bb62f5f415ee0f5203'),
	('', 'queued', '\x393258608831edf9f2b6dea968bddf2e3326ca4786ef80fbda7e470f7d5222b1', '2200-01-01 00:00:00+00', '\x01a4283df0e6acfdbcfc9224383ec87a9fddfb690ae5c80bfce69335f8b08de976cf9f7d82f3ec7aeb92400aa5813fed345807fe1c399197aae10bddb9ea4db55183a603089edc499d971958ab4fd1a8a85b1ed359f85648990ba36fbeb2e0d1372b6d8638ee2ead38b007f3ae4c873b2c8c486e5cc2646742c66bba796bee590ab841700c67afe17c7aa75a9ed9075c3618061cd90abe3f8eca43afc2f145328081cb00d2a15cac7f7f8a8214ac4ce1883180395d667a7d25d2e91bf65947c316c9a31d2c0bed6fe4b1add908928a16582c0509495977ed7c6c0e6a144da50ad724e880068d711ddcdb7d07b7d7547e82c016ffc903c744a0c3ce3972d31be34942b3e07cd348f54bbf0713e7f80d3516e107f37bf23bf08fe6cb4f9232fb5294bd9c3c979a528149834413c09b1dd73d9ae7b75e9b5cc1b16a65edbc05b07287f6291c436798fc7ed6800dc3f4e03bd111594dfb4dd6a5369437e9ea5237c73ac6bfad4fac6ec0668aa4d962730a1e6f711e05005de79161844d9efacfd28c2170909bddfaa1576c33eb5293ef5023366090ff45bf9cf542bfe7a1501000a77913065ac253fd53363db9d3d8dbb607071041892adf7f79caae7f7520a5b3a847548b7fd80502fb058a6f818f172d90b7aba689cf732cbace4b12abbaa9aad2ea0764cd7770aa28bbf41cabd2fad926573c8d8eb423595a41d8cf6ba35be60a04acccda01a2c19bcf28f468bdd949e1f7c47ebd2ac5957d8fbdbd6ad32af903f811942a4910ceca37ab7c37d0cbc8617211577ae01c887508b99032f49501a137bdeb6d85145d13f1af587fc7e75ab89bac63b4eb28a4b5bd0f9caed6b08bf8775169843f18f09a1697c241b8d25003ac0a0fed5efc93e96ae9b14f06f24b81776df847673a3ffda58a42fccf7deb7fcd7b1ddcf15a39373ab8440f498161309eee655f07798e8b129ba79f6512d9c02795195849232b403cfd3d34623cd230109517686beec6aee4a3e9c70598a90b543ffffd186525cfae66b61a01024a78acd20d9d19366f128f0f3cf18d76f59b84520dd5016baeb31ae62f32b098d0c00a5f6a39c990b02c554eed9f77d641567c6a298729e7fb1c297ec1f42c64f878cce816e545970a2854f92c653965bf36a0ba4a26ce14e5d0ae851dfce87758b7f5cb9620f7673a4f1e3e307f4241c9d06bb1b656ce7252d7771132e081539b75aa7b4991266054727d5d73c1ba9c253b9d4c81b4359faedda7b628815bc8e1d2b6611145c3e3e4890eaf741c9000b8dae68f4e6b40ccce41face7c0195fe64e69e41d60307db9b426b0664494b0cacfce1d07fa75f3e41e364b71cecabb34e7dcd21c9283d666b2df628c8b2ef01f8b2333a67b8ee6834da54304a4f4bc6f22955751b13ed6274036e90a4c41df4f36838ddc5330e3c937d989d30abedd7baf8ab46314e1f786349feafcc534ba76fa0b3b810519ca7d5d6955b59dd4420db86fa76736bb652b33d1917c07480691b939c6b226dda14e5f6be41c96c680b8f298c6f3ccb761db55213c203bf6e240b18ba24f9f55cfc63fd19d7d755f2c9818b146a7cc2aba37c5b650c6ab1b299dea5085575df42b5b07168b0dad1661ce95bd9022f32145c744f3e0f617abe966d6fefab14dc99fee790576581091a4a528a57c7b9ce5a9d37e27de10424b4b5c117e5254ea1718e9fb4cf13291c8e01d804b84ba72800150f2c6ed32b0b43db83f99593c4dbdd03c174ba0b3ef7aed8837d290d5ee074b4a648836428c805e3f6511ba622b1332c42e01bdf561d80be24595c7c528cba9df37e74d920bc358b13c250144e5d72e3040749613328c3ddc34f48aedb555b43f5e59614c598e896f88f36b805b74ee9a2ef824d6d90820ed86ecb10dd3192d064c282f679bee3ede91348b7cd702662a213ad510a5f081f25eb51659d645e0a255bf7c66b90e859730e0da83d8321ec68c1fc45513b162bf9df84a8cfff192e3cdd7c1d2009f26db3e252c3c07409d38c479dd460c277bcb4172250bcda707514508b8902693112c419d7d04ade65a4d0a46196282da076e79222dd661a1b0a5b499255c2ed63fa31ac901601090149589037f9b67cf6a5f53766d18fa5eca2a943b3ae186d3fdbbb4b8a62acc475ab704927e5275257f90d55937e6b67c197bb67e40f471db44ea2b3');

INSERT INTO postrider.migration VALUES
	(1, '0001_tables', 'c40f870be6459ebbfd52824c869301498b4a14d85ef1320c70eb572aaf42aca1', '2021-07-04 05:32:21.995406+00', 0),
	(2, '0002_partitions', '3fa5f4e2a2f94099410994bbc7bd5e21b10119c0f537423d2ffdec5090ab7ec2', '2021-07-04 05:32:22.13005+00', 0),
	(3, '0003_ingest', 'c5becd7db4cd751c7d3328f259936a58f39558d05831c007965167d691c735f2', '2021-07-04 05:32:22.137929+00', 0),
	(4, '0004_publish', 'a0a70946831fa936d96a94a407a1b121fe8ab9356f773ae887c7cfab0ecc135d', '2021-07-04 05:32:22.145936+00', 0),
	(5, '0005_status', '62556d85096a985d27e3c836fae7801e32ef16d366e3f45acc5fac073c24a54a', '2021-07-04 05:32:22.157974+00', 0),
	(6, '0006_header_names', '0c4205fb029c2ae52b09365999cc665eb96da9d454fc565e7a71e664d696cc18', '2021-07-04 05:32:22.165976+00', 0),
	(7, '0007_attempt_urls', 'ef13781a3954027f85ba83216eeb6d97b5406478653c2a35ea77e04a6c972bec', '2021-07-04 05:32:22.169879+00', 0),
	(8, '0008_default_timeouts', 'a3078a923084a3605b141778bd9f24e85b3828ca3ffa7c951238b3d95f7ef3a0', '2021-07-04 05:32:22.189935+00', 0),
	(9, '0009_lists', '4a025e045953e3c4f609c05659d13248039121f2572b76169bf5668407eeece5', '2021-07-04 05:32:22.196941+00', 0),
	(10, '0010_health', '5a1bc9c3f830a07dd929fc8a9f60254196e937c90bb1956689719e6e3cc36dcd', '2021-07-04 05:32:22.20597+00', 0),
	(11, '0011_intake', 'da0bc2459a6c7bdc5fdb7a4f70e5e9a4ec5c0427fa78dfbe72d7c14a189b15c2', '2021-07-04 05:32:22.242018+00', 0),
	(12, '0012_health_moves', '5eaa8139ad060e98c23b590d34750ec23270202b9f664f11d1e2e394a4705ed4', '2021-07-04 05:32:22.24988+00', 0),
	(13, '0013_held', '5d52dbd3ce26a657bfae3bea5a65f72fb235aab4cd0163a9208a3549f4ce0f13', '2021-07-04 05:32:22.261911+00', 0),
	(14, '0014_health_lists', 'a5e39a85b78b66ab25e35f64a87b5f930f64e309b234a298381d1fd9ef98ad69', '2021-07-04 05:32:22.269938+00', 0),
	(15, '0015_caution', '549853ad4ff888e81b1fc2b81651116ca4ac6ce45ed7e4a275f5f876f1319b49', '2021-07-04 05:32:22.281891+00', 0),
	(16, '0016_nodes', '10269462720fc8b590f06ad407d7d162d96dfb4eab50fbf71be6aedfd5854c98', '2021-07-04 05:32:22.29236+00', 0),
	(17, '0017_retention', 'ea24c962d3e00b6541fca70054254407ef5da22039b2f01d86142d485502e023', '2021-07-04 05:32:22.301964+00', 0),
	(18, '0018_bell', 'b9df1bdf1146493f4b047dc52fabdf29d7d433d6d3db3a99e6463ff84a0498e9', '2021-07-04 05:32:22.307889+00', 0),
	(19, '0019_cheaper_batches', '7619b221654e8c1766079b190f57766fb072d45b516174f13de6ed6ece2774ea', '2021-07-04 05:32:22.317134+00', 0),
	(20, '0020_handover', 'c502f0bbf7c8b229935d4b793e578e2d9c27bbf2774b8b536ab3054db2e96f09', '2021-07-04 05:32:22.330036+00', 0),
	(21, '0021_leaps', '6d65e9c98ad7978f87b0890dfdcf4c4ffe579d382179c677e4389c8ca6382ac7', '2021-07-04 05:32:22.337905+00', 0),
	(22, '0022_api_keys', '288f931a97e509d1b08d9fa8dd29beb98a90af9faf709190c9218a977ba87d4a', '2021-07-04 05:32:22.345886+00', 0),
	(23, '0023_receiver_access', 'b3ff90cf50de1a4c54f473c6a9f3ebc626a19958cf71cdaf882768ff9900da1a', '2021-07-04 05:32:22.377901+00', 0),
	(24, '0024_event_types', 'b99768eeb5e8f10994cc35b890c3074faf8adf1320e5f5e29f758680fbfd162d', '2021-07-04 05:32:22.381874+00', 0),
	(25, '0025_kept_answers', '5c077a81715d5bfdf8ff5021605db01a9875532336f1757fd7a331319d8f287f', '2021-07-04 05:32:22.413892+00', 0),
	(26, '0026_tenants', '32ad3e2eaf321b245937853d5fe9031f6855f8cdb6d83d43ebbb94489f42171a', '2021-07-04 05:32:22.433857+00', 0),
	(27, '0027_tried', 'afbc30e3179302d8f35bfa1825965fd150dc0728c3504932a97162d19e98c35d', '2021-07-04 05:32:22.44587+00', 0),
	(28, '0028_audit_log', 'f1a60d82ab87507f491e6b014f7f141f5d7def30ca7cffa070f938805546316d', '2021-07-04 05:32:22.45385+00', 0),
	(29, '0029_operations', 'dec06498163f764d4b0963a2a4953ad8d21a67e333c975df614f5f5108577767', '2021-07-04 05:32:22.49178+00', 0),
	(30, '0030_withdrawals', 'd4981e0d946e7370f5bea10aaab6c1ab1b12732062386f0235d0d15713fd3593', '2021-07-04 05:32:22.517914+00', 0),
	(31, '0031_tallies', 'cc5c68257ac670f5b6e6e0426920aee5a5640c519251627d146bb29fd1e9854c', '2021-07-04 05:32:22.52189+00', 0),
	(32, '0032_finding', 'ee67c23d603d34d134bc70bfbb746aabd5b5e5a3c64fb7cc09f1f7fa15364736', '2021-07-04 05:32:22.541911+00', 0),
	(33, '0033_recovery', '056823c7f7f57aad68f42b8d4f1453ee7301ddc7b36659d6a810b17c8db63542', '2021-07-04 05:32:22.55791+00', 0),
	(34, '0034_kinds_of_operations', '313eef97b870b2b84a93313af790ee507113c74e4c61f3dffe4ff6fe517f85cc', '2021-07-04 05:32:22.561965+00', 0),
	(35, '0035_daily_bytes', '91dd0c6364b595875ddd78f4bf59e7a048f3c572a966803f33c6f897d65cf24a', '2021-07-04 05:32:22.569918+00', 0),
	(36, '0036_receivers', '570bdca932a3745aadc8606db7f3a6e13c40edab32260a3cb1bc4bbc88920848', '2021-07-04 05:32:22.64443+00', 0);

INSERT INTO postrider.partition VALUES
	(0, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(1, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(2, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(3, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(4, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(5, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(6, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(7, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(8, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(9, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(10, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(11, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(12, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(13, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(14, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(15, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(16, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(17, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(18, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(19, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(20, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(21, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(22, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(23, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(24, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(25, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(26, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(27, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(28, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(29, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(30, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(31, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(32, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(33, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(34, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(35, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(36, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(37, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(38, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(39, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(40, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(41, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(42, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(43, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(44, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(45, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(46, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(47, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(48, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(49, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(50, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(51, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(52, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(53, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(54, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(55, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(56, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(57, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(58, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(59, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(60, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(61, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(62, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(63, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(64, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(65, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(66, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(67, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(68, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(69, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(70, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(71, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(72, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(73, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(74, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(75, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(76, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(77, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(78, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(79, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(80, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(81, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(82, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(83, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(84, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(85, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(86, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(87, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(88, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(89, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(90, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(91, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(92, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(93, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(94, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(95, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(96, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(97, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(98, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(99, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(100, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(101, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(102, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(103, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(104, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(105, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(106, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(107, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(108, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(109, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(110, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(111, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(112, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(113, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(114, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(115, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(116, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(117, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(118, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(119, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(120, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(121, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(122, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(123, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(124, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(125, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(126, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(127, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(128, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(129, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(130, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(131, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(132, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(133, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(134, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(135, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(136, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(137, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(138, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(139, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(140, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(141, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(142, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(143, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(144, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(145, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(146, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(147, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(148, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(149, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(150, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(151, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(152, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(153, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(154, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(155, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(156, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(157, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(158, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(159, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(160, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(161, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(162, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(163, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(164, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(165, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(166, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(167, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(168, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(169, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(170, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(171, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(172, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(173, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(174, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(175, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(176, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(177, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(178, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(179, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(180, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(181, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(182, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(183, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(184, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(185, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(186, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(187, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(188, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(189, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(190, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(191, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(192, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(193, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(194, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(195, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(196, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(197, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(198, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(199, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(200, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(201, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(202, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(203, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(204, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(205, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(206, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(207, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(208, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(209, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(210, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(211, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(212, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(213, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(214, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(215, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(216, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(217, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(218, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(219, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(220, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(221, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(222, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(223, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(224, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(225, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(226, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(227, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(228, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(229, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(230, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(231, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(232, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(233, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(234, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(235, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(236, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(237, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(238, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(239, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(240, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(241, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(242, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(243, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(244, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(245, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(246, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(247, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(248, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(249, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(250, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(251, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(252, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(253, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(254, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0),
	(255, NULL, 1, '-infinity', '2021-07-04 05:32:23.382102+00', 0, NULL, NULL, 0);

INSERT INTO postrider.subscription VALUES
	('acme', 'order.succeeded', 1),
	('acme', 'order.paused', 2),
	('acme', 'order.suspended', 3),
	('acme', 'order.failed', 4),
	('acme', 'order.retrying', 5),
	('acme', 'order.queued', 6);

INSERT INTO postrider.tenant VALUES
	('postrider', 'Operational events', '2021-07-04 05:32:22.24988+00', '2021-07-04 05:32:22.24988+00', NULL, NULL, 1, NULL, NULL),
	('acme', 'Acme', '2021-07-04 05:32:23.443447+00', '2021-07-04 05:32:23.443447+00', 50, 500, 1, 1000, 10000000);

SELECT pg_catalog.setval('postrider.api_key_id_seq', 3, true);

SELECT pg_catalog.setval('postrider.audit_log_id_seq', 19, true);

SELECT pg_catalog.setval('postrider.delivery_id', 8, true);

SELECT pg_catalog.setval('postrider.endpoint_health_revision', 2, true);

SELECT pg_catalog.setval('postrider.endpoint_id_seq', 6, true);

SELECT pg_catalog.setval('postrider.endpoint_secret_id_seq', 12, true);

SELECT pg_catalog.setval('postrider.endpoint_version', 19, true);

SELECT pg_catalog.setval('postrider.operation_id_seq', 1, false);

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

ALTER TABLE ONLY postrider.daily_bytes
    ADD CONSTRAINT daily_bytes_pkey PRIMARY KEY (tenant, day);

ALTER TABLE ONLY postrider.delivery
    ADD CONSTRAINT delivery_pkey PRIMARY KEY (partition, id);

ALTER TABLE ONLY postrider.endpoint_health
    ADD CONSTRAINT endpoint_health_pkey PRIMARY KEY (endpoint);

ALTER TABLE ONLY postrider.endpoint
    ADD CONSTRAINT endpoint_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.endpoint
    ADD CONSTRAINT endpoint_public_id_key UNIQUE (public_id);

ALTER TABLE ONLY postrider.endpoint_secret
    ADD CONSTRAINT endpoint_secret_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.endpoint_url
    ADD CONSTRAINT endpoint_url_pkey PRIMARY KEY (endpoint, version);

ALTER TABLE ONLY postrider.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.event_20210704
    ADD CONSTRAINT event_20210704_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.event_key
    ADD CONSTRAINT event_key_pkey PRIMARY KEY (tenant, key);

ALTER TABLE ONLY postrider.event_type_generation
    ADD CONSTRAINT event_type_generation_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY postrider.event_type
    ADD CONSTRAINT event_type_pkey PRIMARY KEY (name);

ALTER TABLE ONLY postrider.kept_answer
    ADD CONSTRAINT kept_answer_pkey PRIMARY KEY (caller, key);

ALTER TABLE ONLY postrider.migration
    ADD CONSTRAINT migration_pkey PRIMARY KEY (number);

ALTER TABLE ONLY postrider.node
    ADD CONSTRAINT node_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.operation
    ADD CONSTRAINT operation_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.operation
    ADD CONSTRAINT operation_public_id_key UNIQUE (public_id);

ALTER TABLE ONLY postrider.partition
    ADD CONSTRAINT partition_pkey PRIMARY KEY (id);

ALTER TABLE ONLY postrider.replayed
    ADD CONSTRAINT replayed_pkey PRIMARY KEY (event, endpoint, delivery);

ALTER TABLE ONLY postrider.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (tenant, pattern, endpoint);

ALTER TABLE ONLY postrider.tally
    ADD CONSTRAINT tally_pkey PRIMARY KEY (tenant, endpoint, at);

ALTER TABLE ONLY postrider.tenant
    ADD CONSTRAINT tenant_pkey PRIMARY KEY (id);

CREATE INDEX api_key_tenant ON postrider.api_key USING btree (tenant);

CREATE INDEX attempt_at ON ONLY postrider.attempt USING btree (at);

CREATE INDEX attempt_20210704_at_idx ON postrider.attempt_20210704 USING btree (at);

CREATE INDEX attempt_unsuccessful_at ON ONLY postrider.attempt USING btree (at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_20210704_at_idx1 ON postrider.attempt_20210704 USING btree (at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_delivery ON ONLY postrider.attempt USING btree (delivery);

CREATE INDEX attempt_20210704_delivery_idx ON postrider.attempt_20210704 USING btree (delivery);

CREATE INDEX attempt_unsuccessful ON ONLY postrider.attempt USING btree (delivery) WHERE (final AND (outcome <> 'succeeded'::text));

CREATE INDEX attempt_20210704_delivery_idx1 ON postrider.attempt_20210704 USING btree (delivery) WHERE (final AND (outcome <> 'succeeded'::text));

CREATE INDEX attempt_unsuccessful_endpoint ON ONLY postrider.attempt USING btree (endpoint, at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_20210704_endpoint_at_idx ON postrider.attempt_20210704 USING btree (endpoint, at) WHERE (outcome <> 'succeeded'::text);

CREATE INDEX attempt_endpoint ON ONLY postrider.attempt USING btree (endpoint, delivery) WHERE final;

CREATE INDEX attempt_20210704_endpoint_delivery_idx ON postrider.attempt_20210704 USING btree (endpoint, delivery) WHERE final;

CREATE INDEX audit_log_action ON postrider.audit_log USING btree (action, at, id);

CREATE INDEX audit_log_actor ON postrider.audit_log USING btree (actor, at, id);

CREATE INDEX audit_log_at ON postrider.audit_log USING btree (at, id);

CREATE INDEX audit_log_object ON postrider.audit_log USING btree (object, at, id);

CREATE INDEX audit_log_tenant ON postrider.audit_log USING btree (tenant, at, id);

CREATE INDEX daily_bytes_day ON postrider.daily_bytes USING btree (day);

CREATE INDEX delivery_due ON postrider.delivery USING btree (due_at) WHERE (due_at < 'infinity'::timestamp with time zone);

CREATE INDEX delivery_endpoint ON postrider.delivery USING btree (endpoint, ((id + 0)));

CREATE INDEX delivery_held ON postrider.delivery USING btree (endpoint, ((id + 0))) WHERE (due_at = 'infinity'::timestamp with time zone);

CREATE INDEX delivery_tried ON postrider.delivery USING btree (id) WHERE (attempts > 0);

CREATE INDEX endpoint_any_of_tenant ON postrider.endpoint USING btree (tenant, id);

CREATE INDEX endpoint_by_version ON postrider.endpoint USING btree (version);

CREATE INDEX endpoint_health_clock ON postrider.endpoint_health USING btree (LEAST(trial_at, retire_at)) WHERE (LEAST(trial_at, retire_at) IS NOT NULL);

CREATE INDEX endpoint_health_paused ON postrider.endpoint_health USING btree (endpoint) WHERE paused;

CREATE INDEX endpoint_health_releasing ON postrider.endpoint_health USING btree (partition) WHERE releasing;

CREATE INDEX endpoint_health_state ON postrider.endpoint_health USING btree (state, endpoint) WHERE (state <> 'healthy'::text);

CREATE INDEX endpoint_partition ON postrider.endpoint USING btree (partition, id);

CREATE INDEX endpoint_secret_endpoint ON postrider.endpoint_secret USING btree (endpoint);

CREATE INDEX endpoint_tenant ON postrider.endpoint USING btree (tenant, id) WHERE (deleted_at IS NULL);

CREATE UNIQUE INDEX endpoint_uid ON postrider.endpoint USING btree (tenant, uid) WHERE (deleted_at IS NULL);

CREATE INDEX event_key_created_at ON postrider.event_key USING btree (created_at);

CREATE INDEX kept_answer_age ON postrider.kept_answer USING btree (began_at);

CREATE INDEX operation_running ON postrider.operation USING btree (next_at) WHERE (state = 'running'::text);

CREATE INDEX subscription_endpoint ON postrider.subscription USING btree (endpoint);

CREATE INDEX subscription_pattern ON postrider.subscription USING btree (((pattern || ''::text)), endpoint);

CREATE INDEX tally_at ON postrider.tally USING btree (at);

CREATE INDEX tenant_daily_bytes ON postrider.tenant USING btree (id) WHERE (daily_bytes IS NOT NULL);

CREATE INDEX tenant_ingest_rate ON postrider.tenant USING btree (id) WHERE (ingest_rate IS NOT NULL);

ALTER INDEX postrider.attempt_at ATTACH PARTITION postrider.attempt_20210704_at_idx;

ALTER INDEX postrider.attempt_unsuccessful_at ATTACH PARTITION postrider.attempt_20210704_at_idx1;

ALTER INDEX postrider.attempt_delivery ATTACH PARTITION postrider.attempt_20210704_delivery_idx;

ALTER INDEX postrider.attempt_unsuccessful ATTACH PARTITION postrider.attempt_20210704_delivery_idx1;

ALTER INDEX postrider.attempt_unsuccessful_endpoint ATTACH PARTITION postrider.attempt_20210704_endpoint_at_idx;

ALTER INDEX postrider.attempt_endpoint ATTACH PARTITION postrider.attempt_20210704_endpoint_delivery_idx;

ALTER INDEX postrider.event_pkey ATTACH PARTITION postrider.event_20210704_pkey;

CREATE TRIGGER api_key_changed AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON postrider.api_key FOR EACH STATEMENT EXECUTE FUNCTION postrider.api_key_changed();

CREATE TRIGGER endpoint_health_note AFTER INSERT OR UPDATE ON postrider.endpoint_health FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_health_note();

CREATE TRIGGER endpoint_stamp BEFORE INSERT OR UPDATE ON postrider.endpoint FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_stamp();

CREATE TRIGGER endpoint_url_first AFTER INSERT ON postrider.endpoint FOR EACH ROW EXECUTE FUNCTION postrider.endpoint_url_note();

CREATE TRIGGER endpoint_url_next AFTER UPDATE ON postrider.endpoint FOR EACH ROW WHEN ((old.url IS DISTINCT FROM new.url)) EXECUTE FUNCTION postrider.endpoint_url_note();

CREATE TRIGGER event_type_stamp BEFORE INSERT OR DELETE OR UPDATE ON postrider.event_type FOR EACH ROW EXECUTE FUNCTION postrider.event_type_stamp();

CREATE TRIGGER event_type_truncated BEFORE TRUNCATE ON postrider.event_type FOR EACH STATEMENT EXECUTE FUNCTION postrider.event_type_stamp();

CREATE TRIGGER ring AFTER INSERT ON postrider.event FOR EACH STATEMENT WHEN ((current_setting('postrider.notify'::text, true) = 'on'::text)) EXECUTE FUNCTION postrider.ring();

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

ALTER TABLE ONLY postrider.subscription
    ADD CONSTRAINT subscription_endpoint_fkey FOREIGN KEY (endpoint) REFERENCES postrider.endpoint(id) ON DELETE CASCADE;

GRANT USAGE ON SCHEMA postrider TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.add_counts(a bigint[], b bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.api_key_changed() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.cancel_reason(endpoint bigint) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_event(label text, tenant text, type text, payload bytea, key text, kind text, ordering_key text, content_type text, correlation_id text, producer text, schema_version text, traceparent text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_name(field text, value text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_payload(label text, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.check_schema(label text, type text, validate text, rules jsonb, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.checked_headers(label text, given jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_health_note() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_stamp() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.endpoint_url_note() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.event_type_stamp() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.failure(status smallint, error text, reason text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.fingerprint(type text, kind text, content_type text, ordering_key text, headers jsonb, payload bytea) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest(tenants text[], types text[], kinds text[], payloads bytea[], keys text[], fingerprints bytea[], content_types text[], headers jsonb[], ordering_keys text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[], tell boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ingest_one(tenant text, type text, kind text, payload bytea, key text, fingerprint bytea, content_type text, headers jsonb, ordering_key text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, tell boolean, OUT status text, OUT event uuid, OUT deliveries integer, OUT made bigint[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.make_partition(parent text, day date) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.make_partitions(ahead integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.millis_left(until timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.move_health(node uuid, epoch bigint, endpoint bigint, known bigint, name text, state text, cause text, origin text, rung integer, trial_in interval, in_incident boolean, retire_after interval, pause_for interval, shedding boolean, held_max integer, releasing boolean) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.operate_health(endpoint bigint, name text, action text, note text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.partition_name(parent text, day date) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.patterns_of(type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.payload_fault(rules jsonb, payload bytea, content_type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload bytea, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload bytea, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish(tenant text, type text, payload text, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish(tenant text, type text, payload text, key text, kind text, ordering_key text, headers jsonb, content_type text, correlation_id text, producer text, schema_version text, traceparent text, occurred_at timestamp with time zone, OUT event uuid, OUT duplicate boolean, OUT deliveries integer) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.publish_batch(tenants text[], types text[], payloads bytea[], keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[]) FROM PUBLIC;
GRANT ALL ON FUNCTION postrider.publish_batch(tenants text[], types text[], payloads bytea[], keys text[], kinds text[], ordering_keys text[], headers jsonb[], content_types text[], correlation_ids text[], producers text[], schema_versions text[], traceparents text[], occurred_ats timestamp with time zone[]) TO postrider_producer;

REVOKE ALL ON FUNCTION postrider.put_health(was text, fresh postrider.endpoint_health, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.raise_refusal(label text, status text, tenant text, type text, key text, receivers integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.receivers(tenants text[], types text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.receivers_of(tenant text, type text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.refuse(field text, problem text, advice text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.rescue_held() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.ring() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.run_again() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_fault(rule jsonb, value jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.schema_fault_below(name text, fault text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_exhausted(deliveries bigint[], names text[], endpoints bigint[], events uuid[], reasons text[]) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_health(was text, now_is postrider.endpoint_health, name text) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.tell_operators(type text, about jsonb) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.trim_held(chunk integer) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.utc_day() FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.uuid_at(moment timestamp with time zone) FROM PUBLIC;

REVOKE ALL ON FUNCTION postrider.sum_counts(bigint[]) FROM PUBLIC;
