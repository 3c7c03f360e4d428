#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <utility>

namespace postrider::actors {

/// Whether the database refuses writes for lack of disk space or memory. Reads
/// and some small writes still succeed then, so only a probe ends the outage.
/// Thread-safe.
class write_outage {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// How long after the last refusal, or the last probe, a probe is due.
  static constexpr std::chrono::seconds probe_pause{2};

  void refused(std::string cause, time_point now) {
    const std::lock_guard lock{mutex_};
    cause_ = "the database cannot store data: " + std::move(cause);
    failed_at_ = now;
  }

  bool is_probe_due(time_point now) const {
    const std::lock_guard lock{mutex_};
    return !cause_.empty() && now >= failed_at_ + probe_pause;
  }

  /// A success counts only if no write was refused since the probe began.
  void probed(time_point began, bool succeeded, time_point now) {
    const std::lock_guard lock{mutex_};
    if (!succeeded)
      failed_at_ = now;
    else if (failed_at_ < began)
      cause_.clear();
  }

  /// Empty if there is no outage.
  std::string cause() const {
    const std::lock_guard lock{mutex_};
    return cause_;
  }

private:
  mutable std::mutex mutex_;
  std::string cause_;
  time_point failed_at_;
};

} // namespace postrider::actors
