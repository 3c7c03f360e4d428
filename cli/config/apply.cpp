#include "cli/config/apply.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/printable.hpp"
#include "cli/config/database_sources.hpp"
#include "cli/options.hpp"
#include "core/json/json_writer.hpp"
#include "node/node_config.hpp"
#include "node/process/exit_code.hpp"
#include "node/resources/apply_resources.hpp"
#include "store/error.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <memory>

namespace postrider::app {

namespace {

struct apply_arguments {
  std::string file;
  std::string embedded;
  std::vector<std::string> settings;
  bool dry_run = false;
  bool prune = false;
  bool json = false;
};

std::string_view verb_of(store::resource_action action) {
  constexpr std::array<std::string_view, 5> verbs{"create", "update", "delete",
                                                  "skip", "keep"};
  return verbs.at(static_cast<std::size_t>(action));
}

void print_applied_json(const resource_report& report, bool dry_run) {
  api::json_writer out;
  out.begin_object().key("dry_run").boolean(dry_run);
  out.key("changes").begin_array();
  for (const auto& change : report.changes) {
    out.begin_object().key("action").string(verb_of(change.action));
    out.key("resource").string(change.label);
    out.key("fields").begin_object();
    for (const auto& [field, before, after] : change.fields) {
      out.key(field).begin_object();
      out.key("before").string(before).key("after").string(after).end_object();
    }
    out.end_object().end_object();
  }
  fmt::print("{}\n", json_for_stdout(out.end_array().end_object().take()));
}

void print_applied_text(const resource_report& report, bool dry_run) {
  using store::resource_action;
  for (const auto& change : report.changes) {
    fmt::print("{} {}{}\n", verb_of(change.action),
               text_for(stdout, change.label),
               change.action == resource_action::undeclared
                   ? " (not in the file; --prune deletes it)"
                   : "");
    for (const auto& [field, before, after] : change.fields)
      fmt::print("  {}: {}{}\n", field,
                 change.action == resource_action::create
                     ? ""
                     : text_for(stdout, before) + " -> ",
                 text_for(stdout, after));
  }
  const auto count = [&](resource_action action) {
    return std::ranges::count(report.changes, action,
                              &store::resource_change::action);
  };
  const auto created = count(resource_action::create);
  const auto updated = count(resource_action::update);
  const auto deleted = count(resource_action::remove);
  if (created + updated + deleted == 0)
    fmt::print("no changes\n");
  else if (dry_run)
    fmt::print("dry run: {} to create, {} to update, {} to delete\n", created,
               updated, deleted);
  else
    fmt::print("{} created, {} updated, {} deleted\n", created, updated,
               deleted);
}

/// Pruning from a file that lost its content would delete the resources.
void refuse_incomplete(const std::string& file, config::reading& read) {
  std::error_code not_a_file;
  if (std::filesystem::file_size(file, not_a_file) == 0)
    read.faults.push_back({file, "is empty, so --prune would delete every "
                                 "managed resource (to do that, put a "
                                 "comment in the file)"});
  for (auto missing : read.missing_includes) {
    missing.what += ", so --prune would delete what its files declare";
    read.faults.push_back(std::move(missing));
  }
}

int apply_file(const apply_arguments& given) {
  auto read = read_node_config(
      database_sources(given.file, given.settings, given.embedded));
  if (given.prune)
    refuse_incomplete(given.file, read);
  resource_report report;
  try {
    if (read.faults.empty())
      report = apply_resources(read, {.source = {},
                                      .force = true,
                                      .prune = given.prune,
                                      .dry_run = given.dry_run});
  } catch (const store::error& error) {
    throw failure{error.is_outage() ? exit_unreachable : exit_failed,
                  error.what()};
  }
  read.faults.insert(read.faults.end(), report.errors.begin(),
                     report.errors.end());
  print_faults(read, read.faults.empty() ? "" : "nothing was applied");
  if (!read.faults.empty())
    return report.until_upgraded ? exit_refused : exit_config;
  if (given.json)
    print_applied_json(report, given.dry_run);
  else
    print_applied_text(report, given.dry_run);
  return exit_done;
}

} // namespace

void add_apply(CLI::App& root, action& chosen) {
  auto* command = root.add_subcommand(
      "apply", "Apply the tenants, endpoints and event types of a file");
  auto given = std::make_shared<apply_arguments>();
  add_config_option(*command, given->file);
  command->get_option("--config")->required();
  add_set_option(*command, given->settings);
  command
      ->add_option("--embedded", given->embedded,
                   "Use the database of a running serve --embedded")
      ->type_name("DIR");
  command->add_flag("--dry-run", given->dry_run,
                    "Print the difference and change nothing");
  command->add_flag(
      "--prune", given->prune,
      "Delete managed resources that the file no longer declares");
  command->add_flag("--json", given->json, "Print JSON");
  command->footer(
      "Connects to the database and changes everything in one transaction.\n"
      "Exit code 3 if the file is invalid, 6 if it needs older nodes to stop.\n"
      "\n"
      "EXAMPLES\n"
      "  postrider apply --config postrider.toml --dry-run\n"
      "  postrider apply --config postrider.toml --prune");
  command->callback(
      [&chosen, given] { chosen = [given] { return apply_file(*given); }; });
}

} // namespace postrider::app
