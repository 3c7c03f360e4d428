#include "actors/maintenance/day_jobs.hpp"

#include "store/maintenance/day_compactor.hpp"
#include "store/maintenance/day_index.hpp"
#include "store/maintenance/payload_expiry.hpp"

#include <algorithm>

namespace postrider::actors {

std::vector<day_job> day_jobs(const store_options& options) {
  const auto& rules = options.retention;
  const auto index = [rules](store::session& link) {
    return store::index_days(link, std::min<std::chrono::milliseconds>(
                                       rules.every, std::chrono::hours{1}));
  };
  const auto expire = [rules,
                       counters = options.counters](store::session& link) {
    const auto did = store::expire_payloads(link, rules);
    counters->meters.upkeep.expired_payloads.add(
        static_cast<std::uint64_t>(did.removed));
    return did.pause;
  };
  const auto compact = [rules, compactor = store::day_compactor{}](
                           store::session& link) mutable {
    return compactor.step(link, rules);
  };
  return {{"indexing the days of attempts", index},
          {"expiring payloads", expire},
          {"compacting a day of events", compact}};
}

} // namespace postrider::actors
