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
