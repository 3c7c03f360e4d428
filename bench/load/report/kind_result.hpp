#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace postrider::app {

/// What `bench realistic` measured for the receivers of one kind.
/// bench/README.md defines the figures.
struct kind_result {
  std::string kind;
  std::uint64_t endpoints = 0;
  std::uint64_t events = 0;
  std::uint64_t on_time = 0;
  std::uint64_t unattempted = 0;
  std::uint64_t requests = 0;
  std::uint64_t failed_requests = 0;
  // Every event is in exactly one of these five.
  std::uint64_t delivered = 0;
  std::uint64_t pending = 0;
  std::uint64_t good_dead_lettered = 0;
  std::uint64_t bad_dead_lettered = 0;
  std::uint64_t lost = 0;
  std::uint64_t good_missing = 0; ///< good events that are pending or lost
  std::uint64_t duplicates = 0;
  std::uint64_t out_of_order = 0;
  /// Of the slowest endpoint; empty when none had an incident.
  std::optional<std::chrono::microseconds> resume;
  /// Likewise. A lower bound when events are unattempted.
  std::optional<std::chrono::microseconds> recovery;
  /// Of the slowest good event; empty when no endpoint had an incident. A lower
  /// bound when good events are missing.
  std::optional<std::chrono::microseconds> arrival;

  double on_time_percent() const {
    return events == 0 ? 100
                       : 100 * static_cast<double>(on_time)
                             / static_cast<double>(events);
  }
};

} // namespace postrider::app
