#include "bench/load/scenarios/realistic_plan.hpp"
#include "bench/load/scenarios/realistic_tally.hpp"

#include <gtest/gtest.h>

#include <map>

namespace postrider::app {
namespace {

using namespace std::chrono_literals;

receiver_model model_of(receiver_kind kind) {
  return receiver_model{{.kind = kind,
                         .load = 100,
                         .latency = 50ms,
                         .incident_from = 1s,
                         .outage = 20s,
                         .seed = 1}};
}

/// Counts the statuses of 30 s of new events, one every `interval`.
std::map<int, int> statuses_of(receiver_kind kind, run_time interval = 10ms) {
  auto model = model_of(kind);
  std::map<int, int> counts;
  std::uint64_t event = 0;
  for (run_time now{0}; now < 30s; now += interval)
    ++counts[model.respond(event++, now, now).status];
  return counts;
}

TEST(ReceiverModel, FailsAsItsKindSays) {
  using enum receiver_kind;
  EXPECT_EQ(statuses_of(healthy)[204], 3'000);
  EXPECT_EQ(statuses_of(blip)[502], 30);
  EXPECT_EQ(statuses_of(blip_errors)[502], 30);
  EXPECT_NEAR(statuses_of(blip_errors)[503], 86, 30);
  EXPECT_NEAR(statuses_of(errors)[503], 750, 75);
  EXPECT_EQ(statuses_of(bad_payloads)[500], 6);
  EXPECT_EQ(statuses_of(auth_blip)[401], 30);
  EXPECT_EQ(statuses_of(outage_503)[503], 2'000);
  EXPECT_EQ(statuses_of(outage_500)[500], 2'000);
  EXPECT_EQ(statuses_of(outage_hang)[0], 2'000);
  EXPECT_EQ(statuses_of(dead)[502], 3'000);
}

TEST(ReceiverModel, LimitsCarryTwiceTheLoadAndHalfOfItDuringTheIncident) {
  using enum receiver_kind;
  for (const auto kind : {rate_limit, retry_after, overload}) {
    EXPECT_NEAR(statuses_of(kind)[kind == overload ? 503 : 429], 250, 10);
    EXPECT_NEAR(statuses_of(kind, 1ms)[204], 25 * 200 + 5 * 50, 10);
    auto model = model_of(kind);
    for (std::uint64_t event = 0; event < 200; ++event)
      model.respond(event, 0s, 0s);
    EXPECT_EQ(model.respond(200, 0s, 0s).retry_after, kind == retry_after);
  }
}

TEST(RealisticPlan, KeepsEveryEndpointWithinItsCapacity) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    realistic_options options;
    options.seed = seed;
    options.rate = 200 * static_cast<double>(seed);
    options.duration = 2s;
    options.outage = 1s;
    const auto plan = plan_realistic(options);
    double total = 0;
    for (const auto& one : plan.receivers) {
      ASSERT_GE(one.latency, 20ms);
      ASSERT_LE(one.latency, 500ms);
      ASSERT_LE(one.load * std::chrono::duration<double>(one.latency).count(),
                one.fifo ? 0.501 : 16.001);
      total += one.load;
    }
    EXPECT_NEAR(total, options.rate, 1e-6);
    EXPECT_EQ(plan.endpoint_of, plan_realistic(options).endpoint_of);
    ++options.seed;
    EXPECT_NE(plan.endpoint_of, plan_realistic(options).endpoint_of);
  }
}

event_record delivered_event(run_time published, run_time sent) {
  return {.published = published,
          .accepted = published + 1ms,
          .first_attempt = sent,
          .requests = 1,
          .successes = 1};
}

TEST(RealisticTally, CountsEachEventByItsOutcome) {
  run_record run;
  run.end = 60s;
  run.receivers = {model_of(receiver_kind::bad_payloads)};
  run.receivers[0].respond(0, 1s, 1s);
  const event_record rejected{.accepted = 1s,
                              .first_attempt = 1s,
                              .requests = 3,
                              .dead_lettered = true};
  auto twice = delivered_event(4s, 6s);
  twice.requests = twice.successes = 2;
  run.events = {
      rejected,                          // the bad payload
      rejected, delivered_event(3s, 7s), // late and overtaken
      twice,    {.accepted = 8s, .pending = true}, {.accepted = 9s}, // lost
      {}}; // never accepted
  const auto result = tally_by_kind(run).at(0);
  EXPECT_EQ(result.kind, "bad-payloads");
  EXPECT_EQ(result.events, 6u);
  EXPECT_EQ(result.on_time_percent(), 50);
  EXPECT_EQ(result.unattempted, 2u);
  EXPECT_EQ(result.failed_requests, 6u);
  EXPECT_EQ(result.delivered, 2u);
  EXPECT_EQ(result.pending, 1u);
  EXPECT_EQ(result.good_dead_lettered, 1u);
  EXPECT_EQ(result.bad_dead_lettered, 1u);
  EXPECT_EQ(result.lost, 1u);
  EXPECT_EQ(result.duplicates, 1u);
  EXPECT_EQ(result.out_of_order, 1u);
}

TEST(RealisticTally, MeasuresRecoveryFromTheEndOfTheIncident) {
  run_record run;
  run.end = 60s;
  run.receivers = {model_of(receiver_kind::outage_503)};
  EXPECT_FALSE(tally_by_kind(run).at(0).recovery);
  run.receivers[0].respond(0, 1s, 1s); // down until 21 s
  run.events = {delivered_event(50s, 50s)};
  EXPECT_EQ(tally_by_kind(run).at(0).recovery, 0s) << "nothing was waiting";
  run.events = {delivered_event(1s, 1s), delivered_event(2s, 24s),
                delivered_event(25s, 30s), delivered_event(40s, 41s)};
  EXPECT_EQ(tally_by_kind(run).at(0).resume, 3s);
  EXPECT_EQ(tally_by_kind(run).at(0).recovery, 9s);
  run.events.push_back({.published = 50s, .accepted = 50s, .pending = true});
  EXPECT_EQ(tally_by_kind(run).at(0).recovery, 39s);
}

} // namespace
} // namespace postrider::app
