#pragma once

#include "config/load.hpp"
#include "store/catalog/declared/declarations.hpp"

#include <vector>

namespace postrider::app {

/// A file's resources, validated by the API's own rules, in dependency order.
struct resource_plan {
  std::vector<store::declaration> declarations;
  std::vector<config::resource> origins; ///< one for each declaration
  std::vector<config::fault> errors;
  std::vector<config::fault> warnings;
};

/// Needs no database. `resources` have had their references resolved.
resource_plan plan_resources(const std::vector<config::resource>& resources,
                             const config::config& settings);

/// Reads the files and variables that `read.resources` refer to, validates the
/// result, and adds errors and warnings to `read`. Loads the sources likewise.
/// Does nothing if `read` already has errors.
void load_resources(config::reading& read,
                    const config::environment& variables);

} // namespace postrider::app
