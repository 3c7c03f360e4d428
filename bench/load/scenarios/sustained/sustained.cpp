#include "bench/load/scenarios/sustained/sustained.hpp"

#include "bench/load/process_usage.hpp"
#include "bench/load/producer/load_maker.hpp"
#include "bench/load/scenarios/scenarios.hpp"
#include "bench/load/scenarios/sustained/flatness.hpp"
#include "core/retention.hpp"
#include "store/bench/bench_history.hpp"
#include "store/error.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

/// Days; beyond the default retention of events and attempts.
constexpr int expired_age = 100;
/// Events whose time of acceptance is kept for the order check: 16 MB.
constexpr std::uint64_t remembered_events = 2'000'000;
/// For the last responses, and for retention to catch up.
constexpr auto longest_wind_down = 60s;

std::uint64_t offered(const load_counts& counts) {
  return counts.accepted + counts.refused + counts.failed;
}

std::uint64_t fact_of(const bench_phase& phase, const std::string& name) {
  for (const auto& [key, value] : phase.facts)
    if (key == name)
      return value;
  throw std::logic_error{"no fact " + name};
}

class sustained_run {
public:
  sustained_run(bench_stage& stage, const sustained_options& options,
                bench_report& report)
      : stage_{stage}, options_{options}, report_{report} {}

  void measure_peak();
  void check_disk();
  void write_old_data();
  void sustain();
  void judge();

private:
  std::uint64_t planned() const {
    return static_cast<std::uint64_t>(
        rate_ * std::chrono::duration<double>{options_.duration}.count());
  }
  /// Of the old days together, as if each of their events had one.
  std::uint64_t old_keys() const {
    return accepted_ * static_cast<std::uint64_t>(options_.days);
  }
  std::chrono::seconds retention_interval() const {
    return std::clamp<std::chrono::seconds>(
        std::chrono::duration_cast<std::chrono::seconds>(options_.duration
                                                         / 60),
        1s, 10s);
  }
  void wait_until(std::int64_t moment);
  void end_window(int number, std::int64_t start);
  void check_order();
  void judge_retention();

  bench_stage& stage_;
  const sustained_options& options_;
  bench_report& report_;
  store::bench_history history_{stage_.database_url()};
  std::int64_t bytes_before_ = history_.history_bytes();
  double rate_ = 0;
  std::uint64_t first_ = 0;    ///< number of the first event after the peak
  std::uint64_t accepted_ = 0; ///< for the peak
  load_tally tally_;
  bench_phase phase_;
  log_histogram latencies_;
  int attached_days_ = 0;
  std::vector<overtaking> undecided_;
  std::uint64_t forgotten_ = 0; ///< the tally knows no event below this
  std::uint64_t out_of_order_ = 0;
};

void sustained_run::measure_peak() {
  auto peak = bench_e2e(stage_, {.rate = 0,
                                 .duration = options_.peak_duration,
                                 .warm_up = options_.peak_duration / 10,
                                 .connections = options_.connections});
  stage_.stop_node();
  stage_.receiver().take_overtakings(); // already judged
  auto& phase = peak.phases.at(0);
  phase.name = "peak";
  first_ = fact_of(phase, "sent");
  accepted_ = first_ - fact_of(phase, "refused") - fact_of(phase, "failed");
  rate_ = phase.rate() * options_.share / 100;
  report_.faults = std::move(peak.faults);
  report_.phases.push_back(std::move(phase));
  if (planned() == 0)
    throw std::runtime_error{"the peak rate is too low to publish any event; "
                             "raise --peak-duration or --share"};
  fmt::print("peak {:.0f} events/s; publishing {:.0f}/s\n",
             report_.phases.back().rate(), rate_);
  std::fflush(stdout);
}

