#pragma once

#include "bench/load/receiver/receiver_model.hpp"
#include "bench/load/report/kind_result.hpp"

#include <cstddef>
#include <vector>

namespace postrider::app {

/// One event as the producer, the receiver and the database saw it.
struct event_record {
  std::size_t endpoint = 0;
  run_time published{0}; ///< when it was due to be published
  std::optional<run_time> accepted = {};
  std::optional<run_time> first_attempt = {};
  std::uint32_t requests = 0;
  std::uint32_t successes = 0;
  bool pending = false;
  bool dead_lettered = false;
  std::optional<run_time> arrived = {}; ///< its first successful request
};

struct run_record {
  std::vector<receiver_model> receivers; ///< by endpoint number
  std::vector<event_record> events;      ///< by event number
  run_time end{0};
  std::uint64_t bad_signatures = 0;
  std::uint64_t unknown_requests = 0;
  std::uint64_t blocked_connections = 0; ///< that reached the wrong address
};

/// One result for each kind that has an endpoint. Counts accepted events only.
std::vector<kind_result> tally_by_kind(const run_record& run);

} // namespace postrider::app
