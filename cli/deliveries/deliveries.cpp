#include "api/api_client.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/time_argument.hpp"
#include "cli/deliveries/result_filter.hpp"

namespace postrider::app {

namespace {

struct delivery_list : list_options {
  std::string tenant;
  std::string endpoint;
  std::string event;
  std::string state;
  std::string type;
  std::string reason;
  result_filter result;
  std::string attempts;
  std::string since;
  std::string until;
};

int list_deliveries(const delivery_list& options) {
  query_text query;
  query.add("tenant", options.tenant)
      .add("endpoint", options.endpoint)
      .add("event", options.event)
      .add("state", options.state)
      .add("type", options.type)
      .add("reason", options.reason)
      .add("attempt_gte", options.attempts)
      .add("since", time_argument("--since", options.since))
      .add("until", time_argument("--until", options.until));
  options.result.add_to(query);
  return print_list(options, "/v1/deliveries" + query.text(),
                    {{"ID", "id"},
                     {"STATE", "state"},
                     {"ATTEMPTS", "attempts"},
                     {"LAST", "last_status_code|last_error"},
                     {"REASON", "reason"},
                     {"DUE/ENDED", "due_at|ended_at"},
                     {"ENDPOINT", "endpoint"},
                     {"EVENT", "event"}});
}

struct many_options : client_options {
  std::vector<std::string> ids;
};

/// Calls `verb` of each; `told(status)` is what became of one.
int treat(const many_options& options, const char* verb,
          const char* (*told)(int status)) {
  api_session api{options};
  std::size_t failed = 0;
  const auto ids = distinct_ids(options.ids);
  for (std::size_t done = 0; done < ids.size(); ++done) {
    const auto& id = ids[done];
    api_answer answer;
    try {
      answer = api.ask(
          "POST", fmt::format("/v1/deliveries/{}/{}", path_segment(id), verb));
    } catch (const failure& error) {
      if (done == 0)
        throw;
      throw error.with_note(fmt::format(
          "{} of {} were processed: continue from {}", done, ids.size(), id));
    }
    if (answer.status < 300 && !json_member(answer.body, "id").empty()) {
      if (options.json)
        fmt::print("{}\n", answer.body);
      else if (!options.quiet)
        fmt::print("{} {}\n", id, told(answer.status));
      continue;
    }
    const auto why = failure_of(answer.status, answer.body);
    if (ids.size() == 1)
      throw why;
    complain(fmt::format("{}: {}", id, why.what()));
    ++failed;
  }
  if (failed == 0)
    return exit_done;
  complain(fmt::format("{} of {} were rejected", failed, ids.size()));
  return failed == ids.size() ? exit_refused : exit_partly;
}

int retry(const many_options& options) {
  return treat(options, "retry", [](int) { return "will be retried"; });
}

int reset(const many_options& options) {
  return treat(options, "reset",
               [](int) { return "will be retried with its full schedule"; });
}

int cancel(const many_options& options) {
  return treat(options, "cancel", [](int status) {
    return status == 200
               ? "is cancelled"
               : "is being cancelled; an in-flight attempt may still succeed";
  });
}

} // namespace

void add_deliveries(CLI::App& root, action& chosen) {
  auto* noun =
      add_noun(root, "deliveries", "Inspect, retry and cancel deliveries");
  auto [listing, list_given] = add_client_command<delivery_list>(
      *noun, chosen, "list", "List deliveries, newest first",
      "  postrider deliveries list --state retrying\n"
      "  postrider deliveries list --endpoint ep_… --limit 500 --plain",
      list_deliveries);
  add_tenant_option(*listing, list_given->tenant);
  add_endpoint_option(*listing, list_given->endpoint);
  listing->add_option("--event", list_given->event, "Filter by event")
      ->type_name("ID");
  listing->add_option("--state", list_given->state, "Filter by state")
      ->check(one_of({"scheduled", "queued", "retrying", "held", "succeeded",
                      "failed", "cancelled"}))
      ->type_name("STATE");
  add_type_option(*listing, list_given->type);
  add_reason_option(*listing, list_given->reason);
  add_result_options(*listing, list_given->result);
  listing
      ->add_option("--min-attempts", list_given->attempts,
                   "Minimum number of attempts")
      ->type_name("N");
  listing
      ->add_option("--since", list_given->since,
                   "Events accepted since this time or age")
      ->type_name("TIME");
  listing
      ->add_option("--until", list_given->until,
                   "Events accepted before this time")
      ->type_name("TIME");
  add_limit_options(*listing, *list_given);
  add_get_command(*noun, chosen, "get", "Show a delivery",
                  "  postrider deliveries get dlv_…\n"
                  "  postrider attempts list --delivery dlv_…",
                  "/v1/deliveries/{}", "Delivery ID");
  const auto add_treatment = [&](const char* name, const char* description,
                                 const char* examples,
                                 int (*work)(const many_options&)) {
    auto [verb, given] = add_client_command<many_options>(
        *noun, chosen, name, description, examples, work);
    verb->add_option("id", given->ids, "Delivery IDs")
        ->required()
        ->type_name("ID");
  };
  add_treatment("retry", "Retry failed, cancelled or waiting deliveries now",
                "  postrider deliveries retry dlv_…\n"
                "  postrider dead-letters retry --endpoint ep_…",
                retry);
  add_treatment("reset", "Retry dead letters with their full schedule",
                "  postrider deliveries reset dlv_…\n"
                "  postrider dead-letters retry --reset --endpoint ep_…",
                reset);
  add_treatment("cancel", "Cancel pending deliveries",
                "  postrider deliveries cancel dlv_…", cancel);
}

} // namespace postrider::app
