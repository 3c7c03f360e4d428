#pragma once

#include "bench/load/receiver/receiver_model.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace postrider::app {

struct realistic_options {
  std::uint64_t seed = 1;
  std::size_t endpoints = 1'000;
  /// Assigned round-robin. Empty: half are healthy, the rest split evenly
  /// over the default kinds.
  std::vector<receiver_kind> kinds;
  std::string profile; ///< a built-in one, of every endpoint; empty: none
  double rate = 1'000; ///< events per second over all endpoints
  double skew = 1;     ///< Zipf exponent
  /// Empty: `fifo`, except for `overload`, which needs concurrent requests.
  std::optional<bool> fifo;
  /// Empty: log-uniform from 20 to 500 ms.
  std::optional<std::chrono::milliseconds> latency;
  std::chrono::milliseconds duration{60'000};
  std::chrono::milliseconds outage{20'000};
  std::chrono::milliseconds drain{10'000};
  double min_on_time = 0;                   ///< percent; 0: report only
  std::chrono::milliseconds max_arrival{0}; ///< 0: report only
};

/// The receivers and traffic of one run. Equal options give equal plans.
struct realistic_plan {
  std::vector<receiver_profile> receivers; ///< by endpoint number
  std::vector<std::size_t> endpoint_of;    ///< by event number
};

/// No endpoint gets more than half the load that its ordering and latency can
/// carry. Throws `std::invalid_argument`, naming the option to change, when
/// that is impossible or a limit is exceeded.
realistic_plan plan_realistic(const realistic_options& options);

} // namespace postrider::app
