#pragma once

#include "store/pg/session.hpp"

#include <optional>
#include <string>

namespace postrider::store {

/// `erase_payload` within a transaction and without an audit entry. Returns the
/// event's tenant, or nothing if it is missing or erased already.
std::optional<std::string> erase_event(transaction& work,
                                       const std::string& id);

} // namespace postrider::store
