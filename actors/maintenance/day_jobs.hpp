#pragma once

#include "actors/stores.hpp"

#include <chrono>
#include <functional>
#include <vector>

namespace postrider::store {
class session;
} // namespace postrider::store

namespace postrider::actors {

/// Periodic work on the stored days, beside dropping them.
struct day_job {
  const char* what; ///< for the log, as in `expiring payloads`
  /// Does a short step and returns the time until the next. Pass the same
  /// session each time. Throws `store::error`.
  std::function<std::chrono::milliseconds(store::session&)> step;
  std::chrono::steady_clock::time_point due = {};
};

std::vector<day_job> day_jobs(const store_options& options);

} // namespace postrider::actors
