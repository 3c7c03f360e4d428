#pragma once

#include "bench/load/meter.hpp"
#include "bench/load/report/kind_result.hpp"
#include "bench/load/report/log_histogram.hpp"
#include "bench/load/report/statement_growth.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace postrider::app {

/// One measured part of a run.
struct bench_phase {
  std::string name;
  std::string unit = "deliveries"; ///< what `count` counts
  std::uint64_t count = 0;
  costs used;
  /// By what they are the latency of; µs.
  std::vector<std::pair<std::string, log_histogram>> latencies;
  /// Further facts, such as how many signatures were looked at.
  std::vector<std::pair<std::string, std::uint64_t>> facts;

  double rate() const {
    return used.seconds > 0 ? static_cast<double>(count) / used.seconds : 0;
  }
  /// CPU µs for one of `count`.
  double each(double cpu_seconds) const {
    return count > 0 ? cpu_seconds * 1e6 / static_cast<double>(count) : 0;
  }
};

/// Whether an `--assert` was met.
struct bench_verdict {
  std::string text;
  std::string phase;
  double value = 0; ///< in the unit of the metric
  bool met = false;
  bool required = true; ///< false: a miss does not fail the run
};

/// A figure of an earlier run beside that of this one.
struct bench_compared {
  std::string phase;
  std::string figure;
  double base = 0;
  double now = 0;
  double ratio = 1; ///< of now to base
};

/// One interval of a long run. Sizes and counts of rows are those at its end.
struct load_window {
  std::int64_t end_ms = 0; ///< since the start of the run
  std::int64_t delivered = 0;
  std::int64_t p50_us = 0;
  std::int64_t p99_us = 0;
  std::int64_t node_bytes = 0;  ///< resident
  std::int64_t queue_bytes = 0; ///< the delivery table and its indexes
  std::int64_t pending = 0;
  std::int64_t old_tables = 0; ///< that retention has yet to drop
};

struct bench_report {
  std::string scenario;
  std::vector<std::pair<std::string, std::string>> settings;
  std::map<std::string, std::string> postgresql;
  std::vector<bench_phase> phases;
  std::vector<kind_result> kinds; ///< of `realistic` only
  std::vector<load_window> windows; ///< of `sustained` only
  /// Of `sustained --age` only: by phase, and then worst first.
  std::vector<statement_growth> statements;
  bool checks_arrivals = true; ///< for losses, duplicates and order
  /// What makes the run a failure: losses, duplicates, inversions, ….
  std::vector<std::string> faults;
  std::vector<bench_verdict> verdicts;
  std::vector<std::string> skipped;     ///< what was not measured, and why
  std::vector<bench_compared> compared; ///< empty without `--compare`

  bool good() const;
};

/// For a terminal.
std::string to_text(const bench_report& report);
/// For `--report`; see bench/README.md.
std::string to_json(const bench_report& report);

/// The commit that the program was built from; `unknown` outside a clone.
std::string commit();

} // namespace postrider::app
