#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"

namespace postrider::store {

/// True when no index gives just the deliveries that the filter means.
bool needs_walk(const delivery_filter& filter);

/// A page of such a filter. Looks through ranges of ids, from the newest down,
/// for a bounded time: so a page may hold few rows, or none, and still have a
/// next one.
delivery_page walk_deliveries(transaction& work, const delivery_filter& filter,
                              const page& where);

} // namespace postrider::store
