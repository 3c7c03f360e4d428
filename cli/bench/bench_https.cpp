#include "bench/load/scenarios/https/tls.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

namespace postrider::app {

CLI::Option* add_nginx_option(CLI::App& command, nginx_options& into) {
  return command
      .add_option("--nginx", into.program,
                  "The nginx program (default: on PATH or in /usr/sbin)")
      ->type_name("FILE");
}

void add_bench_tls(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "tls", "Measure what TLS and its handshakes cost a node");
  auto options = std::make_shared<given<tls_options>>();
  auto& own = options->own;
  add_count(*command, "--endpoints", own.endpoints, 10'000,
            "Endpoints per phase");
  add_count(*command, "--events", own.events, 10'000'000,
            "Events per phase with kept-alive connections");
  add_count(*command, "--closing-events", own.closing_events, 1'000'000,
            "Events per phase with one request per connection");
  add_count(*command, "--rounds", own.rounds, 99,
            "Repetitions of each phase; medians are reported");
  command
      ->add_option("--baseline", own.baseline,
                   "Also measure this postrider binary, in the same rounds")
      ->check(CLI::ExistingFile.description(""))
      ->type_name("FILE");
  add_bounded(*command, "--max-ratio", own.most_ratio, CLI::Range(0.0, 1e18),
              "Fail if kept-alive TLS exceeds this multiple of plain node CPU");
  add_percent(*command, "--min-resumed", own.least_resumed, 100,
              "Fail if fewer handshakes are resumed when nginx closes");
  add_nginx_option(*command, options->all.stage.nginx);
  add_bench_options(*command, options->all, false);
  command->footer(
      "Drains backlogs to a private nginx: without TLS, with TLS over "
      "HTTP/1.1\n"
      "and HTTP/2, and with TLS connections closed after each response.\n\n"
      "EXAMPLES\n"
      "  postrider bench tls\n"
      "  postrider bench tls --rounds 5 --report tls.json");
  run_with(*command, chosen, options, bench_tls);
}

} // namespace postrider::app
