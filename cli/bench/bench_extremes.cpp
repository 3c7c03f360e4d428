#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

namespace {

void add_fanout(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "fanout", "Measure fan-out time of one event to many endpoints");
  auto options = std::make_shared<given<fanout_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Subscribed endpoints");
  add_count(*command, "--events", own.events, 1'000,
            "Events to publish sequentially");
  add_duration_option(*command, "--within", own.within,
                      "Fail if an event takes longer (default 2s)");
  add_bench_options(*command, options->all, false);
  command->footer("Measures from just before an event is published until its "
                  "last outcome is\n"
                  "recorded. The first event opens connections; later events "
                  "reuse them.\n\n"
                  "EXAMPLES\n"
                  "  postrider bench fanout\n"
                  "  postrider bench fanout --endpoints 1000 --within 500ms");
  run_with(*command, chosen, options, bench_fanout);
}

void add_slow_receiver(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "slow-receiver", "Measure the memory cost of in-flight requests");
  auto options = std::make_shared<given<slow_receiver_options>>();
  auto& own = options->own;
  add_count(*command, "--in-flight", own.in_flight, 50'000,
            "Concurrent requests, one per endpoint");
  add_bounded(*command, "--keep-memory", own.most_memory,
              CLI::Range(1, 1'000'000),
              "Fail if the node's resident memory exceeds this", "MIB");
  add_bench_options(*command, options->all, false);
  command->footer(
      "The receiver delays its responses until all requests are in flight and "
      "the\n"
      "node's memory is sampled. http.timeout is 60s unless overridden by "
      "--set.\n"
      "Node and receiver each need one file descriptor per request: see "
      "`ulimit\n"
      "-n`.\n\n"
      "EXAMPLES\n"
      "  postrider bench slow-receiver\n"
      "  postrider bench slow-receiver --in-flight 1000 --keep-memory 100");
  run_with(*command, chosen, options, bench_slow_receiver);
}

void add_retry_storm(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "retry-storm", "Measure throughput when all retries are due at once");
  auto options = std::make_shared<given<retry_storm_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Number of endpoints");
  add_count(*command, "--events", own.events, 10'000'000, "Deliveries");
  add_count(*command, "--failures", own.failures, 9,
            "Failed attempts per delivery");
  add_bench_options(*command, options->all, false);
  command->footer(
      "Receivers return 503 for the first attempts of each delivery. All "
      "retries\n"
      "then become due at once and a new node sends them. The circuit breaker "
      "is\n"
      "kept closed, because held deliveries drain at their own rate: see\n"
      "`comeback`.\n\n"
      "EXAMPLES\n"
      "  postrider bench retry-storm\n"
      "  postrider bench retry-storm --events 200000 --endpoints 1000");
  command->parse_complete_callback([options] {
    // As many in a row make an endpoint sick whatever the setting.
    if (options->own.events > 999 * options->own.endpoints)
      throw CLI::ValidationError{"--events",
                                 "must be fewer than 1000 per endpoint"};
  });
  run_with(*command, chosen, options, bench_retry_storm);
}

void add_idle(CLI::App& bench, action& chosen) {
  auto* command =
      bench.add_subcommand("idle", "Measure the overhead of idle endpoints");
  auto options = std::make_shared<given<idle_options>>();
  auto& own = options->own;
  add_count(*command, "--idle", own.idle, 1'000'000,
            "Number of idle endpoints");
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Number of active endpoints");
  add_rate(*command, "--rate", own.rate, "Events per second");
  add_duration_option(*command, "--duration", own.duration,
                      "Measurement time (default 15s)");
  add_bounded(
      *command, "--keep-bytes", own.most_bytes, CLI::Range(1, 1'000'000),
      "Fail if resident memory per idle endpoint exceeds this", "BYTES");
  add_keep_p99(*command, own.bounds);
  add_bench_options(*command, options->all, false);
  command->footer(
      "Runs an open loop, as in `e2e`, then creates the idle endpoints and\n"
      "repeats the run with a new node.\n\n"
      "EXAMPLES\n"
      "  postrider bench idle\n"
      "  postrider bench idle --idle 10000 --duration 5s");
  run_with(*command, chosen, options, bench_idle);
}

