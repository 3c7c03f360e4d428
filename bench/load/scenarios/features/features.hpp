#pragma once

#include "bench/load/scenarios/scenarios.hpp"

namespace postrider::app {

struct incoming_options : ingest_options {
  std::size_t rounds = 5;
  double least_share = 80; ///< percent
};

void set_up(const incoming_options& options, stage_options& stage);
/// Compares signed GitHub webhooks with `POST /v1/events`.
bench_report bench_incoming(bench_stage& stage,
                            const incoming_options& options);

struct filters_options : ingest_options {
  std::size_t rounds = 3;
  double least_share = 75; ///< percent
};

void set_up(const filters_options& options, stage_options& stage);
/// Compares ingest for ten endpoints with and without filters.
bench_report bench_filters(bench_stage& stage, const filters_options& options);

struct batches_options {
  std::uint64_t requests = 100; ///< per phase, if every batch is full
  int max_events = 100;
  std::chrono::milliseconds latency{50};
  double least_speedup = 50;
};

void set_up(const batches_options& options, stage_options& stage);
/// Drains one ordered stream to a slow receiver, without and with batches.
bench_report bench_batches(bench_stage& stage, const batches_options& options);

struct scheduled_options {
  std::uint64_t events = 50'000; ///< live ones per round
  std::uint64_t scheduled = 1'000'000;
  std::size_t rounds = 5;
  double least_share = 95; ///< percent
};

/// Compares live traffic before and after many deliveries are scheduled.
bench_report bench_scheduled(bench_stage& stage,
                             const scheduled_options& options);

struct tracing_options : ingest_options {
  std::size_t rounds = 9;
  double sample = 1;        ///< percent
  double most_overhead = 3; ///< percent
};

/// Compares the CPU time of ingest and delivery with and without tracing.
bench_report bench_tracing(bench_stage& stage, const tracing_options& options);

struct templates_options {
  std::uint64_t events = 50'000;
  std::size_t rounds = 9;
  double most_overhead = 15; ///< percent
};

/// Compares the node's CPU time for a backlog with and without a template.
bench_report bench_templates(bench_stage& stage,
                             const templates_options& options);

} // namespace postrider::app
