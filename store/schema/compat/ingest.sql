-- Nodes of 0.3.0 append a space and its original name to a type. Returns the
-- types (`part` 1) or those names (2).
create or replace function postrider.type_names(types text[], part int)
returns text[] language plpgsql as $$
begin
  -- Only a call of the released `ingest_directed` that was running during the
  -- migration appends endpoints. Ignoring them would send to all subscribers.
  return array(select case when strpos(t, '@') > 0 then postrider.run_again()
                           else nullif(split_part(t, ' ', part), '') end
               from unnest(types) as t);
end $$;

create or replace function postrider.ingest(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean default false)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from ingest_events(
    $1, type_names($2, 1), $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    $15, type_names($2, 2));
end $$;

create or replace function postrider.ingest_scheduled(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  deliver_ats timestamptz[], expires_ats timestamptz[])
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from ingest_events(
    $1, type_names($2, 1), $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    false, type_names($2, 2), $15, $16);
end $$;

create or replace function postrider.ingest_directed(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  deliver_ats timestamptz[], expires_ats timestamptz[], endpoint_ids text[],
  immediates boolean[])
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from ingest_events(
    $1, type_names($2, 1), $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    false, type_names($2, 2), $15, $16, $17, $18);
end $$;

create or replace function postrider.ingest_rows(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean, stop_at_rejection boolean)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from ingest_rows(
    $1, type_names($2, 1), $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    $15, type_names($2, 2), $16);
end $$;

create or replace function postrider.ingest_one(
  tenant text, type text, kind text, payload bytea, key text,
  fingerprint bytea, content_type text, headers jsonb, ordering_key text,
  correlation_id text, producer text, schema_version text, traceparent text,
  occurred_at timestamptz, tell boolean default false,
  out status text, out event uuid, out deliveries int, out made bigint[])
language plpgsql as $$
begin
  select * into status, event, deliveries, made from postrider.ingest_one(
    $1, split_part($2, ' ', 1), $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
    $14, $15, nullif(split_part($2, ' ', 2), ''));
end $$;
