#pragma once

#include "store/maintenance/task_progress.hpp"

#include <chrono>
#include <mutex>
#include <utility>
#include <vector>

namespace postrider::actors {

/// The lags of the maintenance tasks, as last read from the database.
/// Thread-safe.
class lag_board {
public:
  static constexpr std::chrono::seconds refresh_every{60};

  void set(std::vector<store::task_lag> lags) {
    const std::lock_guard lock{mutex_};
    lags_ = std::move(lags);
    expires_ = std::chrono::steady_clock::now() + 3 * refresh_every;
  }

  /// Empty if they have not been read for three minutes.
  std::vector<store::task_lag> get() const {
    const std::lock_guard lock{mutex_};
    if (std::chrono::steady_clock::now() >= expires_)
      return {};
    return lags_;
  }

private:
  mutable std::mutex mutex_;
  std::vector<store::task_lag> lags_;
  std::chrono::steady_clock::time_point expires_;
};

} // namespace postrider::actors
