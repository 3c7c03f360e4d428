#pragma once

#include "actors/messages.hpp"
#include "actors/partition/partition.hpp"
#include "core/retry/outcome.hpp"

#include <chrono>

namespace postrider::actors {

/// The lines of `log_attempt`, whatever the level.
void write_attempt(const partition_options& options, const work& what,
                   const settlement_plan& plan, const attempt_result* result,
                   std::chrono::milliseconds duration);

/// One line for each attempt at debug, a warning for each failure, and one line
/// at info for a dead letter. `result` is null when no request went out. A
/// success costs only the check of the level.
inline void log_attempt(const partition_options& options, const work& what,
                        const settlement_plan& plan,
                        const attempt_result* result,
                        std::chrono::milliseconds duration) {
  if (plan.state != delivery_state::succeeded
      || options.log.enabled(level::debug))
    write_attempt(options, what, plan, result, duration);
}

} // namespace postrider::actors
