#pragma once

#include "core/health/ramp.hpp"
#include "core/limits/token_bucket.hpp"

#include <chrono>
#include <optional>

namespace postrider {

/// How fast requests to an endpoint may follow each other: its own rate, and
/// a ramp after a recovery or a 429, whichever is slower.
class pacing {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// The endpoint's own rate; nothing for none.
  void limit(std::optional<double> rate, time_point now);
  /// A ramp begins; `level` ends it.
  void rise(int minimum, double recent, time_point start);
  void level();
  /// Passes a result and its Retry-After to the ramp, if there is one.
  void record(const health_sign& result, std::chrono::milliseconds pause,
              time_point now);
  bool ramping() const { return rising_.has_value(); }
  /// Whether the ramp is slower than the endpoint's own rate.
  bool ramp_is_slower() const {
    return rising_ && (!rate_ || rising_->rate() < *rate_);
  }

  /// Whether tokens are needed.
  bool limited() const { return own_ || rising_; }
  /// As many of `wanted` as may begin now.
  int take(int wanted, time_point now);
  /// When there will be one; nothing when none is needed.
  std::optional<time_point> next(time_point now);

private:
  std::optional<token_bucket> own_;
  std::optional<double> rate_;
  std::optional<ramp> rising_;
  std::optional<token_bucket> ramped_;

  void climb(time_point now);
};

} // namespace postrider
