#pragma once

#include "store/catalog/events/event_results.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Why an endpoint has no delivery of an event. Routing decisions are not
/// stored, so those from `not_subscribed` on use its current settings.
enum class no_delivery_cause : std::uint8_t {
  created_later,
  directed_elsewhere,
  draining,
  not_subscribed,
  filtered_out,
  too_many_values,
  payload_unavailable, ///< to try its filter on: erased or withheld
  matches_now,
};

struct routing_row {
  uuid endpoint;
  std::string tenant;
  std::string url;
  std::string description;
  bool changed = false; ///< since the event was accepted
  std::optional<endpoint_result> result;
  no_delivery_cause cause = no_delivery_cause::matches_now; ///< if no `result`
};

struct routing_page {
  std::vector<routing_row> rows; ///< the newest endpoint first
  std::int64_t next = 0;         ///< 0: no more
};

/// For the endpoints of the event's tenant that are not deleted, or for `only`
/// one. A page ends early once its filters have taken half a second.
routing_page explain_routing(catalog& db, const event_row& event,
                             const std::optional<uuid>& only,
                             const page& where);

} // namespace postrider::store
