#pragma once

#include "core/model.hpp"

#include <algorithm>

namespace postrider {

/// The attempts that count against the delivery's retry schedule.
///
/// Attempt numbers identify attempts, so a reset cannot restart them. It stores
/// `max_attempts = -n` instead: the endpoint's policy applies, and the first
/// `n` attempts do not count.
inline int attempts_since_reset(const delivery& row) {
  return row.attempts + std::min(row.max_attempts, 0);
}

} // namespace postrider
