#pragma once

#include "bench/load/producer/load_maker.hpp"
#include "bench/load/scenarios/scenarios.hpp"

namespace postrider::app {

/// Publishes `options.events` events in a closed loop and measures until all
/// are accepted. Of `how`, only `targets` and `github_secret` are needed.
/// `number` is the first event's, and is advanced.
bench_phase measure_ingest(bench_stage& stage, const ingest_options& options,
                           producer_way way, load_options how,
                           std::uint64_t& number, bench_report& report);

/// Starts a node that accepts events but delivers none.
void start_without_leases(bench_stage& stage);

} // namespace postrider::app
