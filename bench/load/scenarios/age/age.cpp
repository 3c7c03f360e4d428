#include "bench/load/scenarios/age/age.hpp"

#include "bench/load/scenarios/age/age_trial.hpp"
#include "bench/load/scenarios/age/growth.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace postrider::app {

namespace {

/// Today and yesterday are never indexed, so a list reads up to 48 hours in any
/// database. With less history, the result would depend on the time of day.
constexpr int fresh_days = 2;
/// Enough for several full chunks of the purge.
constexpr std::int64_t fresh_expired_keys = 20'000;
/// Entries in an inner page of an index, at least.
constexpr double index_fan_out = 100;

class age_run {
public:
  age_run(bench_stage& stage, const age_options& options)
      : stage_{stage}, options_{options} {
    bounds_.longer_by = static_cast<double>(options.days) / fresh_days;
    bounds_.deeper_by = static_cast<int>(
        std::ceil(std::log(options.days) / std::log(index_fan_out)));
    report_.settings = {{"age", std::to_string(options.days)},
                        {"events", std::to_string(options.events)},
                        {"tenants", std::to_string(options.tenants)},
                        {"deliveries", std::to_string(options.deliveries)},
                        {"payload", std::to_string(stage.options().payload)}};
    report_.checks_arrivals = false;
  }

  bench_report run() {
    const auto fresh = plan("fresh", fresh_days, fresh_expired_keys);
    const auto aged =
        plan("aged", options_.days,
             std::max(5 * fresh_expired_keys, options_.events / 2));
    measure_fresh(fresh);
    age_trial trial{stage_, options_, aged};
    measure_aged(trial);
    measure_old_snapshot(trial);
    judge_growth("after a write transaction", steady_,
                 trial.count_end_of_write_transaction(), bounds_, report_);
    if (options_.count_only)
      report_.skipped.emplace_back("CPU per event and the rate of deleting");
    else
      judge_purge_rate(trial);
    return std::move(report_);
  }

private:
  store::history_plan plan(const std::string& name, int days,
                           std::int64_t expired_keys) const {
    return {.name = name,
            .days = days,
            .kept_days = options_.days + 1,
            .daily_events = options_.events / options_.days,
            .expired_keys = expired_keys,
            .tenants = options_.tenants,
            .payload = stage_.options().payload};
  }

  void measure_fresh(const store::history_plan& history) {
    age_trial trial{stage_, options_, history};
    starting_ = trial.count_retention().costs;
    steady_ = trial.count_workload(short_pages::fill);
    // Whether a periodic statement falls into one phase or the other is chance.
    for (const auto& [key, work] : steady_)
      keep_highest(starting_, key, work);
    steady_.insert(starting_.begin(), starting_.end());
    metrics_ = trial.metric_names();
    if (!options_.count_only)
      fresh_cpu_ = cpu_per_event(trial, "fresh");
    // These deliveries are rows that a request has to pass, with or without an
    // old snapshot.
    busy_ = trial.count_routes_after_deliveries();
    busy_.insert(steady_.begin(), steady_.end());
  }

  void measure_aged(age_trial& trial) {
    const auto retention = trial.count_retention();
    judge_growth("start and retention", starting_, retention.costs, bounds_,
                 report_);
    report_.verdicts.push_back({"retention left nothing expired", "aged",
                                retention.complete ? 0. : 1.,
                                retention.complete});
    report_.verdicts.push_back(
        {"one dead letter keeps < 1 % of its day's bytes", "aged",
         retention.kept_percent, retention.kept_percent < 1});
    judge_growth("aged", steady_, trial.count_workload(), bounds_, report_);
    for (const auto& route : trial.unmeasured_routes())
      report_.skipped.push_back("no request succeeded: " + route);
    judge_cpu(trial, "aged", 1.2);
  }

  void measure_old_snapshot(age_trial& trial) {
    const std::string phase = "old snapshot";
    trial.deliver_under_snapshot();
    auto bounds = bounds_;
    bounds.list = bounds.other;
    judge_growth(phase, busy_, trial.count_workload(), bounds, report_);
    auto missing = metrics_;
    for (const auto& name : trial.metric_names())
      missing.erase(name);
    if (metrics_.empty())
      report_.skipped.emplace_back("metrics: --node-binary is too old");
    else
      report_.verdicts.push_back({"every metric is present", phase,
                                  static_cast<double>(missing.size()),
                                  missing.empty()});
    for (const auto& name : missing)
      report_.faults.push_back(name + " is missing under the old snapshot");
    judge_cpu(trial, phase, 1.5);
  }

  double cpu_per_event(age_trial& trial, const std::string& name) {
    constexpr double rate = 500;
    const auto& phase =
        report_.phases.emplace_back(trial.time_load(name, rate));
    double cpu = 0;
    for (const auto& part : phase.used.parts)
      if (part.name == "node" || part.name == "postgresql")
        cpu += part.cpu;
    return phase.each(cpu);
  }

  void judge_cpu(age_trial& trial, const std::string& phase, double bound) {
    if (options_.count_only)
      return;
    const auto ratio = cpu_per_event(trial, phase) / fresh_cpu_;
    report_.verdicts.push_back(
        {fmt::format("CPU per live event <= {} x fresh", bound), phase, ratio,
         ratio <= bound});
  }

  void judge_purge_rate(age_trial& trial) {
    const auto peak =
        report_.phases.emplace_back(trial.time_load("peak", 0)).rate();
    const auto ratio =
        report_.phases.emplace_back(trial.time_key_purge()).rate() / peak;
    report_.verdicts.push_back({"deleting expired keys >= 10 x peak ingest",
                                "aged", ratio, ratio >= 10});
  }

  bench_stage& stage_;
  const age_options& options_;
  bench_report report_ = stage_.start_report("sustained");
  growth_bounds bounds_;
  // Of the fresh database.
  work_costs starting_;
  work_costs steady_;
  work_costs busy_; ///< `steady_`, but with routes after the deliveries
  std::set<std::string> metrics_;
  double fresh_cpu_ = 0;
};

} // namespace

bench_report bench_age(bench_stage& stage, const age_options& options) {
  return age_run{stage, options}.run();
}

} // namespace postrider::app
