#pragma once

#include "store/catalog/catalog_impl.hpp"

#include <cstdint>
#include <vector>

namespace postrider::store {

/// Ends open deliveries, each on record with this reason, in the caller's
/// transaction. What a node may have at hand is left to it: it ends what it has
/// not begun, and tries nothing again.
struct withdrawn {
  int ended = 0;
  int told = 0; ///< left to a node
};
/// `conflict` when an endpoint has too many of those already.
withdrawn withdraw(transaction& work,
                   const std::vector<std::int64_t>& partitions,
                   const std::vector<std::int64_t>& deliveries, end_reason why);

} // namespace postrider::store
