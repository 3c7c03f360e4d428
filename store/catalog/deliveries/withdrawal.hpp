#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/queue/endings.hpp"

#include <span>

namespace postrider::store {

/// Ends open deliveries in the caller's transaction. Those that a node may be
/// sending are listed in their endpoint's `withdrawn` instead: the owner ends
/// them, and retries none that is in flight.
struct withdrawn {
  int ended = 0;
  int told = 0; ///< left to a node
};
/// `conflict` when an endpoint has too many of those already.
withdrawn withdraw(transaction& work, std::span<const ending> rows);

} // namespace postrider::store
