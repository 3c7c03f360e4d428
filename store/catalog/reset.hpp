#pragma once

#include "store/catalog/older_node.hpp"
#include "store/pg/transaction.hpp"

namespace postrider::store {

/// Throws `older_node_running` while a node is alive that would take a delivery
/// that was reset for exhausted.
inline void require_reset_support(transaction& work) {
  const auto older = work.exec(R"(
select name from postrider.node
where migrations < 61 and -postrider.ms_until(heartbeat_at) < lease_ms limit 1)");
  if (!older.empty())
    throw older_node_running{"reset", older[0][0].c_str()};
}

} // namespace postrider::store
