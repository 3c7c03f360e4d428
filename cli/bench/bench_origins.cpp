#include "bench/load/scenarios/https/origins.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

void add_bench_origins(CLI::App& bench, action& chosen) {
  using namespace std::chrono_literals;
  auto* command = bench.add_subcommand(
      "origins", "Measure memory and latency with many HTTPS origins");
  auto options = std::make_shared<given<origins_options>>();
  auto& own = options->own;
  add_count(*command, "--origins", own.origins, 30'000,
            "Loopback addresses, with one endpoint each");
  add_duration_option(*command, "--interval", own.interval,
                      "Time between events for one origin (default 5s)",
                      {100ms, 10min});
  add_count(*command, "--rounds", own.rounds, 1'000,
            "Events per origin after the first");
  command->add_flag("--http1", own.http1,
                    "Make nginx offer only HTTP/1.1, not HTTP/2");
  add_way(*command, own.sql);
  add_count(*command, "--max-memory", own.max_memory, 1'000'000,
            "Fail if the node's peak memory reaches this many MB");
  add_nginx_option(*command, options->all.stage.nginx);
  add_bench_options(*command, options->all, false);
  command->footer(
      "Sends events in turn to the addresses of a private nginx. The first\n"
      "round makes a full handshake with each. With an idle timeout below the\n"
      "interval, each later delivery connects again and resumes a session.\n\n"
      "EXAMPLES\n"
      "  postrider bench origins\n"
      "  postrider bench origins --interval 10s --set http.idle_timeout=1s");
  run_with(*command, chosen, options, bench_origins);
}

} // namespace postrider::app
