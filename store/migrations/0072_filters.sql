-- A payload as filters see it: `{}` unless it is JSON. It never fails.
create or replace function postrider.filter_payload(payload bytea) returns jsonb
language plpgsql immutable as $$
begin
  return convert_from(payload, 'UTF8')::jsonb;
exception when others then
  return postrider.repaired_json(payload);
end $$;

-- Parses JSON that `jsonb` rejects, or returns `{}`. It drops a byte order mark,
-- replaces \u0000 and unpaired surrogates with U+FFFD, and clamps exponents.
create or replace function postrider.repaired_json(payload bytea) returns jsonb
language plpgsql immutable
set standard_conforming_strings = on as $$
declare
  body text collate "C";
begin
  if substr(payload, 1, 3) = '\xefbbbf' then
    payload := substr(payload, 4);
  end if;
  -- After this, every backslash starts an escape. \U marks surrogate pairs.
  body := replace(convert_from(payload, 'UTF8'), '\\', '\u005c');
  body := regexp_replace(body, '\\u([dD][89abAB]..)\\u([dD][c-fC-F]..)',
                         '\\U\1\\U\2', 'g');
  body := regexp_replace(body, '\\u(?:0000|[dD][89a-fA-F]..)', '\\ufffd', 'g');
  body := replace(body, '\U', '\u');
  begin
    return body::jsonb;
  exception when numeric_value_out_of_range then
    return regexp_replace(body, '([0-9][eE][+-]?)[0-9]{5,}(\s*(?:[],}]|$))',
                          '\19999\2', 'g')::jsonb;
  end;
exception when others then
  return '{}';
end $$;

-- `$type` and `$headers` of a filter's predicate. Header names are lowercase,
-- and svix-channels is an array.
create or replace function postrider.filter_variables(type text, headers jsonb)
returns jsonb
language plpgsql immutable as $$
declare
  by_name jsonb;
begin
  if jsonb_typeof(headers) = 'array' then
    select jsonb_object_agg(
             name, case name when 'svix-channels'
                        then to_jsonb(regexp_split_to_array(value, ' *, *'))
                        else to_jsonb(value) end)
    into by_name
    from jsonb_array_elements(headers) as item(h),
         lateral (select lower((h ->> 'name') collate "C") as name,
                         h ->> 'value' as value) as one
    where name is not null;
  end if;
  return jsonb_build_object('type', type, 'headers', coalesce(by_name, '{}'));
end $$;

-- Evaluates a compiled filter. Null if that would take over two million
-- comparisons: PostgreSQL keeps memory for each one until the last is done.
create or replace function postrider.filter_matches(
  predicate jsonpath, cost jsonb, body jsonb, variables jsonb) returns boolean
language plpgsql immutable as $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    if total > 2000000 then
      return null;
    end if;
  end loop;
  return jsonb_path_match(body, predicate, variables, true) is true;
exception when others then
  return null;
end $$;

-- The endpoints whose filters do not match an event. A null predicate matches.
create or replace function postrider.filtered_out(
  endpoints bigint[], predicates jsonpath[], type text, headers jsonb,
  payload bytea) returns bigint[]
language plpgsql stable as $$
declare
  body jsonb := postrider.filter_payload(payload);
  variables jsonb := postrider.filter_variables(type, headers);
  predicate jsonpath;
  matches boolean;
  i int := 0;
  rejected bigint[] := '{}';
begin
  -- Too few values to reach the limit of filter_matches.
  if octet_length(payload) <= 12288 then
    foreach predicate in array predicates loop
      i := i + 1;
      if predicate is not null
         and jsonb_path_match(body, predicate, variables, true) is not true then
        rejected := array_append(rejected, endpoints[i]);
      end if;
    end loop;
    return rejected;
  end if;
  foreach predicate in array predicates loop
    i := i + 1;
    continue when predicate is null;
    select postrider.filter_matches(predicate, e.filter_cost, body, variables)
    into matches from postrider.endpoint as e where e.id = endpoints[i];
    if matches is null then
      raise warning 'postrider: an event of type % has too many values for an '
                    'endpoint''s filter, and is not delivered to it', type;
    end if;
    if matches is not true then
      rejected := array_append(rejected, endpoints[i]);
    end if;
  end loop;
  return rejected;
