#pragma once

#include <cstdint>
#include <mutex>
#include <set>

namespace postrider {

/// The `fifo` members of order groups that the other members do not wait for,
/// because they are failing or paused. Thread-safe.
class unavailable_members {
public:
  void set(std::int64_t endpoint, bool unavailable) {
    const std::lock_guard lock{mutex_};
    if (unavailable)
      endpoints_.insert(endpoint);
    else
      endpoints_.erase(endpoint);
  }

  bool contains(std::int64_t endpoint) const {
    const std::lock_guard lock{mutex_};
    return endpoints_.contains(endpoint);
  }

private:
  mutable std::mutex mutex_;
  std::set<std::int64_t> endpoints_;
};

} // namespace postrider
