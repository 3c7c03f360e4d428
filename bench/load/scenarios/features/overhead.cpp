#include "bench/load/scenarios/features/overhead.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::app {

namespace {

double total_cpu(const bench_phase& of) {
  double seconds = 0;
  for (const auto& part : of.used.parts)
    if (part.name == "node" || part.name == "postgresql")
      seconds += part.cpu;
  return of.each(seconds);
}

double node_cpu(const bench_phase& of) {
  return of.each(of.used.parts.at(0).cpu);
}

struct overhead_round {
  bench_phase off;
  bench_phase on;

  double percent(double (*cost)(const bench_phase&)) const {
    return 100 * cost(on) / std::max(cost(off), 1e-9);
  }
};

overhead_round median_by(std::vector<overhead_round> rounds,
                         double (*cost)(const bench_phase&)) {
  std::ranges::sort(rounds, {},
                    [cost](const auto& one) { return one.percent(cost); });
  return rounds.at(rounds.size() / 2);
}

} // namespace

void compare_cpu(std::size_t rounds, overhead_limit limit,
                 const std::function<bench_phase(bool on)>& measure,
                 bench_report& report) {
  std::vector<overhead_round> pairs(rounds);
  bool on = false; // off, on, on, off: a drift favours neither
  for (auto& round : pairs) {
    (on ? round.on : round.off) = measure(on);
    on = !on;
    (on ? round.on : round.off) = measure(on);
  }
  const auto median = median_by(pairs, limit.node_alone ? node_cpu : total_cpu);
  report.phases = {median.off, median.on};
  const auto most = 100 + limit.percent;
  const auto compare = [&](const char* whose, auto cost, bool required) {
    const auto percent = median_by(pairs, cost).percent(cost);
    report.verdicts.push_back(
        {fmt::format("{} CPU <= {:g} % of {}", whose, most, median.off.name),
         median.on.name, percent, percent <= most, required});
  };
  compare("node and PostgreSQL", total_cpu, !limit.node_alone);
  compare("node", node_cpu, limit.node_alone);
}

} // namespace postrider::app
