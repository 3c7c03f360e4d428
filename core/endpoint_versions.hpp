#pragma once

#include "core/model.hpp"

namespace postrider {

/// Whether `one` was read before a change that `other` has.
inline bool is_older(const endpoint& one, const endpoint& other) {
  return one.version != other.version
             ? one.version < other.version
             : one.health.revision < other.health.revision;
}

/// Whether a permit that was given for `known` may be wrong for `fresh`.
inline bool voids_permit(const endpoint& fresh, const endpoint& known) {
  return fresh.health.revision > known.health.revision && fresh.health.holds();
}

} // namespace postrider
