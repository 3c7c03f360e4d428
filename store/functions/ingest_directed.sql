-- `ingest_scheduled` for a batch in which some event passes the queue or has
-- `endpoint_ids`: ids or uids, separated by commas. If one of those is unknown,
-- the status is `unknown_endpoint` and `deliveries` is its place, from 1.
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
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  too_early boolean := older_node('directed_events') is not null;
  chosen bigint[];
  unknown int[];
begin
  for i in 1 .. cardinality(types) loop
    if too_early and (endpoint_ids[i] is not null or immediates[i]) then
      tenants[i] := ''; -- which `ingest_scheduled` reports as `older_node`
    elsif endpoint_ids[i] is not null then
      chosen := array(select endpoint_key(tenants[i], name)
                      from unnest(string_to_array(endpoint_ids[i], ',')) as name);
      unknown[i] := array_position(chosen, null);
      -- `ingest` rejects an empty list, unless the event is a duplicate.
      types[i] := types[i] || '  @' || array(
        select distinct k from unnest(chosen) as k
        where unknown[i] is null order by k)::text;
    end if;
  end loop;
  for ordinal, status, event, deliveries in
    select i.ordinal, i.status, i.event, i.deliveries
    from ingest_scheduled(tenants, types, kinds, payloads, keys, fingerprints,
                          content_types, headers, ordering_keys, correlation_ids,
                          producers, schema_versions, traceparents, occurred_ats,
                          deliver_ats, expires_ats) as i
  loop
    if status = 'not_one_receiver' and unknown[ordinal] is not null then
      status := 'unknown_endpoint';
      deliveries := unknown[ordinal];
    elsif status = 'accepted' and immediates[ordinal] then
      perform pass_queue(event);
    end if;
    return next;
  end loop;
end $$;
