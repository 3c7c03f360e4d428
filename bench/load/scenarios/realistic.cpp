#include "bench/load/scenarios/realistic.hpp"

#include "bench/load/producer/steady_load.hpp"
#include "bench/load/receiver/model_server.hpp"
#include "bench/load/report/progress.hpp"
#include "core/profile.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

void add_model_endpoints(bench_stage& stage, const realistic_plan& plan,
                         const model_server& server,
                         const std::string& profile) {
  const auto& tenants = bench_stage::tenants();
  std::vector<endpoint_group> groups(plan.receivers.size());
  for (std::size_t i = 0; i < groups.size(); ++i) {
    auto& group = groups[i];
    group.tenant = tenants[i % tenants.size()];
    group.url = server.url(i);
    group.fields.ordering = plan.receivers[i].fifo ? "fifo" : "none";
    if (!profile.empty()) {
      group.fields.profile = profile;
      apply_profile(group.fields, built_in_profiles().at(profile));
    }
  }
  stage.add_endpoints(groups);
}

void report_options(const realistic_options& options, bench_report& report) {
  auto& settings = report.settings;
  settings.emplace_back("seed", std::to_string(options.seed));
  settings.emplace_back("loop", fmt::format("open at {:g}/s", options.rate));
  settings.emplace_back("skew", fmt::format("{:g}", options.skew));
  for (const auto& [name, time] :
       {std::pair{"duration", options.duration},
        std::pair{"outage", options.outage}, std::pair{"drain", options.drain}})
    settings.emplace_back(name, fmt::format("{}ms", time.count()));
  if (options.latency)
    settings.emplace_back("latency",
                          fmt::format("{}ms", options.latency->count()));
  if (options.fifo)
    settings.emplace_back("ordering", *options.fifo ? "fifo" : "none");
  if (!options.profile.empty())
    settings.emplace_back("profile", options.profile);
  std::vector<std::string_view> kinds;
  kinds.reserve(options.kinds.size());
  for (const auto kind : options.kinds)
    kinds.push_back(receiver_kind_names[static_cast<std::size_t>(kind)]);
  if (!kinds.empty())
    settings.emplace_back("kinds", fmt::format("{}", fmt::join(kinds, ",")));
}

steady_options planned_load(const bench_stage& stage,
                            const realistic_plan& plan,
                            const realistic_options& options) {
  steady_options load;
  const auto targets = stage.targets();
  for (const auto endpoint : plan.endpoint_of)
    load.targets.push_back(targets[endpoint]);
  for (const auto& receiver : plan.receivers)
    for (const auto event : receiver.large_events)
      load.targets[event].large = true;
  load.rate = options.rate;
  load.duration = options.duration;
  load.warm_up = 0ms;
  return load;
}

void wait_for_drain(bench_stage& stage, const steady_load& load,
                    const model_server& server, run_time limit) {
  progress bar{"publishing", load.planned()};
  while (!load.done()) {
    bar.show(load.tally().counts().accepted);
    stage.pause(50ms);
  }
  const auto deadline = monotonic_now() + limit.count();
  while (!server.drained() && monotonic_now() < deadline)
    stage.pause(100ms);
}

void record_publishing(const steady_load& load, double rate, run_record& run) {
  for (std::size_t number = 0; number < run.events.size(); ++number) {
    auto& event = run.events[number];
    event.published = run_time{
        static_cast<std::int64_t>(static_cast<double>(number) * 1e6 / rate)};
    if (const auto at = load.tally().accepted_at(number))
      event.accepted = run_time{at - load.measured()};
  }
}

void record_undelivered(bench_stage& stage, run_record& run) {
  for (const auto& row : stage.database().undelivered(stage.endpoint_ids()))
    if (const auto mark = read_payload(row.payload_start)) {
      auto& event = run.events.at(mark->number);
      (row.pending ? event.pending : event.dead_lettered) = true;
    }
}

