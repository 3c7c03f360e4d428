#include "cli/client/client_command.hpp"
#include "cli/client/confirm.hpp"
#include "cli/client/follow_operation.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/time_argument.hpp"
#include "cli/deliveries/recover.hpp"

#include <cstdlib>

namespace postrider::app {

namespace {

struct replay_options : client_options {
  std::string tenant;
  std::string endpoint;
  std::string type;
  std::string status = "failed";
  std::string error;
  std::string since;
  std::string until;
  double rate = 0;
  std::optional<std::int64_t> expected;
  bool dry_run = false;
  bool detach = false;
};

/// Times are fixed once: the count and the work see the same ones.
std::string filter_of(const replay_options& options) {
  api::json_writer out;
  out.begin_object();
  out.text_if("tenant", options.tenant);
  out.text_if("endpoint", options.endpoint);
  out.text_if("type", options.type);
  out.text_if("status", options.status);
  out.text_if("error", options.error);
  out.text_if("since", time_argument("--since", options.since));
  out.text_if("until", time_argument("--until", options.until));
  out.end_object();
  return out.take();
}

int replay(const replay_options& options) {
  api_session api{options};
  const auto filter = filter_of(options);
  const auto counted =
      api.call("POST", "/v1/replays",
               fmt::format(R"({{"filter":{},"dry_run":true}})", filter));
  const auto exact = json_member(counted, "would_replay");
  const auto count =
      exact.empty() ? required_member(counted, "would_replay_at_least") : exact;
  check_expected(std::strtoll(count.c_str(), nullptr, 10), options.expected);
  if (options.dry_run || exact == "0") {
    if (options.json)
      fmt::print("{}\n", counted);
    else
      fmt::print("{}{} deliveries to create\n",
                 exact.empty() ? "at least " : "", count);
    return exit_done;
  }
  confirm(options,
          fmt::format("create {}{} new deliveries",
                      exact.empty() ? "at least " : "", count),
          std::strtoll(count.c_str(), nullptr, 10), options.expected);
  const auto started = api.call(
      "POST", "/v1/replays",
      fmt::format(R"({{"filter":{}{}}})", filter,
                  options.rate > 0
                      ? fmt::format(R"(,"rate_per_second":{})", options.rate)
                      : ""));
  if (!options.detach)
    return follow_operation(api, options, started);
  print_object(options, started);
  return exit_done;
}

} // namespace

void add_replay(CLI::App& root, action& chosen) {
  add_recover(*root.get_subcommand("endpoints"), chosen);
  auto [verb, given] = add_client_command<replay_options>(
      root, chosen, "replay", "Replay events in bulk as new deliveries",
      "  postrider replay --endpoint ep_… --since 2h\n"
      "  postrider replay --status missing --endpoint ep_… --dry-run\n"
      "  postrider replay --tenant acme --status any --since 1d --rate 50",
      replay);
  add_tenant_option(*verb, given->tenant);
  add_endpoint_option(*verb, given->endpoint);
  verb->add_option("--type", given->type,
                   "Filter by event type, such as order.*")
      ->type_name("TYPE");
  verb->add_option("--status", given->status,
                   "Filter by outcome; missing: events an endpoint never had; "
                   "any: route all events as if new")
      ->check(one_of({"failed", "cancelled", "succeeded", "missing", "any"}))
      ->type_name("STATUS");
  verb->add_option("--error", given->error,
                   "Filter by error, as shown by dead-letters summary")
      ->type_name("ERROR");
  verb->add_option("--since", given->since,
                   "Events accepted since this time or age")
      ->type_name("TIME");
  verb->add_option("--until", given->until, "Events accepted before this time")
      ->type_name("TIME");
  verb->add_option("--rate", given->rate, "Deliveries per second (default 500)")
      ->check(CLI::Range(0.1, 10'000.0))
      ->type_name("N");
  verb->add_option("--expect", given->expected,
                   "Abort unless exactly this many match")
      ->type_name("N");
  verb->add_flag("--dry-run", given->dry_run,
                 "Count matches without changing anything");
  verb->add_flag("--detach", given->detach, "Do not wait for completion");
}

} // namespace postrider::app
