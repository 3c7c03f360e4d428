#include "bench/load/scenarios/features/features.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

namespace {

void add_rounds_and_target(CLI::App& command, auto& own) {
  add_count(command, "--events", own.events, 10'000'000, "Events per round");
  add_count(command, "--rounds", own.rounds, 99,
            "Repetitions of each phase; the median is reported");
  add_percent(command, "--keep-rate", own.least_share, 100,
              "Fail below this share of the rate without the feature");
}

void add_incoming(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "incoming", "Compare incoming webhooks with single-event ingest");
  auto options = std::make_shared<given<incoming_options>>();
  add_rounds_and_target(*command, options->own);
  add_count(*command, "--connections", options->own.connections, 1000,
            "Concurrent connections");
  add_bench_options(*command, options->all, false);
  command->footer(
      "Alternates POST /v1/events with signed GitHub webhooks, in a closed\n"
      "loop. Deliveries are counted but not sent.\n\n"
      "EXAMPLES\n"
      "  postrider bench incoming\n"
      "  postrider bench incoming --connections 64");
  run_with(*command, chosen, options, bench_incoming);
}

void add_filters(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "filters", "Measure what ten endpoint filters cost ingest");
  auto options = std::make_shared<given<filters_options>>();
  options->own.events = 10'000;
  options->own.connections = 16;
  add_rounds_and_target(*command, options->own);
  add_producer_ways(*command, options->own.ways);
  add_bench_options(*command, options->all, false);
  command->footer(
      "Compares ten endpoints whose filters all match with ten without\n"
      "filters. It also reports ten filters of which one matches against one\n"
      "endpoint. Deliveries are counted but not sent.\n\n"
      "EXAMPLES\n"
      "  postrider bench filters\n"
      "  postrider bench filters --by http --rounds 5");
  command->parse_complete_callback([options] {
    if (options->all.stage.payload < 256)
      throw CLI::ValidationError{"--payload", "must be at least 256 bytes"};
  });
  run_with(*command, chosen, options, bench_filters);
}

void add_batches(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "batches", "Measure one ordered stream without and with batches");
  auto options = std::make_shared<given<batches_options>>();
  auto& own = options->own;
  add_count(*command, "--requests", own.requests, 10'000,
            "Full requests per phase");
  add_bounded(*command, "--max-events", own.max_events, CLI::Range(1, 1000),
              "Events per batch");
  add_duration_option(*command, "--latency", own.latency,
                      "The receiver's response time (default 50ms)");
  add_bounded(*command, "--min-speedup", own.least_speedup,
              CLI::Range(0.0, 1e6),
              "Fail below this multiple of the rate without batches");
  add_bench_options(*command, options->all, false);
  command->footer("Drains a backlog with fifo and with strict ordering.\n\n"
                  "EXAMPLES\n"
                  "  postrider bench batches\n"
                  "  postrider bench batches --max-events 500");
  run_with(*command, chosen, options, bench_batches);
}

void add_scheduled(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "scheduled", "Measure what scheduled deliveries cost live traffic");
  auto options = std::make_shared<given<scheduled_options>>();
  add_rounds_and_target(*command, options->own);
  add_count(*command, "--scheduled", options->own.scheduled, 100'000'000,
            "Deliveries that are due tomorrow");
  add_bench_options(*command, options->all);
  command->footer(
      "One producer publishes at full speed while a node delivers, before and\n"
      "after deliveries are scheduled for the same endpoints.\n\n"
      "EXAMPLES\n"
      "  postrider bench scheduled\n"
      "  postrider bench scheduled --scheduled 5000000");
  run_with(*command, chosen, options, bench_scheduled);
}

void add_overhead_options(CLI::App& command, auto& own) {
  add_count(command, "--events", own.events, 10'000'000, "Events per round");
  add_count(command, "--rounds", own.rounds, 99,
            "Pairs of runs; the median ratio is reported");
  add_percent(command, "--max-overhead", own.most_overhead, 1000,
              "Fail above this much more CPU time");
}

void add_tracing(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "tracing", "Measure what OpenTelemetry tracing costs in CPU time");
  auto options = std::make_shared<given<tracing_options>>();
  auto& own = options->own;
  own.events = 50'000;
  add_overhead_options(*command, own);
  add_percent(*command, "--sample", own.sample, 100,
              "Share of events to trace");
  add_bench_options(*command, options->all);
  command->footer(
      "Publishes over HTTP and delivers, with tracing off and on in turns.\n"
      "Spans go to a collector in this process, which discards them.\n\n"
      "EXAMPLES\n"
      "  postrider bench tracing\n"
      "  postrider bench tracing --sample 100 --max-overhead 50");
  run_with(*command, chosen, options, bench_tracing);
}

void add_templates(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "templates", "Measure what a request template costs in CPU time");
  auto options = std::make_shared<given<templates_options>>();
  add_overhead_options(*command, options->own);
  add_bench_options(*command, options->all);
  command->footer(
      "Delivers backlogs in turns without and with a template of two headers\n"
      "and five payload values, and compares the node's CPU time.\n\n"
      "EXAMPLES\n"
      "  postrider bench templates\n"
      "  postrider bench templates --rounds 3");
  run_with(*command, chosen, options, bench_templates);
}

} // namespace

void add_bench_features(CLI::App& bench, action& chosen) {
  add_incoming(bench, chosen);
  add_filters(bench, chosen);
  add_batches(bench, chosen);
  add_scheduled(bench, chosen);
  add_tracing(bench, chosen);
  add_templates(bench, chosen);
}

} // namespace postrider::app