bench_phase overall_phase(const run_record& run, const load_tally& tally) {
  bench_phase phase;
  phase.name = "all kinds";
  log_histogram first_attempts;
  for (const auto& event : run.events) {
    if (event.successes > 0)
      ++phase.count;
    if (event.first_attempt)
      first_attempts.add((*event.first_attempt - event.published).count());
  }
  phase.latencies = {{"accepted", tally.latencies()},
                     {"first attempt", first_attempts}};
  phase.facts = {{"sent", run.events.size()},
                 {"refused", tally.counts().refused}};
  return phase;
}

void check_arrival(const kind_result& one, std::chrono::milliseconds limit,
                   bench_report& report) {
  if (!one.arrival)
    return;
  using seconds = std::chrono::duration<double>;
  report.verdicts.push_back(
      {fmt::format("every good event arrives within {:g} s",
                   seconds{limit}.count()),
       one.kind, seconds{*one.arrival}.count(),
       *one.arrival <= limit && one.good_missing == 0});
}

void check_results(const run_record& run, const realistic_options& options,
                   bench_report& report) {
  const auto expect_none = [&](std::uint64_t count, const std::string& what) {
    if (count > 0)
      report.faults.push_back(fmt::format("{}: {}", what, count));
  };
  expect_none(run.bad_signatures, "invalid signatures");
  expect_none(run.unknown_requests, "requests that match no event");
  expect_none(run.blocked_connections, "connections to a blocked address");
  const auto min_on_time = options.min_on_time;
  const bool limits_arrival = options.max_arrival > 0ms;
  for (const auto& one : report.kinds) {
    expect_none(one.lost, one.kind + ": lost events");
    expect_none(one.duplicates, one.kind + ": duplicate deliveries");
    expect_none(one.out_of_order, one.kind + ": first attempts out of order");
    if (min_on_time > 0)
      report.verdicts.push_back(
          {fmt::format("first attempts within 2 s >= {:g} %", min_on_time),
           one.kind, one.on_time_percent(),
           one.on_time_percent() >= min_on_time});
    if (limits_arrival)
      check_arrival(one, options.max_arrival, report);
    if (min_on_time > 0 || limits_arrival)
      expect_none(one.good_dead_lettered,
                  one.kind + ": good events dead-lettered");
  }
}

} // namespace

void set_up(const realistic_options& /*options*/, stage_options& stage) {
  stage.endpoints = 0; // they are added once the receivers have a port
}

bench_report bench_realistic(bench_stage& stage,
                             const realistic_options& options) {
  raise_file_limit();
  const auto plan = plan_realistic(options);
  model_server server{plan, stage.options().verify_every,
                      stage.options().payload};
  if (const auto* dns = server.dns())
    stage.use_name_server(dns->port());
  add_model_endpoints(stage, plan, server, options.profile);
  auto report = stage.start_report("realistic");
  report_options(options, report);
  stage.start_at_work();

  auto usage = stage.start_meter();
  steady_load load{stage, planned_load(stage, plan, options)};
  server.start(load.measured(), stage.signing_keys());
  wait_for_drain(stage, load, server, options.drain);
  const run_time end{monotonic_now() - load.measured()};
  const auto used = usage.stop(std::chrono::duration<double>(end).count());
  stage.stop_node();

  auto run = server.record();
  run.end = end;
  if (const auto* dns = server.dns())
    run.blocked_connections = dns->take_wrong_connections();
  record_publishing(load, options.rate, run);
  record_undelivered(stage, run);
  auto& phase = report.phases.emplace_back(overall_phase(run, load.tally()));
  phase.used = used;
  phase.facts.emplace_back(
      "attempts_sent",
      static_cast<std::uint64_t>(
          stage.database().since(stage.endpoint_ids(), 0).sent));
  report.kinds = tally_by_kind(run);
  judge_load(load.tally(), "publishing", report);
  check_results(run, options, report);
  stage.database().forget(stage.endpoint_ids());
  return report;
}

} // namespace postrider::app
