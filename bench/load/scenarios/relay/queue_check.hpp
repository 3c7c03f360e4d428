#pragma once

#include "bench/load/bench_stage.hpp"
#include "targets/rabbitmq/bench_client.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace postrider::app {

/// Events numbered from 0, where event n belongs to stream n modulo `streams`.
struct expected_messages {
  std::string queue;
  std::uint64_t count = 0;
  std::size_t streams = 1;
  const signing_key* key = nullptr; ///< null: they are unsigned
};

/// Empties the queue. Adds a fault to the report unless it held each event
/// once, persistent and in its stream's order, and the counts to the phase.
void check_queue(bench_stage& stage, targets::rabbitmq::bench_client& client,
                 const expected_messages& expected, bench_report& report,
                 bench_phase& phase);

} // namespace postrider::app
