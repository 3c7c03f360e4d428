#include "bench/load/receiver/loopback_socket.hpp"
#include "bench/load/receiver/model_dns.hpp"
#include "bench/load/scenarios/realistic_plan.hpp"
#include "bench/load/scenarios/realistic_tally.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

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
  EXPECT_EQ(statuses_of(maintenance)[405], 2'000);
  EXPECT_EQ(statuses_of(size_rule)[204], 3'000);
  EXPECT_EQ(model_of(size_rule).respond(0, 0s, 0s, true).status, 403);
}

TEST(ReceiverModel, ClosesConnectionsUntilItsNameIsRightAgain) {
  auto model = model_of(receiver_kind::wrong_dns);
  EXPECT_FALSE(model.has_wrong_address(0s));
  EXPECT_EQ(model.respond(0, 0s, 0s).status, 204);
  EXPECT_TRUE(model.has_wrong_address(3s));
  EXPECT_EQ(model.respond(1, 4s, 4s).status, 0);
  EXPECT_TRUE(model.has_wrong_address(22s));
  EXPECT_FALSE(model.has_wrong_address(23s));
  EXPECT_EQ(model.respond(2, 23s, 23s).status, 204);
}

TEST(ModelDns, CountsConnectionsToTheWrongAddress) {
  const loopback_socket receiver{SOCK_STREAM, "127.0.0.1", 0};
  const model_dns dns{receiver.port(), [](std::size_t) { return true; }};
  EXPECT_EQ(dns.take_wrong_connections(), 0u);
  sockaddr_in wrong{};
  wrong.sin_family = AF_INET;
  wrong.sin_port = htons(receiver.port());
  ASSERT_EQ(::inet_pton(AF_INET, model_dns::wrong_address, &wrong.sin_addr), 1);
  const int client = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  EXPECT_EQ(
      ::connect(client, reinterpret_cast<sockaddr*>(&wrong), sizeof wrong), 0);
  ::close(client);
  EXPECT_EQ(dns.take_wrong_connections(), 1u);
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

TEST(RealisticPlan, LeavesKindsThatLoseEventsOutOfTheDefaultMix) {
  std::set<receiver_kind> kinds;
  for (const auto& one : plan_realistic({}).receivers)
    kinds.insert(one.kind);
  EXPECT_EQ(kinds.size(), 13u);
  EXPECT_EQ(*kinds.rbegin(), receiver_kind::dead);
}

TEST(RealisticPlan, PutsLargeEventsInThreeRuns) {
  for (const auto& [rate, run_length] : {std::pair{100.0, 40u}, {2.0, 15u}}) {
    realistic_options options;
    options.endpoints = 1;
    options.kinds = {receiver_kind::size_rule};
    options.latency = 0ms;
    options.rate = rate;
    const auto large = plan_realistic(options).receivers.at(0).large_events;
    EXPECT_EQ(large.size(), 3 * run_length);
    EXPECT_EQ(
        std::ranges::count_if(
            large, [&](auto event) { return !large.contains(event + 1); }),
        3);
  }
}

event_record delivered_event(run_time published, run_time sent) {
  return {.published = published,
          .accepted = published + 1ms,
          .first_attempt = sent,
          .requests = 1,
          .successes = 1,
          .arrived = sent};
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

TEST(RealisticTally, MeasuresArrivalFromTheEndOfTheOutage) {
  run_record run;
  run.end = 60s;
  run.receivers = {model_of(receiver_kind::maintenance)};
  run.events = {delivered_event(1s, 1s)};
  EXPECT_FALSE(tally_by_kind(run).at(0).arrival);
  run.receivers[0].respond(0, 1s, 1s); // down until 21 s
  run.events[0].arrived = 25s;
  EXPECT_EQ(tally_by_kind(run).at(0).arrival, 4s) << "a retry counts";
  run.events.push_back(delivered_event(30s, 35s));
  run.events.push_back({.accepted = 2s, .dead_lettered = true});
  EXPECT_EQ(tally_by_kind(run).at(0).arrival, 5s);
  EXPECT_EQ(tally_by_kind(run).at(0).good_missing, 0u);
  run.events.push_back({.published = 3s, .accepted = 3s, .pending = true});
  EXPECT_EQ(tally_by_kind(run).at(0).arrival, 39s);
  EXPECT_EQ(tally_by_kind(run).at(0).good_missing, 1u);
}

TEST(RealisticTally, MeasuresArrivalBehindLargeEventsFromThePublish) {
  run_record run;
  run.end = 60s;
  run.receivers = {
      receiver_model{{.kind = receiver_kind::size_rule, .large_events = {1}}}};
  run.receivers[0].respond(1, 30s, 30s, true);
  run.events = {delivered_event(2s, 9s),
                {.published = 30s, .accepted = 30s, .pending = true}};
  EXPECT_EQ(tally_by_kind(run).at(0).arrival, 7s);
  EXPECT_EQ(tally_by_kind(run).at(0).good_missing, 0u);
}

} // namespace
} // namespace postrider::app
