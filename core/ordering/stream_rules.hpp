#pragma once

#include "core/model.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace postrider {

/// Whether the delivery waits for its predecessors and blocks its followers.
inline bool is_in_strict_stream(const endpoint& to, const delivery& row) {
  return to.order == ordering::strict && !row.overtaken;
}

/// Whether the endpoint has left `partition` for that of its order group.
inline bool has_moved(const endpoint& to, std::uint16_t partition) {
  return to.group != 0 && to.partition != partition;
}

/// An upper bound of the gap timeout in force, unless that is unlimited. In an
/// order group it can be another member's.
inline std::chrono::milliseconds longest_gap_timeout(const endpoint& to) {
  return to.members.size() > 1 ? max_gap_timeout : to.gap_timeout;
}

/// For how long a failed delivery blocks its strict stream, if that is short
/// and no gap timeout can end it. `timeout` is that of one request.
inline std::optional<std::chrono::milliseconds>
blocking_time(const endpoint& to, const delivery& row,
              const settlement_plan& plan, std::chrono::milliseconds timeout) {
  // The circuit breaker would not delay a later retry.
  constexpr std::chrono::milliseconds longest = std::chrono::minutes{5};
  if (!is_in_strict_stream(to, row) || plan.effect != health_effect::transient
      || plan.wait > (to.gap_timeout.count() == 0 ? longest : timeout))
    return std::nullopt;
  return plan.wait;
}

} // namespace postrider