end $$;

-- The endpoints that subscribe to a type, before their filters are applied.
create or replace function postrider.routes_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select e.id, e.partition,
         -- Null if the key is in a header or the payload.
         case e.ordering_key when 'event' then true when 'endpoint' then false end,
         e.max_age, coalesce(h.intake, 'queued'), e.filter_predicate
  -- Distinct, since an endpoint that matches by several patterns is one.
  from (select distinct s.endpoint
        from unnest(postrider.patterns_of($2)) as asked(pattern)
        cross join lateral (
          select s.endpoint from postrider.subscription as s
          where s.tenant = $1 and s.pattern = asked.pattern offset 0) as s
       ) as wanted
  cross join lateral (
    select * from postrider.endpoint as e
    where e.id = wanted.endpoint offset 0) as e
  left join lateral (
    select h.intake from postrider.endpoint_health as h
    where h.endpoint = wanted.endpoint offset 0) as h on true
  where e.deleted_at is null
$$;

create or replace function postrider.routes(tenants text[], types text[])
returns table (tenant text, type text, endpoint bigint, partition smallint,
               by_event boolean, max_age interval, intake text,
               predicate jsonpath)
language plpgsql stable rows 500
set enable_nestloop = on
set enable_hashjoin = off
set enable_mergejoin = off
set enable_memoize = off as $$
#variable_conflict use_column
begin
  -- A tenant without subscribers has one row of nulls; an unknown one has none.
  return query
    with pair as materialized (
      select distinct t.id as tenant, u.type collate "C" as type
      from unnest(tenants, types) as u(tenant, type)
      cross join lateral (
        select t.id from tenant as t
        where t.id = u.tenant collate "C" offset 0) as t)
    select pair.tenant, pair.type, r.*
    from pair left join lateral routes_of(pair.tenant, pair.type) as r
      on true;
end $$;

create or replace function postrider.receivers_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text)
language sql stable rows 1 as $$
  select endpoint, partition, by_event, max_age, intake
  from postrider.routes_of($1, $2)
$$;

create or replace function postrider.receivers(tenants text[], types text[])
returns table (tenant text, type text, endpoint bigint, partition smallint,
               by_event boolean, max_age interval, intake text)
language sql stable rows 500 as $$
  select tenant, type, endpoint, partition, by_event, max_age, intake
  from postrider.routes($1, $2)
$$;

create or replace function postrider.ingest(
  tenants text[], types text[], kinds text[], payloads bytea[], keys text[],
  fingerprints bytea[], content_types text[], headers jsonb[],
  ordering_keys text[], correlation_ids text[], producers text[],
  schema_versions text[], traceparents text[], occurred_ats timestamptz[],
  tell boolean default false)
returns table (ordinal int, status text, event uuid, deliveries int,
               made bigint[])
language plpgsql rows 500
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_nestloop = off
set enable_mergejoin = off
set enable_seqscan = off
set jit = off as $$
#variable_conflict use_column
declare
  -- The reader takes a delivery for late only if its transaction was running,
  -- with an id, when a higher delivery id was seen: so the transaction's id
  -- comes first, then the deliveries' ids.
  before xid8 := pg_current_xact_id();
  n int := cardinality(types);
  moment timestamptz := clock_timestamp();
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  today text := to_char(now() at time zone 'UTC', 'YYYYMMDD');
  millis text := lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                      12, '0');
  seed bytea := uuid_send(gen_random_uuid());
  verdicts text[];
  ids uuid[];
  counts int[];
  repeats boolean;
  told bigint[];
