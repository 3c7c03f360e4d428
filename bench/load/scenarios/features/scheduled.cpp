#include "bench/load/measured_work.hpp"
#include "bench/load/report/progress.hpp"
#include "bench/load/rounds.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/features/features.hpp"
#include "store/bench/bench_rows.hpp"

#include <algorithm>

namespace postrider::app {

namespace {

void schedule_for_tomorrow(bench_stage& stage, std::uint64_t count) {
  constexpr std::uint64_t step = 1000;
  const auto targets = stage.targets();
  std::vector<std::string> types;
  types.reserve(step);
  for (std::uint64_t i = 0; i < step; ++i)
    types.push_back(targets[i % targets.size()].type);
  store::bench_rows rows{stage.database_url()};
  progress bar{"scheduling", count};
  for (std::uint64_t done = 0; done < count; done += step) {
    types.resize(std::min(step, count - done));
    rows.schedule_for_tomorrow(bench_stage::tenant, types);
    bar.show(done + types.size());
    stage.pause(std::chrono::milliseconds{0});
  }
}

} // namespace

bench_report bench_scheduled(bench_stage& stage,
                             const scheduled_options& options) {
  auto report = stage.start_report("scheduled");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("scheduled", std::to_string(options.scheduled));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  stage.start_at_work();
  std::uint64_t written = 0;
  const auto live_traffic = [&](const std::string& name) {
    std::vector<bench_phase> rounds;
    for (std::size_t round = 0; round < options.rounds; ++round) {
      stage.settle();
      rounds.push_back(measure_work(
          stage, name,
          [&] {
            write_backlog(stage, stage.targets(), written, options.events);
            written += options.events;
          },
          [&] { return stage.wait_until_delivered(written, name); }));
    }
    return median_round(rounds);
  };
  const auto alone = live_traffic("nothing scheduled");
  report.phases.push_back(alone);
  schedule_for_tomorrow(stage, options.scheduled);
  compare_rates(live_traffic("beside scheduled deliveries"), alone,
                options.least_share, report);
  stage.judge(written, report, report.phases.back());
  return report;
}

} // namespace postrider::app
