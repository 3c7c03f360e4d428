-- `publish` for chosen endpoints of the tenant. See publish.sql for the settings
-- and `collate`.
create or replace function postrider.publish_to(
  tenant text, endpoint_ids text[], type text, payload anycompatible,
  key text default null, kind text default 'event',
  ordering_key text default null, headers jsonb default null,
  content_type text default 'application/json',
  correlation_id text default null, producer text default null,
  schema_version text default null, traceparent text default null,
  occurred_at timestamptz default null, deliver_at timestamptz default null,
  expires_at timestamptz default null,
  out event uuid, out duplicate boolean, out deliveries int)
language plpgsql security definer
set search_path = postrider, pg_temp
set standard_conforming_strings = on
set timezone = 'UTC' as $$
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
end $$;