begin
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  -- For what is cancelled at once.
  if to_regclass('attempt_' || today) is null then
    perform make_partition('attempt', today::date);
  end if;

  with item as materialized (
    select o, tenants[o] collate "C" as tenant, types[o] collate "C" as type,
           keys[o] collate "C" as key,
           coalesce(kinds[o], 'event') as kind,
           (millis || '7' || substr(to_hex(4096 + (o & 4095)), 2) || '8'
            || substr(encode(sha256(seed || int4send(o)), 'hex'), 1, 15))::uuid
             as id
    from generate_series(1, n) as o
  ), route as materialized (
    select * from routes(tenants, types)
  ), reach as (
    select tenant, type, count(endpoint)::int as subscribers,
           array_agg(endpoint) filter (where predicate is not null) as filtered,
           array_agg(predicate) filter (where predicate is not null)
             as predicates
    from route group by tenant, type
  ), judged as materialized (
    select matched.*, subscribers - cardinality(skipped) as receivers,
           case when subscribers is null then 'unknown_tenant'
                when kind = 'command'
                     and subscribers - cardinality(skipped) <> 1
                then 'not_one_receiver'
                else 'accepted' end as verdict
    from (select item.*, subscribers,
                 case when filtered is null then '{}'
                      else filtered_out(filtered, predicates, type, headers[o],
                                        payloads[o]) end as skipped
          from item left join reach using (tenant, type) offset 0) as matched
  ), keyed as (
    -- In one order for everybody: two batches with the same keys wait for
    -- each other but never in a circle.
    insert into event_key (tenant, key, event, fingerprint)
    select distinct on (tenant, key) tenant, key, id,
           coalesce(fingerprints[o],
                    fingerprint(type, kind, content_types[o],
                                ordering_keys[o], headers[o], payloads[o]))
    from judged
    where key is not null and verdict = 'accepted'
    order by tenant, key, o
    on conflict do nothing
    returning event
  ), accepted as materialized (
    select judged.*
    from judged left join keyed on keyed.event = judged.id
    where verdict = 'accepted' and (key is null or keyed.event is not null)
  ), queued as (
    -- Ids are drawn in the order of the batch: it is the order of sending.
    insert into delivery (endpoint, stream, deadline, event, size, partition,
                          state, due_at)
    select endpoint,
           case when by_event and ordering_keys[o] is not null
                then hashtextextended(ordering_keys[o], 0)
                when by_event is null
                then stream_of((select e.ordering_key from endpoint as e
                                where e.id = route.endpoint),
                               ordering_keys[o], headers[o], payloads[o])
                else 0 end,
           now() + max_age, accepted.id, octet_length(payloads[o]), partition,
           intake, case when intake = 'held' then 'infinity'::timestamptz end
    from accepted join route using (tenant, type)
    where endpoint is not null and intake <> 'cancelled'
      and endpoint <> all (skipped)
    order by o, endpoint
    returning id, event,
              case state when 'queued' then endpoint else 0 end as whom,
              partition, stream, deadline
  ), refused as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at)
    select nextval('delivery_id'), endpoint, accepted.id, 0, partition, 0,
           false, true, 'cancelled', cancel_reason(endpoint), now()
    from accepted join route using (tenant, type)
    where endpoint is not null and intake = 'cancelled'
      and endpoint <> all (skipped)
    returning delivery as id, event, 0::bigint, 0::smallint, 0::bigint, now()
  ), fresh as materialized (
    table queued union all table refused
  ), span as (
    select event, min(id) as first, max(id) as last, count(*)::int as size
    from fresh group by event
  ), stored as (
    insert into event (
      id, tenant, kind, type, key, content_type, headers, ordering_key,
      correlation_id, producer, schema_version, traceparent, occurred_at,
      first_delivery, last_delivery, deliveries, payload)
    select id, tenant, kind, type, key,
           coalesce(content_types[o], 'application/json'), headers[o],
           ordering_keys[o], correlation_ids[o], producers[o],
           schema_versions[o], traceparents[o], occurred_ats[o],
           first, last, coalesce(size, 0), payloads[o]
    from accepted left join span on span.event = accepted.id
    returning id, deliveries
  )
  select array_agg(case when verdict = 'accepted' and stored.id is null
                        then 'repeat' else verdict end order by o),
         array_agg(stored.id order by o),
         array_agg(coalesce(stored.deliveries, receivers, 0) order by o),
         coalesce(bool_or(stored.id is null and key is not null), false),
         (select array_agg(array[o, fresh.id, whom, partition, stream,
                                 millis_left(deadline)])
          from fresh join accepted on accepted.id = fresh.event
          where tell and (select count(*) from fresh) <= 1024)
  into verdicts, ids, counts, repeats, told
  from judged left join stored on stored.id = judged.id;

  if not repeats then
    return query
      select o, verdicts[o], ids[o], counts[o], case o when 1 then told end
      from generate_series(1, n) as o;
    return;
  end if;

  -- A new statement sees the winners of the keys, of this batch and of others
  -- that have committed meanwhile. A key decides before anything else: a
  -- command is not refused for a receiver that has gone since it was accepted.
  return query
    select o,
           case when winner.event is null and verdicts[o] = 'repeat'
                -- The key was purged between the two statements.
                then run_again()
                when winner.event is null then verdicts[o]
                when winner.fingerprint
                     = coalesce(fingerprints[o],
                                fingerprint(types[o], kinds[o],
                                            content_types[o],
                                            ordering_keys[o], headers[o],
                                            payloads[o]))
                then 'duplicate' else 'key_conflict' end,
           coalesce(winner.event, ids[o]),
           coalesce(first.deliveries, counts[o]), case o when 1 then told end
    from generate_series(1, n) as o
    left join lateral (
      select k.event, k.fingerprint from event_key as k
      where ids[o] is null and k.tenant = tenants[o] and k.key = keys[o]
        -- Of two in this batch the earlier one was there first.
        and coalesce(array_position(ids, k.event), 0) < o
      offset 0) as winner on true
    left join lateral (
      select e.deliveries from event as e where e.id = winner.event
      offset 0) as first on true;
