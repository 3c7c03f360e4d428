#include "core/supervision/lock_watch.hpp"

#include <utility>

namespace postrider {

std::vector<std::int64_t> lock_watch::overdue(const std::vector<sighting>& all,
                                              time_point asked,
                                              time_point answered) {
  const auto before = std::exchange(locks_, {});
  std::vector<std::int64_t> out;
  for (const auto& one : all) {
    const auto known = before.find(one.key);
    if (one.is_locked) {
      locks_[one.key] = std::nullopt;
    } else if (known != before.end()) {
      const auto free_since = known->second.value_or(answered);
      locks_[one.key] = free_since;
      if (asked >= free_since + lock_grace)
        out.push_back(one.key);
    } else if (is_first_session_ && one.same_server) {
      locks_[one.key] = answered;
    }
  }
  return out;
}

} // namespace postrider
