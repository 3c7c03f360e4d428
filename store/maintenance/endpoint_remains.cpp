#include "store/maintenance/endpoint_remains.hpp"

#include "store/pg/session.hpp"
#include "store/queue/attempt_days.hpp"

#include <array>
#include <vector>

namespace postrider::store {

namespace {

// Nodes poll max(version), which must not go back. An import must not bring
// back an endpoint that was deleted here.
constexpr const char* long_deleted_sql = R"(
select id, postrider.epoch_ms(deleted_at) from postrider.endpoint e
where deleted_at >= (select $1::timestamptz)
  and deleted_at < (select $2::timestamptz)
  and version < (select max(version) from postrider.endpoint)
  and not exists (select from postrider.imported_endpoint i
                  join postrider.tenant t on t.id = e.tenant
                  where i.endpoint = e.id offset 0)
order by deleted_at limit $3::int4)";

// In the order in which a delivery moves on, so that none is missed.
constexpr std::array endpoint_users_sql{
    "select distinct unnest(endpoints) from postrider.operation "
    "where endpoints && $1::int8[]",
    "select distinct endpoint from postrider.scheduled_delivery "
    "where endpoint = any($1::int8[])",
    "select distinct endpoint from postrider.delivery "
    "where endpoint = any($1::int8[])",
    "select distinct endpoint from postrider.success "
    "where endpoint = any($1::int8[]) /*days: at */",
    "select distinct endpoint from postrider.attempt "
    "where endpoint = any($1::int8[]) and final /*days: at */",
    "select distinct endpoint from postrider.attempt "
    "where endpoint = any($1::int8[]) and outcome <> 'succeeded' "
    "/*days: at */"};

constexpr const char* days_of_endpoints_sql = R"(
postrider.unindexed_days() + coalesce((
  select range_agg(days)
  from postrider.endpoint e,
       unnest(postrider.days_with(null, e.public_id, '{attempt}')) as days
  where e.id = any($1::int8[])), '{}'))";

constexpr const char* purge_endpoints_sql = R"(
delete from postrider.endpoint where id = any(array(
  select id from postrider.endpoint where id = any($1::int8[])
  for update skip locked)))";

constexpr int scopes_at_once = 100;

// A scope that has no endpoint never gets one again: an endpoint keeps a group
// id once it has one, and joins a group only through a member.
constexpr const char* retired_scopes_sql = R"(
select scope, postrider.epoch_ms(retired_at), next_stream,
       exists (select from postrider.endpoint e
               where e.id = r.scope and e.group_id is null
                 and e.deleted_at is null offset 0)
       or exists (select from postrider.endpoint e
                  where e.group_id = r.scope and e.deleted_at is null offset 0)
from postrider.retired_scope r
where retired_at >= (select $1::timestamptz)
  and retired_at < (select $2::timestamptz)
order by retired_at limit $3::int4 for update skip locked)";

constexpr const char* purge_counters_sql = R"(
with gone as (
  delete from postrider.stream_counter where ctid = any(array(
    select ctid from postrider.stream_counter
    where scope = $1::int8 and stream >= $2::int8
    order by stream limit $3::int4))
  returning stream)
select count(*), max(stream) from gone)";

} // namespace

purged_chunk purge_deleted_endpoints(transaction& work,
                                     const purge_range& range) {
  const auto rows =
      work.exec_params(long_deleted_sql, range.from, range.until, range.limit);
  std::vector<std::int64_t> unused;
  purged_chunk out;
  for (const auto& row : rows) {
    unused.push_back(row[0].as<std::int64_t>());
    if (std::ssize(unused) == range.limit)
      out.stopped_at = row[1].as<std::int64_t>();
  }
  if (unused.empty())
    return out;
  const auto days =
      attempt_days::select(work, days_of_endpoints_sql, {number_array(unused)});
  for (const auto* sql : endpoint_users_sql) {
    if (unused.empty())
      return out;
    for (const auto& row :
         work.exec_params(days.narrow(sql), number_array(unused)))
      std::erase(unused, row[0].as<std::int64_t>());
  }
  out.deleted = work.exec_params0(purge_endpoints_sql, number_array(unused))
                    .affected_rows();
  return out;
}

purged_chunk purge_retired_streams(transaction& work,
                                   const purge_range& range) {
  purged_chunk out;
  const auto rows = work.exec_params(retired_scopes_sql, range.from,
                                     range.until, scopes_at_once);
  for (const auto& row : rows) {
    const auto scope = row[0].as<std::int64_t>();
    out.stopped_at = row[1].as<std::int64_t>();
    if (const bool in_use = row[3].as<bool>(); !in_use) {
      const auto gone =
          work.exec_params1(purge_counters_sql, scope, row[2].as<std::string>(),
                            range.limit - out.deleted);
      out.deleted += gone[0].as<std::int64_t>();
      if (out.deleted >= range.limit) {
        work.exec_params0("update postrider.retired_scope "
                          "set next_stream = $2::int8 where scope = $1::int8",
                          scope, gone[1].as<std::string>());
        return out;
      }
      work.exec_params0(
          "delete from postrider.stream_floor where scope = $1::int8", scope);
    }
    work.exec_params0(
        "delete from postrider.retired_scope where scope = $1::int8", scope);
    if (++out.deleted >= range.limit)
      return out;
  }
  if (std::ssize(rows) < scopes_at_once)
    out.stopped_at.reset();
  return out;
}

} // namespace postrider::store
