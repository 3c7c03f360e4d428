#pragma once

#include "core/public_id.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace postrider {

/// A delivery that has at least one recorded attempt.
struct attempted_delivery {
  enum class status : std::uint8_t {
    open,
    succeeded,
    failed,
    endpoint_deleted
  };

  delivery_ref ref;
  std::int64_t endpoint = 0;
  bool is_replay = false;
  status state = status::open;
  int failures = 0;
  std::string error = {}; ///< of its last attempt
};

/// What became of an event at all the endpoints that it matched.
struct event_outcome {
  enum class status : std::uint8_t { waiting, delivered, failed };

  status state = status::waiting;
  /// False if a delivery has no attempt yet, or was purged.
  bool all_recorded = false;
  int failures = 0; ///< failed attempts, summed over the deliveries
  std::string error;
  std::vector<delivery_ref> dead_letters;
  /// As the event was published; not set by `outcome_of`.
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> occurred_at;
};

/// An event is delivered once each of its `endpoints` has accepted it or a
/// replay of it, and has failed once the others have stopped trying. A deleted
/// endpoint is excused if another has accepted it.
event_outcome outcome_of(int endpoints,
                         std::span<const attempted_delivery> deliveries);

} // namespace postrider
