#include "cli/dev/dev.hpp"

#include "cli/command.hpp"
#include "cli/options.hpp"
#include "node/tracing/collector.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace postrider::app {

void add_dev(CLI::App& root, action& chosen) {
  auto* command = root.add_subcommand(
      "dev", "Run a local demo with a database, traffic and a receiver");
  struct given {
    dev_options options;
    std::chrono::milliseconds duration{0};
  };
  auto all = std::make_shared<given>();
  command->add_option("--rate", all->options.rate, "Events per second")
      ->check(CLI::Range(0.0, 20'000.0))
      ->capture_default_str();
  add_duration_option(*command, "--for", all->duration,
                      "Stop after this time and print a report");
  add_duration_option(*command, "--drain", all->options.drain,
                      "Longest wait for deliveries at the end (default 10s)");
  command
      ->add_option("--dir", all->options.folder,
                   "Database directory (default: temporary)")
      ->type_name("DIR");
  command
      ->add_option("--port", all->options.port, "API port; 0 picks a free port")
      ->capture_default_str();
  command
      ->add_option("--log-level", all->options.log_level,
                   "debug, info, warn or error")
      ->check(one_of({"debug", "info", "warn", "error"}))
      ->capture_default_str();
  command->footer(
      "Ctrl-C stops the traffic, waits up to --drain for pending deliveries "
      "and\n"
      "prints a report; a second Ctrl-C exits immediately. Exit code 8 if\n"
      "anything is undelivered, out of order or incorrectly signed.\n\n"
      "EXAMPLES\n"
      "  postrider dev\n"
      "  postrider dev --rate 1000 --for 30s\n"
      "  postrider dev --dir ./demo --port 8080 --rate 0");
  command->callback([&chosen, all] {
    if (all->options.drain > std::chrono::hours{1})
      throw CLI::ValidationError{"--drain must be at most 1h"};
    chosen = [all] {
      for (const auto& [name, value] : config::process_environment())
        if (name == "POSTRIDER_CONFIG" || config::key_of_variable(name))
          print_warning(name
                        + " has no effect on dev: use serve --embedded DIR");
      // The default log level would hide them.
      std::vector<config::fault> tracing_warnings;
      if (all->options.log_level == "error")
        find_collector(config::process_environment(), tracing_warnings);
      for (const auto& one : tracing_warnings)
        print_warning(one.where + ": " + one.what);
      if (all->duration.count() > 0)
        all->options.duration = all->duration;
      return run_dev(all->options);
    };
  });
}

} // namespace postrider::app
