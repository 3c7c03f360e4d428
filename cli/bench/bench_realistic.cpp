#include "bench/load/scenarios/realistic.hpp"
#include "cli/bench/bench_helpers.hpp"
#include "cli/options.hpp"

#include <algorithm>
#include <stdexcept>

namespace postrider::app {

namespace {

void add_receiver_model_options(CLI::App& command, realistic_options& into) {
  command
      .add_option_function<std::vector<std::string>>(
          "--kinds",
          [&into](const std::vector<std::string>& names) {
            for (const auto& name : names)
              into.kinds.push_back(parse_receiver_kind(name).value());
          },
          "Receiver kinds, assigned round-robin (default: every other "
          "endpoint is healthy, and the kinds up to dead take 24 endpoints)")
      ->delimiter(',')
      ->check(one_of({receiver_kind_names.begin(), receiver_kind_names.end()})
                  .description(""))
      ->type_name("KIND,...");
  command
      .add_option_function<std::string>(
          "--ordering",
          [&into](const std::string& name) { into.fifo = name == "fifo"; },
          "Endpoint ordering (default: fifo; none for overload)")
      ->check(one_of({"fifo", "none"}));
  // The receivers expect the default body and signature, which other profiles
  // change.
  command
      .add_option_function<std::string>(
          "--profile",
          [&into](const std::string& name) {
            into.profile = name == "none" ? "" : name;
          },
          "Endpoint profile (default: none)")
      ->check(one_of({"none", "resilient"}));
  command
      .add_option_function<int>(
          "--latency",
          [&into](int time) { into.latency = std::chrono::milliseconds{time}; },
          "Receiver latency in milliseconds (default: 20 to 500)")
      ->transform(CLI::AsNumberWithUnit(
                      std::map<std::string, int>{{"ms", 1}, {"s", 1'000}})
                      .description(""))
      ->check(CLI::Range(0, 3'000))
      ->type_name("MS");
  add_duration_option(command, "--outage", into.outage,
                      "Length of an outage (default 20s)");
}

} // namespace

void add_bench_realistic(CLI::App& bench, action& chosen) {
  auto* command = bench.add_subcommand(
      "realistic", "Measure delivery to slow, failing and limited receivers");
  auto options = std::make_shared<given<realistic_options>>();
  auto& own = options->own;
  add_count(*command, "--seed", own.seed, UINT32_MAX,
            "Seeds traffic, latencies and errors");
  add_count(*command, "--endpoints", own.endpoints, 10'000,
            "Number of endpoints");
  add_rate(*command, "--rate", own.rate, "Total events per second");
  add_bounded(*command, "--skew", own.skew, CLI::Range(0.0, 2.0),
              "Zipf exponent; 0: even traffic");
  add_receiver_model_options(*command, own);
  add_duration_option(*command, "--duration", own.duration,
                      "How long to publish (default 60s)");
  add_duration_option(*command, "--drain", own.drain,
                      "Longest wait for deliveries after that (default 10s)");
  add_percent(*command, "--min-on-time", own.min_on_time, 100,
              "Fail if a kind has fewer first attempts within 2 s, or a good "
              "event is dead-lettered");
  add_duration_option(*command, "--max-arrival", own.max_arrival,
                      "Fail if a good event arrives later than this after an "
                      "incident, or is dead-lettered");
  add_bench_options(*command, options->all, false);
  // These act on the stage's receiver, which gets no requests here.
  for (const auto* name : {"--receiver-fault", "--fault-seed"})
    command->remove_option(command->get_option(name));
  command->footer(
      "Reports, for each kind of receiver, the share of first attempts within\n"
      "2 s, the recovery time, failed requests, dead letters and the latest\n"
      "arrival after an incident.\n\n"
      "KINDS\n"
      "  healthy       always succeeds\n"
      "  blip          502 for 300 ms\n"
      "  blip-errors   the same, then 3 % random 503s\n"
      "  errors        25 % random 503s\n"
      "  bad-payloads  500 for six consecutive payloads\n"
      "  auth-blip     401 for 300 ms\n"
      "  rate-limit    429 above a request rate\n"
      "  retry-after   the same, with Retry-After\n"
      "  overload      503 above a concurrency\n"
      "  outage-503, outage-500, outage-hang   down for --outage\n"
      "  dead          always 502\n"
      "Only with --kinds:\n"
      "  maintenance   405 for --outage\n"
      "  size-rule     403 for large payloads, in three runs of 40\n"
      "  wrong-dns     its name has a blocked address for --outage\n\n"
      "EXAMPLES\n"
      "  postrider bench realistic\n"
      "  postrider bench realistic --endpoints 1 --kinds blip --latency 0\n"
      "  postrider bench realistic --profile resilient --kinds maintenance");
  command->parse_complete_callback([command, options] {
    try {
      const auto plan = plan_realistic(options->own);
      if (command->count("--outage") > 0
          && std::ranges::none_of(plan.receivers, has_outage,
                                  &receiver_profile::kind))
        print_warning("--outage has no effect: --kinds and --endpoints select "
                      "no outage kind");
    } catch (const std::invalid_argument& error) {
      throw CLI::ValidationError{error.what()};
    }
  });
  run_with(*command, chosen, options, bench_realistic);
}

} // namespace postrider::app
