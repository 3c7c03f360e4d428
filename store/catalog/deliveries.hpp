#pragma once

#include "core/public_id.hpp"
#include "core/retry/outcome.hpp"
#include "core/uuid.hpp"
#include "store/catalog/events.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct delivery_row {
  delivery_ref id;
  uuid event;
  uuid endpoint;
  std::string tenant;
  delivery_state state = delivery_state::queued;
  end_reason reason = end_reason::none;
  int attempts = 0;
  std::optional<time_ms> due_at;   ///< of a retrying one
  std::optional<time_ms> ended_at; ///< of an ended one
  std::optional<int> last_status;
  std::string last_error;
  /// Of a failed or cancelled one: what went wrong, in one word.
  std::string failure;
  /// Where the filter asks for them: the event, unless it is gone, and the last
  /// attempts, the latest last.
  std::optional<event_row> brings = {};
  std::optional<std::vector<attempt_row>> tried = {};
};

enum class withdrawal_answer {
  done,
  told, ///< left to the node that may have it at hand
  not_found,
  wrong_state,
};

enum class retry_answer {
  scheduled,
  not_found,
  wrong_state,
  endpoint_disabled,
  event_dropped, ///< by retention, or its payload was erased
};

} // namespace postrider::store
