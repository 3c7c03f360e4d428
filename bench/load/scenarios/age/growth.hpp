#pragma once

#include "bench/load/report/bench_report.hpp"
#include "bench/load/scenarios/age/cost_ledger.hpp"

#include <string>

namespace postrider::app {

struct growth_bounds {
  double list = 2;    ///< of the first page of a list
  double other = 1.5; ///< of everything else
  /// How many times more days the history has, all of which a total counts.
  double longer_by = 1;
  /// How much deeper an index may be, which costs each descent a page.
  int deeper_by = 1;
};

/// Adds each statement of `aged` to the report, worst first, and a verdict for
/// each kind of work. One that did not run in the fresh database is compared
/// with the highest figures of its job there.
void judge_growth(const std::string& phase, const work_costs& fresh,
                  const work_costs& aged, const growth_bounds& bounds,
                  bench_report& report);

} // namespace postrider::app
