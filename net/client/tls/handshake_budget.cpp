#include "net/client/tls/handshake_budget.hpp"

namespace postrider::net::client {

bool handshake_budget::allows(const std::string& tenant, time_point now) {
  if (now >= period_ends_) {
    period_ends_ = now + period;
    used_ = {};
    used_by_.clear();
  }
  const auto own = used_by_.find(tenant);
  return used_ < for_all
         && (own == used_by_.end() || own->second < for_one_tenant);
}

void handshake_budget::charge(const std::string& tenant,
                              std::chrono::nanoseconds cpu_time) {
  used_ += cpu_time;
  used_by_[tenant] += cpu_time;
}

} // namespace postrider::net::client
