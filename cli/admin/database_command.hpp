#pragma once

#include "cli/client/client_command.hpp"
#include "store/error.hpp"

#include <memory>
#include <string>

namespace postrider::app {

struct database_options : client_options {
  std::string embedded;
};

/// Prints the errors, if there are any, and then returns nothing.
std::optional<config::config>
load_database_config(const database_options& options);

/// Adds a verb that uses the configured database instead of a node. `Options`
/// derives from `database_options`; `work` takes them and returns the exit
/// code.
template <class Options, class Work>
client_command<Options>
add_database_command(CLI::App& noun, action& chosen, const std::string& name,
                     const std::string& description, const std::string& example,
                     Work work) {
  auto options = std::make_shared<Options>();
  auto* command = noun.add_subcommand(name, description);
  command->footer("EXAMPLES\n  " + example);
  add_config_option(*command, options->config);
  command
      ->add_option("--embedded", options->embedded,
                   "Use the database of a running serve --embedded")
      ->type_name("DIR");
  command->add_flag("--json", options->json, "Print JSON");
  command->callback([&chosen, options, work] {
    chosen = [options, work] {
      try {
        return work(*options);
      } catch (const store::error& fault) {
        throw failure{fault.what_kind() == store::error::kind::transient
                          ? exit_unreachable
                          : exit_failed,
                      fault.what()};
      }
    };
  });
  return {command, options};
}

} // namespace postrider::app
