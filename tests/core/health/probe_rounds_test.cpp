// The adaptive rules against a backlog of unattempted deliveries, on virtual
// time: what a run of bad payloads costs, and what a dead receiver gets.
#include "core/health/adaptive_rules.hpp"
#include "tests/core/steady_start.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

namespace postrider {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

/// Status 404, 502 or 503, for example.
const health_report error_status{.sign = {.effect = health_effect::transient,
                                          .payload = payload_fault::possible}};
const health_report timeout_report{
    .sign = {.effect = health_effect::transient, .timed_out = true}};
const health_report refused_report{
    .sign = {.effect = health_effect::transient}};
const health_report unauthorized{.sign = {.effect = health_effect::auth,
                                          .payload = payload_fault::possible}};
const health_report server_error{.sign = {.effect = health_effect::transient,
                                          .payload = payload_fault::likely}};

class probed_backlog {
public:
  using time_point = health::time_point;

  probed_backlog(int in_flight, milliseconds latency, std::uint64_t seed = 1)
      : in_flight_{in_flight},
        latency_{latency},
        rules_{make_adaptive_rules({health_, policy_, pace_, [] {}, seed})} {}

  /// Returns how long the good delivery behind them waits.
  double seconds_behind(int bad_payloads,
                        const health_report& failure = error_status) {
    const auto began = now_;
    while (bad_payloads > 0)
      bad_payloads -= send(failure, bad_payloads);
    send({.sign = {.effect = health_effect::clears}}, 1);
    return std::chrono::duration<double>{starts_.back() - began}.count();
  }

  void fail_for(milliseconds outage, const health_report& failure) {
    for (const auto end = now_ + outage; next_start() < end;)
      send(failure, in_flight_);
  }

