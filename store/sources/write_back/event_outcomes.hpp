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

} // namespace postrider::store
