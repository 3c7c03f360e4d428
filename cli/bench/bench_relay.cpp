#include "bench/load/scenarios/relay/relay.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

namespace {

void add_relay_sizes(CLI::App& command, relay_options& own) {
  add_bounded(command, "--streams", own.streams, CLI::Range(2, 1000),
              "Ordered streams, and the window of unconfirmed messages");
  add_count(command, "--events", own.events, 10'000'000,
            "Events per measurement");
  add_count(command, "--serial-events", own.serial_events, 1'000'000,
            "Events for one stream and for the outbox loop");
  add_count(command, "--peer-events", own.peer_events, 1'000'000,
            "Events for pg-transactional-outbox");
  add_count(command, "--rounds", own.rounds, 99,
            "Repeat each rate measurement and report the median");
  add_count(command, "--waiting", own.waiting, 100'000'000,
            "Rows in the table while memory is measured");
  add_duration_option(command, "--watch", own.watch,
                      "Time for each memory measurement (default 10s)");
}

void add_relay_targets(CLI::App& command, relay_options& own) {
  add_percent(command, "--min-share", own.min_share, 1000,
              "Fail below this share of the baseline's rate");
  add_bounded(command, "--min-speedup", own.min_speedup, CLI::Range(0.0, 1e6),
              "Fail below this multiple of pg-transactional-outbox's rate");
  add_bounded(command, "--max-memory", own.max_memory, CLI::Range(1.0, 1e6),
              "Fail if the node's resident memory reaches this", "MB");
}

} // namespace

void add_bench_relay(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "relay", "Measure outbox sources and RabbitMQ beside their baselines");
  auto options = std::make_shared<given<relay_options>>();
  auto& own = options->own;
  command
      ->add_option("--only", own.parts,
                   "Parts to run (default: all but write-back)")
      ->check(one_of({"sources", "rabbitmq", "memory", "write-back"}))
      ->type_name("PART")
      ->delimiter(',');
  add_relay_sizes(*command, own);
  add_relay_targets(*command, own);
  command
      ->add_option("--rabbitmq", own.rabbitmq_folder,
                   "Directory of rabbitmq-server (default: search for it)")
      ->type_name("DIR");
  command
      ->add_option("--peers", own.peers_folder,
                   "The repository's bench/peers (default: beside the build)")
      ->type_name("DIR");
  add_bench_options(*command, options->all, false);
  // It creates a database and replication slots, so the cluster is private.
  for (const auto* name : {"--database-url-file", "--among-foreign-data"})
    command->remove_option(command->get_option(name));
  command->footer(
      "Starts a private PostgreSQL and RabbitMQ. The comparison with\n"
      "pg-transactional-outbox needs Node.js 22 and `npm install` in "
      "bench/peers;\n"
      "without them, the report says that it was skipped.\n\n"
      "EXAMPLES\n"
      "  postrider bench relay\n"
      "  postrider bench relay --only rabbitmq --rounds 3\n"
      "  postrider bench relay --only memory --waiting 2000000");
  run_with(*command, chosen, options, bench_relay);
}

} // namespace postrider::app
