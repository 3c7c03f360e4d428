#pragma once

#include "bench/load/producer/load_plan.hpp"
#include "bench/load/report/log_histogram.hpp"

#include <cstdint>
#include <deque>
#include <mutex>
#include <string>

namespace postrider::app {

struct load_counts {
  std::uint64_t accepted = 0; ///< events
  std::uint64_t refused = 0;  ///< events that a full node did not take
  std::uint64_t failed = 0;   ///< events with any other answer, or none
  std::string trouble;        ///< the last such answer
};

/// What became of the events that were sent. Thread-safe.
class load_tally {
public:
  /// Latencies count for events that were meant to be sent from then on.
  explicit load_tally(std::int64_t measure_from = 0);

  void accepted(const load_portion& one);
  void refused(const load_portion& one);
  void failed(const load_portion& one, const std::string& why);

  load_counts counts() const;
  /// From the intended moment to the acceptance.
  log_histogram latencies() const;
  /// When the event was accepted; 0 when it was not.
  std::int64_t accepted_at(std::uint64_t number) const;
  /// Frees what `accepted_at` knows of earlier events; it returns 0 for them.
  void forget_below(std::uint64_t number);

private:
  mutable std::mutex mutex_;
  std::int64_t measure_from_;
  load_counts counts_;
  log_histogram latencies_;
  std::uint64_t first_ = 0;
  std::deque<std::int64_t> accepted_; ///< by number, from `first_`
};

} // namespace postrider::app
