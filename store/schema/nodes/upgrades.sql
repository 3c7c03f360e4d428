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
                 and -postrider.ms_until(postrider.last_heartbeat(n)) / leases
                     < n.lease_ms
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

-- Release 0.1.0 would take packed successes for missing deliveries, so it must
-- not start while there are any. Before it does any work, it sends the statement
-- below, which no later release sends. It exits on this SQLSTATE, and prints only
-- the first line of the error.
create or replace function postrider.refuse_release_without_packs() returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  if current_query() is distinct from 'select postrider.make_partitions($1::int)'
  then
    return;
  end if;
  if exists (select from success) then
    raise 'postrider 0.1.0 cannot run on this database: it has packed successes, '
          'which 0.1.0 would report as missing. Run a newer release, or unpack '
          'them: see "Rolling back" in its docs/upgrading.md'
      using errcode = 'insufficient_privilege';
  end if;
end $$;
