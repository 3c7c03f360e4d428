#include "bench/load/scenarios/age/age_trial.hpp"

#include "bench/load/producer/load_maker.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <sstream>
#include <utility>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

/// PostgreSQL plans a prepared statement anew for its first five calls.
constexpr int warm_up_rounds = 6;
/// Each includes one round of the jobs that matter to its phase.
constexpr std::chrono::microseconds first_upkeep = 6s;
constexpr std::chrono::microseconds longest_period = 11s;

std::int64_t moment_in(std::chrono::microseconds time) {
  return monotonic_now() + time.count();
}

double seconds_from(std::int64_t moment) {
  return static_cast<double>(monotonic_now() - moment) / 1e6;
}

} // namespace

age_trial::age_trial(bench_stage& stage, const age_options& options,
                     const store::history_plan& plan)
    : stage_{stage},
      options_{options},
      plan_{plan},
      database_{stage.database_url(), plan,
                fmt::format("http://127.0.0.1:{}/", receiver_.port()),
                stage.secret_key(), [&stage] { stage.pause(0ms); }},
      proxy_url_{
          fmt::format("{}&port={}", database_.url(), counting_proxy::port)} {}

age_trial::~age_trial() {
  try {
    use_node(node_mode::stopped);
  } catch (const std::exception& fault) {
    fmt::print(stderr, "{}\n", fault.what());
  }
}

void age_trial::use_node(node_mode mode) {
  if (mode == mode_)
    return;
  api_.reset();
  if (std::exchange(mode_, node_mode::stopped) != node_mode::stopped)
    stage_.stop_node();
  if (mode == node_mode::stopped)
    return;
  const bool counted = mode == node_mode::counted;
  stage_.use_node_database(counted ? proxy_url_ : database_.url());
  stage_.start_node(fmt::format(
      "[retention]\nevents = '{0}d'\nattempts = '{0}d'\ndead_letters = '{0}d'\n"
      "keys = '{1}d'\nevery = '{2}'\n",
      plan_.kept_days,
      mode == node_mode::purging ? plan_.days / 2 : plan_.kept_days,
      mode == node_mode::timed ? "1h" : "2s"));
  mode_ = mode;
  warm_ = false;
  stage_.node().go();
  api_.emplace(stage_.node().api_url(), stage_.api_key(), 2min);
  for (store::workbench leases{database_.url()}; !leases.leased();)
    stage_.pause(50ms);
}

void age_trial::pause_until(std::int64_t moment) {
  while (monotonic_now() < moment)
    stage_.pause(50ms);
}

void age_trial::run_traffic(int rounds) {
  for (; rounds > 0; --rounds)
    run_live_traffic(stage_, *api_, database_, producer_, samples_, ledger_);
}

age_trial::retention_result age_trial::count_retention() {
  fmt::print(stderr, "{}: retention\n", plan_.name);
  retention_result result;
  const auto bytes = database_.dead_letter_day_bytes();
  auto left = database_.expired_left();
  ledger_.open();
  use_node(node_mode::counted);
  const auto upkeep_done = moment_in(first_upkeep);
  std::int64_t look_time = 0;
  for (auto deadline = moment_in(1min);
       !result.complete && monotonic_now() < deadline;) {
    // A look passes every key deleted so far, so it must not be too frequent.
    stage_.pause(50ms + std::chrono::milliseconds{20 * look_time / 1000});
    const auto asked = monotonic_now();
    const auto before = std::exchange(left, database_.expired_left());
    look_time = monotonic_now() - asked;
    if (left != before)
      deadline = moment_in(1min);
    result.complete = left == store::expired_rows{};
  }
  pause_until(std::max(upkeep_done, moment_in(3s)));
  result.costs = ledger_.close();
  result.kept_percent = 100
                        * static_cast<double>(database_.dead_letter_day_bytes())
                        / static_cast<double>(std::max<std::int64_t>(bytes, 1));
  database_.vacuum();
  return result;
}

