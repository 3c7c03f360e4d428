#pragma once

#include "bench/load/bench_stage.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace postrider::app {

struct tls_options {
  std::size_t endpoints = 256;          ///< of each variant
  std::uint64_t events = 100'000;       ///< per round and kept-alive variant
  std::uint64_t closing_events = 5'000; ///< per round
  std::size_t rounds = 3;
  std::string baseline;      ///< another node binary to measure; empty: none
  double most_ratio = 1.4;   ///< of node CPU, kept-alive TLS to plain
  double least_resumed = 90; ///< percent
};

void set_up(const tls_options& options, stage_options& stage);
/// Drains backlogs to nginx in each of its modes and compares node CPU.
bench_report bench_tls(bench_stage& stage, const tls_options& options);

/// Adds what nginx has counted since `before` to the facts of a phase.
void note_tls(bench_stage& stage, const tls_totals& before, bench_phase& phase);

} // namespace postrider::app
