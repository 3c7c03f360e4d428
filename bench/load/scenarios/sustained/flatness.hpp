#pragma once

#include "bench/load/report/bench_report.hpp"

namespace postrider::app {

/// Adds a verdict for each figure of `report.windows`, of which there are at
/// least three. The first tenth is warm-up. Of the rest, the median of the last
/// third may exceed that of the first third by `percent` plus an allowance for
/// noise in small values. Medians ignore a single stall, such as a checkpoint.
/// `rate` is in events per second.
void judge_flatness(double percent, double rate, bench_report& report);

} // namespace postrider::app
