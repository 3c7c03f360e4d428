#pragma once

#include "bench/load/bench_stage.hpp"
#include "bench/load/scenarios/realistic_plan.hpp"

namespace postrider::app {

void set_up(const realistic_options& options, stage_options& stage);
/// A steady load on receivers that are slow, fail, limit and recover.
bench_report bench_realistic(bench_stage& stage,
                             const realistic_options& options);

} // namespace postrider::app
