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

-- Lets the queued deliveries of an event that this transaction has just ingested
-- pass their endpoints' backlog: each is due now, in a stream of its own. See
-- core/ordering/immediate.hpp. An endpoint that promises an order is left out.
create or replace function postrider.pass_queue(published uuid) returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
declare
  homes smallint[] := array(select generate_series(0, 255));
  moment timestamptz := clock_timestamp();
  first bigint;
  last bigint;
  keys bigint[];
begin
  select e.first_delivery, e.last_delivery into first, last
  from event as e where e.id = published;
  select array_agg(d.endpoint) into keys from delivery as d
  where d.partition = any(homes) and d.id between first and last
    and (d.event = published) is true;
  select array_agg(e.id), array_agg(e.partition) into keys, homes
  from endpoint as e
  where e.id = any(keys) and e.ordering <> 'strict'
    and not e.commit_order and not e.stream_sequence;
  if keys is not null then
    update delivery as d set state = 'retrying', due_at = moment, stream = -d.id
    where d.partition = any(homes) and d.id between first and last
      and (d.event = published and d.endpoint = any(keys)
           and d.state = 'queued') is true;
  end if;
end $$;
