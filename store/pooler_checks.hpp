#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <string>

namespace postrider::store {

/// The pooler addresses that were found to be in session mode in the last
/// minute, so that a node's connections do not each repeat the check.
/// Thread-safe.
class pooler_checks {
public:
  bool has_passed(const std::string& address) const {
    const std::lock_guard lock{mutex_};
    const auto found = passed_at_.find(address);
    return found != passed_at_.end()
           && clock::now() < found->second + std::chrono::minutes{1};
  }

  void note_pass(const std::string& address) {
    const std::lock_guard lock{mutex_};
    passed_at_[address] = clock::now();
  }

private:
  using clock = std::chrono::steady_clock;

  mutable std::mutex mutex_;
  std::map<std::string, clock::time_point> passed_at_;
};

} // namespace postrider::store
