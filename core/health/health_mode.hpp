#pragma once

#include "core/health/breaker_rules.hpp"

#include <memory>

namespace postrider {

/// Everything that differs between the values of `health.mode`.
struct health_mode {
  std::unique_ptr<breaker_rules> (*make_rules)(breaker_context) = nullptr;
  /// A failure that the target calls `recoverable` is retried.
  bool retries_rejections = false;
  /// A delivery that fails while its endpoint is unhealthy keeps its backoff.
  /// Otherwise it is held at once, and can be the next probe.
  bool keeps_retry_schedule = false;
};

/// Returns the same object for all policies of one mode.
const health_mode& mode_of(const health_policy& policy);

} // namespace postrider
