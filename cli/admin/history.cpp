#include "store/history/history.hpp"

#include "cli/client/client_command.hpp"
#include "cli/client/output.hpp"
#include "core/timestamp.hpp"
#include "store/error.hpp"
#include "store/migrator.hpp"

namespace postrider::app {

namespace {

struct history_options : client_options {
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
  const auto config = load_config(options.config);
  if (!config)
    return exit_config;
  if (config->storage.url.empty())
    throw failure{exit_config, "database not configured: set storage.url_file"};
  try {
    store::migrator{config->storage.url}.check();
    work(options, config->storage.url);
    return exit_done;
  } catch (const store::error& fault) {
    throw failure{fault.what_kind() == store::error::kind::transient
                      ? exit_unreachable
                      : exit_failed,
                  fault.what()};
  }
}

void add_history_verb(CLI::App& noun, action& chosen, const std::string& name,
                      const std::string& description,
                      const std::string& example, history_verb work) {
  auto given = std::make_shared<history_options>();
  auto* made = noun.add_subcommand(name, description);
  made->footer("EXAMPLES\n  " + example);
  add_config_option(*made, given->config);
  made->add_flag("--json", given->json, "Print JSON");
  if (work == declare)
    made->add_option("--backup-time", given->backup_time,
                     "When the backup began; by default the start of the "
                     "previous history, which makes a larger jump")
        ->type_name("TIME");
  made->callback([&chosen, given, work] {
    chosen = [given, work] { return run_history_verb(*given, work); };
  });
}

} // namespace

void add_history(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "history",
                        "List and declare database failovers and restores");
  add_history_verb(*noun, chosen, "list",
                   "List failovers and restores, and from when events may be "
                   "missing",
                   "postrider history list --config postrider.toml",
                   list_changes);
  add_history_verb(*noun, chosen, "declare-restore",
                   "Declare that the database was restored: running nodes drop "
                   "their caches and sequence numbers jump",
                   "postrider history declare-restore --backup-time "
                   "2026-01-31T02:00:00Z",
                   declare);
}

} // namespace postrider::app
