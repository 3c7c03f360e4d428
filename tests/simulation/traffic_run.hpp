#pragma once

#include "tests/simulation/model_network.hpp"

#include <functional>
#include <string>
#include <vector>

namespace postrider::testing {

/// Times are seconds since the first event.
struct seen_request {
  double at = 0;
  std::int64_t event = 0; ///< from 1
  int attempt = 0;
  int status = 0; ///< set once it is answered
};

using model_receiver =
    std::function<model_network::response(const seen_request&)>;

/// Steady traffic to one endpoint through a node with default settings.
struct traffic {
  double rate = 200;
  double seconds = 10;
  double drain = 0; ///< seconds to run on after the last event
  ordering order = ordering::fifo;
  std::string retry = "default";
  std::uint64_t seed = 1;
};

struct traffic_result {
  std::vector<seen_request> requests;
  /// Per event, seconds until its first attempt or the end of the run.
  std::vector<double> waits;
  int open = 0;
  int dead_letters = 0;
  /// Counts such as `health: degraded`.
  std::map<std::string, std::uint64_t> reached;

  double share_within(double seconds) const;
  int requests_between(double from, double to) const;
  /// Infinity if there is none.
  double first_success_after(double from) const;
};

/// Runs the real actors on virtual time.
traffic_result run_traffic(const traffic& load, const model_receiver& receiver);

inline nanos from_seconds(double seconds) {
  return std::chrono::round<nanos>(std::chrono::duration<double>{seconds});
}

} // namespace postrider::testing
