#pragma once

#include "bench/load/bench_stage.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace postrider::app {

struct age_options {
  int days = 0;
  std::int64_t events = 10'000'000; ///< of the whole history, each with a key
  int tenants = 1000;
  /// Under the old snapshot, and again beside the write transaction.
  std::int64_t deliveries = 1'000'000;
  bool count_only = false; ///< skips all that depends on the machine's speed
  std::chrono::milliseconds timed_duration{};
  std::size_t connections = 0;
};

/// Runs one workload on a database with a day of history and on one with
/// `days`, and compares what each statement costs. Needs a private server.
bench_report bench_age(bench_stage& stage, const age_options& options);

} // namespace postrider::app