void sustained_run::check_disk() {
  if (!stage_.options().database_url_file.empty()) {
    report_.skipped.emplace_back("free disk space of the given database");
    return;
  }
  const auto day =
      static_cast<double>(history_.history_bytes() - bytes_before_);
  const auto run =
      day * static_cast<double>(planned()) / static_cast<double>(accepted_);
  // Old days leave as new data arrives. A key with its indexes is under 300
  // bytes, and WAL can overshoot the max_wal_size of 4 GB.
  const auto data = std::max(day * options_.days, run) + day
                    + 300 * static_cast<double>(old_keys());
  const auto needed = data + std::min(2 * data, 5e9);
  const auto available =
      static_cast<double>(std::filesystem::space(stage_.folder()).available);
  const auto figures =
      fmt::format("the run needs about {:.1f} GB in {}, and {:.1f} GB are free",
                  needed / 1e9, stage_.folder().string(), available / 1e9);
  if (needed > available)
    throw std::runtime_error{
        figures + ": lower --duration or --payload, or choose another --dir"};
  fmt::print(stderr, "{}\n", figures);
}

void sustained_run::write_old_data() {
  fmt::print(stderr, "writing {} old days of {} events, and {} keys\n",
             options_.days, accepted_, old_keys());
  for (int day = 0; day < options_.days; ++day) {
    history_.copy_today(expired_age + day);
    stage_.pause(0ms);
  }
  history_.add_keys(bench_stage::tenant, old_keys(), retention_rules{}.keys,
                    options_.duration);
}

void sustained_run::wait_until(std::int64_t moment) {
  while (monotonic_now() < moment)
    stage_.pause(50ms);
}

/// Order among concurrent producers is that of their commits, so an overtaking
/// is judged once the late event's response is known.
void sustained_run::check_order() {
  for (const auto& one : stage_.receiver().take_overtakings())
    undecided_.push_back(one);
  std::erase_if(undecided_, [this](const overtaking& one) {
    const auto accepted = tally_.accepted_at(one.number);
    if (accepted != 0 && accepted < one.intended)
      ++out_of_order_;
    return accepted != 0 || one.number < forgotten_;
  });
  const auto sent = first_ + offered(tally_.counts());
  forgotten_ = std::max(first_, sent - std::min(sent, remembered_events));
  tally_.forget_below(forgotten_);
}

void sustained_run::end_window(int number, std::int64_t start) {
  const auto arrived = stage_.receiver().take_latencies();
  latencies_.merge(arrived);
  // If the database does not respond, its previous figures stand.
  auto window =
      report_.windows.empty() ? load_window{} : report_.windows.back();
  window.end_ms = (monotonic_now() - start) / 1000;
  window.delivered = static_cast<std::int64_t>(arrived.count());
  window.p50_us = arrived.quantile(0.5);
  window.p99_us = arrived.quantile(0.99);
  window.node_bytes = resident_memory(stage_.node().pid());
  check_order();
  try {
    window.queue_bytes = history_.queue_bytes();
    window.pending = history_.pending();
    window.old_tables = std::ssize(history_.tables_left());
    // Day d is due after (d + 1/2) / days of the run.
    for (; (2 * attached_days_ + 1) * options_.windows
               <= 2 * number * options_.days
           && attached_days_ < options_.days;
         ++attached_days_)
      history_.attach_oldest();
  } catch (const store::error& fault) {
    fmt::print(stderr, "window {}: {}\n", number, fault.what());
  }
  report_.windows.push_back(window);
  const auto in = [](std::int64_t value, double unit) {
    return static_cast<double>(value) / unit;
  };
  fmt::print("{:7.0f} {:9} {:8.2f} {:8.2f} {:8.1f} {:9.1f} {:8} {:10}\n",
             in(window.end_ms, 1000), window.delivered, in(window.p50_us, 1000),
             in(window.p99_us, 1000), in(window.node_bytes, 1 << 20),
             in(window.queue_bytes, 1 << 20), window.pending,
             window.old_tables);
  std::fflush(stdout);
}

