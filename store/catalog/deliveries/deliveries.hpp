#pragma once

#include "core/public_id.hpp"
#include "core/retry/outcome.hpp"
#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"
#include "store/catalog/events/events.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// A later delivery of the same event to the same endpoint.
struct delivery_replay {
  std::string id; ///< public
  delivery_state state = delivery_state::queued;
};

struct delivery_row {
  delivery_ref id;
  uuid event;
  uuid endpoint;
  std::string tenant;
  delivery_state state = delivery_state::queued;
  end_reason reason = end_reason::none;
  int attempts = 0;
  std::optional<time_ms> due_at;   ///< of a retrying or scheduled one
  std::optional<time_ms> ended_at; ///< of an ended one
  std::optional<int> last_status;
  std::string last_error;
  /// Of a failed or cancelled one: what went wrong, in one word.
  std::string failure;
  /// Where the filter asks for them: the event, unless it is gone, and the last
  /// attempts, the latest last.
  std::optional<event_row> brings = {};
  std::optional<std::vector<attempt_row>> tried = {};
  std::int64_t scheduled_as = 0; ///< see `scheduled_ref`; 0: none
  /// Unless it succeeded: a replay that did, else an open one, else the latest.
  std::optional<delivery_replay> replay = {};

  /// What its public id is made of; `id` is the key of its row.
  delivery_ref name() const {
    return scheduled_as != 0 ? scheduled_ref(scheduled_as, event) : id;
  }
};

enum class withdrawal_answer {
  done,
  told,               ///< left to the node that may have it at hand
  told_while_waiting, ///< as `told`, for one that is held or blocked
  not_found,
  wrong_state,
};

enum class retry_answer {
  scheduled,
  not_found,
  wrong_state,
  endpoint_disabled,
  event_dropped, ///< by retention, or its payload was erased
  not_due,       ///< its event's `deliver_at` has not come
};

std::optional<delivery_row> find_delivery(catalog& db, const delivery_ref& id);
struct delivery_page {
  std::vector<delivery_row> rows; ///< newest first
  std::int64_t next = 0;
};
delivery_page list_deliveries(catalog& db, const delivery_filter& filter,
                              const page& where);
/// Adds their replays, and what the filter asks for, in one query for all.
void complete_deliveries(catalog& db, std::vector<delivery_row>& rows,
                         const delivery_filter& by);
/// Oldest first; empty when the delivery is unknown.
std::vector<attempt_row> list_attempts(catalog& db, const delivery_ref& id);
/// The last ten of each, oldest first.
std::vector<attempt_row>
last_attempts(catalog& db, const std::vector<std::int64_t>& deliveries);
/// Of all deliveries, the latest first.
attempt_page list_attempts(catalog& db, const attempt_filter& filter,
                           const std::optional<attempt_key>& before, int limit);
std::optional<attempt_row> find_attempt(catalog& db, const attempt_ref& id);

/// Puts a failed or cancelled delivery back with at most three more
/// attempts, or makes a retrying one due now. Same id, same `webhook-id`.
/// Nothing is done for an endpoint that is disabled. With `arrived` also one
/// that succeeded is sent again.
retry_answer retry_delivery(catalog& db, const delivery_ref& id,
                            bool arrived = false);
/// Puts a failed or cancelled delivery back with its whole retry schedule.
retry_answer reset_delivery(catalog& db, const delivery_ref& id);

/// Ends an open one as cancelled. `conflict` when too many of its endpoint
/// are left to a node already.
withdrawal_answer cancel_delivery(catalog& db, const delivery_ref& id);
/// Whether it is in the queue: neither scheduled nor finished.
bool is_open(catalog& db, const delivery_ref& id);

} // namespace postrider::store
