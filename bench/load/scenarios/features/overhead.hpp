#pragma once

#include "bench/load/scenarios/features/features.hpp"

#include <functional>

namespace postrider::app {

struct overhead_limit {
  double percent = 0;
  bool node_alone = false; ///< otherwise the limit is for PostgreSQL's CPU too
};

/// Measures with a feature off and on in turns, and reports the median ratio of
/// CPU time per delivery.
void compare_cpu(std::size_t rounds, overhead_limit limit,
                 const std::function<bench_phase(bool on)>& measure,
                 bench_report& report);

} // namespace postrider::app
