#pragma once

#include "core/condition/backlog.hpp"
#include "core/uuid.hpp"
#include "store/pg/transaction.hpp"

#include <cstdint>
#include <map>
#include <span>

namespace postrider::store {

/// The internal key of an endpoint that is not deleted.
std::optional<std::int64_t> live_endpoint_key(transaction& work,
                                              const uuid& id);

/// What waits at the endpoints with these internal keys. Reads a bounded number
/// of deliveries for each. Call `walk_only` first.
std::map<std::int64_t, endpoint_backlog>
read_backlogs(transaction& work, std::span<const std::int64_t> keys);

} // namespace postrider::store
