#pragma once

#include <algorithm>
#include <chrono>

namespace postrider {

/// Bounds the probes that are sent without a backoff. It is a token bucket from
/// which every failed request takes, so the requests that were in flight when
/// the circuit opened leave fewer probes. It can be overdrawn by its capacity.
class probe_budget {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr int capacity = 40;
  static constexpr std::chrono::seconds refill_interval{1};

  void spend(time_point now) {
    full_at_ = std::min(std::max(full_at_, now) + refill_interval,
                        now + 2 * refill_time);
  }
  time_point available_at() const {
    return full_at_ - (refill_time - refill_interval);
  }

private:
  static constexpr auto refill_time = capacity * refill_interval;

  time_point full_at_ = time_point::min() + refill_time;
};

} // namespace postrider
