-- `ingest` for a batch in which some event has `deliver_at` or `expires_at`.
-- While a node of an earlier release runs, those get the status `older_node`.
-- `made` is null: the reader finds the deliveries in the queue.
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
  accepted uuid[] := array_fill(null::uuid, array[cardinality(types)]);
begin
  if node_without_scheduling() is not null then
    for i in 1 .. cardinality(types) loop
      if num_nonnulls(deliver_ats[i], expires_ats[i]) > 0 then
        tenants[i] := ''; -- no tenant has this id, so nothing is stored
      end if;
    end loop;
  end if;
  for ordinal, status, event, deliveries in
    select i.ordinal, i.status, i.event, i.deliveries
    from ingest(tenants, types, kinds, payloads, keys, fingerprints,
                content_types, headers, ordering_keys, correlation_ids,
                producers, schema_versions, traceparents, occurred_ats) as i
  loop
    if tenants[ordinal] = '' then
      status := 'older_node';
    elsif status = 'accepted' then
      accepted[ordinal] := event;
    end if;
    return next;
  end loop;
  perform apply_schedule(accepted, deliver_ats, expires_ats);
end $$;
