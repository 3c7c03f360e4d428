#pragma once

#include "bench/load/bench_stage.hpp"
#include "bench/load/scenarios/age/age.hpp"

#include <chrono>
#include <cstddef>

namespace postrider::app {

struct sustained_options {
  std::chrono::milliseconds duration = std::chrono::minutes{30};
  std::chrono::milliseconds peak_duration{20'000};
  double share = 70; ///< percent of the peak rate
  std::size_t connections = 64;
  int windows = 60;
  int days = 6;            ///< that expire during the run
  double most_growth = 25; ///< percent; see `judge_flatness`
  age_options age;         ///< if it has days, `bench_age` runs instead
};

void set_up(const sustained_options& options, stage_options& stage);

/// Measures the peak rate of single events over HTTP, then publishes at a share
/// of it while retention works. Prints each window when it ends.
bench_report bench_sustained(bench_stage& stage,
                             const sustained_options& options);

} // namespace postrider::app
