#include "cli/arguments/combinations.hpp"

#include "cli/arguments/values.hpp"
#include "cli/options.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

namespace postrider::app {

namespace {

class invocation {
public:
  explicit invocation(const CLI::App& command)
      : command_{command},
        path_{command_path(command)},
        given_{explicit_options(command)} {}

  const std::string& path() const { return path_; }
  bool has(const std::string& option) const { return given_.contains(option); }

  std::vector<std::string> values(const std::string& option) const {
    return has(option) ? command_.get_option(option)->results()
                       : std::vector<std::string>{};
  }
  /// Whether a value is nonempty and contains `part`.
  bool mentions(const std::string& option, std::string_view part = {}) const {
    return std::ranges::any_of(values(option), [&](const std::string& value) {
      return !value.empty() && value.find(part) != std::string::npos;
    });
  }
  bool equals(const std::string& option, double number) const {
    return mentions(option)
           && std::strtod(values(option).front().c_str(), nullptr) == number;
  }

  /// Warns about each of `options` that was given.
  void ignores(std::initializer_list<const char*> options,
               std::string_view circumstance) const {
    for (const auto* option : options)
      if (has(option))
        print_warning(fmt::format("{} has no effect {}", option, circumstance));
  }

private:
  const CLI::App& command_;
  std::string path_;
  std::set<std::string> given_;
};

bool prints_fields(const invocation& call) {
  static const std::set<std::string> without{
      "config diff",        "config reload",     "dead-letters purge",
      "dead-letters retry", "deliveries cancel", "deliveries retry",
      "endpoints disable",  "endpoints enable",  "endpoints pause",
      "endpoints resume",   "event-types check", "events erase",
      "events payload",     "events replay",     "listen"};
  if (call.path() == "send")
    return !call.has("--ndjson")
           && (!call.has("--repeat") || call.equals("--repeat", 1));
  if (call.path() == "replay")
    return call.has("--detach") && !call.has("--dry-run");
  return !without.contains(call.path()) && !call.path().ends_with(" delete");
}

void check_output_options(const invocation& call) {
  if (call.has("--json") || !prints_fields(call)) {
    const auto* why =
        call.has("--json") ? "with --json" : "here: no table is printed";
    call.ignores({"--plain"}, why);
    if (call.mentions("--color", "always"))
      call.ignores({"--color"}, why);
  } else if (call.has("--plain") && call.mentions("--color", "always")
             && call.path() != "tail") {
    call.ignores({"--color"}, "with --plain");
  }
  if (call.path() == "events payload")
    call.ignores({"--json"}, "on events payload, which prints exact bytes");
  if (call.has("--all"))
    call.ignores({"--limit"}, "with --all");
}

void check_connection_options(const invocation& call) {
  const auto connection = {"--url",    "--token-file", "--ca-file",
                           "--config", "--timeout",    "--verbose"};
  if (call.path() == "listen" && !call.has("--register"))
    call.ignores(connection, "without --register");
  else if (call.path() == "event-types check" && call.mentions("--schema"))
    call.ignores(connection, "with --schema");
  else if (call.path() == "health" && call.mentions("--url"))
    call.ignores({"--config"}, "with --url");
  else if (call.mentions("--url", "http://") && call.mentions("--token-file"))
    call.ignores({"--config"}, "with --url and --token-file");
}

void check_delivery_options(const invocation& call) {
  if (call.has("--dry-run"))
    call.ignores({"--rate", "--detach"}, "with --dry-run");
  if (call.mentions("--delivery"))
    call.ignores({"--tenant"}, "with --delivery");
  if (call.equals("--repeat", 1))
    call.ignores({"--rate"}, "with --repeat 1");
  if (call.has("--undo"))
    call.ignores({"--no-wait"}, "with --undo, which never waits");
  if (call.mentions("--ordering", "none"))
    call.ignores({"--ordering-key", "--order-group"},
                 "on order with --ordering none");
  if (call.has("--ordering")
          ? !call.mentions("--ordering", "strict")
          : call.path() == "endpoints create" && !call.mentions("--profile"))
    call.ignores({"--gap-timeout"}, "without --ordering strict");
}

void check_listen_options(const invocation& call) {
  if (!call.has("--register"))
    call.ignores({"--tenant", "--types", "--public-url"}, "without --register");
  if (call.has("--json") && !call.mentions("--print", "json"))
    call.ignores({"--print"}, "with --json");
  if (call.equals("--drop-rate", 1))
    call.ignores({"--status", "--forward", "--fail-rate"},
                 "with --drop-rate 1");
  else if (call.equals("--fail-rate", 1))
    call.ignores({"--status", "--forward"}, "with --fail-rate 1");
  else if (call.mentions("--forward"))
    call.ignores({"--status"}, "with --forward");
}

void check_bench_options(const invocation& call) {
  if (!call.mentions("--database-url-file"))
    call.ignores({"--among-foreign-data"}, "without --database-url-file");
  if (call.has("--by") && !call.mentions("--by", "batch"))
    call.ignores({"--batch"}, "unless --by has http-batch or sql-batch");
  if (call.equals("--endpoints", 1))
    call.ignores({"--skew"}, "with --endpoints 1");
  if (call.equals("--hot", 0))
    call.ignores({"--hot-endpoints"}, "with --hot 0");
}

void check_set_options(const invocation& call) {
  std::set<std::string> keys;
  for (const auto& setting : call.values("--set"))
    if (const auto key = setting.substr(0, setting.find('='));
        !keys.insert(key).second)
      print_warning(
          fmt::format("--set {} is repeated: the last value applies", key));
  if (call.has("--role") && keys.contains("node.role"))
    print_warning("--set node.role has no effect with --role");
}

} // namespace

void warn_of_ineffective_options(const CLI::App& command) {
  const invocation call{command};
  const bool internal = command.get_group().empty();
  if (call.has("--quiet") || internal)
    return;
  check_output_options(call);
  check_connection_options(call);
  check_delivery_options(call);
  check_set_options(call);
  if (call.path() == "listen")
    check_listen_options(call);
  if (call.path().starts_with("bench "))
    check_bench_options(call);
}

} // namespace postrider::app
