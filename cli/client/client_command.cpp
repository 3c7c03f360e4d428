#include "cli/client/client_command.hpp"

#include "cli/client/confirm.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/time_argument.hpp"
#include "cli/help/tree.hpp"
#include "config/size.hpp"

#include <cstdlib>
#include <map>

namespace postrider::app {

namespace {

struct filtered_list_options : list_options {
  std::map<std::string, std::string> values; ///< by filter name
};

// CLI11 2.4 refuses to add --q beside -q, although it parses both. So the
// option is added under another name, which only a subclass may change.
struct long_names : CLI::Option {
  static auto& of(CLI::Option& option) { return option.*&long_names::lnames_; }
};

CLI::Option* add_list_filter(CLI::App& command, const list_filter& filter,
                             std::string& into) {
  auto* option = command.add_option("--unnamed", into, filter.help);
  long_names::of(*option) = {filter.name};
  if (!filter.choices.empty())
    option->check(one_of(filter.choices));
  return option->envname(filter.environment_variable)
      ->type_name(filter.type_name);
}

} // namespace

void add_client_options(CLI::App& command, client_options& into) {
  command
      .add_option("--url", into.url, "API URL (default http://127.0.0.1:8080)")
      ->envname("POSTRIDER_URL")
      ->type_name("URL")
      ->group(client_options_group);
  command
      .add_option("--token-file", into.token_file,
                  "File containing the API key")
      ->envname("POSTRIDER_TOKEN_FILE")
      ->type_name("FILE")
      ->group(client_options_group);
  command
      .add_option(
          "-c,--config", into.config,
          "Node configuration file that supplies the default URL and key")
      ->envname("POSTRIDER_CONFIG")
      ->type_name("FILE")
      ->group(client_options_group);
  command
      .add_option("--ca-file", into.ca_file,
                  "PEM file with the CA of an https:// API")
      ->envname("POSTRIDER_CA_FILE")
      ->type_name("FILE")
      ->group(client_options_group);
  add_duration_option(command, "--timeout", into.timeout,
                      "Response timeout (default 15s)")
      ->group(client_options_group);
  command.add_flag("--json", into.json, "Print JSON (JSON Lines for streams)")
      ->group(client_options_group);
  command
      .add_flag("--plain", into.plain, "Tab-separated lines without a header")
      ->group(client_options_group);
  command.add_option("--color", into.color, "When to use colours")
      ->check(one_of({"auto", "always", "never"}))
      ->type_name("WHEN")
      ->group(client_options_group);
  command.add_flag("-q,--quiet", into.quiet, "Print only data and errors")
      ->group(client_options_group);
  command
      .add_flag("-v,--verbose", into.verbose,
                "Log each request to standard error")
      ->group(client_options_group);
  command.add_flag("--no-input", into.no_input, "Never prompt")
      ->group(client_options_group);
  command.add_flag("-y,--yes", into.yes, "Skip the confirmation prompt")
      ->group(client_options_group);
}

CLI::Option* add_tenant_option(CLI::App& command, std::string& into) {
  return add_list_filter(command, tenant_list_filter, into);
}

void add_limit_options(CLI::App& command, list_options& into) {
  command.add_option("--limit", into.limit, "Maximum number of results")
      ->check(CLI::Range(std::size_t{1}, std::size_t{10'000'000}))
      ->type_name("N")
      ->capture_default_str();
  command.add_flag("--all", into.all, "Show all results");
}

CLI::App* add_noun(CLI::App& root, const std::string& name,
                   const std::string& description) {
  auto* noun = root.add_subcommand(name, description);
  noun->require_subcommand(1);
  return noun;
}

int print_list(const list_options& options, const std::string& path,
               std::vector<column> columns) {
  api_session api{options};
  list_output out{options, std::move(columns)};
  const bool more = api.each(path, options.all ? 0 : options.limit,
                             [&](std::string_view row) { out.add(row); });
  out.finish(more);
  return exit_done;
}

void tell_done(const client_options& options, std::string_view done,
               const std::string& id) {
  if (options.json)
    fmt::print("{{\"{}\":{}}}\n", done, json_quote(id));
  else if (!options.quiet)
    fmt::print(stderr, "{} {}\n", done, id);
}

void write_number_or_none(api::json_writer& out, std::string_view name,
                          const std::string& text) {
  if (text.empty())
    return;
  out.key(name);
  if (text == "none")
    out.null();
  else
    out.decimal(std::strtod(text.c_str(), nullptr));
}

void write_size_or_none(api::json_writer& out, std::string_view name,
                        const std::string& text) {
  if (text.empty())
    return;
  out.key(name);
  if (const auto bytes = config::parse_size(text))
    out.number(static_cast<std::int64_t>(*bytes));
  else
    out.null();
}

void add_id(CLI::App& command, std::string& into, const std::string& help) {
  command.add_option("id", into, help)->required()->type_name("ID");
}

std::vector<std::string> distinct_ids(const std::vector<std::string>& ids) {
  std::set<std::string_view> seen;
  std::vector<std::string> distinct;
  for (const auto& id : ids)
    if (seen.insert(id).second)
      distinct.push_back(id);
  return distinct;
}

void add_list_command(CLI::App& parent, action& chosen, const std::string& name,
                      const std::string& description,
                      const std::string& examples, const std::string& path,
                      const std::vector<column>& columns,
                      const std::vector<list_filter>& filters) {
  const auto work = [=](const filtered_list_options& options) {
    query_text query;
    for (const auto& filter : filters) {
      const auto& value = options.values.at(filter.name);
      query.add(filter.name, filter.type_name == "TIME"
                                 ? time_argument("--" + filter.name, value)
                                 : value);
    }
    return print_list(options, path + query.text(), columns);
  };
  auto [command, parsed] = add_client_command<filtered_list_options>(
      parent, chosen, name, description, examples, work);
  for (const auto& filter : filters)
    add_list_filter(*command, filter, parsed->values[filter.name]);
  add_limit_options(*command, *parsed);
}

void add_get_command(CLI::App& parent, action& chosen, const std::string& name,
                     const std::string& description,
                     const std::string& examples, const std::string& path,
                     const std::string& id_help) {
  const auto work = [path](const get_options& options) {
    api_session api{options};
    print_object(options, api.get(fmt::format(fmt::runtime(path),
                                              path_segment(options.id))));
    return exit_done;
  };
  auto [command, parsed] = add_client_command<get_options>(
      parent, chosen, name, description, examples, work);
  add_id(*command, parsed->id, id_help);
}

int confirm_and_delete(const get_options& options, const std::string& path,
                       const std::string& what, const std::string& query) {
  api_session api{options};
  api.get(path); // do not prompt for an object that does not exist
  confirm(options, what, 1, {});
  api.remove(path + query);
  tell_done(options, "deleted", options.id);
  return exit_done;
}

void add_endpoint_option(CLI::App& command, std::string& into) {
  command.add_option("--endpoint", into, "Filter by endpoint")->type_name("ID");
}

} // namespace postrider::app
