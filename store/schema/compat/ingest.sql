-- Nodes of 0.3.0 append a space and its original name to a type, and its
-- `ingest_directed` appends endpoints; see `event_routes`. `routes` is null
-- unless some type has those.
create or replace function postrider.decode_types(
  tenants text[], inout types text[], out original_types text[],
  out chosen text[], out routes postrider.batch_route)
language plpgsql as $$
begin
  if strpos(array_to_string(types, '') collate "C", ' ') = 0 then
    return;
  end if;
  for i in 1 .. coalesce(cardinality(types), 0) loop
    original_types[i] := nullif(split_part(types[i], ' ', 2), '');
    chosen[i] := nullif(split_part(types[i], '@', 2), '');
    types[i] := split_part(types[i], ' ', 1);
  end loop;
  if num_nonnulls(variadic chosen) > 0 then
    select r.* into routes
    from /*citus: postrider.coordinator, */ postrider.find_routes(
           tenants, types, original_types, chosen,
           array(select generate_subscripts(types, 1))) as r;
  end if;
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
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_events(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    $15, t.original_types, routes => t.routes);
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
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_events(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    false, t.original_types, $15, $16, routes => t.routes);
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
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_events(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    false, t.original_types, $15, $16, $17, $18, t.routes);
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
declare
  t record := decode_types($1, $2);
begin
  return query select * from ingest_rows(
    $1, t.types, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14,
    $15, t.original_types, $16, t.routes);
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
