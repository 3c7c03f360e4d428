#pragma once

#include "bench/load/bench_stage.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace postrider::app {

struct origins_options {
  std::size_t origins = 10'000;
  std::chrono::milliseconds interval{5'000}; ///< between events for one origin
  std::size_t rounds = 4;                    ///< after the first
  bool http1 = false;                        ///< nginx does not offer HTTP/2
  bool sql = false;                          ///< publish in SQL, not over HTTP
  std::int64_t max_memory = 400;             ///< MB, for the node
};

void set_up(const origins_options& options, stage_options& stage);
/// Sends steadily to many HTTPS origins, one endpoint each: a first round that
/// has to connect to all of them, then further rounds.
bench_report bench_origins(bench_stage& stage, const origins_options& options);

} // namespace postrider::app