void sustained_run::sustain() {
  stage_.settle();
  stage_.start_node(fmt::format("[retention]\nevery = \"{}s\"\n",
                                retention_interval().count()));
  stage_.node().go();
  stage_.wait_until_leased();
  fmt::print("seconds delivered   p50 ms   p99 ms node MiB queue MiB  pending "
             "old tables\n");
  const auto before = stage_.arrivals().unique;
  auto meter = stage_.start_meter();
  const auto start = monotonic_now();
  stage_.receiver().measure_from(start);
  tally_.forget_below(first_);
  load_plan plan{first_, planned(), rate_, start};
  const http_load load{stage_.node().api_url(),
                       stage_.api_key(),
                       {.targets = stage_.targets(),
                        .payload = stage_.options().payload,
                        .connections = options_.connections,
                        .open_loop = true},
                       plan,
                       tally_};
  const auto length = std::chrono::microseconds{options_.duration}.count();
  for (int number = 1; number <= options_.windows; ++number) {
    wait_until(start + length * number / options_.windows);
    end_window(number, start);
  }
  phase_.name = "sustained";
  phase_.count = stage_.arrivals().unique - before;
  phase_.used = meter.stop(static_cast<double>(monotonic_now() - start) / 1e6);
  const auto deadline = std::chrono::steady_clock::now() + longest_wind_down;
  while (!load.done()) {
    if (std::chrono::steady_clock::now() > deadline)
      plan.end();
    stage_.pause(20ms);
  }
}

void sustained_run::judge_retention() {
  const auto count_left = [this] {
    return std::ssize(history_.tables_left())
           + history_.keys_left(bench_stage::tenant);
  };
  // The last keys expire as the run ends.
  auto left = count_left();
  const auto patience = std::min<std::chrono::seconds>(
      longest_wind_down, 10 * retention_interval());
  auto deadline = std::chrono::steady_clock::now() + patience;
  for (; left > 0 && std::chrono::steady_clock::now() < deadline;
       left = count_left())
    stage_.pause(500ms);
  const auto tables = history_.tables_left().size();
  report_.verdicts.push_back({"retention left no expired table", phase_.name,
                              static_cast<double>(tables), tables == 0});
  const auto keys = history_.keys_left(bench_stage::tenant);
  report_.verdicts.push_back({"retention left no expired key", phase_.name,
                              static_cast<double>(keys), keys == 0});
}

void sustained_run::judge() {
  const auto counts = tally_.counts();
  const auto accepted = accepted_ + counts.accepted;
  stage_.wait_until_delivered(accepted, "waiting for remaining deliveries");
  judge_retention();
  check_order();
  stage_.judge(accepted, report_, phase_, {&tally_});
  for (auto& [name, value] : phase_.facts)
    if (name == "out_of_order")
      value += out_of_order_;
  if (out_of_order_ > 0)
    report_.faults.push_back(fmt::format(
        "sustained: {} first attempts arrived out of order", out_of_order_));
  if (counts.failed > 0)
    report_.faults.push_back(fmt::format("{} events failed, such as {}",
                                         counts.failed, counts.trouble));
  const auto taken = 100 * static_cast<double>(counts.accepted)
                     / static_cast<double>(planned());
  report_.verdicts.push_back({"accepted >= 99.9 % of the scheduled events",
                              phase_.name, taken, taken >= 99.9});
  judge_flatness(options_.most_growth, rate_, report_);
  latencies_.merge(stage_.receiver().take_latencies());
  phase_.latencies = {{"accepted", tally_.latencies()},
                      {"arrived", latencies_}};
  phase_.facts.insert(phase_.facts.end(), {{"scheduled", planned()},
                                           {"refused", counts.refused},
                                           {"failed", counts.failed},
                                           {"old_day_events", accepted_},
                                           {"old_keys", old_keys()}});
  report_.phases.push_back(phase_);
}

} // namespace

void set_up(const sustained_options& options, stage_options& stage) {
  if (options.age.days > 0)
    stage.endpoints = 1; // the databases that it compares have their own
}

bench_report bench_sustained(bench_stage& stage,
                             const sustained_options& options) {
  if (auto age = options.age; age.days > 0) {
    age.timed_duration = options.peak_duration;
    age.connections = options.connections;
    return bench_age(stage, age);
  }
  auto report = stage.start_report("sustained");
  report.settings.insert(
      report.settings.end(),
      {{"duration", fmt::format("{}ms", options.duration.count())},
       {"share", fmt::format("{:g}%", options.share)},
       {"connections", std::to_string(options.connections)},
       {"days", std::to_string(options.days)}});
  sustained_run run{stage, options, report};
  run.measure_peak();
  if (!report.faults.empty())
    return report;
  run.check_disk();
  run.write_old_data();
  run.sustain();
  run.judge();
  return report;
}

} // namespace postrider::app