  /// Returns the number of probes that were sent without a backoff.
  int fail_round(const health_report& failure) {
    int probes = 0;
    do
      probes += send(failure, 1);
    while (next_start() == now_ && probes < 1'000);
    return probes;
  }

  void fail_once_and_find_nothing(const health_report& failure) {
    send(failure, 1);
    health_ = rules_->end_empty_search(now_);
  }

  std::ptrdiff_t most_requests_in(milliseconds window) const {
    std::ptrdiff_t most = 0;
    for (auto at = starts_.begin(); at != starts_.end(); ++at)
      most =
          std::max(most, std::ranges::upper_bound(starts_, *at + window) - at);
    return most;
  }
  std::ptrdiff_t requests() const { return std::ssize(starts_); }
  health_state state() const { return health_.state; }

private:
  time_point next_start() const {
    if (holds(health_.state))
      return rules_->probe_due(now_) ? now_ : rules_->next_search().value();
    const auto probe = rules_->limits().open_circuit;
    return probe ? std::max(now_, probe->unattempted_at) : now_;
  }

  /// Sends as many requests at once as the rules allow, up to `wanted`.
  int send(health_report result, int wanted) {
    auto& sign = result.sign;
    sign.trial = holds(health_.state);
    sign.probe = rules_->limits().open_circuit.has_value();
    sign.started = next_start();
    now_ = sign.started + latency_;
    const int count =
        sign.trial || sign.probe ? 1 : std::min(wanted, in_flight_);
    for (int i = 0; i < count; ++i) {
      starts_.push_back(sign.started);
      health_ = rules_->record(result, in_flight_, {}, now_);
    }
    return count;
  }

  int in_flight_;
  milliseconds latency_;
  health_policy policy_ = *find_health_policy("default");
  health health_;
  pacing pace_;
  std::unique_ptr<breaker_rules> rules_;
  time_point now_ = testing::start;
  std::vector<time_point> starts_;
};

TEST(ProbeRounds, PassUpTo40BadPayloadsWithinTenSeconds) {
  for (const int in_flight : {1, 4, 32}) {
    for (const auto latency : {1ms, 20ms, 200ms}) {
      for (int run = 1; run <= 40; ++run) {
        probed_backlog backlog{in_flight, latency};
        // A success renews the budget, so every run is passed alike.
        for (int again = 0; again < 3; ++again)
          ASSERT_LT(backlog.seconds_behind(run), 10)
              << run << " at " << latency.count() << " ms, " << in_flight;
      }
    }
  }
}

TEST(ProbeRounds, PassEachFurtherBadPayloadInASecond) {
  for (const auto& failure : {error_status, unauthorized})
    for (const int in_flight : {1, 32})
      for (const int run : {50, 60, 100, 190})
        EXPECT_LT(probed_backlog(in_flight, 20ms).seconds_behind(run, failure),
                  run - 40 + 1.5)
            << run << ", " << in_flight;
}

TEST(ProbeRounds, PassARunOf500sInDoublingRounds) {
  for (const auto& [run, seconds] :
       {std::pair{6, 0.23}, {30, 1.1}, {100, 3.2}, {300, 11.5}})
    EXPECT_LT(probed_backlog(1, 20ms).seconds_behind(run, server_error),
              seconds);
  probed_backlog down{1, 1ms};
  down.fail_for(20s, server_error);
  EXPECT_LE(down.requests(), 1'100);
}

TEST(ProbeRounds, PassBadPayloadsWhileSuspended) {
  probed_backlog backlog{1, 20ms};
  backlog.fail_for(1h, unauthorized);
  ASSERT_EQ(backlog.state(), health_state::suspended);
  EXPECT_LT(backlog.seconds_behind(39, unauthorized), 15 * 60 + 1);
  EXPECT_EQ(backlog.state(), health_state::degraded);
}

TEST(ProbeRounds, StayOpenForADeliveryThatArrivesLater) {
  probed_backlog backlog{1, 20ms};
  backlog.fail_for(1h, unauthorized);
  backlog.fail_once_and_find_nothing(unauthorized);
  EXPECT_EQ(backlog.seconds_behind(0), 0);
}

TEST(ProbeRounds, PassBadPayloadsInTheFirstRoundAfterALongOutage) {
  probed_backlog backlog{1, 20ms};
  backlog.fail_for(1h, timeout_report);
  backlog.fail_round(timeout_report);
  ASSERT_EQ(backlog.state(), health_state::degraded);
  EXPECT_LT(backlog.seconds_behind(30), 5 * 60 + 1);
  EXPECT_EQ(backlog.state(), health_state::healthy);
}

TEST(ProbeRounds, SendADeadReceiverAtMost100RequestsInAny20Seconds) {
  for (const auto& failure :
       {error_status, timeout_report, refused_report, unauthorized}) {
    for (const int in_flight : {1, 4, 32, 64}) {
      for (const auto latency : {1ms, 20ms, 300ms, 2'000ms}) {
        for (std::uint64_t seed = 1; seed <= 5; ++seed) {
          probed_backlog backlog{in_flight, latency, seed};
          backlog.fail_for(1h, failure);
          ASSERT_LE(backlog.most_requests_in(20s), 100)
              << latency.count() << " ms, " << in_flight << ", seed " << seed;
          ASSERT_LE(backlog.requests(), 1'000);
        }
      }
    }
  }
}

TEST(ProbeRounds, AreNotUsedForAShortRestart) {
  probed_backlog restarting{1, 1ms};
  restarting.fail_for(2s, error_status);
  probed_backlog hanging{1, 1ms};
  hanging.fail_for(2s, timeout_report);
  EXPECT_EQ(restarting.requests(), hanging.requests());
}

TEST(ProbeRounds, HaveOneProbeIfThePayloadIsNotSuspected) {
  const health_report retry_after{.sign = {health_effect::transient},
                                  .pause = 1s};
  const health_report throttled{.sign = {health_effect::rate_limited}};
  const std::pair<health_report, int> cases[] = {{error_status, 40},
                                                 {timeout_report, 1},
                                                 {unauthorized, 40},
                                                 {retry_after, 1},
                                                 {throttled, 1}};
  for (const auto& [failure, probes] : cases) {
    probed_backlog backlog{1, 1ms};
    backlog.fail_for(1h, timeout_report);
    EXPECT_EQ(backlog.fail_round(failure), probes);
  }
}

TEST(ProbeRounds, EndEvenIfResponsesAreSlowerThanTheBudgetRefills) {
  probed_backlog backlog{1, 2s};
  backlog.fail_for(1h, timeout_report);
  EXPECT_EQ(backlog.fail_round(error_status), 40);
}

} // namespace
} // namespace postrider
