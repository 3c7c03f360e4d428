#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

#include <CLI/CLI.hpp>

#include <map>
#include <memory>

namespace postrider::app {

namespace {

void add_deliver(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "deliver", "Measure delivery throughput on a backlog");
  auto options = std::make_shared<given<deliver_options>>();
  add_bounded(*command, "--events", options->own.events,
              CLI::Range(1, 100'000'000), "Events in the backlog");
  auto* https = command->add_flag("--https", options->own.https,
                                  "Deliver over TLS to a private nginx");
  command
      ->add_flag("--http1", options->own.http1,
                 "Make nginx offer only HTTP/1.1, not HTTP/2")
      ->needs(https);
  add_nginx_option(*command, options->all.stage.nginx)->needs(https);
  add_bench_options(*command, options->all);
  command->footer(
      "Writes a backlog, then runs VACUUM and CHECKPOINT. Measures from node\n"
      "startup until the receiver has every event and the database has no "
      "pending\n"
      "deliveries.\n\n"
      "EXAMPLES\n"
      "  postrider bench deliver\n"
      "  postrider bench deliver --https\n"
      "  postrider bench deliver --events 1000000 --endpoints 1000\n"
      "  postrider bench deliver --assert 'rate>20000' --report run.json");
  run_with(*command, chosen, options, bench_deliver);
}

void add_ingest(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "ingest", "Measure ingest throughput over HTTP and SQL");
  auto options = std::make_shared<given<ingest_options>>();
  auto& own = options->own;
  add_bounded(*command, "--events", own.events, CLI::Range(1, 100'000'000),
              "Events per ingest method");
  add_producer_ways(*command, own.ways);
  add_bounded(*command, "--batch", own.batch, CLI::Range(1, 1000),
              "Events per batch");
  add_bounded(*command, "--connections", own.connections, CLI::Range(1, 1000),
              "Concurrent connections");
  command
      ->add_option("--kafka", own.kafka,
                   "Also read a new topic of this broker; needs kcat")
      ->type_name("HOST:PORT");
  add_bench_options(*command, options->all);
  command->footer(
      "Closed loop: each connection waits for a response before its next "
      "request.\n"
      "Events are delivered and verified only after the measurement.\n\n"
      "EXAMPLES\n"
      "  postrider bench ingest\n"
      "  postrider bench ingest --by http --connections 64 --events 50000\n"
      "  postrider bench ingest --by sql-batch --batch 500");
  run_with(*command, chosen, options, bench_ingest);
}

void add_e2e(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "e2e", "Measure end-to-end latency at a steady rate");
  auto options = std::make_shared<given<e2e_options>>();
  auto& own = options->own;
  auto* rate = add_bounded(*command, "--rate", own.rate, CLI::Range(0.1, 1e6),
                           "Events per second");
  command
      ->add_flag_callback(
          "--closed-loop", [&own] { own.rate = 0; },
          "Send as fast as responses arrive; latency then omits queueing")
      ->excludes(rate);
  add_duration_option(*command, "--duration", own.duration,
                      "Measurement time (default 20s)");
  add_duration_option(*command, "--warmup", own.warm_up,
                      "Warm-up time (default 3s)");
  add_way(*command, own.sql);
  add_bounded(*command, "--connections", own.connections, CLI::Range(1, 1000),
              "Concurrent connections");
  add_bench_options(*command, options->all);
  command->footer(
      "Open loop: events are sent on schedule, regardless of earlier "
      "responses.\n"
      "Latency runs from the scheduled time until the whole webhook arrives, "
      "so a\n"
      "stall counts for every event it delays (no coordinated omission).\n\n"
      "EXAMPLES\n"
      "  postrider bench e2e --rate 200 --assert 'p99<50ms'\n"
      "  postrider bench e2e --rate 5000 --duration 1m --warmup 10s\n"
      "  postrider bench e2e --by sql --connections 8\n"
      "  postrider bench e2e --closed-loop --connections 64");
  run_with(*command, chosen, options, bench_e2e);
}

} // namespace

void add_producer_ways(CLI::App& command, std::vector<producer_way>& into) {
  const std::map<std::string, producer_way> names{
      {"http", producer_way::http},
      {"http-batch", producer_way::http_batch},
      {"sql", producer_way::sql},
      {"sql-batch", producer_way::sql_batch}};
  command
      .add_option_function<std::vector<std::string>>(
          "--by",
          [&into, names](const std::vector<std::string>& ways) {
            into.clear();
            for (const auto& way : ways)
              into.push_back(names.at(way));
          },
          "Ingest methods to measure (default: all)")
      ->check(one_of({"http", "http-batch", "sql", "sql-batch"}))
      ->type_name("WAY")
      ->delimiter(',');
}

void add_bench(CLI::App& root, action& chosen) {
  auto* command = root.add_subcommand(
      "bench", "Run benchmarks on this machine and verify the deliveries");
  command->require_subcommand(1);
  add_deliver(*command, chosen);
  add_ingest(*command, chosen);
  add_e2e(*command, chosen);
  add_bench_tls(*command, chosen);
  add_bench_origins(*command, chosen);
  add_bench_sustained(*command, chosen);
  add_bench_realistic(*command, chosen);
  add_bench_isolation(*command, chosen);
  add_bench_extremes(*command, chosen);
  add_bench_features(*command, chosen);
  add_bench_relay(*command, chosen);
  add_bench_parts(*command, chosen);
  command->footer(
      "Runs a database, a node and a receiver as separate processes. A lost,\n"
      "duplicate, out-of-order or incorrectly signed delivery fails the run "
      "with\n"
      "exit code 8. As with `serve`, the node reads the configuration file, "
      "the\n"
      "environment and --set.\n\n"
      "EXAMPLES\n"
      "  postrider bench deliver --events 20000\n"
      "  postrider bench sick\n"
      "  postrider bench deliver --set delivery.window=8000");
}

} // namespace postrider::app
