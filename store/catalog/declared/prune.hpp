#pragma once

#include "store/catalog/declared/declarations.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"

#include <string>
#include <vector>

namespace postrider::store {

/// A managed resource that the file does not declare.
struct undeclared_resource {
  std::string kind; ///< `endpoint`, `event_type`, `source` or `tenant`
  std::string id;   ///< of an endpoint, its UUID
  std::string label;
};

std::vector<undeclared_resource>
find_undeclared(transaction& work, const std::vector<declaration>& declared);

/// The number of deliveries that deleting it would cancel, if there are any.
std::vector<field_change> lost_by_pruning(transaction& work,
                                          const undeclared_resource& one);

/// Deletes it. Adds an endpoint to `deleted`, for `cancel_open` after the
/// commit. A tenant that still has endpoints is a `conflict`.
void prune(catalog& db, transaction& work, const undeclared_resource& one,
           std::vector<deleted_endpoint>& deleted);

} // namespace postrider::store
