#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

#include <algorithm>

namespace postrider::app {

namespace {

void add_sick(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "sick", "Measure how unresponsive endpoints affect healthy ones");
  auto options = std::make_shared<given<sick_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Total number of endpoints");
  add_count(*command, "--sick", own.sick, 99'999,
            "Number of endpoints that never respond");
  add_count(*command, "--events", own.events, 100'000'000,
            "Backlog of the healthy endpoints");
  add_count(*command, "--sick-backlog", own.sick_backlog, 1'000'000,
            "Backlog per unresponsive endpoint");
  add_rate(*command, "--rate", own.rate,
           "New events per second for healthy endpoints");
  add_rate(*command, "--sick-rate", own.sick_rate,
           "New events per second for unresponsive endpoints");
  add_duration_option(*command, "--duration", own.duration,
                      "Measurement time for new events (default 15s)");
  add_count(*command, "--rounds", own.rounds, 99,
            "Rounds, each with and without unresponsive endpoints");
  add_percent(*command, "--keep-rate", own.bounds.least_share, 1e6,
              "Fail if throughput falls below this percentage of the baseline");
  add_keep_p99(*command, own.bounds);
  add_bench_options(*command, options->all, false);
  command->footer(
      "Alternates between healthy endpoints alone and alongside unresponsive "
      "ones\n"
      "that have their own backlog and steady traffic. In each phase a new "
      "node\n"
      "drains a backlog; in the first round it then handles new events for\n"
      "--duration. The result is the median of the per-round rate ratios.\n"
      "http.timeout is 2s unless overridden by --set.\n\n"
      "EXAMPLES\n"
      "  postrider bench sick\n"
      "  postrider bench sick --endpoints 1000 --sick 900 --rounds 5");
  command->parse_complete_callback([options] {
    if (options->own.sick >= options->own.endpoints)
      throw CLI::ValidationError{"--sick", "some endpoints must be healthy"};
  });
  run_with(*command, chosen, options, bench_sick);
}

/// `--load` and its options. The command has its other options already.
void add_noisy_loads(CLI::App& command, neighbour_options& into) {
  auto names = noisy_load_names();
  names.emplace_back("all");
  const auto choose = [&into](const std::vector<std::string>& loads) {
    into.loads =
        std::ranges::count(loads, "all") > 0 ? noisy_load_names() : loads;
  };
  auto* load = command
                   .add_option_function<std::vector<std::string>>(
                       "--load", choose,
                       "Run these loads of a noisy tenant instead of a backlog")
                   ->check(one_of(names))
                   ->type_name("NAME")
                   ->delimiter(',');
  // Each load needs a new database, and has targets of its own.
  for (const auto* other :
       {"--backlog", "--keep-p99", "--database-url-file", "--dir"})
    load->excludes(other);
  add_count(command, "--batch", into.sizes.batch, 1'000,
            "Events per batch of the noisy tenant")
      ->needs(load);
  add_nginx_option(command, into.nginx)->needs(load);
  command.parse_complete_callback([&command, &into] {
    if (command.count("--endpoints") > 0)
      into.sizes.endpoints = into.endpoints;
  });
}

void add_neighbour(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "neighbour", "Measure how one tenant delays nine others");
  auto options = std::make_shared<given<neighbour_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Endpoints of the tenth tenant (with --load: 10000)");
  add_count(*command, "--backlog", own.backlog, 100'000'000,
            "Events in the backlog");
  add_rate(*command, "--rate", own.rate,
           "Events per second for each of the other nine tenants");
  add_way(*command, own.sql);
  add_duration_option(*command, "--duration", own.duration,
                      "Measurement time (default 15s)");
  add_keep_p99(*command, own.bounds);
  add_bench_options(*command, options->all, false);
  add_noisy_loads(*command, own);
  command->footer(
      "Open loop, as in `e2e`: nine tenants with two endpoints each, first "
      "alone,\n"
      "then while a tenth tenant's backlog drains. Stops early if the backlog\n"
      "empties. With --load, the tenth tenant instead does the most that the\n"
      "default limits allow, on a new database for each load.\n\n"
      "EXAMPLES\n"
      "  postrider bench neighbour\n"
      "  postrider bench neighbour --backlog 100000 --by sql\n"
      "  postrider bench neighbour --load all\n"
      "  postrider bench neighbour --load filters,fanout --endpoints 200");
  run_with(*command, chosen, options, bench_neighbour);
}

void add_skew(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "skew", "Measure how a hot endpoint affects the others");
  auto options = std::make_shared<given<skew_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 100'000,
            "Number of other endpoints");
  add_count(*command, "--hot-endpoints", own.hot_endpoints, 10'000,
            "Number of hot endpoints; several get a separate tenant");
  add_percent(*command, "--hot", own.hot, 99.9,
              "Share of the load sent to hot endpoints");
  add_rate(*command, "--rate", own.rate, "Total events per second");
  add_way(*command, own.sql);
  add_duration_option(*command, "--duration", own.duration,
                      "Measurement time (default 15s)");
  add_keep_p99(*command, own.bounds);
  add_bench_options(*command, options->all, false);
  command->footer(
      "Open loop, as in `e2e`: the other endpoints first run alone with their\n"
      "share of the load, then with the hot endpoint taking the rest. "
      "Latencies\n"
      "exclude the hot endpoint.\n\n"
      "EXAMPLES\n"
      "  postrider bench skew\n"
      "  postrider bench skew --hot-endpoints 20 --rate 5000 --by sql");
  run_with(*command, chosen, options, bench_skew);
}

void add_comeback(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "comeback", "Measure backlog drain after an endpoint recovers");
  auto options = std::make_shared<given<comeback_options>>();
  auto& own = options->own;
  add_rate(*command, "--rate", own.rate,
           "Endpoint rate limit, in requests per second");
  add_count(*command, "--held", own.held, 900'000,
            "Held deliveries at the time of recovery");
  add_bench_options(*command, options->all, false);
  command->footer("The receiver returns 503 until --held deliveries are held, "
                  "then 204. No\n"
                  "second may exceed the rate limit plus its 20 ms burst. "
                  "health.cooldowns is\n"
                  "1s unless overridden by --set.\n\n"
                  "EXAMPLES\n"
                  "  postrider bench comeback\n"
                  "  postrider bench comeback --rate 200 --held 5000");
  run_with(*command, chosen, options, bench_comeback);
}

} // namespace

void add_bench_isolation(CLI::App& bench, action& chosen) {
  add_sick(bench, chosen);
  add_neighbour(bench, chosen);
  add_skew(bench, chosen);
  add_comeback(bench, chosen);
}

} // namespace postrider::app
