#include "core/limits/change_budget.hpp"

#include <algorithm>
#include <cstdint>

namespace postrider {

namespace {

std::chrono::microseconds time_to_earn(std::size_t bytes) {
  return std::chrono::microseconds{static_cast<std::int64_t>(
      bytes * 1'000'000 / change_budget::bytes_per_second)};
}

} // namespace

std::chrono::seconds change_budget::take(const std::string& tenant,
                                         std::size_t bytes, time_point now) {
  const std::lock_guard lock{mutex_};
  if (whole_at_.size() > sweep_at_) {
    std::erase_if(whole_at_, [&](const auto& of) { return of.second <= now; });
    sweep_at_ = 2 * whole_at_.size() + 64;
  }
  auto& whole_at = whole_at_.try_emplace(tenant, now).first->second;
  const auto next =
      std::max(whole_at, now)
      + time_to_earn(std::clamp(bytes, smallest_change, burst_bytes));
  const auto wait = next - now - time_to_earn(burst_bytes);
  if (wait.count() > 0)
    return std::chrono::ceil<std::chrono::seconds>(wait);
  whole_at = next;
  return {};
}

std::size_t change_budget::tenants() const {
  const std::lock_guard lock{mutex_};
  return whole_at_.size();
}

} // namespace postrider
