#include "store/migrate/grants.hpp"

#include "store/error.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::store {

namespace {

// Revocations come first. A schema without `publish` is still being installed.
constexpr const char* grant_repairs_sql = R"(
with home as (select oid from pg_namespace where nspname = 'postrider'),
routine as (select p.oid, proname from pg_proc p, home
            where pronamespace = home.oid),
producer as (select to_regrole('postrider_producer')::oid as role)
select statement from (
  select 1, 'revoke execute on all routines in schema postrider from public'
  from routine where has_function_privilege('public', oid, 'execute')
  union
  select 2, 'revoke all on all tables in schema postrider from public'
  from pg_class c, home, aclexplode(relacl) as acl
  where relnamespace = home.oid and relkind in ('r', 'p') and acl.grantee = 0
  union
  select 3, 'revoke create on schema postrider from public'
  from home where has_schema_privilege('public', oid, 'create')
  union
  select 4, 'create role postrider_producer nologin'
  from producer where role is null
  union
  select 5, 'grant usage on schema postrider to postrider_producer'
  from home, producer where has_schema_privilege(role, oid, 'usage') is not true
  union
  select 6, format('grant execute on function %s to postrider_producer',
                   oid::regprocedure)
  from routine, producer
  where proname in ('publish', 'publish_batch', 'publish_many', 'publish_to')
    and (has_function_privilege(role, oid, 'execute') is not true
         or has_function_privilege('public', oid, 'execute'))
) as repair (step, statement)
where exists (select from routine where proname = 'publish')
order by step, statement)";

} // namespace

std::vector<std::string> pending_grant_repairs(session& link) {
  std::vector<std::string> out;
  for (const auto& row : link.execute(grant_repairs_sql))
    out.emplace_back(row[0].c_str());
  return out;
}

void repair_grants(session& link,
                   const std::function<void(const std::string&)>& report) {
  auto repairs = pending_grant_repairs(link);
  if (repairs.empty())
    return;
  std::string cause;
  for (const auto& statement : repairs) {
    try {
      // Concurrent changes to one catalog row fail, so take the migration lock.
      link.execute("select pg_advisory_xact_lock(7305452002); " + statement);
    } catch (const error& fault) {
      if (fault.what_kind() == error::kind::transient)
        throw;
      if (cause.empty())
        cause = fault.what();
    }
  }
  // GRANT and REVOKE by a role that is not the owner can do nothing silently.
  const auto left = pending_grant_repairs(link);
  std::erase_if(repairs, [&](const auto& statement) {
    return std::find(left.begin(), left.end(), statement) != left.end();
  });
  if (!repairs.empty())
    report(fmt::format("repaired grants: {}", fmt::join(repairs, "; ")));
  if (!left.empty())
    report(fmt::format("cannot repair grants ({}). As a superuser, run: {}",
                       cause.empty() ? "not the owner" : cause,
                       fmt::join(left, "; ")));
}

} // namespace postrider::store
