#include "store/history/history.hpp"

#include "cli/admin/database_command.hpp"
#include "cli/client/output.hpp"
#include "core/timestamp.hpp"
#include "store/migrate/migrator.hpp"

namespace postrider::app {

namespace {

struct history_options : database_options {
  std::optional<std::string> backup_time;
};

using history_verb = void (*)(const history_options&, const std::string& url);

std::string history_json(const store::history& one) {
  api::json_writer out;
  const auto text = [&](const char* name, const std::string& value) {
    if (value.empty())
      out.key(name).null();
    else
      out.key(name).string(value);
  };
  out.begin_object();
  out.key("number").number(one.number);
  text("cause", one.cause);
  out.key("timeline").number(one.timeline);
  text("noticed_at", one.noticed_at);
  text("missing_from", one.missing_from);
  text("outcome", one.outcome);
  out.key("sequence_offset").number(one.sequence_offset);
  out.end_object();
  return out.take();
}

void list_changes(const history_options& options, const std::string& url) {
  list_output out{options,
                  {{"NUMBER", "number"},
                   {"CAUSE", "cause"},
                   {"TIMELINE", "timeline"},
                   {"NOTICED", "noticed_at"},
                   {"MISSING FROM", "missing_from"},
                   {"OUTCOME", "outcome"},
                   {"SEQUENCE OFFSET", "sequence_offset"}}};
  for (const auto& one : store::list_histories(url))
    out.add(history_json(one));
  out.finish(false);
}

void declare(const history_options& options, const std::string& url) {
  const auto time =
      options.backup_time ? parse_time(*options.backup_time) : std::nullopt;
  const auto begun = store::declare_restore(url, time);
  fmt::print("{}\n",
             options.json ? history_json(begun) : store::describe(begun));
}

int run_history_verb(const history_options& options, history_verb work) {
  if (options.backup_time && !parse_time(*options.backup_time))
    throw failure{
        exit_usage,
        fmt::format("--backup-time {}", timestamp_error(*options.backup_time))};
  const auto config = load_database_config(options);
  if (!config)
    return exit_config;
  if (config->storage.url.empty())
    throw failure{
        exit_config,
        "database not configured: set storage.url_file, or use --embedded"};
  store::migrator{config->storage.url}.check();
  work(options, config->storage.url);
  return exit_done;
}

} // namespace

void add_history(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "history",
                        "List and declare database failovers and restores");
  add_database_command<history_options>(
      *noun, chosen, "list",
      "List failovers and restores, and from when events may be missing",
      "postrider history list --config postrider.toml",
      [](const auto& given) { return run_history_verb(given, list_changes); });
  const auto [command, options] = add_database_command<history_options>(
      *noun, chosen, "declare-restore",
      "Declare that the database was restored: running nodes drop their caches "
      "and sequence numbers jump",
      "postrider history declare-restore --backup-time 2026-01-31T02:00:00Z",
      [](const auto& given) { return run_history_verb(given, declare); });
  command
      ->add_option("--backup-time", options->backup_time,
                   "When the backup began; by default the start of the "
                   "previous history, which makes a larger jump")
      ->type_name("TIME");
}

} // namespace postrider::app
