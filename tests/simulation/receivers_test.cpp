// Imperfect receivers against the real actors with default settings, on virtual
// time.
#include "tests/simulation/traffic_run.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <set>

namespace postrider::testing {
namespace {

using response = model_network::response;

response quickly(int status) {
  return {status, std::chrono::microseconds{100}};
}

/// Answers `status` from the first second on, for `length` seconds.
model_receiver outage_of(int status, double length) {
  return [=](const seen_request& seen) {
    return quickly(seen.at >= 1 && seen.at < 1 + length ? status : 204);
  };
}

model_receiver with_errors(model_receiver rest, double share,
                           int status = 503) {
  return [share, status, rest = std::move(rest),
          by = dice{7}](const seen_request& seen) mutable {
    return by.chance(share) ? quickly(status) : rest(seen);
  };
}

model_receiver bad_payloads(int count, int status = 500) {
  return [=](const seen_request& seen) {
    return quickly(seen.event > 5 && seen.event <= 5 + count ? status : 204);
  };
}

class Receivers : public ::testing::TestWithParam<ordering> {
protected:
  static void expect_no_stall(const model_receiver& receiver) {
    for (const double rate : {5, 200}) {
      SCOPED_TRACE(rate);
      const auto got =
          run_traffic({rate, rate > 5 ? 7.0 : 60.0, 3, GetParam()}, receiver);
      EXPECT_GE(got.share_within(2), 0.99);
      EXPECT_EQ(got.dead_letters, 0);
      EXPECT_FALSE(got.reached.contains("health: degraded"));
    }
  }
};

TEST_P(Receivers, AShortRestartDoesNotStall) {
  expect_no_stall(outage_of(502, 0.3));
}

TEST_P(Receivers, ARestartAndRareErrorsDoNotStall) {
  expect_no_stall(with_errors(outage_of(502, 0.3), 0.03));
}

TEST_P(Receivers, FrequentErrorsDoNotStall) {
  expect_no_stall(with_errors(outage_of(204, 0), 0.25));
}

TEST_P(Receivers, HalfOfAllRequestsFailingDoesNotStall) {
  const auto got =
      run_traffic({600, 8, 3, GetParam()}, with_errors(outage_of(204, 0), 0.5));
  EXPECT_GE(got.share_within(2), 0.99);
}

TEST_P(Receivers, Random429sDoNotStall) {
  for (const double rate : {2, 5, 40}) {
    const auto got = run_traffic({rate, 120, 3, GetParam()},
                                 with_errors(outage_of(204, 0), 0.25, 429));
    EXPECT_GE(got.share_within(2), 0.95) << rate;
  }
}

TEST_P(Receivers, AHangingReceiverIsDegradedAfterFiveTimeouts) {
  const auto got = run_traffic({1, 80, 0, GetParam()}, outage_of(0, 1e6));
  EXPECT_TRUE(got.reached.contains("health: degraded"));
}

TEST_P(Receivers, SparseEventsAreHeldWhileCredentialsAreRefused) {
  const auto got = run_traffic({0.1, 120, 400, GetParam()}, outage_of(401, 99));
  EXPECT_TRUE(got.reached.contains("health: suspended"));
  EXPECT_LE(got.dead_letters, 2);
  EXPECT_EQ(got.open, 0);
}

TEST_P(Receivers, BadPayloadsDoNotStall) {
  expect_no_stall(bad_payloads(6));
}

TEST_P(Receivers, ARunOfBadPayloadsIsNoOutageWhateverItsStatus) {
  for (const int status : {401, 403, 404, 503}) {
    for (const double rate : {5, 200}) {
      const auto got =
          run_traffic({rate, 12, 3, GetParam()}, bad_payloads(30, status));
      EXPECT_EQ(got.share_within(3), 1) << status << " at " << rate;
      EXPECT_FALSE(got.reached.contains("health: degraded"));
    }
  }
}

TEST_P(Receivers, ASizeRuleThatSuspendsDoesNotStall) {
  const auto got = run_traffic({200, 1, 40, GetParam()}, bad_payloads(60, 403));
  EXPECT_LE(got.first_success_after(1), 22);
  // The rest follow at the ramp's rate, behind the retries of the 60.
  EXPECT_EQ(got.share_within(27), 1);
}

TEST_P(Receivers, ABurstIsHeldWhileCredentialsAreRefused) {
  const auto got = run_traffic({30, 1, 400, GetParam()}, [](const auto& seen) {
    return quickly(seen.at < 20 ? 401 : 204);
  });
  EXPECT_TRUE(got.reached.contains("health: suspended"));
  EXPECT_EQ(got.dead_letters + got.open, 0);
}

TEST_P(Receivers, ARoundOutlastsAnEmptyQueue) {
  const auto got = run_traffic({0.1, 400, 0, GetParam()}, [](const auto& seen) {
    return quickly(seen.event < 38 ? 403 : 204);
  });
  EXPECT_TRUE(got.reached.contains("health: suspended"));
  EXPECT_EQ(got.share_within(2), 1);
}

TEST_P(Receivers, BadPayloadsAfterAnOutageArePassedInRounds) {
  const auto got = run_traffic(
      {5, 60, 60, GetParam()}, [left = 30](const seen_request& seen) mutable {
        if (seen.at < 60)
          return quickly(503);
        return quickly(seen.attempt > 0 || left-- > 0 ? 404 : 204);
      });
  EXPECT_TRUE(got.reached.contains("health: degraded"));
  // A second of the budget for each, and then at most one backoff.
  EXPECT_LE(got.first_success_after(60), (60 + 30) * 1.25);
}

TEST_P(Receivers, AShortAuthFailureDoesNotStall) {
  expect_no_stall(outage_of(401, 0.3));
}

TEST_P(Receivers, FailingRetriesDoNotDelayNewEvents) {
  const auto got =
      run_traffic({200, 12, 3, GetParam(), "1s attempts=5"}, bad_payloads(500));
  EXPECT_GE(got.share_within(2), 0.99);
}

TEST_P(Receivers, AnOutageGetsFewRequestsAndEndsPromptly) {
  for (const int status : {503, 500, 401, 0}) {
    SCOPED_TRACE(status);
    const auto got =
        run_traffic({200, 22, 60, GetParam()}, outage_of(status, 20));
    EXPECT_LE(got.requests_between(1, 21), status == 500 ? 1'200 : 100);
    const double resumed = got.first_success_after(21);
    EXPECT_LE(resumed, 21 + 5 + 1 + (status == 0 ? 15 : 0));
    EXPECT_GE(got.requests_between(resumed, resumed + 2), 400);
    EXPECT_EQ(got.dead_letters, 0);
    EXPECT_EQ(got.open, 0);
    EXPECT_EQ(got.reached.contains("health: suspended"), status == 401);
  }
}

TEST_P(Receivers, ProbesKeepToTheRetrySchedule) {
  const auto got =
      run_traffic({20, 2, 400, GetParam(), "2m 1h"}, outage_of(503, 1e6));
  std::map<std::int64_t, double> first;
  int retries = 0;
  for (const auto& one : got.requests) {
    if (first.emplace(one.event, one.at).second)
      continue;
    ++retries;
    EXPECT_EQ(one.attempt, 1);
    EXPECT_GE(one.at - first.at(one.event), 120);
  }
  EXPECT_GT(retries, 0);
  EXPECT_EQ(got.dead_letters, 0);
}

TEST_P(Receivers, DueRetriesProbeWhenNothingElseWaits) {
  const auto got = run_traffic({10, 2, 80, GetParam(), "200ms attempts=100"},
                               outage_of(503, 40));
  EXPECT_LE(got.requests_between(1, 41), 60);
  EXPECT_LE(got.first_success_after(41), 41 + 10 + 1);
  EXPECT_EQ(got.open + got.dead_letters, 0);
}

TEST_P(Receivers, SilenceIsNotCountedAsAnOutage) {
  const auto got =
      run_traffic({0.05, 200, 5, GetParam(), "1h"}, outage_of(503, 150));
  EXPECT_EQ(got.share_within(0.5), 1);
  EXPECT_FALSE(got.reached.contains("health: degraded"));
}

TEST_P(Receivers, DueRetriesDrainAsFastAsFirstAttempts) {
  const auto got = run_traffic(
      {40'000, 0.1, 60, GetParam(), "10s"}, [](const seen_request& seen) {
        return quickly(seen.attempt == 0 && seen.event % 2 == 0 ? 503 : 204);
      });
  ASSERT_EQ(got.requests.size(), 6'000U);
  const auto first_attempts = got.requests[3'999].at - got.requests[0].at;
  EXPECT_LE(got.requests.back().at - got.requests[4'000].at,
            first_attempts + 0.2);
}

INSTANTIATE_TEST_SUITE_P(Each, Receivers,
                         ::testing::Values(ordering::fifo, ordering::none),
                         [](const auto& given) {
                           return given.param == ordering::fifo ? "Fifo"
                                                                : "None";
                         });

/// A random mix of faults and limits, and a load that it can carry.
class random_receiver {
public:
  explicit random_receiver(std::uint64_t seed) : by_{seed} {
    load.seed = seed;
    load.seconds = 300;
    load.order = by_.chance(0.3) ? ordering::fifo : ordering::none;
    const int slots = load.order == ordering::fifo ? 1 : 32;
    latency_ = 0.02 * std::pow(25, by_.unit());
    fails_fast_ = by_.chance(0.7);
    errors_ = by_.one_of<double>({0, 0, 0.03, 0.25});
    outage_ = by_.one_of<double>({0.3, 5, 20});
    outage_status_ = by_.one_of<int>({502, 500, 401, 429, 0});
    limit_ = by_.one_of<limit>(
        {limit::none, limit::bucket, limit::window, limit::concurrency});
    capacity_ = std::min(slots / latency_, 80.0);
    if (limit_ == limit::concurrency) {
      slots_ = static_cast<std::size_t>(
          by_.upto(1, std::max(1, static_cast<int>(capacity_ * latency_))));
      capacity_ = static_cast<double>(slots_) / latency_;
      limit_status_ = by_.chance(0.7) ? 503 : 429;
    } else if (limit_ != limit::none) {
      capacity_ = std::max(2.0, std::floor(capacity_ * (0.2 + by_.unit() / 2)));
      burst_ = std::max(2.0, capacity_ * by_.one_of<double>({0.2, 1, 3}));
      retry_after_ = by_.chance(0.5) ? 1 : 0;
    }
    load.rate = capacity_ * (1 - errors_) * (0.5 + 0.35 * by_.unit());
  }

  response operator()(const seen_request& seen) {
    const double took = latency_ * (0.8 + 0.4 * by_.unit());
    const auto failed_after = from_seconds(fails_fast_ ? 0.002 : took);
    if (seen.at >= 5 && seen.at < 5 + outage_)
      return {outage_status_, failed_after};
    const bool fails = by_.chance(errors_);
    if (!admits(seen.at, fails && fails_fast_ ? 0.002 : took))
      return {limit_status_, failed_after, retry_after_};
    if (fails)
      return {503, failed_after};
    return {204, from_seconds(took)};
  }

  std::string describe() const {
    return fmt::format(
        "POSTRIDER_SEED={} {} load {:.1f}/{:.1f} latency {:.2f} fast {} errors "
        "{} outage {}s/{} limit {}/{} slots {} burst {:.0f} retry-after {}",
        load.seed, load.order == ordering::fifo ? "fifo" : "none", load.rate,
        capacity_, latency_, fails_fast_, errors_, outage_, outage_status_,
        static_cast<int>(limit_), limit_status_, slots_, burst_, retry_after_);
  }

  traffic load;

private:
  enum class limit { none, bucket, window, concurrency };

  bool admits(double now, double took) {
    if (limit_ == limit::none)
      return true;
    if (limit_ == limit::concurrency) {
      busy_until_.erase(busy_until_.begin(), busy_until_.upper_bound(now));
      if (busy_until_.size() >= slots_)
        return false;
      busy_until_.insert(now + took);
      return true;
    }
    if (limit_ == limit::bucket)
      tokens_ = std::min(burst_, tokens_ + (now - refilled_) * capacity_);
    else if (std::floor(now) > refilled_)
      tokens_ = capacity_;
    refilled_ = now;
    if (tokens_ < 1)
      return false;
    --tokens_;
    return true;
  }

  dice by_;
  double latency_ = 0;
  bool fails_fast_ = false;
  double errors_ = 0;
  double outage_ = 0;
  int outage_status_ = 0;
  limit limit_ = limit::none;
  int limit_status_ = 429;
  int retry_after_ = 0;
  double capacity_ = 0;
  double burst_ = 0;
  double tokens_ = 0;
  double refilled_ = -10;
  std::size_t slots_ = 0;
  std::multiset<double> busy_until_;
};

class RandomReceiver : public ::testing::TestWithParam<std::uint64_t> {};

TEST_P(RandomReceiver, KeepsTheBacklogBounded) {
  random_receiver receiver{GetParam()};
  SCOPED_TRACE(receiver.describe());
  const auto got = run_traffic(receiver.load, receiver);
  // By the last fifth of the run, the backlog of the outage is gone.
  const auto settled = got.waits.end() - std::ssize(got.waits) / 5;
  EXPECT_LE(*std::max_element(settled, got.waits.end()), 10);
  // It was delivered, not pushed into the retry schedule. A quarter of errors
  // alone keeps 8 s of traffic there.
  EXPECT_LE(got.open, receiver.load.rate * 20 + 20);
  EXPECT_EQ(got.dead_letters, 0);
}

auto receiver_seeds() {
  const char* one = std::getenv("POSTRIDER_SEED");
  const std::uint64_t first = one ? std::strtoull(one, nullptr, 10) : 1;
  const std::uint64_t many = std::getenv("POSTRIDER_LONG") ? 400 : 12;
  return ::testing::Range(first, first + (one ? 1 : many));
}

INSTANTIATE_TEST_SUITE_P(Seed, RandomReceiver, receiver_seeds());

} // namespace
} // namespace postrider::testing
