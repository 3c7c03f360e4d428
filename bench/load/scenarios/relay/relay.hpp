#pragma once

#include "bench/load/bench_stage.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace postrider::app {

struct relay_options {
  std::vector<std::string> parts{"sources", "rabbitmq", "memory"};
  std::size_t streams = 256;
  std::uint64_t events = 100'000;
  std::uint64_t serial_events = 10'000; ///< where one is in flight at a time
  std::uint64_t peer_events = 10'000;
  std::size_t rounds = 1;
  std::uint64_t waiting = 1'000'000;       ///< rows, for memory and write-back
  std::chrono::milliseconds watch{10'000}; ///< for each memory measurement
  double min_share = 70;                   ///< percent of the baseline
  double min_speedup = 10;                 ///< over the peer
  double max_memory = 200;                 ///< MB
  std::string rabbitmq_folder;             ///< empty: search for it
  std::string peers_folder;                ///< likewise
};

/// Throws `std::runtime_error` if a program that the run needs is missing.
void set_up(const relay_options& options, stage_options& stage);
/// Measures the outbox sources and the RabbitMQ target beside their baselines.
bench_report bench_relay(bench_stage& stage, const relay_options& options);

} // namespace postrider::app
