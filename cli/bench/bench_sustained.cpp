#include "bench/load/scenarios/sustained/sustained.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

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
      "  postrider bench sustained --duration 2m --windows 12 --days 2");
  command->parse_complete_callback([options] {
    if (options->all.stage.among_foreign)
      throw CLI::ValidationError{
          "--among-foreign-data",
          "is not allowed: this benchmark copies all of today's events"};
  });
  run_with(*command, chosen, options, bench_sustained);
}

} // namespace postrider::app
