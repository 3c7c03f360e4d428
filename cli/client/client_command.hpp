#pragma once

#include "cli/arguments/values.hpp"
#include "cli/client/api_session.hpp"
#include "cli/client/client_options.hpp"
#include "cli/client/failure.hpp"
#include "cli/client/output.hpp"
#include "cli/command.hpp"
#include "cli/options.hpp"
#include "core/json/json_writer.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

namespace postrider::app {

/// What every client command takes: where the node is, how to show the answer.
void add_client_options(CLI::App& command, client_options& into);

/// `--tenant ID`.
CLI::Option* add_tenant_option(CLI::App& command, std::string& into);

/// How much of a list is shown.
struct list_options : client_options {
  std::size_t limit = 50;
  bool all = false;
};
/// `--limit N` and `--all`.
void add_limit_options(CLI::App& command, list_options& into);

/// One verb that talks to a node.
template <class Options>
struct client_command {
  CLI::App* command;
  std::shared_ptr<Options> options;
};

/// Adds a verb with the options of every client command; `Options` derives
/// from `client_options`. `examples` are whole lines, each indented by two.
template <class Options, class Work = int (*)(const Options&)>
client_command<Options>
add_client_command(CLI::App& parent, action& chosen, const std::string& name,
                   const std::string& description, const std::string& examples,
                   Work work) {
  auto options = std::make_shared<Options>();
  auto* command = parent.add_subcommand(name, description);
  command->footer("EXAMPLES\n" + examples);
  add_client_options(*command, *options);
  command->callback([&chosen, command, options, work] {
    options->given = explicit_options(*command);
    chosen = [options, work] { return work(*options); };
  });
  return {command, options};
}

/// A noun with verbs below it.
CLI::App* add_noun(CLI::App& root, const std::string& name,
                   const std::string& description);

/// Prints a list of the API; returns the exit code.
int print_list(const list_options& options, const std::string& path,
               std::vector<column> columns);

/// Says what was done to something: with `--json` as `{"deleted":"…"}`, else on
/// standard error.
void tell_done(const client_options& options, std::string_view done,
               const std::string& id);

/// Adds the member where it was given: null for `none`, else the number.
void write_number_or_none(api::json_writer& out, std::string_view name,
                          const std::string& text);

/// The same for a size such as `10GiB`, as bytes.
void write_size_or_none(api::json_writer& out, std::string_view name,
                        const std::string& text);

/// What `get` takes.
struct get_options : client_options {
  std::string id;
};
void add_id(CLI::App& command, std::string& into, const std::string& help);

/// In their order, without repetitions.
std::vector<std::string> distinct_ids(const std::vector<std::string>& ids);

/// An option `--name` whose value is sent as the query parameter `name`.
struct list_filter {
  std::string name;
  std::string type_name; ///< a `TIME` is converted by `time_argument`
  std::string help;
  std::vector<std::string> choices = {}; ///< empty: any value
  std::string environment_variable = {};
};
inline const list_filter tenant_list_filter{
    "tenant", "ID", "Filter by tenant", {}, "POSTRIDER_TENANT"};

/// Adds a command that prints the paginated list at `path`.
void add_list_command(CLI::App& parent, action& chosen, const std::string& name,
                      const std::string& description,
                      const std::string& examples, const std::string& path,
                      const std::vector<column>& columns,
                      const std::vector<list_filter>& filters = {});

/// Adds a command that prints the object at `path`, where `{}` is the ID.
void add_get_command(CLI::App& parent, action& chosen, const std::string& name,
                     const std::string& description,
                     const std::string& examples, const std::string& path,
                     const std::string& id_help);

/// Deletes the object at `path` once the user has confirmed `what`.
int confirm_and_delete(const get_options& options, const std::string& path,
                       const std::string& what, const std::string& query = {});

/// `--endpoint ID`, as a filter.
void add_endpoint_option(CLI::App& command, std::string& into);

} // namespace postrider::app
