#include "store/migrate/batch_overloads.hpp"

#include "store/error.hpp"

#include <fmt/format.h>

#include <string>
#include <vector>

namespace postrider::store {

namespace {

constexpr int schema_of_first_release = 36;
constexpr int first_overloading_migration = 45;

constexpr const char* batch_overloads_sql = R"(
with overload as (
  select p.oid, p.proowner, p.proacl, p.proargtypes[2] as payloads
  from pg_proc as p join pg_namespace as n on n.oid = p.pronamespace
  where n.nspname = 'postrider' and p.proname = 'publish_batch'))";

// Yields the overloads in store/schema/events/publish_many.sql. They run as
// their owner, who must not become whoever switches the form.
constexpr const char* forwarders_sql = R"(
select format($f$create function postrider.publish_batch(%1$s) returns %2$s
language plpgsql security definer rows 500
set search_path = postrider, pg_temp as $$
begin
  return query select * from publish_many(
    %3$s);
end $$$f$, pg_get_function_arguments(oid), pg_get_function_result(oid),
              (select string_agg('$' || n, ', ' order by n)
               from generate_series(1, pronargs) as n)),
       format('alter function %s owner to %s', signature, proowner::regrole),
       format('revoke execute on function %s from public', signature)
from pg_proc,
     format('postrider.publish_batch(%s)', oidvectortypes(proargtypes))
       as signature
where pronamespace = 'postrider'::regnamespace and proname = 'publish_many'
  and proargtypes[2] <> 'bytea[]'::regtype
order by oid)";

constexpr const char* shared_grants_sql = R"(
select distinct format('grant execute on function %s to %s %s',
                       target.oid::regprocedure, acl.grantee::regrole,
                       case when acl.is_grantable then 'with grant option' end)
from overload as target, overload as source, aclexplode(source.proacl) as acl
where source.oid <> target.oid and acl.grantee not in (0, target.proowner))";

constexpr const char* overload_dependents_sql = R"(
select distinct pg_describe_object(d.classid, d.objid, 0)
from overload join pg_depend as d
  on d.refclassid = 'pg_proc'::regclass and d.refobjid = overload.oid
where payloads <> 'bytea[]'::regtype order by 1 limit 10)";

pqxx::result query_overloads(transaction& work, const char* query) {
  return work.exec(fmt::format("{} {}", batch_overloads_sql, query));
}

void run_generated(transaction& work, const pqxx::result& statements) {
  for (const auto& row : statements)
    for (const auto& statement : row)
      work.exec(statement.c_str());
}

void refuse_dependents(transaction& work) {
  std::vector<std::string> dependents;
  for (const auto& row : query_overloads(work, overload_dependents_sql))
    dependents.emplace_back(row[0].c_str());
  if (!dependents.empty())
    throw error{error::kind::broken,
                fmt::format("these use an overload of publish_batch that 0.1.0 "
                            "did not have: {}. Change them to call "
                            "publish_many",
                            fmt::join(dependents, ", "))};
}

} // namespace

void record_starting_schema(transaction& work, int version) {
  work.exec("create table if not exists postrider.starting_schema "
            "(version int primary key)");
  work.exec_params("insert into postrider.starting_schema select $1::int "
                   "where not exists (select from postrider.starting_schema)",
                   version);
}

bool keeps_single_form(transaction& work, int next) {
  if (next < first_overloading_migration)
    return false;
  if (next > first_overloading_migration)
    return current_batch_form(work) == batch_form::single;
  return work.exec1("select version from postrider.starting_schema")[0]
             .as<int>()
         == schema_of_first_release;
}

batch_form current_batch_form(transaction& work) {
  return query_overloads(work, "select from overload").size() == 1
             ? batch_form::single
             : batch_form::overloaded;
}

void set_batch_form(transaction& work, batch_form wanted) {
  if (current_batch_form(work) == wanted)
    return;
  if (work.distributed())
    work.exec("set local citus.multi_shard_modify_mode = sequential");
  if (wanted == batch_form::overloaded)
    run_generated(work, work.exec(forwarders_sql));
  else
    refuse_dependents(work);
  run_generated(work, query_overloads(work, shared_grants_sql));
  if (wanted == batch_form::single)
    work.exec(std::string{single_form_sql});
}

} // namespace postrider::store
