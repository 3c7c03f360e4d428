-- What stays off while a node runs whose binary lacks `first_migration`.
create table postrider.feature (
  name            text primary key,
  first_migration int not null,
  -- Nodes with the role `worker` need not know it.
  api_only        boolean not null default false);

-- Each comment says what such a node would do.
insert into postrider.feature values
  ('schema_tables', 41, false),        -- misread the compiled schema
  ('ordering_and_formats', 56, false), -- ignore the endpoint's settings
  ('reset', 61, false),                -- treat the delivery as exhausted
  ('broker_targets', 63, false),       -- reject the URL
  ('drain_to', 63, false),             -- take leases during the drain
  ('batches', 66, false),              -- send single events
  ('filters', 66, false),              -- ignore the filter
  ('scheduling', 67, false),           -- send another webhook-id
  ('webhook_sources', 71, false),      -- answer the provider with 401
  ('portal', 73, true),                -- reject the token as an invalid API key
  ('packed_successes', 79, false),     -- report the deliveries as missing
  ('sequence_offsets', 85, false);     -- not add the offset

-- The names of the running nodes whose release predates a row of `feature`. A
-- node counts as running for `leases` lease times after its last heartbeat.
-- Raises an error for an unknown feature. On Citus, only for the coordinator.
create or replace function postrider.older_nodes(feature text, leases int default 1)
returns text[]
language plpgsql stable
set jit = off as $$
declare
  names text[];
begin
  select array(select n.name from postrider.node as n
               where n.migrations < f.first_migration
                 and not (f.api_only and n.role = 'worker')
                 and -postrider.ms_until(n.heartbeat_at) / leases < n.lease_ms
               order by n.name)
  into names from postrider.feature as f where f.name = $1;
  if not found then
    raise 'postrider: unknown feature %', quote_nullable($1)
      using errcode = 'undefined_object';
  end if;
  return names;
end $$;

-- One of `older_nodes`, or null if the feature can be used. Also works on a Citus
-- worker. Write `(select postrider.older_node('…'))` to ask once per statement.
create or replace function postrider.older_node(feature text) returns text
language plpgsql stable as $$
begin
  /*citus:
  if not citus_is_coordinator() then
    return (select o.names[1]
            from postrider.coordinator, postrider.older_nodes($1) as o(names));
  end if; */
  return (postrider.older_nodes($1))[1];
end $$;

-- The name of a running node whose release predates scheduling, or null. It
-- would send another webhook-id, and drop payloads that are not due yet.
create or replace function postrider.node_without_scheduling() returns text
language sql stable as $$
  select postrider.older_node('scheduling')
$$;

-- Returns the current history. After a change, first decides whether sequence
-- numbers jump, once every node that ran at the time has joined the new history
-- or must have stopped sending.
create or replace function postrider.decide_history() returns postrider.history
language plpgsql set search_path = postrider, pg_temp as $$
declare
  latest history;
  absent_until timestamptz;
  last_id bigint;
  result text;
  jumped_offset numeric;
begin
  select * into strict latest from history order by number desc limit 1;
  if latest.outcome is not null then
    return latest;
  end if;
  perform pg_advisory_xact_lock(7305452081);
  select * into strict latest from history order by number desc limit 1;
  -- Leases can expire during a failover, so nodes get some time to reconnect.
  select max(greatest(
           w.seen_at + w.lease_ms * interval '1 ms',
           case when not latest.lost
                then latest.noticed_at + w.lease_ms * interval '1 ms' / 4 end))
  into absent_until
  from history_witness as w
  where w.history <> latest.id and w.lease_ms > 0
    and w.seen_at + w.lease_ms * interval '1 ms' > latest.missing_from;
  if latest.outcome is not null or absent_until > clock_timestamp() then
    return latest;
  end if;

  result := case
    when latest.confirmed and not latest.lost and absent_until is null
    then 'intact'
    -- It would not add the offset. It may still be reconnecting.
    when older_nodes('sequence_offsets',
                     case latest.cause when 'declared' then 1 else 10 end) <> '{}'
    then 'older_nodes'
    else 'jumped' end;
  last_id := coalesce(pg_sequence_last_value('postrider.delivery_id'), 0);
  -- The jump takes the oldest open delivery past every number that can have
  -- been used: a million a second from each known point, and a minute for clock
  -- differences. It grows with time and counts no period twice, so it also
  -- passes earlier jumps that were lost.
  select last_id + max(known.reached + 1000000 * (60 + greatest(0, extract(
           epoch from clock_timestamp() - greatest(known.at, latest.missing_from)))))
  into jumped_offset
  from (select h.sequence_offset, h.decided_at from history as h
        where h.outcome is not null
        union all
        select w.reached, w.reached_at from history_witness as w
        union all
        select 0, null) as known(reached, at);
  update history
  set outcome = result, decided_at = clock_timestamp(), last_delivery = last_id,
      sequence_offset = case when result <> 'jumped' then sequence_offset
                        else least(2::numeric ^ 48, jumped_offset) end
  where number = latest.number
  returning * into latest;
  return latest;
end $$;

revoke execute on all functions in schema postrider from public;
