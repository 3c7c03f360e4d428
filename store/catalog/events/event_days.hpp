#pragma once

#include "store/catalog/events/events.hpp"
#include "store/pg/transaction.hpp"
#include "store/queue/time_windows.hpp"

#include <optional>

namespace postrider::store {

/// The days that can have events of the filter's tenant, type and period; see
/// store/schema/history/day_traits.sql. On Citus that is the whole period.
day_set days_with(transaction& work, const event_filter& filter);

/// Divides those days for a list of the events below `before`.
time_windows event_windows(transaction& work, const event_filter& filter,
                           const std::optional<uuid>& before);

} // namespace postrider::store
