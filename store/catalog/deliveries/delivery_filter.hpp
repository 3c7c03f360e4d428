#pragma once

#include "core/retry/outcome.hpp"
#include "core/uuid.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"

#include <optional>
#include <string>

namespace postrider::store {

/// Which deliveries: all that is set has to hold.
struct delivery_filter {
  std::optional<std::string> tenant;
  std::optional<uuid> endpoint;
  std::optional<uuid> event;
  std::optional<delivery_state> state;
  /// Of ended ones; the endpoint, the tenant, the type and the status stand
  /// beside it.
  dead_letter_filter dead = {};
  bool replayed = true; ///< also those that a replay has made anew since

  std::optional<std::string> type;   ///< of the event
  std::optional<status_span> status; ///< of the last attempt
  std::optional<std::string> error;  ///< of it, as `postrider.failure` names it
  std::optional<int> attempts;       ///< so many were made at least
  std::optional<time_ms> since;      ///< the event was accepted at or after
  std::optional<time_ms> until;      ///< … before

  std::optional<std::string> channel = {}; ///< a Svix channel of the event

  /// Set by `list_deliveries`: the tenant has too many endpoints to read each
  /// one's index, so its deliveries are picked from those of all tenants.
  bool large_tenant = false;
  /// Set by `list_deliveries`: no success has the `status`.
  bool status_is_failure = false;
  /// Instead of a `state`: queued, retrying or held.
  bool only_open = false;

  // What each row brings along.
  bool with_event = false;
  bool with_attempts = false;
};

} // namespace postrider::store
