-- Stable like the functions that it calls: otherwise it would not be inlined,
-- but parsed and planned in every transaction.
create or replace function postrider.fingerprint(
  type text, kind text, content_type text, ordering_key text, headers jsonb,
  payload bytea) returns bytea
language sql stable parallel safe as $$
  select sha256(
    convert_to(jsonb_build_array(type, coalesce(kind, 'event'),
                                 coalesce(content_type, 'application/json'),
                                 ordering_key, headers)::text, 'UTF8')
    || payload)
$$;

-- The endpoints that subscribe to a type, before their filters are applied.
create or replace function postrider.routes_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select e.id, e.partition,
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
    select e.id, e.partition, e.ordering_key, e.max_age, e.filter_predicate,
           e.deleted_at, e.draining_since
    from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null and e.draining_since is null
$$;

create or replace function postrider.check_payload(
  label text, payload bytea, content_type text) returns void
language plpgsql immutable as $$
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
end $$;

create or replace function postrider.check_event(
  label text, tenant text, type text, payload bytea, key text, kind text,
  ordering_key text, content_type text, correlation_id text, producer text,
  schema_version text, traceparent text) returns void
language plpgsql immutable as $$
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
  checked := check_payload(label, payload, content_type) is not null;
end $$;

-- The type may be followed by its original name, as for `patterns_of`.
--
-- PostgreSQL initializes the whole plan of a statement on every call, but an
-- expression only once it is reached. So the statements here are small, and
-- whatever is rare is behind an `if`.
create or replace function postrider.ingest_one(
  tenant text, type text, kind text, payload bytea, key text,
  fingerprint bytea, content_type text, headers jsonb, ordering_key text,
  correlation_id text, producer text, schema_version text, traceparent text,
  occurred_at timestamptz, tell boolean default false,
  out status text, out event uuid, out deliveries int, out made bigint[])
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_memoize = off
set jit = off as $$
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

  if deliveries > 0 then
    /*plain*/ lock table delivery in row exclusive mode; /*end*/ -- see `ingest`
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
      if tell and deliveries <= 1024 then
        made := made || array[[1, last,
                               case intakes[r] when 'queued' then endpoints[r]
                                    else 0 end,
                               partitions[r], coalesce(streams[r], 0),
                               millis_left(deadlines[r])]];
      end if;
    end loop;
    insert into delivery (id, endpoint, stream, deadline, event, size,
                          partition, state, due_at)
    select ids[r], endpoints[r], coalesce(streams[r], 0), deadlines[r], id,
           octet_length(payload), partitions[r], intakes[r],
           case when intakes[r] = 'held' then 'infinity'::timestamptz end
    from generate_series(1, routes) as r where intakes[r] <> 'cancelled';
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

-- This runs in the producer's session, so it pins the settings that affect how
-- function bodies are parsed and how partition bounds are written. Arguments
-- bring the collation of their columns; `collate` overrides it for a whole call.
-- The usual calls are assignments, which unlike queries need no executor.
create or replace function postrider.publish(
  tenant text, type text, payload bytea, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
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

create or replace function postrider.publish(
  tenant text, type text, payload text, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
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

-- The overloads below only convert types. PostgreSQL prefers exact matches, and
-- `text` for an untyped argument, so none of them competes with the two above.
-- One with `headers text` would: it would capture every untyped `headers`.

create or replace function postrider.publish(
  tenant text, type text, payload json, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key, kind, ordering_key,
               headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload jsonb, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key, kind, ordering_key,
               headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload anycompatible, key text default null,
  kind text default 'event', ordering_key text default null,
  headers json default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key, kind, ordering_key,
               headers::jsonb, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant text, type text, payload anycompatible, key anyelement,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, payload_bytes(payload), key_text(key), kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant bigint, type text, payload anycompatible, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key, kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant bigint, type text, payload anycompatible, key anyelement,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant uuid, type text, payload anycompatible, key text default null,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key, kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
end $$;

create or replace function postrider.publish(
  tenant uuid, type text, payload anycompatible, key anyelement,
  kind text default 'event', ordering_key text default null,
  headers jsonb default null, content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
end $$;

-- The overloads below add `deliver_at` and `expires_at`. Their `type` is of a
-- domain, which makes each a worse match than its counterpart above, so a call
-- without those arguments is never ambiguous. Likewise, the last one's `tenant`
-- makes it a worse match than the first.

create or replace function postrider.publish(
  tenant text, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

create or replace function postrider.publish(
  tenant text, type postrider.argument, payload anycompatible,
  key anyelement, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

create or replace function postrider.publish(
  tenant bigint, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

create or replace function postrider.publish(
  tenant bigint, type postrider.argument, payload anycompatible,
  key anyelement, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

create or replace function postrider.publish(
  tenant uuid, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

create or replace function postrider.publish(
  tenant uuid, type postrider.argument, payload anycompatible,
  key anyelement, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key_text(key),
               kind, ordering_key, headers, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

create or replace function postrider.publish(
  tenant postrider.argument, type postrider.argument, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers json default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp as $$
begin
  select * into event, duplicate, deliveries
  from publish(tenant::text, type::text, payload_bytes(payload), key,
               kind, ordering_key, headers::jsonb, content_type, correlation_id,
               producer, schema_version, traceparent, occurred_at);
  perform schedule_published(array[case when not duplicate then event end],
                             array[deliver_at], array[expires_at]);
end $$;

revoke execute on all functions in schema postrider from public;
