#include "api/common/rfc3339.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/time_argument.hpp"

#include <nlohmann/json.hpp>

#include <chrono>

namespace postrider::app {

namespace {

using nlohmann::json;

struct series_options : client_options {
  std::string metric;
  std::string tenant;
  std::string endpoint;
  std::string since;
  std::string until;
  std::string step;
  std::string group_by;
};

/// One row for each step; `whose` is in each.
void add_steps(list_output& out, const json& chart, const json& series,
               const json& whose) {
  const auto begin = api::parse_rfc3339(chart.at("since").get<std::string>());
  const std::chrono::duration<double> step{chart.at("step_seconds")};
  const auto steps = series.begin()->size();
  for (std::size_t i = 0; i < steps; ++i) {
    auto row = whose;
    row["at"] = api::to_rfc3339(
        begin.value()
        + std::chrono::round<std::chrono::milliseconds>(step) * i);
    for (const auto& [name, numbers] : series.items())
      row[name] = numbers.at(i);
    out.add(row.dump());
  }
}

int show_series(const series_options& options) {
  query_text query;
  query.add("metric", options.metric)
      .add("tenant", options.tenant)
      .add("endpoint", options.endpoint)
      .add("since", time_argument("--since", options.since))
      .add("until", time_argument("--until", options.until))
      .add("step", options.step)
      .add("group_by", options.group_by);
  api_session api{options};
  const auto body = having("since", api.get("/v1/series" + query.text()));
  if (options.json) {
    fmt::print("{}\n", body);
    return exit_done;
  }
  std::vector<column> columns{{"FROM", "at"}};
  if (!options.group_by.empty())
    columns.push_back({options.group_by == "tenant" ? "TENANT" : "ENDPOINT",
                       options.group_by});
  if (options.metric == "duration_ms")
    columns.insert(columns.end(),
                   {{"P50 MS", "p50"}, {"P95 MS", "p95"}, {"P99 MS", "p99"}});
  else if (options.metric == "backlog_age")
    columns.push_back({"MAX SECONDS", "max_seconds"});
  else
    columns.insert(columns.end(), {{"SUCCEEDED", "succeeded"},
                                   {"RETRIED", "retried"},
                                   {"FAILED", "failed"},
                                   {"CANCELLED", "cancelled"}});
  list_output out{options, std::move(columns)};
  const auto chart = json::parse(body);
  if (chart.contains("series"))
    add_steps(out, chart, chart.at("series"), json::object());
  for (const auto& group : chart.value("groups", json::array())) {
    auto whose = group;
    whose.erase("series");
    add_steps(out, chart, group.at("series"), whose);
  }
  out.finish(false);
  return exit_done;
}

} // namespace

void add_stats(CLI::App& root, action& chosen) {
  auto [verb, given] = add_client_command<series_options>(
      root, chosen, "stats", "Show delivery statistics over time",
      "  postrider stats --since 2h\n"
      "  postrider stats --tenant acme --group-by endpoint --step 24h\n"
      "  postrider stats --metric duration_ms --endpoint ep_…",
      show_series);
  verb->add_option("--metric", given->metric,
                   "Metric to show (default deliveries)")
      ->check(one_of({"deliveries", "duration_ms", "backlog_age"}))
      ->type_name("WHAT");
  add_tenant_option(*verb, given->tenant);
  add_endpoint_option(*verb, given->endpoint);
  verb->add_option("--since", given->since,
                   "Start time or age (default 24h); 8 days are kept")
      ->type_name("TIME");
  verb->add_option("--until", given->until, "End time (exclusive)")
      ->type_name("TIME");
  verb->add_option("--step", given->step,
                   "Interval per row: 10s, 30s, 1m or a multiple of 5m")
      ->type_name("DURATION");
  verb->add_option("--group-by", given->group_by, "Group rows by this field")
      ->check(one_of({"tenant", "endpoint"}))
      ->type_name("WHAT");
}

} // namespace postrider::app
