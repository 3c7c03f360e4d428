#include "bench/load/scenarios/https/tls.hpp"

#include "bench/load/measured_work.hpp"
#include "bench/load/scenarios/backlog.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

/// In the order of `nginx_mode`.
constexpr std::array mode_names{"plain", "TLS, HTTP/1.1", "TLS, HTTP/2",
                                "TLS, closing"};

/// The rounds of one node binary.
struct tls_series {
  std::string binary;
  std::string prefix; ///< of its phases' names
  std::array<std::vector<bench_phase>, mode_names.size()> by_mode = {};
  tls_totals closing = {};

  const std::vector<bench_phase>& of(nginx_mode mode) const {
    return by_mode.at(static_cast<std::size_t>(mode));
  }
};

double node_micros(const bench_phase& phase) {
  return phase.each(phase.used.parts.at(0).cpu);
}

/// Compares round by round, so that a drift of the host's speed cancels out.
double median_cpu_ratio(const std::vector<bench_phase>& rounds,
                        const std::vector<bench_phase>& base) {
  std::vector<double> ratios;
  ratios.reserve(rounds.size());
  for (std::size_t i = 0; i < rounds.size(); ++i)
    ratios.push_back(node_micros(rounds[i])
                     / std::max(node_micros(base[i]), 1e-9));
  std::ranges::sort(ratios);
  return ratios.at(ratios.size() / 2);
}

void measure_mode(bench_stage& stage, const tls_options& options,
                  std::size_t mode, tls_series& series,
                  std::uint64_t& written) {
  const bool closing = static_cast<nginx_mode>(mode) == nginx_mode::closing;
  const auto events = closing ? options.closing_events : options.events;
  const auto name = series.prefix + mode_names.at(mode);
  stage.use_node_binary(series.binary);
  stage.start_node();
  write_backlog(stage,
                stage.targets(mode * options.endpoints, options.endpoints),
                written, events);
  written += events;
  stage.settle();
  stage.pause(300ms);
  const auto before = stage.nginx().log().tls();
  auto phase = measure_work(
      stage, name, [&] { stage.node().go(); },
      [&] { return stage.wait_until_delivered(written, name); });
  stage.stop_node();
  note_tls(stage, before, phase);
  if (closing) {
    const auto after = stage.nginx().log().tls();
    series.closing.handshakes += after.handshakes - before.handshakes;
    series.closing.resumed += after.resumed - before.resumed;
  }
  series.by_mode.at(mode).push_back(std::move(phase));
}

void report_series(const tls_series& series, const tls_options& options,
                   bool required, bench_report& report) {
  for (auto rounds : series.by_mode) {
    std::ranges::sort(rounds, {}, node_micros);
    report.phases.push_back(rounds.at(rounds.size() / 2));
  }
  for (const auto mode : {nginx_mode::http1, nginx_mode::http2}) {
    const auto ratio =
        median_cpu_ratio(series.of(mode), series.of(nginx_mode::plain));
    report.verdicts.push_back(
        {fmt::format("node CPU <= {:g} x plain", options.most_ratio),
         series.of(mode).front().name, ratio, ratio <= options.most_ratio,
         required});
  }
  const auto resumed =
      100 * static_cast<double>(series.closing.resumed)
      / std::max(static_cast<double>(series.closing.handshakes), 1.0);
  report.verdicts.push_back(
      {fmt::format("resumed handshakes >= {:g} %", options.least_resumed),
       series.of(nginx_mode::closing).front().name, resumed,
       resumed >= options.least_resumed, required});
}

} // namespace

void note_tls(bench_stage& stage, const tls_totals& before,
              bench_phase& phase) {
  const auto& now = stage.nginx().log().tls();
  phase.facts.emplace_back("handshakes", now.handshakes - before.handshakes);
  phase.facts.emplace_back("resumed", now.resumed - before.resumed);
  phase.facts.emplace_back("http2_requests",
                           now.http2_requests - before.http2_requests);
}

void set_up(const tls_options& options, stage_options& stage) {
  for (std::size_t i = 0; i < mode_names.size(); ++i) {
    const auto mode = static_cast<nginx_mode>(i);
    stage.nginx.modes.push_back(mode);
    stage.groups.push_back({.count = options.endpoints, .mode = mode});
  }
}

bench_report bench_tls(bench_stage& stage, const tls_options& options) {
  auto report = stage.start_report("tls");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("closing_events",
                               std::to_string(options.closing_events));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  std::vector<tls_series> all{{stage.options().node_binary, ""}};
  if (!options.baseline.empty())
    all.push_back({options.baseline, "baseline: "});
  std::uint64_t written = 0;
  for (std::size_t round = 0; round < options.rounds; ++round)
    for (auto& series : all)
      for (std::size_t mode = 0; mode < mode_names.size(); ++mode)
        measure_mode(stage, options, mode, series, written);
  for (const auto& series : all)
    report_series(series, options, &series == &all.front(), report);
  if (all.size() > 1) {
    const auto& closing = all.front().of(nginx_mode::closing);
    const auto ratio =
        median_cpu_ratio(closing, all.back().of(nginx_mode::closing));
    report.verdicts.push_back({"node CPU <= 0.2 x the baseline's",
                               closing.front().name, ratio, ratio <= 0.2,
                               false});
  }
  bench_phase whole;
  whole.name = "all rounds";
  stage.judge(written, report, whole);
  stage.judge_attempts(report, whole);
  return report;
}

} // namespace postrider::app
