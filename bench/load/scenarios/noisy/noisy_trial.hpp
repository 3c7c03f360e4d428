#pragma once

#include "bench/load/producer/steady_load.hpp"
#include "bench/load/scenarios/scenarios.hpp"

#include <cstdint>
#include <string>

namespace postrider::app {

/// What the nine quiet tenants publish, from the event `first` on.
steady_options quiet_traffic(bench_stage& stage,
                             const neighbour_options& options,
                             std::uint64_t first);

/// Measures the quiet tenants alone and beside a load, and adds both phases and
/// the verdicts. It runs on a new stage like `model`, which it discards with
/// the noisy tenant's backlog.
void measure_noisy_load(const bench_stage& model, const std::string& name,
                        const neighbour_options& options, bench_report& report);

} // namespace postrider::app
