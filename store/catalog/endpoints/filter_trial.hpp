#pragma once

#include "core/filter/filter.hpp"
#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"

#include <cstdint>

namespace postrider::store {

enum class filter_result : std::uint8_t {
  matches,
  no_match,
  too_many_values, ///< counts as no match
  no_event,
};

/// Evaluates a filter on a stored event, as publishing would.
filter_result try_filter(catalog& db, const filter::compiled& pattern,
                         const uuid& event);

} // namespace postrider::store
