#include "cli/command.hpp"
#include "cli/config/embedded_start.hpp"
#include "cli/options.hpp"
#include "node/node.hpp"
#include "node/node_config.hpp"
#include "node/process/exit_code.hpp"
#include "store/error.hpp"
#include "store/migrate/migrator.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <thread>
#include <vector>

namespace postrider::app {

namespace {

struct serve_options {
  std::string config;
  std::string embedded;
  std::vector<std::string> settings;
  std::string role;
  bool migrate = false;
};

/// Waits for a database that is away, with growing pauses.
void migrate_when_there(const std::string& url) {
  using namespace std::chrono_literals;
  for (std::chrono::milliseconds pause = 500ms;;
       pause = std::min<std::chrono::milliseconds>(pause * 2, 10s)) {
    try {
      for (const auto& name : store::migrator{url}.up())
        fmt::print("applied {}\n", name);
      return;
    } catch (const store::error& fault) {
      if (fault.what_kind() != store::error::kind::transient)
        throw;
      complain(fmt::format("{}retrying: {}",
                           fault.is_outage() ? "the database is not reachable, "
                                             : "",
                           fault.what()));
    }
    std::this_thread::sleep_for(pause);
  }
}

int run(const node_sources& sources, bool migrate) {
  const auto read = read_node_config(sources);
  if (!read.faults.empty() || !read.warnings.empty())
    print_faults(read, read.faults.empty() ? "" : "nothing was started");
  if (!read.faults.empty())
    return exit_config;
  if (migrate)
    migrate_when_there(read.whole.storage.url);
  return run_node(read, [sources] { return read_node_config(sources); });
}

int serve(const serve_options& options) {
  auto settings = options.settings;
  if (!options.role.empty())
    settings.push_back("node.role=" + options.role);
  node_sources sources{
      {options.config, config::process_environment(), settings}, {}, {}};
  if (options.embedded.empty())
    return run(sources, options.migrate);
  const auto postgres = start_embedded(options.embedded, sources);
  return postgres ? run(sources, false) : exit_config;
}

} // namespace

void add_serve(CLI::App& root, action& chosen) {
  auto* command = root.add_subcommand("serve", "Run a node");
  auto options = std::make_shared<serve_options>();
  add_config_option(*command, options->config);
  add_set_option(*command, options->settings);
  command
      ->add_option("--embedded", options->embedded,
                   "Run a private PostgreSQL in this directory")
      ->type_name("DIR");
  command
      ->add_option("--role", options->role,
                   "Node role: api serves the API, worker delivers, all does "
                   "both (node.role)")
      ->check(one_of({"all", "api", "worker"}))
      ->type_name("ROLE");
  command->add_flag("--migrate", options->migrate,
                    "Apply pending migrations first");
  command->footer(
      "Nodes on the same database share the work. SIGTERM shuts down "
      "gracefully:\n"
      "the node finishes in-flight requests and releases its leases.\n\n"
      "EXAMPLES\n"
      "  postrider serve --config /etc/postrider/postrider.toml\n"
      "  postrider serve --embedded /var/lib/postrider\n"
      "  POSTRIDER_STORAGE__URL_FILE=/run/secrets/url postrider serve "
      "--migrate");
  command->callback(
      [&chosen, options] { chosen = [options] { return serve(*options); }; });
}

} // namespace postrider::app
