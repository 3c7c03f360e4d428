#pragma once

#include "config/load.hpp"
#include "store/catalog/declared/declarations.hpp"

#include <vector>

namespace postrider::app {

struct resource_report {
  std::vector<store::resource_change> changes;
  std::vector<config::fault> errors; ///< if there are any, nothing has changed
  std::vector<config::fault> warnings;
  bool until_upgraded = false; ///< the error ends when older nodes are gone
};

/// Applies the resources of a valid `read_node_config` result to its database,
/// within two minutes. Sets `options.source` itself. Throws `store::error` if
/// the database is unavailable or not migrated.
resource_report apply_resources(const config::reading& read,
                                store::apply_options options);

} // namespace postrider::app
