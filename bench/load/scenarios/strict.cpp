#include "bench/load/measured_work.hpp"
#include "bench/load/rounds.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/scenarios.hpp"
#include "store/bench/bench_rows.hpp"

#include <array>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

struct variant {
  const char* name;
  const char* ordering;
  bool blocked = false;
  std::vector<bench_phase> rounds = {};
};

} // namespace

void set_up(const strict_options& options, stage_options& stage) {
  stage.groups = {{.count = options.endpoints}};
}

bench_report bench_strict(bench_stage& stage, const strict_options& options) {
  auto report = stage.start_report("strict");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("blocked", std::to_string(options.blocked));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  std::array<variant, 3> variants{{{"fifo", "fifo"},
                                   {"strict", "strict"},
                                   {"beside blocked streams", "strict", true}}};
  store::bench_rows rows{stage.database_url()};
  const auto& endpoints = stage.endpoint_ids();
  std::uint64_t written = 0;
  for (std::size_t round = 0; round < options.rounds; ++round)
    for (auto& one : variants) {
      rows.set_ordering(endpoints, one.ordering);
      if (one.blocked)
        rows.block_streams(endpoints, options.blocked);
      write_backlog(stage, stage.targets(), written, options.events);
      written += options.events;
      stage.start_node();
      stage.settle();
      stage.pause(300ms);
      one.rounds.push_back(measure_work(
          stage, one.name, [&] { stage.node().go(); },
          [&] { return stage.wait_until_requested(written, one.name); }));
      stage.stop_node();
      if (one.blocked && rows.remove_blocked(endpoints) != 2 * options.blocked)
        report.faults.emplace_back("a blocked stream did not stay blocked");
    }
  const auto fifo = median_round(variants[0].rounds);
  const auto strict = median_round(variants[1].rounds);
  report.phases.push_back(fifo);
  compare_rates(strict, fifo, options.least_share, report);
  compare_rates(median_round(variants[2].rounds), strict, options.least_share,
                report);
  stage.judge(written, report, report.phases.back());
  stage.judge_attempts(report, report.phases.back());
  return report;
}

} // namespace postrider::app
