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
