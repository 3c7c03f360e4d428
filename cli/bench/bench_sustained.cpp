#include "bench/load/scenarios/sustained/sustained.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

namespace {

/// Fewer do not fill a page of each list.
constexpr std::int64_t fewest_daily_events = 500;

void add_age_options(CLI::App& command, age_options& own) {
  auto* age =
      command
          .add_option("--age", own.days,
                      "Instead, compare every statement's cost after so many "
                      "days with a fresh database")
          ->check(CLI::Range(2, 1000))
          ->type_name("DAYS");
  for (const char* other :
       {"--duration", "--share", "--windows", "--days", "--max-growth",
        "--endpoints", "--database-url-file"})
    age->excludes(other);
  add_count(command, "--events", own.events, 1'000'000'000,
            "Events and keys in the history")
      ->needs(age);
  add_bounded(command, "--tenants", own.tenants, CLI::Range(3, 100'000),
              "Tenants in the history")
      ->needs(age);
  add_count(command, "--deliveries", own.deliveries, 100'000'000,
            "Deliveries under an old snapshot, and beside a long transaction")
      ->needs(age);
  command
      .add_flag("--count-only", own.count_only,
                "Skip the verdicts on CPU time and rates")
      ->needs(age);
}

} // namespace

void add_bench_sustained(CLI::App& bench, action& chosen) {
  using namespace std::chrono_literals;
  auto* command = bench.add_subcommand(
      "sustained", "Check that a long run with retention stays flat");
  auto options = std::make_shared<given<sustained_options>>();
  auto& own = options->own;
  add_duration_option(*command, "--duration", own.duration,
                      "Time under sustained load (default 30m)", {1s, 12h});
  add_duration_option(*command, "--peak-duration", own.peak_duration,
                      "Time to measure the peak rate (default 20s)",
                      {100ms, 5min});
  add_bounded(*command, "--share", own.share, CLI::Range(1.0, 100.0),
              "Share of the peak rate to publish", "PERCENT");
  add_count(*command, "--connections", own.connections, 1000,
            "Concurrent connections");
  add_bounded(*command, "--windows", own.windows, CLI::Range(3, 10'000),
              "Samples, evenly spaced");
  add_bounded(*command, "--days", own.days, CLI::Range(1, 100),
              "Old days that retention drops during the run");
  add_percent(*command, "--max-growth", own.most_growth, 1e6,
              "Fail if latency, memory or the queue grows by more");
  add_bench_options(*command, options->all);
  add_age_options(*command, own.age);
  command->footer(
      "Measures the peak rate of single events over HTTP, then publishes a "
      "share\n"
      "of it in an open loop while old days and idempotency keys expire. "
      "Compares\n"
      "the last third of the run with the first. Stops early if the disk is "
      "too\n"
      "small: the default run can need tens of gigabytes.\n\n"
      "EXAMPLES\n"
      "  postrider bench sustained --dir /var/tmp/sustained\n"
      "  postrider bench sustained --duration 2m --windows 12 --days 2\n"
      "  postrider bench sustained --age 365 --dir /var/tmp/aged");
  command->parse_complete_callback([options] {
    if (options->all.stage.among_foreign)
      throw CLI::ValidationError{
          "--among-foreign-data",
          "is not allowed: this benchmark copies all of today's events"};
    const auto& age = options->own.age;
    if (age.events < fewest_daily_events * age.days)
      throw CLI::ValidationError{
          "--events", "must be at least " + std::to_string(fewest_daily_events)
                          + " for each day of --age"};
  });
  run_with(*command, chosen, options, bench_sustained);
}

} // namespace postrider::app
