#include "bench/load/scenarios/https/origins.hpp"

#include "bench/load/measured_work.hpp"
#include "bench/load/process_usage.hpp"
#include "bench/load/producer/payload.hpp"
#include "bench/load/producer/steady_load.hpp"
#include "bench/load/scenarios/https/tls.hpp"

#include <fmt/format.h>

#include <fstream>
#include <optional>
#include <vector>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr const char* arrival_log_directives =
    "log_format times '$msec $uri';\n"
    "access_log times.log times buffer=64k flush=5ms;";

/// From each event's planned time to its arrival, to the millisecond. Events go
/// to the origins in turn, so an origin's nth request belongs to round n.
log_histogram arrival_latencies(std::istream& log,
                                const origins_options& options,
                                const steady_load& load) {
  using micros = std::chrono::duration<double, std::micro>;
  const auto now = micros{std::chrono::system_clock::now().time_since_epoch()};
  const auto boot = now.count() - static_cast<double>(monotonic_now());
  std::vector<std::size_t> rounds(options.origins);
  log_histogram latencies;
  log.clear();
  double seconds = 0;
  for (std::string path; log >> seconds >> path;) {
    const auto origin = std::stoul(path.substr(path.rfind('/') + 1));
    const auto number = (rounds.at(origin)++ * options.origins) + origin;
    const auto planned = boot + static_cast<double>(load.intended(number));
    latencies.add(std::max<std::int64_t>(
        static_cast<std::int64_t>((seconds * 1e6) - planned), 0));
  }
  return latencies;
}

/// An event that is accepted only after the origin's next one was due is
/// concurrent with it, and the two may commit in either order.
void excuse_concurrent_events(access_log& log, const origins_options& options,
                              const steady_options& how,
                              const steady_load& load) {
  for (std::uint64_t i = 0; i + options.origins < load.planned(); ++i) {
    const auto next_due = load.intended(i + options.origins);
    if (load.tally().accepted_at(how.first + i) >= next_due)
      log.excuse_inversion((how.first + i) % options.origins);
  }
}

} // namespace

void set_up(const origins_options& options, stage_options& stage) {
  const auto mode = options.http1 ? nginx_mode::http1 : nginx_mode::http2;
  stage.nginx.modes = {mode};
  stage.nginx.directives = arrival_log_directives;
  stage.nginx.addresses.clear();
  for (std::size_t i = 0; i < options.origins; ++i)
    stage.nginx.addresses.push_back(fmt::format(
        "127.{}.{}.{}", 1 + (i / 50'000), i / 200 % 250, 1 + (i % 200)));
  stage.groups = {{.count = options.origins, .mode = mode}};
}

bench_report bench_origins(bench_stage& stage, const origins_options& options) {
  auto report = stage.start_report("origins");
  report.settings.emplace_back("interval",
                               fmt::format("{}ms", options.interval.count()));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  report.settings.emplace_back("by", options.sql ? "sql" : "http");
  report.settings.emplace_back("offered",
                               options.http1 ? "HTTP/1.1" : "HTTP/2");
  stage.start_at_work();
  std::ifstream times{stage.folder() / "nginx" / "times.log"};
  steady_options how;
  how.targets = stage.targets();
  how.sql = options.sql;
  how.warm_up = 0ms;
  how.rate = static_cast<double>(options.origins)
             / std::chrono::duration<double>{options.interval}.count();
  std::uint64_t accepted = 0;
  const auto measure = [&](const std::string& name, std::size_t rounds) {
    how.duration = options.interval * static_cast<std::int64_t>(rounds);
    const auto before = stage.nginx().log().tls();
    std::optional<steady_load> load;
    auto phase = measure_work(
        stage, name, [&] { load.emplace(stage, how); },
        [&] {
          while (!load->done())
            stage.pause(20ms);
          accepted += load->tally().counts().accepted;
          return stage.wait_until_delivered(accepted, name);
        });
    const auto& sent = load.value(); // NOLINT(*-unchecked-optional-access)
    excuse_concurrent_events(stage.nginx().log(), options, how, sent);
    how.first += sent.planned();
    judge_load(sent.tally(), name, report);
    if (const auto refused = sent.tally().counts().refused; refused > 0)
      report.faults.push_back(
          fmt::format("{}: the node refused {} events", name, refused));
    stage.pause(50ms); // for nginx to flush
    phase.latencies.emplace_back("accepted", sent.tally().latencies());
    phase.latencies.emplace_back("arrived",
                                 arrival_latencies(times, options, sent));
    note_tls(stage, before, phase);
    report.phases.push_back(std::move(phase));
  };
  measure("first round", 1);
  measure("further rounds", options.rounds);
  const auto megabytes =
      static_cast<double>(peak_memory(stage.node().pid())) / 1e6;
  report.verdicts.push_back(
      {fmt::format("node memory < {} MB", options.max_memory),
       report.phases.back().name, megabytes,
       megabytes < static_cast<double>(options.max_memory)});
  judge_and_stop(stage, accepted, report, report.phases.back(), {});
  return report;
}

} // namespace postrider::app
