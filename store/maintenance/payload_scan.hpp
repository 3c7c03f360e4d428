#pragma once

#include "store/maintenance/payload_review.hpp"

#include <optional>

namespace postrider::store {

struct payload_scan_progress {
  bool more = false; ///< call again soon
  /// The time before which every event has been scanned.
  payload_time complete_until;
};

/// Gives `review` the next events that are new, and the next stored ones whose
/// lifetime may have become shorter. Reads none while neither the installation
/// nor any tenant has a lifetime. The caller has claimed the task.
payload_scan_progress
scan_payloads(transaction& work, std::optional<payload_lifetime> installation,
              payload_time now, payload_review& review);

} // namespace postrider::store
