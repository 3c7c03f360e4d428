#include "core/limits/ingest_costs.hpp"

#include <algorithm>

namespace postrider {

std::int64_t ingest_costs::of(const std::string& tenant) const {
  if (all_ordinary())
    return ordinary;
  const std::lock_guard lock{mutex_};
  return find(tenant);
}

void ingest_costs::raise(const std::string& tenant, std::int64_t work) {
  const std::lock_guard lock{mutex_};
  set(tenant, std::max(work, find(tenant)));
}

void ingest_costs::observe(const std::string& tenant, std::int64_t deliveries) {
  const std::lock_guard lock{mutex_};
  set(tenant, std::max(deliveries, find(tenant) * 7 / 8));
}

std::int64_t ingest_costs::find(const std::string& tenant) const {
  const auto found = work_.find(tenant);
  return found == work_.end() ? ordinary : found->second;
}

void ingest_costs::set(const std::string& tenant, std::int64_t work) {
  if (work <= ordinary) {
    work_.erase(tenant);
  } else {
    if (work_.size() >= max_tenants && !work_.contains(tenant))
      work_.clear();
    work_[tenant] = work;
  }
  any_ = !work_.empty();
}

} // namespace postrider
