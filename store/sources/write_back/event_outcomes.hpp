#pragma once

#include "core/event_outcome.hpp"
#include "store/catalog/catalog.hpp"

#include <span>
#include <unordered_map>

namespace postrider::store {

/// A literal of the type `uuid[]`.
std::string uuid_array(std::span<const uuid> ids);

/// Events that retention has dropped are absent. Throws `error`.
std::unordered_map<uuid, event_outcome>
read_outcomes(catalog& db, std::span<const uuid> events);

/// Whether the event has no open delivery, and lacks the record of one that has
/// ended. Looks at every partition, so it is for a few events only.
bool has_purged_delivery(catalog& db, const uuid& event);

} // namespace postrider::store
