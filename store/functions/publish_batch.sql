-- These only forward to publish_many. A database with release 0.1.0's form has
-- just the first; store/schema/batch_overloads drops and recreates the others.
create or replace function postrider.publish_batch(
  tenants text[], types text[], payloads bytea[], keys text[] default null,
  kinds text[] default null, ordering_keys text[] default null,
  headers jsonb[] default null, content_types text[] default null,
  correlation_ids text[] default null, producers text[] default null,
  schema_versions text[] default null, traceparents text[] default null,
  occurred_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from publish_many(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13);
end $$;

create or replace function postrider.publish_batch(
  tenants text[], types text[], payloads text, keys text[] default null,
  kinds text[] default null, ordering_keys text[] default null,
  headers jsonb[] default null, content_types text[] default null,
  correlation_ids text[] default null, producers text[] default null,
  schema_versions text[] default null, traceparents text[] default null,
  occurred_ats timestamptz[] default null,
  deliver_ats timestamptz[] default null, expires_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from publish_many(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;

create or replace function postrider.publish_batch(
  tenants postrider.argument[], types text[], payloads anycompatible,
  keys postrider.argument[] default null, kinds text[] default null,
  ordering_keys postrider.argument[] default null,
  headers postrider.argument[] default null,
  content_types text[] default null,
  correlation_ids postrider.argument[] default null,
  producers text[] default null,
  schema_versions postrider.argument[] default null,
  traceparents text[] default null, occurred_ats timestamptz[] default null,
  deliver_ats timestamptz[] default null, expires_ats timestamptz[] default null)
returns table (ordinal int, event uuid, duplicate boolean, deliveries int)
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from publish_many(
    $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15);
end $$;
