#pragma once

#include "core/public_id.hpp"
#include "store/pg/transaction.hpp"

#include <string>
#include <string_view>

// Scheduled deliveries as the catalog's statements need them. A release may
// commit between two statements, so look in the schedule first and call
// `current_ref` afterwards.

namespace postrider::store {

/// The key of a delivery's row and attempts. It differs from what the public id
/// says once a scheduled delivery has joined the queue.
delivery_ref current_ref(transaction& work, const delivery_ref& id);

/// Calls `look(key)` with the key of a delivery's row until `is_found` accepts
/// the result, or the delivery is known not to exist. Returns the last result.
template <class Look, class Test>
auto look_for_delivery(transaction& work, const delivery_ref& id, Look look,
                       Test is_found) {
  auto result = look(id);
  if (is_found(result))
    return result;
  const auto key = current_ref(work, id);
  // Citus can read the attempts before the queue, each under a snapshot of its
  // own, and so miss a delivery that ends in between.
  if (work.distributed()) {
    result = look(key);
    return is_found(result) ? result : look(key);
  }
  return key == id ? result : look(key);
}

/// SQL for `scheduled_as` of the row `alias`, whose delivery id is `id`.
std::string scheduled_as_of(std::string_view alias, std::string_view id);

/// Whether this delivery is in the schedule.
bool is_scheduled(transaction& work, const delivery_ref& id);

} // namespace postrider::store
