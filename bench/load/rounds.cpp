#include "bench/load/rounds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::app {

bench_phase median_round(std::vector<bench_phase> rounds) {
  std::ranges::sort(rounds, {}, &bench_phase::rate);
  return rounds.at(rounds.size() / 2);
}

bench_phase median_cpu_round(std::vector<bench_phase> rounds) {
  std::ranges::sort(rounds, {}, [](const bench_phase& one) {
    return one.each(one.used.cpu());
  });
  return rounds.at(rounds.size() / 2);
}

void compare_rates(const bench_phase& phase, const bench_phase& base,
                   double least, bench_report& report, bool required) {
  const auto percent = 100 * phase.rate() / std::max(base.rate(), 1e-9);
  report.phases.push_back(phase);
  report.verdicts.push_back(
      {fmt::format("rate >= {:g} % of {}", least, base.name), phase.name,
       percent, percent >= least, required});
}

} // namespace postrider::app
