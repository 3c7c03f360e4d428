-- publish and publish_batch take the types that drivers send.

create domain postrider.argument as text;

-- Lets one publish_batch overload take ids and headers of several types. The
-- casts affect only our own type. They belong to no schema, so a dump made with
-- `pg_dump --schema` lacks them; this creates those that are missing.
create or replace function postrider.create_casts() returns void
language plpgsql
set search_path = postrider, pg_temp as $$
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

-- The same elements with subscripts that start at 1.
create or replace function postrider.one_based(field text, given anyarray)
returns anyarray
language plpgsql immutable strict as $$
begin
  if array_ndims(given) > 1 then
    perform refuse(field, format('has %s dimensions', array_ndims(given)),
                   'pass one element per event, and a JSON array as a string');
  elsif array_lower(given, 1) <> 1 then
    return given[:];
  end if;
  return given;
end $$;

-- Other types are rejected because their text can depend on session settings,
-- which would defeat deduplication. `coalesce` reduces a domain to its base type.
create or replace function postrider.key_text(key anyelement) returns text
language plpgsql stable as $$
begin
  if pg_typeof(coalesce(key, null)) <> all (
       '{int2,int4,int8,numeric,uuid,text,varchar}'::regtype[]) then
    perform refuse('key', format('has type %s', pg_typeof(key)),
                   'pass text, an integer or a uuid');
  end if;
  return key::text;
end $$;

-- `coalesce` reduces a domain to its base type.
create or replace function postrider.payload_bytes(payload anyelement)
returns bytea
language plpgsql stable as $$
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

-- Converts an array of payloads, or an untyped array literal. An element of a
-- literal is text unless all of it is in bytea's hex format, which is how
-- drivers write bytes.
create or replace function postrider.payload_array(payloads anyelement)
returns bytea[]
language plpgsql stable
set standard_conforming_strings = on
set array_nulls = on as $$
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
end $$;

create or replace function postrider.check_payload(
  label text, payload bytea, content_type text) returns void
language plpgsql immutable as $$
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
end $$;

create or replace function postrider.checked_headers(label text, given jsonb)
returns jsonb
language plpgsql immutable as $$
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
end $$;

-- This runs in the producer's session, so it pins the settings that affect how
-- function bodies are parsed and how partition bounds are written. Arguments
-- bring the collation of their columns; `collate` overrides it for a whole call.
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
begin
  select * into event, duplicate, deliveries
  from publish(tenant, type, convert_to(payload, 'UTF8'), key, kind,
               ordering_key, headers, content_type, correlation_id, producer,
               schema_version, traceparent, occurred_at);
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

-- See publish.sql for the settings and `collate`.
create or replace function postrider.publish_batch(
  tenants text[], types text[], payloads bytea[], keys text[] default null,
  kinds text[] default null, ordering_keys text[] default null,
  headers jsonb[] default null, content_types text[] default null,
  correlation_ids text[] default null, producers text[] default null,
  schema_versions text[] default null, traceparents text[] default null,
  occurred_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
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

-- Takes an untyped `payloads` as an unparsed array literal. A `text[]` overload
-- could not: PostgreSQL has no preference between two array types.
create or replace function postrider.publish_batch(
  tenants text[], types text[], payloads text, keys text[] default null,
  kinds text[] default null, ordering_keys text[] default null,
  headers jsonb[] default null, content_types text[] default null,
  correlation_ids text[] default null, producers text[] default null,
  schema_versions text[] default null, traceparents text[] default null,
  occurred_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from publish_batch(
    tenants, types, payload_array(payloads), keys, kinds, ordering_keys,
    headers, content_types, correlation_ids, producers, schema_versions,
    traceparents, occurred_ats);
end $$;

-- Takes every other combination of types; see create_casts.sql.
create or replace function postrider.publish_batch(
  tenants postrider.argument[], types text[], payloads anycompatible,
  keys postrider.argument[] default null, kinds text[] default null,
  ordering_keys postrider.argument[] default null,
  headers postrider.argument[] default null,
  content_types text[] default null,
  correlation_ids postrider.argument[] default null,
  producers text[] default null,
  schema_versions postrider.argument[] default null,
  traceparents text[] default null, occurred_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from publish_batch(
    tenants::text[], types, payload_array(payloads), keys::text[], kinds,
    ordering_keys::text[], headers::jsonb[], content_types,
    correlation_ids::text[], producers, schema_versions::text[], traceparents,
    occurred_ats);
end $$;

select postrider.create_casts();

revoke execute on all functions in schema postrider from public;

-- A role that could execute one overload can execute all of the same name.
do $$
declare
  command text;
begin
  for command in
    select distinct format(
      'grant execute on function %s to %s %s', overload.oid::regprocedure,
      acl.grantee::regrole,
      case when acl.is_grantable then 'with grant option' end)
    from pg_proc as granted
    join pg_proc as overload using (pronamespace, proname)
    cross join aclexplode(granted.proacl) as acl
    where pronamespace = 'postrider'::regnamespace
      and proname in ('publish', 'publish_batch')
      and acl.grantee not in (0, overload.proowner)
  loop
    execute command;
  end loop;
end $$;
