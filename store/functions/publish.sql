create or replace function postrider.publish(
  tenant text, type text, payload bytea, key text default null,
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
