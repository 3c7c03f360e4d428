#pragma once

#include <atomic>
#include <chrono>
#include <mutex>
#include <string>
#include <unordered_map>

namespace postrider {

/// Remembers for a while which kinds of work have turned out to be slow.
/// Thread-safe.
class slow_marks {
public:
  using clock = std::chrono::steady_clock;

  explicit slow_marks(clock::duration lifetime) : lifetime_{lifetime} {}

  void mark(const std::string& kind, clock::time_point now) {
    const std::lock_guard lock{mutex_};
    if (now >= prune_at_) {
      std::erase_if(ends_,
                    [now](const auto& one) { return one.second <= now; });
      prune_at_ = now + lifetime_;
    }
    last_end_ = ends_[kind] = now + lifetime_;
  }

  /// Takes no lock.
  bool any(clock::time_point now) const { return now < last_end_.load(); }

  bool has(const std::string& kind, clock::time_point now) const {
    const std::lock_guard lock{mutex_};
    const auto found = ends_.find(kind);
    return found != ends_.end() && now < found->second;
  }

private:
  const clock::duration lifetime_;
  mutable std::mutex mutex_;
  std::unordered_map<std::string, clock::time_point> ends_;
  clock::time_point prune_at_;
  std::atomic<clock::time_point> last_end_{clock::time_point::min()};
};

} // namespace postrider
