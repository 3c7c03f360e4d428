#pragma once

#include "cli/options.hpp"
#include "node/embedded/embedded_postgres.hpp"
#include "node/node_config.hpp"
#include "node/resources/resource_plan.hpp"
#include "store/migrate/migrator.hpp"

#include <memory>
#include <string>

namespace postrider::app {

/// Starts and migrates the private database in `folder`, and points `sources`
/// to it. If the configuration has errors, prints them and returns null.
inline std::unique_ptr<embedded_postgres>
start_embedded(const std::string& folder, node_sources& sources) {
  auto first = config::read(sources.from);
  load_resources(first, sources.from.variables);
  if (!first.faults.empty()) {
    print_faults(first, "nothing was started");
    return nullptr;
  }
  auto postgres = std::make_unique<embedded_postgres>(folder);
  sources.embedded = folder;
  sources.embedded_url = postgres->url();
  store::migrator{postgres->url()}.up();
  return postgres;
}

} // namespace postrider::app
