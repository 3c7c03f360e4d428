#pragma once

#include "bench/load/report/bench_report.hpp"

#include <vector>

namespace postrider::app {

/// The repetition with the median rate.
bench_phase median_round(std::vector<bench_phase> rounds);

/// The repetition with the median CPU time per unit, over all processes.
bench_phase median_cpu_round(std::vector<bench_phase> rounds);

/// Adds `phase` to the report, and the verdict whether its rate is at least
/// `least` percent of the rate of `base`.
void compare_rates(const bench_phase& phase, const bench_phase& base,
                   double least, bench_report& report, bool required = true);

} // namespace postrider::app
