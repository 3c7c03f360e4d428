#include "store/catalog/endpoints/settings_quota.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

constexpr std::int64_t settings_bytes_per_endpoint = 10 << 10;
constexpr std::int64_t lowest_settings_quota = 100 << 20;
// Most endpoints are smaller, and skip the sum. Their number bounds them.
constexpr int unchecked_settings_bytes = 1 << 10;

// The lock that `endpoint_stamp` took keeps other writers out until the commit.
constexpr const char* settings_total_sql = R"(
select (select sum(o.settings_size) from postrider.endpoint o
        where o.tenant = e.tenant and o.deleted_at is null)
from postrider.endpoint e
where e.id = $1::int8 and e.settings_size > $2::int4)";

} // namespace

void enforce_settings_quota(catalog& db, transaction& work,
                            std::int64_t endpoint, int size_before) {
  const auto endpoints = db.state().quota.endpoints;
  if (endpoints == 0)
    return;
  const auto most =
      std::max(lowest_settings_quota, endpoints * settings_bytes_per_endpoint);
  const auto total =
      work.exec_params(settings_total_sql, endpoint,
                       std::max(size_before, unchecked_settings_bytes));
  if (!total.empty() && total[0][0].as<std::int64_t>() > most)
    throw quota_reached{static_cast<int>(most >> 20),
                        "MiB of endpoint settings (headers, templates and "
                        "certificates)"};
}

} // namespace postrider::store
