#include "bench/load/measured_work.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/https/tls.hpp"
#include "bench/load/scenarios/scenarios.hpp"

#include <cmath>

namespace postrider::app {

void set_up(const deliver_options& options, stage_options& stage) {
  if (!options.https)
    return;
  const auto mode = options.http1 ? nginx_mode::http1 : nginx_mode::http2;
  stage.nginx.modes = {mode};
  stage.groups = {{.count = stage.endpoints, .mode = mode}};
}

bench_report bench_deliver(bench_stage& stage, const deliver_options& options) {
  auto report = stage.start_report("deliver");
  report.settings.emplace_back("events", std::to_string(options.events));
  if (options.https)
    report.settings.emplace_back("https", options.http1 ? "http/1.1" : "h2");
  stage.start_node(); // early, for it may refuse its configuration
  const auto written = write_backlog(stage, stage.targets(), 0, options.events);
  stage.settle();
  stage.pause(std::chrono::milliseconds{300});
  auto phase = measure_work(
      stage, "deliver", [&] { stage.node().go(); },
      [&] { return stage.wait_until_delivered(options.events, "delivering"); });
  stage.judge(options.events, report, phase);
  if (options.https)
    note_tls(stage, {}, phase);
  phase.facts.emplace_back("backlog_written_per_second",
                           static_cast<std::uint64_t>(std::llround(written)));
  report.phases.push_back(std::move(phase));
  return report;
}

} // namespace postrider::app
