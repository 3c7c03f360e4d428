#pragma once

#include "store/catalog/events/events.hpp"
#include "store/pg/transaction.hpp"
#include "store/queue/time_windows.hpp"

#include <optional>
#include <string>

namespace postrider::store {

/// The days that can have events of the filter's tenant, type and period; see
/// store/schema/history/day_traits.sql. On Citus that is the whole period.
day_set days_with(transaction& work, const event_filter& filter);

/// A time before which no event has a type that fits `pattern`.
std::optional<time_ms> start_of_type(transaction& work,
                                     const std::string& pattern);

/// Divides those days for a list of the events below `before`.
time_windows event_windows(transaction& work, const event_filter& filter,
                           const std::optional<uuid>& before);

} // namespace postrider::store
