#include "cli/client/client_command.hpp"
#include "cli/client/printable.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/time_argument.hpp"
#include "cli/deliveries/result_filter.hpp"
#include "core/crypto/base64.hpp"

#include <cstdio>
#include <nlohmann/json.hpp>

namespace postrider::app {

namespace {

struct attempt_list : list_options {
  std::string delivery;
  std::string tenant;
  std::string endpoint;
  std::string event;
  std::string type;
  std::string outcome;
  std::string reason;
  result_filter result;
  std::string since;
  std::string until;
};

int list_attempts(const attempt_list& options) {
  query_text query;
  // Also comes from the environment, where one delivery is asked for.
  query.add("tenant", options.delivery.empty() ? options.tenant : "")
      .add("endpoint", options.endpoint)
      .add("event", options.event)
      .add("type", options.type)
      .add("outcome", options.outcome)
      .add("reason", options.reason)
      .add("since", time_argument("--since", options.since))
      .add("until", time_argument("--until", options.until));
  options.result.add_to(query);
  auto path = "/v1/attempts" + query.text();
  if (!options.delivery.empty())
    path = fmt::format("/v1/deliveries/{}/attempts",
                       path_segment(options.delivery));
  std::vector<column> columns{{"STARTED", "started_at"},
                              {"OUTCOME", "outcome"},
                              {"RESULT", "status_code|error|reason"},
                              {"MS", "duration_ms"},
                              {"N", "number"},
                              {"REASON", "reason"},
                              {"ENDPOINT", "endpoint"},
                              {"DELIVERY", "delivery"},
                              {"ID", "id"}};
  // Scripts rely on the number of --plain columns.
  if (!options.plain)
    columns.push_back({"DETAIL", "detail"});
  if (options.delivery.empty() || query.text().empty())
    return print_list(options, path, columns);
  throw failure{exit_usage, "--delivery shows all attempts of one delivery and "
                            "cannot be combined with other filters"};
}

/// Prints the request's body, or else its cURL command.
int print_rebuilt_request(const get_options& options, bool as_curl) {
  api_session api{options};
  const auto text =
      having("notes", api.get(fmt::format("/v1/attempts/{}/request/body",
                                          path_segment(options.id))));
  if (options.json) {
    print_object(options, text);
    return exit_done;
  }
  const auto request = nlohmann::json::parse(text);
  if (as_curl && !request.value("curl", nlohmann::json{}).is_string())
    throw failure{exit_failed, "there is no cURL command for a broker "
                               "endpoint, or for a body over 4 MiB"};
  const auto bytes =
      as_curl ? request.value("curl", "") + '\n'
              : request.value(
                  "body",
                  decode_base64(request.value("body_base64", "")).value_or(""));
  print_bytes(options, bytes);
  if (!options.quiet)
    for (const auto& note : request.at("notes"))
      fmt::print(stderr, "note: {}\n", printable(note.get<std::string>()));
  return exit_done;
}

} // namespace

void add_attempts(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "attempts", "Inspect delivery attempts");
  auto [listing, list_given] = add_client_command<attempt_list>(
      *noun, chosen, "list", "List attempts, newest first",
      "  postrider attempts list --outcome failed --since 15m\n"
      "  postrider attempts list --delivery dlv_…",
      list_attempts);
  listing
      ->add_option("--delivery", list_given->delivery,
                   "Show all attempts of this delivery")
      ->type_name("ID");
  add_tenant_option(*listing, list_given->tenant);
  add_endpoint_option(*listing, list_given->endpoint);
  listing->add_option("--event", list_given->event, "Filter by event")
      ->type_name("ID");
  add_type_option(*listing, list_given->type);
  listing->add_option("--outcome", list_given->outcome, "Filter by outcome")
      ->check(one_of({"succeeded", "failed", "cancelled"}))
      ->type_name("OUTCOME");
  add_reason_option(*listing, list_given->reason);
  add_result_options(*listing, list_given->result);
  listing
      ->add_option("--since", list_given->since,
                   "Finished since this time or age")
      ->type_name("TIME");
  listing->add_option("--until", list_given->until, "Finished before this time")
      ->type_name("TIME");
  add_limit_options(*listing, *list_given);
  add_get_command(*noun, chosen, "get",
                  "Show an attempt and the start of its response",
                  "  postrider attempts get att_…\n"
                  "  postrider attempts get att_… --json",
                  "/v1/attempts/{}", "Attempt ID");
  add_get_command(*noun, chosen, "request",
                  "Show the URL and headers of an attempt's request",
                  "  postrider attempts request att_…",
                  "/v1/attempts/{}/request", "Attempt ID");
  auto [body, body_given] = add_client_command<get_options>(
      *noun, chosen, "body", "Print the body of an attempt's request",
      "  postrider attempts body att_… > body.json",
      [](const get_options& options) {
        return print_rebuilt_request(options, false);
      });
  add_id(*body, body_given->id, "Attempt ID");
  auto [curl, curl_given] = add_client_command<get_options>(
      *noun, chosen, "curl",
      "Print an attempt's request as a cURL command, with secrets masked",
      "  postrider attempts curl att_…", [](const get_options& options) {
        return print_rebuilt_request(options, true);
      });
  add_id(*curl, curl_given->id, "Attempt ID");
}

} // namespace postrider::app
