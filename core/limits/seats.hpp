#pragma once

#include <algorithm>
#include <cstddef>
#include <mutex>
#include <string>
#include <unordered_map>

namespace postrider {

/// So many may be served at a time, and of one tenant a part of them, but no
/// more than are still free. Thread-safe.
class seats {
public:
  seats(std::size_t all, std::size_t each) : free_{all}, each_{each} {}

  /// False when there is none left for it; else it has to `leave`. An empty
  /// tenant is the platform, which may have all.
  bool take(const std::string& tenant) {
    const std::lock_guard lock{mutex_};
    if (free_ == 0)
      return false;
    auto& has = taken_[tenant];
    if (!tenant.empty() && has >= std::min(each_, free_))
      return false;
    ++has;
    --free_;
    return true;
  }

  void leave(const std::string& tenant) {
    const std::lock_guard lock{mutex_};
    ++free_;
    if (--taken_.at(tenant) == 0)
      taken_.erase(tenant);
  }

private:
  std::mutex mutex_;
  std::size_t free_;
  std::size_t each_;
  std::unordered_map<std::string, std::size_t> taken_;
};

} // namespace postrider
