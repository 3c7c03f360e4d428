#pragma once

#include "actors/partition/partition_context.hpp"
#include "core/retry/delivery_rules.hpp"

#include <optional>

namespace postrider::actors {

inline bool is_cancelled(const work& what) {
  return cancellation_of(what.to.get(), what.row, what.event.get()).has_value();
}

/// `refusal_of`, as of now. A missing master key only makes deliveries wait.
inline std::optional<settlement_plan> refuse(const partition_context& context,
                                             const work& what) {
  const auto* to = what.to.get();
  const bool usable = to && to->target
                      && (to->locked
                          || targets::target_of(*to).is_usable(
                              *to, context.options.around.wall_clock()));
  return refusal_of(to, what.row, what.event.get(), usable,
                    time_left(what.row, context.now() - what.read_at));
}

} // namespace postrider::actors
