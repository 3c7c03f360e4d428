#include "store/catalog/tenants/tenant_reuse.hpp"

#include "store/catalog/catalog_impl.hpp"

#include <fmt/core.h>

#include <chrono>
#include <thread>

namespace postrider::store {

namespace {

constexpr int leftovers_per_chunk = 5'000;
constexpr std::chrono::seconds cleanup_time{2};

constexpr const char* leftovers_sql = R"(
delete from postrider.{0} where ctid = any(array(
  select ctid from postrider.{0}
  where {1} = $1 and not exists (select from postrider.tenant where id = $1)
  limit $2::int4)))";

// Citus cannot find a row by its address.
constexpr const char* distributed_keys_sql = R"(
delete from postrider.event_key where tenant = $1 and key in (
  select key from postrider.event_key
  where tenant = $1 and not exists (select 1 from postrider.tenant where id = $1)
  limit $2::int4))";

// The node that handles the request clears its own caches.
constexpr const char* cached_for_sql = R"(
select least(greatest(postrider.ms_until(cached_until) + 1, 0), 6000)::int4
from postrider.tenant_reuse
where tenant = $1 and cached_until > now()
  and (select count(*) from postrider.node n where role <> 'worker'
       and -postrider.ms_until(postrider.last_heartbeat(n)) < lease_ms) > 1)";

/// True if more may be left.
bool delete_leftovers(transaction& work, const std::string& id) {
  const auto full = [&](const std::string& sql) {
    return work.exec_params0(sql, id, leftovers_per_chunk).affected_rows()
           == leftovers_per_chunk;
  };
  return full(work.distributed()
                  ? distributed_keys_sql
                  : fmt::format(leftovers_sql, "event_key", "tenant"))
         || full(fmt::format(leftovers_sql, "kept_answer", "caller"))
         || full(fmt::format(leftovers_sql, "tally", "tenant"));
}

} // namespace

bool release_tenant_id(catalog& db, const std::string& id) {
  auto& link = db.state().link;
  const auto deadline = std::chrono::steady_clock::now() + cleanup_time;
  while (
      link.run([&](transaction& work) { return delete_leftovers(work, id); }))
    if (std::chrono::steady_clock::now() >= deadline)
      return false;
  const auto cached = link.run(
      [&](transaction& work) { return work.exec_params(cached_for_sql, id); });
  if (!cached.empty())
    std::this_thread::sleep_for(
        std::chrono::milliseconds{cached[0][0].as<int>()});
  return true;
}

} // namespace postrider::store
