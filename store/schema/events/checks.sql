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
end $$;

create or replace function postrider.check_name(field text, value text) returns void
language plpgsql immutable as $$
begin
  if value = '' or length(value) > 255 or value ~ '[\x01-\x1f\x7f]' then
    perform refuse(field, 'empty, too long, or contains a control character',
                   'use 1 to 255 characters, or null');
  end if;
end $$;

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

-- The rules of core/schedule.hpp.
create or replace function postrider.check_schedule(
  label text, deliver_at timestamptz, expires_at timestamptz) returns void
language plpgsql stable
set search_path = postrider, pg_temp as $$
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

create or replace function postrider.refuse(field text, problem text, advice text)
returns void
language plpgsql as $$
begin
  raise 'postrider: %: %', field, problem
    using errcode = 'invalid_parameter_value', hint = advice;
end $$;

create or replace function postrider.raise_refusal(
  label text, status text, tenant text, type text, key text, receivers int)
returns void
language plpgsql stable as $$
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
  when 'older_node' then
    raise 'postrider: deliver_at and expires_at cannot be used until node % has '
          'been upgraded or stopped', quote_literal(older_node('scheduling'))
      using errcode = 'object_not_in_prerequisite_state';
  end case;
end $$;