end $$;

create or replace function postrider.ingest_one(
  tenant text, type text, kind text, payload bytea, key text,
  fingerprint bytea, content_type text, headers jsonb, ordering_key text,
  correlation_id text, producer text, schema_version text, traceparent text,
  occurred_at timestamptz, tell boolean default false,
  out status text, out event uuid, out deliveries int, out made bigint[])
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_hashjoin = off
set enable_mergejoin = off
set enable_seqscan = off
set enable_memoize = off
set jit = off as $$
#variable_conflict use_variable
declare
  before xid8 := pg_current_xact_id(); -- as below, ahead of delivery ids
  moment timestamptz := clock_timestamp();
  day text := to_char(moment at time zone 'UTC', 'YYYYMMDD');
  id uuid := (lpad(to_hex(floor(extract(epoch from moment) * 1000)::bigint),
                   12, '0')
              || '7' || substr(gen_random_uuid()::text, 16))::uuid;
  endpoints bigint[];
  partitions smallint[];
  by_event boolean[];
  ages interval[];
  intakes text[];
  predicates jsonpath[];
  filtered boolean;
  skipped bigint;
  first bigint;
  last bigint;
  known bytea;
  won boolean := false;
begin
  if to_regclass('event_' || day) is null then
    perform make_partition('event', day::date);
  end if;
  kind := coalesce(kind, 'event');
  content_type := coalesce(content_type, 'application/json');
  if key is not null and fingerprint is null then
    fingerprint := fingerprint(type, kind, content_type, ordering_key,
                               headers, payload);
  end if;

  -- Once for all that follows, so that a command has the one receiver that it
  -- was counted to have.
  select array_agg(r.endpoint), array_agg(r.partition), array_agg(r.by_event),
         array_agg(r.max_age), array_agg(r.intake), array_agg(r.predicate),
         count(r.predicate) > 0
  into endpoints, partitions, by_event, ages, intakes, predicates, filtered
  from (select * from routes_of(tenant, type) order by endpoint) as r;
  deliveries := coalesce(cardinality(endpoints), 0);
  if filtered then
    foreach skipped in array filtered_out(endpoints, predicates, type, headers,
                                          payload) loop
      -- Without an intake, neither insert below takes it.
      intakes[array_position(endpoints, skipped)] := null;
      deliveries := deliveries - 1;
    end loop;
  end if;
  if deliveries = 0
     and not exists (select from tenant as t where t.id = tenant) then
    status := 'unknown_tenant';
  elsif kind = 'command' and deliveries <> 1 then
    status := 'not_one_receiver';
  elsif key is not null then
    insert into event_key (tenant, key, event, fingerprint)
    values (tenant, key, id, fingerprint) on conflict do nothing;
    won := found;
  else
    won := true;
  end if;

  if not won then
    select k.event, k.fingerprint into event, known
    from event_key as k where k.tenant = tenant and k.key = key;
    if event is not null then
      status := case when known = fingerprint
                     then 'duplicate' else 'key_conflict' end;
      select e.deliveries into deliveries from event as e where e.id = event;
      deliveries := coalesce(deliveries, 0);
    elsif status is null then
      status := run_again(); -- the key was purged meanwhile
    end if;
    return;
  end if;

  if deliveries > 0 then
    with queued as (
      insert into delivery (endpoint, stream, deadline, event, size, partition,
                            state, due_at)
      select r.endpoint,
             case when r.by_event and ordering_key is not null
                  then hashtextextended(ordering_key, 0)
                  when r.by_event is null
                  then stream_of((select e.ordering_key from endpoint as e
                                  where e.id = r.endpoint),
                                 ordering_key, headers, payload)
                  else 0 end,
             now() + r.max_age, id, octet_length(payload), r.partition,
             r.intake,
             case when r.intake = 'held' then 'infinity'::timestamptz end
      from unnest(endpoints, partitions, by_event, ages, intakes)
        as r(endpoint, partition, by_event, max_age, intake)
      where r.intake <> 'cancelled'
      returning delivery.id, delivery.endpoint, delivery.partition,
                delivery.stream, delivery.state, delivery.deadline)
    select min(q.id), max(q.id),
           case when tell and count(*) <= 1024
                then array_agg(array[1, q.id,
                                     case q.state when 'queued' then q.endpoint
                                          else 0 end,
                                     q.partition, q.stream,
                                     millis_left(q.deadline)]) end
    into first, last, made from queued as q;
    if 'cancelled' = any (intakes) then
      if to_regclass(partition_name('attempt', utc_day())) is null then
        perform make_partition('attempt', utc_day());
      end if;
      with refused as (
        insert into attempt (delivery, endpoint, event, duration_ms, partition,
                             number, sent, final, outcome, reason, started_at)
        select nextval('delivery_id'), r.endpoint, id, 0, r.partition, 0,
               false, true, 'cancelled', cancel_reason(r.endpoint), now()
        from unnest(endpoints, partitions, intakes)
          as r(endpoint, partition, intake)
        where r.intake = 'cancelled'
        returning attempt.delivery)
      select least(first, min(delivery)), greatest(last, max(delivery)),
             case when tell
                  then made || array_agg(array[1, delivery, 0, 0, 0, 0]) end
      into first, last, made from refused;
    end if;
  end if;
  insert into event (
    id, tenant, kind, type, key, content_type, headers, ordering_key,
    correlation_id, producer, schema_version, traceparent, occurred_at,
    first_delivery, last_delivery, deliveries, payload)
  values (id, tenant, kind, type, key, content_type, headers, ordering_key,
          correlation_id, producer, schema_version, traceparent, occurred_at,
          first, last, deliveries, payload);
  status := 'accepted';
  event := id;
end $$;

revoke execute on all functions in schema postrider from public;
