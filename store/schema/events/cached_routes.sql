-- What a node needs to cache routes; see store/ingest/route_cache.hpp. Every change
-- to a route gives its endpoint a new version.

-- The routes of these events. One `lasts` if it holds until its endpoint changes.
create or replace function postrider.routes_to_cache(
  tenants text[], types text[], original_types text[], max_routes int)
returns table (ordinal int, lasts boolean, endpoint bigint, partition smallint,
               key_source text, max_age_us bigint, intake text)
language plpgsql
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
declare
  routes postrider.batch_route := postrider.find_routes(
    tenants, types, original_types, null, max_routes => max_routes);
begin
  return query
    select r.owner,
           r.intake in ('queued', 'held') and r.predicate is null
           and (select not postrider.can_wait(e.filter_cost, e.group_id)
                from postrider.endpoint as e where e.id = r.endpoint) is true,
           r.endpoint, r.partition, r.key_source,
           (extract(epoch from r.max_age) * 1000000)::bigint, r.intake
    from unnest(routes.owners, routes.endpoints, routes.partitions,
                routes.key_sources, routes.max_ages, routes.intakes,
                routes.predicates)
      as r(owner, endpoint, partition, key_source, max_age, intake, predicate);
end $$;

-- The tenants that have an endpoint of a later version. Null if there are too many
-- changes to list.
create or replace function postrider.changed_tenants(version bigint) returns text[]
language plpgsql stable
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off as $$
declare
  changed text[];
begin
  -- `detach_deleted_tenant` may have renamed the tenant since.
  select array(select split_part(e.tenant, '~', 1) from postrider.endpoint as e
               where e.version > $1 order by e.version limit 257)
  into changed;
  return case when cardinality(changed) <= 256 then changed end;
end $$;

-- The `routes` for `ingest_events`, from those that were right at `version`. Null
-- if one of them may have changed.
--
-- `leaders` and `unrouted` are null if the routes of every event are given.
-- Otherwise `unrouted` is like `leaders`, but 0 for those events. `unsubscribed` has
-- the tenants of those among them that have no route.
create or replace function postrider.complete_routes(
  tenants text[], types text[], original_types text[], max_routes int,
  version bigint, leaders int[], unrouted int[], unsubscribed text[],
  owners int[], endpoints bigint[], partitions smallint[], key_sources text[],
  max_ages interval[], intakes text[])
returns postrider.batch_route
language plpgsql as $$
declare
  -- Whoever changes an endpoint waits for the transactions that can still use its
  -- old route, and knows them by their ids. So the id comes before the check.
  before xid8 := pg_current_xact_id();
  others postrider.batch_route;
begin
  if version is null
     or (postrider.changed_tenants(version) && tenants) is not false then
    return null;
  end if;
  -- Deleting a tenant without endpoints changes no version.
  if unsubscribed is not null then
    if not postrider.tenants_exist(unsubscribed) then
      return null;
    end if;
  end if;
  if unrouted is null then
    return row(leaders, null::text[], null::int[], owners, endpoints, partitions,
               key_sources, max_ages, intakes, null::text[], null::jsonpath[],
               false, null::timestamptz)::postrider.batch_route;
  end if;
  others := postrider.find_routes(tenants, types, original_types, null, unrouted,
                                  null, max_routes);
  others.leaders := leaders;
  others.owners := others.owners || owners;
  others.endpoints := others.endpoints || endpoints;
  others.partitions := others.partitions || partitions;
  others.key_sources := others.key_sources || key_sources;
  others.max_ages := others.max_ages || max_ages;
  others.intakes := others.intakes || intakes;
  return others;
end $$;

create or replace function postrider.tenants_exist(ids text[]) returns boolean
language plpgsql stable
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off as $$
begin
  return ids <@ array(select t.id collate "default" from postrider.tenant as t
                      where t.id = any (ids));
end $$;
