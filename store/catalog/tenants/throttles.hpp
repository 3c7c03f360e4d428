#pragma once

#include "core/limits/throttle_board.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <span>
#include <string>
#include <vector>

namespace postrider::store {

class session;

struct throttle_row {
  std::string tenant;
  std::string resource; ///< a later release may store an unknown one
  std::string node;     ///< its name
  time_ms since;
};

/// Those of running nodes, by tenant, resource and node. Each node has at most
/// `throttle_board::max_entries`.
std::vector<throttle_row> list_throttles(catalog& db);

/// Makes `entries` the node's rows. It writes only those that differ, so that
/// an old snapshot keeps one dead row for each entry that has ended.
void store_throttles(session& link, const uuid& node,
                     std::span<const throttle_board::entry> entries,
                     throttle_board::time_point now);

/// Deletes the rows of nodes that are gone.
void delete_orphaned_throttles(session& link);

} // namespace postrider::store
