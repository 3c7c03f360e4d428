#include "api/api_client.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"

#include <nlohmann/json.hpp>

namespace postrider::app {

namespace {

using nlohmann::json;

std::string text_in(const json& from, const char* name) {
  const auto found = from.find(name);
  return found != from.end() && found->is_string() ? found->get<std::string>()
                                                   : "";
}

/// What has changed, or would, a line for each key.
void print_changes(const std::string& report, bool quiet) {
  const auto body = json::parse(report, nullptr, false);
  for (const auto& one : body.value("warnings", json::array()))
    fmt::print(stderr, "warning: {}\n", text_in(one, "detail"));
  const auto changes = body.value("changes", json::array());
  for (const auto& one : changes)
    fmt::print("{}: {} -> {}{}\n", text_in(one, "key"), text_in(one, "before"),
               text_in(one, "after"),
               text_in(one, "in_force_after") == "restart"
                   ? "  (restart required)"
                   : "");
  if (changes.empty() && !quiet)
    fmt::print(stderr, "no changes\n");
}

int ask_for_changes(const client_options& options, const char* path) {
  api_session api{options};
  const auto answer = api.ask("POST", path);
  if (answer.status != 200) {
    const auto why = failure_of(answer.status, answer.body);
    throw failure{answer.status == 422 ? exit_config : why.code(), why.what()};
  }
  if (!json::parse(answer.body, nullptr, false).contains("changes"))
    throw unexpected_response(answer.status, answer.body);
  if (options.json)
    fmt::print("{}\n", answer.body);
  else
    print_changes(answer.body, options.quiet);
  return exit_done;
}

int reload(const client_options& options) {
  return ask_for_changes(options, "/v1/config/reload");
}

int diff(const client_options& options) {
  return ask_for_changes(options, "/v1/config/check");
}

int running(const client_options& options) {
  api_session api{options};
  const auto body = having("config", api.get("/v1/config"));
  if (options.json) {
    fmt::print("{}\n", body);
    return exit_done;
  }
  list_output out{options,
                  {{"KEY", "key"}, {"VALUE", "value"}, {"SET BY", "set_by"}}};
  const auto shown = json::parse(body, nullptr, false);
  const auto settings = shown.value("config", json::object());
  for (const auto& [section, keys] : settings.items())
    for (const auto& [key, one] : keys.items())
      out.add(json{{"key", section + "." + key},
                   {"value", text_in(one, "value")},
                   {"set_by", text_in(one, "set_by")}}
                  .dump());
  out.finish(false);
  return exit_done;
}

} // namespace

void add_config_client(CLI::App& config, action& chosen) {
  add_client_command<client_options>(
      config, chosen, "running",
      "Show a running node's settings and their sources",
      "  postrider config running --plain", running);
  constexpr const char* codes =
      "\n\n"
      "Exit code 3 if the configuration is invalid; nothing is applied.";
  add_client_command<client_options>(
      config, chosen, "reload", "Reload a running node's configuration",
      std::string{"  postrider config reload --token-file api.key"} + codes,
      reload);
  add_client_command<client_options>(
      config, chosen, "diff",
      "Show what a reload would change and what needs a restart",
      std::string{"  postrider config diff --token-file api.key"} + codes,
      diff);
}

} // namespace postrider::app
