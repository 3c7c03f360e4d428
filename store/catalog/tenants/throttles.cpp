#include "store/catalog/tenants/throttles.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/pg/session.hpp"

namespace postrider::store {

namespace {

constexpr const char* list_throttles_sql = R"(
select t.tenant, t.resource, n.name, postrider.epoch_ms(t.since) as since
from postrider.node n
cross join lateral postrider.lease_of(n.id) l
join postrider.throttle t on t.node = n.id
where -postrider.ms_until(coalesce(l.heartbeat_at, n.heartbeat_at)) <= n.lease_ms
order by t.tenant, t.resource, n.name, n.id)";

// An entry lasts a minute at least, so a row that is more than 30 s older than
// its entry belongs to an earlier one.
constexpr const char* end_throttles_sql = R"(
delete from postrider.throttle t
where t.node = $1::uuid and not exists (
  select from unnest($2::text[], $3::text[], $4::int8[]) as e(tenant, resource, age)
  where e.tenant = t.tenant and e.resource = t.resource
    and t.since > now() - (e.age + 30000) * interval '1 ms'))";

constexpr const char* start_throttles_sql = R"(
insert into postrider.throttle (node, tenant, resource, since)
select $1::uuid, e.tenant, e.resource, now() - e.age * interval '1 ms'
from unnest($2::text[], $3::text[], $4::int8[]) as e(tenant, resource, age)
on conflict do nothing)";

constexpr const char* orphaned_throttles_sql = R"(
delete from postrider.throttle where ctid = any(array(
  select t.ctid from postrider.throttle t
  where not exists (select from postrider.node n where n.id = t.node)
  for update skip locked)))";

} // namespace

std::vector<throttle_row> list_throttles(catalog& db) {
  return db.state().link.run([](transaction& work) {
    std::vector<throttle_row> out;
    for (const auto& row : work.exec_params(list_throttles_sql))
      out.push_back({text_of(row["tenant"]), text_of(row["resource"]),
                     text_of(row["name"]), time_of(row["since"])});
    return out;
  });
}

void store_throttles(session& link, const uuid& node,
                     std::span<const throttle_board::entry> entries,
                     throttle_board::time_point now) {
  std::vector<std::string> tenants;
  std::vector<std::string> resources;
  std::vector<std::int64_t> ages;
  for (const auto& entry : entries) {
    tenants.push_back(entry.tenant);
    resources.emplace_back(postrider::to_string(entry.resource));
    ages.push_back((now - entry.first) / std::chrono::milliseconds{1});
  }
  link.run([&](transaction& work) {
    for (const auto* statement : {end_throttles_sql, start_throttles_sql})
      work.exec_params0(statement, postrider::to_string(node),
                        text_array(tenants), text_array(resources),
                        number_array(ages));
  });
}

void delete_orphaned_throttles(session& link) {
  link.run(
      [](transaction& work) { work.exec_params0(orphaned_throttles_sql); });
}

} // namespace postrider::store
