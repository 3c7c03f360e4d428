#include "bench/load/measured_work.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/isolation.hpp"
#include "bench/load/scenarios/scenarios.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::app {

namespace {

/// Publishes as fast as one producer can, while so many nodes deliver it.
bench_phase part(bench_stage& stage, std::size_t nodes, std::uint64_t first,
                 std::uint64_t events) {
  const auto name = fmt::format("{} node{}", nodes, nodes == 1 ? "" : "s");
  stage.start_at_work(nodes);
  auto phase = measure_work(
      stage, name,
      [&] { write_backlog(stage, stage.targets(), first, events); },
      [&] { return stage.wait_until_delivered(first + events, name); });
  stage.stop_node();
  return phase;
}

} // namespace

void set_up(const nodes_options& options, stage_options& stage) {
  stage.groups = {{.count = options.endpoints}};
  if (options.slots == 0)
    return;
  // The backlog is one tenant's, so that its limit is that of a whole node.
  stage.settings.push_back(
      fmt::format("limits.tenant_max_in_flight={}", options.slots));
  for (std::size_t number = 0; number < options.tenants; ++number)
    stage.groups.push_back({.tenant = bench_stage::crowd_tenant(number)});
}

bench_report bench_nodes(bench_stage& stage, const nodes_options& options) {
  if (options.slots > 0)
    return bench_scaling(stage, options);
  auto report = stage.start_report("nodes");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("nodes", std::to_string(options.nodes));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  std::vector<std::pair<bench_phase, bench_phase>> rounds(options.rounds);
  std::uint64_t written = 0;
  bool several = false; // one, several, several, one: a drift favours neither
  const auto measure = [&](auto& round) {
    (several ? round.second : round.first) =
        part(stage, several ? options.nodes : 1, written, options.events);
    written += options.events;
  };
  for (auto& round : rounds) {
    measure(round);
    several = !several;
    measure(round);
  }
  std::ranges::sort(rounds, {}, [](const auto& round) {
    return round.second.used.cpu() / std::max(round.first.used.cpu(), 1e-9);
  });
  auto [alone, phase] = rounds.at(rounds.size() / 2);
  report.phases.push_back(std::move(alone));
  stage.judge(written, report, phase);
  stage.judge_attempts(report, phase);
  report.phases.push_back(std::move(phase));
  judge_cpu("one node", "cpu_percent_of_one_node", options.tolerance, report);
  return report;
}

} // namespace postrider::app
