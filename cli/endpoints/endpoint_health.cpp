#include "cli/client/client_command.hpp"
#include "cli/client/confirm.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/deliveries/recover.hpp"

namespace postrider::app {

namespace {

std::string action_path(const std::string& id, const char* verb) {
  return fmt::format("/v1/endpoints/{}/{}", path_segment(id), verb);
}

struct history_options : list_options {
  std::string id;
};

int list_history(const history_options& options) {
  return print_list(options, action_path(options.id, "health/history"),
                    {{"AT", "at"},
                     {"FROM", "from"},
                     {"TO", "to"},
                     {"CAUSE", "cause"},
                     {"ORIGIN", "origin"},
                     {"REASON", "reason"}});
}

struct operate_options : get_options {
  std::string reason;
};

int operate(const operate_options& options, const char* verb,
            std::string_view done) {
  api_session api{options};
  if (std::string_view{verb} == "disable") {
    const auto now = api.get(action_path(options.id, "health"));
    const auto open = json_member(now, "open");
    const auto many = json_member(now, "open_at_least");
    confirm(options,
            fmt::format("disable {} and cancel its pending deliveries ({})",
                        options.id,
                        many.empty() ? open : fmt::format("{} or more", many)),
            1, {});
  }
  const auto body =
      options.reason.empty()
          ? std::string{"{}"}
          : fmt::format("{{\"reason\":{}}}", json_quote(options.reason));
  const auto answer =
      having("id", api.call("POST", action_path(options.id, verb), body));
  if (options.json)
    print_object(options, answer);
  else if (!options.quiet)
    fmt::print(stderr, "{} {}\n", done, options.id);
  if (std::string_view{verb} == "enable" && !options.json && !options.quiet)
    suggest_recovery(api, options.id);
  return exit_done;
}

} // namespace

void add_endpoint_health(CLI::App& endpoints, action& chosen) {
  add_get_command(endpoints, chosen, "health",
                  "Show an endpoint's health, its lag and what limits it",
                  "  postrider endpoints health ep_…",
                  "/v1/endpoints/{}/health", "Endpoint ID");
  auto [history, history_given] = add_client_command<history_options>(
      endpoints, chosen, "history",
      "List an endpoint's health changes, newest first",
      "  postrider endpoints history ep_…", list_history);
  add_id(*history, history_given->id, "Endpoint ID");
  add_limit_options(*history, *history_given);
  const auto add = [&](const char* verb, const char* description,
                       const char* examples, const char* done) {
    const auto work = [verb, done](const operate_options& options) {
      return operate(options, verb, done);
    };
    auto [command, given] = add_client_command<operate_options>(
        endpoints, chosen, verb, description, examples, work);
    add_id(*command, given->id, "Endpoint ID");
    command
        ->add_option("--reason", given->reason,
                     "Reason to record with the change")
        ->type_name("TEXT");
  };
  add("pause", "Pause an endpoint and hold its deliveries",
      "  postrider endpoints pause ep_… --reason 'maintenance until noon'",
      "paused");
  add("resume", "Resume a paused endpoint; held deliveries are sent in order",
      "  postrider endpoints resume ep_…", "resumed");
  add("disable", "Disable an endpoint; cancels pending and future deliveries",
      "  postrider endpoints disable ep_… --reason 'contract ended'\n"
      "  postrider endpoints disable ep_… --yes",
      "disabled");
  add("enable", "Reset an endpoint to healthy from any state",
      "  postrider endpoints enable ep_…\n"
      "  postrider endpoints recover ep_…",
      "enabled");
}

} // namespace postrider::app
