#pragma once

#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"
#include "store/catalog/deliveries/matching_days.hpp"
#include "store/pg/transaction.hpp"

#include <span>
#include <vector>

namespace postrider::store {

/// What the last attempt of each matching delivery has, if there is one.
wanted_attempts last_attempts_of(const delivery_filter& filter);

/// The newest `count` deliveries that match and have ids from `lowest` to
/// before `before`, where 0 means no limit. It reads only as many days as it
/// takes to find them.
std::vector<delivery_row> newest_deliveries(transaction& work,
                                            const delivery_filter& filter,
                                            std::int64_t lowest,
                                            std::int64_t before, int count);

/// Makes `attempts` the number of requests, and adds the last status and error
/// of an open delivery. Call it once for the rows of a `delivery_query`.
void describe_attempts(transaction& work, std::span<delivery_row> rows);

} // namespace postrider::store
