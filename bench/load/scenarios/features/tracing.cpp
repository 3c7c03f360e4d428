#include "bench/load/measured_work.hpp"
#include "bench/load/scenarios/features/overhead.hpp"
#include "bench/load/scenarios/ingest_phase.hpp"
#include "net/sink.hpp"

#include <fmt/format.h>

#include <atomic>

namespace postrider::app {

namespace {

std::vector<std::string> tracing_variables(std::uint16_t port, double percent) {
  return {"OTEL_SDK_DISABLED=false", "OTEL_TRACES_EXPORTER=otlp",
          fmt::format("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT="
                      "http://127.0.0.1:{}/v1/traces",
                      port),
          "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL=http/protobuf",
          "OTEL_TRACES_SAMPLER=parentbased_traceidratio",
          fmt::format("OTEL_TRACES_SAMPLER_ARG={}", percent / 100),
          // So that exporting happens within the measurement.
          "OTEL_BSP_SCHEDULE_DELAY=250"};
}

} // namespace

bench_report bench_tracing(bench_stage& stage, const tracing_options& options) {
  auto report = stage.start_report("tracing");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  report.settings.emplace_back("sample", fmt::format("{:g}%", options.sample));
  std::atomic<std::uint64_t> exported{0};
  const net::sink collector{"127.0.0.1", [&](const net::sink_request& request) {
                              exported += request.body.size();
                              return net::sink_answer::done;
                            }};
  std::uint64_t sent = 0;
  const auto measure = [&](bool traced) {
    const std::string name = traced ? "tracing on" : "tracing off";
    stage.start_node(
        {}, traced ? tracing_variables(collector.port(), options.sample)
                   : std::vector<std::string>{"OTEL_SDK_DISABLED=true"});
    stage.settle();
    stage.node().go();
    stage.wait_until_leased();
    load_options how;
    how.targets = stage.targets();
    auto phase = measure_work(
        stage, name,
        [&] {
          measure_ingest(stage, options, producer_way::http, how, sent, report);
        },
        [&] { return stage.wait_until_delivered(sent, name); });
    stage.stop_node();
    phase.facts.emplace_back("exported_bytes", exported.exchange(0));
    return phase;
  };
  compare_cpu(options.rounds, {options.most_overhead}, measure, report);
  const auto stored = stage.receiver().totals().unique;
  if (stored != sent)
    report.faults.push_back(
        fmt::format("{} of {} events were delivered", stored, sent));
  return report;
}

} // namespace postrider::app