work_costs age_trial::count_workload(short_pages how) {
  fmt::print(stderr, "{}: traffic, routes and periodic jobs\n", plan_.name);
  use_node(node_mode::counted);
  if (!routes_)
    routes_.emplace(*api_, samples_);
  run_traffic(std::exchange(warm_, true) ? 1 : warm_up_rounds);
  ledger_.open();
  const auto end = moment_in(longest_period);
  run_traffic(2);
  // In a short run, the node has not yet noticed the snapshot.
  if (holds_snapshot_)
    pause_until(end);
  routes_->call_all(*api_, ledger_, how);
  pause_until(end);
  return ledger_.close();
}

void age_trial::deliver_many() {
  constexpr std::int64_t batch = 1000;
  fmt::print(stderr, "{}: {} deliveries\n", plan_.name, options_.deliveries);
  use_node(node_mode::counted);
  for (auto left = options_.deliveries; left > 0; left -= batch) {
    database_.publish(std::min(left, batch));
    wait_until_drained(stage_, database_);
  }
}

work_costs age_trial::count_routes_after_deliveries() {
  deliver_many();
  database_.vacuum();
  run_traffic(3);
  ledger_.open();
  routes_->call_all(*api_, ledger_, short_pages::fill);
  auto costs = ledger_.close();
  std::erase_if(costs, [](const auto& one) { return !one.second.job.empty(); });
  return costs;
}

void age_trial::deliver_under_snapshot() {
  database_.hold_snapshot();
  holds_snapshot_ = true;
  deliver_many();
}

work_costs age_trial::count_end_of_write_transaction() {
  database_.end_held_transaction();
  holds_snapshot_ = false;
  database_.vacuum();
  database_.hold_write_transaction();
  deliver_many();
  run_traffic(std::exchange(warm_, true) ? 1 : warm_up_rounds);
  ledger_.open();
  database_.end_held_transaction();
  run_traffic(2);
  auto costs = ledger_.close();
  database_.vacuum();
  return costs;
}

bench_phase age_trial::time_load(const std::string& name, double rate) {
  fmt::print(stderr, "{}: timing\n", name);
  use_node(node_mode::timed);
  pause_until(moment_in(first_upkeep));
  load_tally tally;
  load_plan plan{0, UINT32_MAX, rate, monotonic_now()};
  bench_phase phase;
  phase.name = name;
  phase.unit = "events";
  {
    const http_load load{stage_.node().api_url(),
                         stage_.api_key(),
                         {.targets = {{store::aged_database::busy_tenant,
                                       store::aged_database::event_type}},
                          .payload = plan_.payload,
                          .connections = options_.connections,
                          .open_loop = rate > 0},
                         plan,
                         tally};
    pause_until(moment_in(options_.timed_duration / 10));
    const auto before = tally.counts().accepted;
    const auto start = monotonic_now();
    auto meter = stage_.start_meter();
    pause_until(moment_in(options_.timed_duration));
    phase.count = tally.counts().accepted - before;
    phase.used = meter.stop(seconds_from(start));
  }
  wait_until_drained(stage_, database_);
  return phase;
}

bench_phase age_trial::time_key_purge() {
  fmt::print(stderr, "{}: deleting keys\n", plan_.name);
  const auto keys = database_.keys_older_than(plan_.days / 2);
  auto start = monotonic_now();
  use_node(node_mode::purging);
  const auto deadline = moment_in(1min + keys.count * 100us);
  const auto waits_for = [&](const std::string& time) {
    return monotonic_now() < deadline && database_.has_key_created_at(time);
  };
  for (; waits_for(keys.first_time); stage_.pause(20ms))
    start = monotonic_now();
  auto meter = stage_.start_meter();
  while (waits_for(keys.last_time))
    stage_.pause(20ms);
  bench_phase phase;
  phase.name = "purge";
  phase.unit = "keys";
  phase.used = meter.stop(seconds_from(start));
  phase.count = database_.has_key_created_at(keys.last_time) ? 0 : keys.count;
  return phase;
}

std::set<std::string> age_trial::metric_names() {
  std::set<std::string> names;
  const auto url = stage_.node().admin_url();
  if (url.empty())
    return names;
  std::istringstream text{api_client{url, {}}.call("GET", "/metrics").body};
  for (std::string line; std::getline(text, line);)
    if (!line.starts_with('#'))
      names.insert(line.substr(0, line.find_first_of("{ ")));
  return names;
}

} // namespace postrider::app
