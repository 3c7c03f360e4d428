#pragma once

#include "core/endpoint_fields.hpp"
#include "store/pg/transaction.hpp"

#include <cstdint>

namespace postrider::store {

inline constexpr int max_group_members = 100;

/// Throws `older_node_running` if a running node would ignore or misread one of
/// the fields.
void require_capable_nodes(transaction& work, const endpoint_fields& fields);

/// Prepares a change of an endpoint's ordering; call it before the fields are
/// written. Joining an order group moves the endpoint to the group's partition.
/// Throws `order_group_conflict` if the group is full or the backlog too long.
void change_ordering(transaction& work, std::int64_t endpoint,
                     const endpoint_fields& fields);

} // namespace postrider::store
