#include "cli/admin/problems.hpp"

#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"

#include <nlohmann/json.hpp>

namespace postrider::app {

namespace {

struct problem_list_options : list_options {
  std::string tenant;
  std::string state;
  std::string kind;
};

int show_problems(const problem_list_options& options) {
  query_text query;
  query.add("tenant", options.tenant)
      .add("state", options.state)
      .add("kind", options.kind);
  const auto path = "/v1/problems" + query.text();
  api_session api{options};
  const auto summary = having(
      "totals", api.get(path + (query.text().empty() ? "?" : "&") + "limit=1"));
  const auto totals =
      nlohmann::ordered_json::parse(summary).at("totals").dump();
  if (options.json) {
    std::string rows;
    const bool more = api.each(
        path, options.all ? 0 : options.limit, [&](std::string_view row) {
          rows.append(rows.empty() ? "" : ",\n").append(row);
        });
    fmt::print(
        "{{\"data\":[{}],\"has_more\":{},\"totals\":{},\"complete\":{}}}\n",
        rows, more, totals, json_member(summary, "complete"));
    return exit_done;
  }
  print_list(options, path, problem_columns());
  if (options.quiet)
    return exit_done;
  std::string counts;
  for (const auto* state :
       {"blocked", "failing", "behind", "disabled", "paused"})
    if (const auto count = json_member(totals, state); count != "0")
      counts += fmt::format("{} {}, ", count, state);
  if (!counts.empty())
    fmt::print(stderr, "{}affecting {} event(s)\n", counts,
               json_member(totals, "affected"));
  if (json_member(summary, "complete") != "true")
    fmt::print(stderr, "the list may be incomplete; last check: {}\n",
               shown_member(summary, "checked_at"));
  return exit_done;
}

} // namespace

std::vector<column> problem_columns() {
  return {{"ID", "id"},
          {"TENANT", "tenant"},
          {"CONDITION", "condition.state"},
          {"SINCE", "condition.since"},
          {"AFFECTED", "condition.affected"},
          {"ACTION", "condition.action"},
          {"CAUSE", "condition.message"}};
}

void add_problems(CLI::App& root, action& chosen) {
  auto [command, given] = add_client_command<problem_list_options>(
      root, chosen, "problems",
      "List endpoints and sources that are not ok, worst first",
      "  postrider problems\n"
      "  postrider problems --tenant acme --state failing",
      show_problems);
  add_tenant_option(*command, given->tenant);
  command->add_option("--state", given->state, "Filter by condition")
      ->check(one_of({"behind", "blocked", "failing", "paused", "disabled"}))
      ->type_name("STATE");
  command->add_option("--kind", given->kind, "Filter by kind")
      ->check(one_of({"endpoint", "source"}))
      ->type_name("KIND");
  add_limit_options(*command, *given);
}

} // namespace postrider::app