void add_deep(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "deep", "Measure the cost per delivery with a deep backlog");
  auto options = std::make_shared<given<deep_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Number of endpoints");
  add_count(*command, "--backlog", own.backlog, 100'000'000,
            "Size of the deep backlog");
  add_count(*command, "--drain", own.drain, 100'000'000,
            "Deliveries to measure; also the size of the small backlog");
  add_bounded(*command, "--held", own.held, CLI::Range(0, 10'000'000),
              "Additional held deliveries");
  command->add_flag("--snapshot", own.snapshot,
                    "Hold a snapshot in another session, like a long query");
  add_count(*command, "--rounds", own.rounds, 99,
            "Repetitions of each phase; the median is reported");
  add_percent(*command, "--keep-cpu", own.tolerance, 1e6,
              "Fail if CPU per delivery rises by more than this");
  add_bench_options(*command, options->all, false);
  command->footer("Drains a small backlog, then bulk-loads a deep one and "
                  "delivers the same\n"
                  "number of events from it. Compares CPU per delivery across "
                  "all processes.\n\n"
                  "EXAMPLES\n"
                  "  postrider bench deep\n"
                  "  postrider bench deep --backlog 10000000 --snapshot\n"
                  "  postrider bench deep --held 1000000");
  command->parse_complete_callback([options] {
    if (options->own.drain > options->own.backlog)
      throw CLI::ValidationError{"--drain", "must not exceed --backlog"};
  });
  run_with(*command, chosen, options, bench_deep);
}

void add_strict(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "strict", "Measure the cost of strict ordering and of blocked streams");
  auto options = std::make_shared<given<strict_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Number of endpoints");
  add_count(*command, "--events", own.events, 100'000'000, "Events per phase");
  add_count(*command, "--blocked", own.blocked, 10'000'000, "Blocked streams");
  add_count(*command, "--rounds", own.rounds, 99, "Repetitions of each phase");
  add_percent(*command, "--keep-rate", own.least_share, 100,
              "Fail if a rate falls below this share of the previous phase's");
  add_bench_options(*command, options->all, false);
  command->footer(
      "Drains a backlog with fifo ordering, with strict ordering, and with\n"
      "blocked streams on the same endpoints. Reports the median rounds.\n\n"
      "EXAMPLES\n"
      "  postrider bench strict\n"
      "  postrider bench strict --blocked 1000000 --rounds 5");
  run_with(*command, chosen, options, bench_strict);
}

void add_several_nodes(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "nodes", "Measure the cost per delivery with several nodes");
  auto options = std::make_shared<given<nodes_options>>();
  auto& own = options->own;
  add_count(*command, "--nodes", own.nodes, 16, "Nodes sharing the database");
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Number of endpoints");
  add_count(*command, "--events", own.events, 100'000'000, "Events per phase");
  add_count(*command, "--rounds", own.rounds, 99,
            "Pairs of runs; the one with the median ratio is reported");
  add_percent(*command, "--keep-cpu", own.tolerance, 1e6,
              "Fail if CPU per delivery rises by more than this");
  add_count(
      *command, "--slots", own.slots, 10'000,
      "Measure scaling instead, with so many requests in flight per node");
  add_count(
      *command, "--tenants", own.tenants, bench_stage::crowd_size,
      "With --slots: tenants of the Zipf traffic, with one endpoint each");
  add_rate(*command, "--rate", own.rate,
           "With --slots: events per second of the Zipf traffic");
  add_duration_option(
      *command, "--warm-up", own.warm_up,
      "With --slots: time for the nodes to balance that traffic "
      "(default 45s)");
  add_duration_option(*command, "--duration", own.duration,
                      "With --slots: measured time per phase (default 15s)");
  add_bench_options(*command, options->all, false);
  command->footer(
      "One producer publishes at full speed, 500 events per transaction, "
      "while\n"
      "one node delivers. The run is repeated with several nodes sharing the\n"
      "partitions. Compares CPU per delivery across all processes.\n\n"
      "With --slots, 1, 2, 4 and up to --nodes nodes drain a backlog to a\n"
      "receiver that responds every 100 ms. Then they share Zipf traffic.\n\n"
      "EXAMPLES\n"
      "  postrider bench nodes\n"
      "  postrider bench nodes --slots 16 --nodes 8 --endpoints 1000\n"
      "  postrider bench nodes --nodes 5 --events 300000");
  run_with(*command, chosen, options, bench_nodes);
}

} // namespace

void add_bench_extremes(CLI::App& bench, action& chosen) {
  add_fanout(bench, chosen);
  add_slow_receiver(bench, chosen);
  add_retry_storm(bench, chosen);
  add_idle(bench, chosen);
  add_deep(bench, chosen);
  add_strict(bench, chosen);
  add_several_nodes(bench, chosen);
}

} // namespace postrider::app
