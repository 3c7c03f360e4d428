#pragma once

#include "core/public_id.hpp"
#include "core/retry/outcome.hpp"
#include "store/catalog/events/events.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

namespace postrider::store {

/// The delivery that decides what became of an event at one endpoint: one that
/// succeeded, or else one that is open, or else the latest. Replays count.
struct endpoint_result {
  delivery_ref delivery; ///< for its public id
  delivery_state state = delivery_state::queued;
  end_reason reason = end_reason::none;
};

/// By the endpoint's internal key.
using endpoint_results = std::map<std::int64_t, endpoint_result>;

/// Reads at most 50,000 delivery records, with one statement. Events are left
/// out, those with the most deliveries first, so that the rest fit.
std::unordered_map<uuid, endpoint_results>
results_of_events(catalog& db, std::span<const event_row> events);

/// Of one event at these endpoints.
endpoint_results results_at_endpoints(catalog& db, const uuid& event,
                                      std::span<const std::int64_t> endpoints);

} // namespace postrider::store
