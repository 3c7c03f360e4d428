#pragma once

#include "bench/load/scenarios/scenarios.hpp"

namespace postrider::app {

/// Fills a new topic with events numbered from `first`, and restarts the node
/// with a source for it. Adds the phase to the report, and a verdict if that
/// has HTTP batches. Throws `std::runtime_error` if the source stalls.
void measure_kafka_ingest(bench_stage& stage, const ingest_options& options,
                          std::uint64_t first, bench_report& report);

} // namespace postrider::app
