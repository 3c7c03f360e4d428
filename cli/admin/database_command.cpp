#include "cli/admin/database_command.hpp"

#include "cli/config/database_sources.hpp"

namespace postrider::app {

std::optional<config::config>
load_database_config(const database_options& options) {
  if (options.embedded.empty())
    return load_config(options.config);
  auto read =
      read_node_config(database_sources(options.config, {}, options.embedded));
  if (read.faults.empty())
    return std::move(read.whole);
  print_faults(read, "nothing was changed");
  return std::nullopt;
}

} // namespace postrider::app
