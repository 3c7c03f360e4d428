#include "core/health/ramp.hpp"
#include "tests/core/steady_start.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// Sends at the ramp's rate until it ends or `length` has passed. `fails` gets
/// the rate and returns the chance of a failure. Returns each second's rate.
template <class Chance>
std::vector<double> drive_ramp(ramp& subject, std::chrono::seconds length,
                               health_effect failure, Chance fails,
                               unsigned seed = 1) {
  std::mt19937 random{seed};
  std::vector<double> rates;
  for (auto now = testing::start;
       now < testing::start + length && !subject.done();
       now +=
       std::chrono::ceil<std::chrono::nanoseconds>(1.0s / subject.rate())) {
    const bool failed = std::uniform_real_distribution<double>{}(random)
                        < fails(subject.rate());
    subject.record(
        {.effect = failed ? failure : health_effect::clears, .started = now},
        now);
    if (now - testing::start >= 1s * std::ssize(rates))
      rates.push_back(subject.rate());
  }
  return rates;
}

TEST(Ramp, StartsAtTheRecentRateAndDoublesUntilItIsDone) {
  EXPECT_EQ((ramp{10, 3, testing::start}.rate()), 10);
  ramp subject{10, 200, testing::start};
  subject.advance(testing::start + 999ms);
  EXPECT_EQ(subject.rate(), 200);
  subject.advance(testing::start + 5s);
  EXPECT_EQ(subject.rate(), 6'400);
  EXPECT_FALSE(subject.done());
  subject.advance(testing::start + 24h * 36'500);
  EXPECT_TRUE(subject.done());
}

TEST(Ramp, NeverFallsForASteadyShareOfErrors) {
  for (unsigned seed = 1; seed <= 50; ++seed) {
    ramp subject{10, 0, testing::start};
    const auto rates = drive_ramp(
        subject, 11s, health_effect::transient,
        [seed](double) { return seed / 100.0; }, seed);
    EXPECT_TRUE(std::is_sorted(rates.begin(), rates.end())) << seed;
    EXPECT_TRUE(subject.done()) << seed;
  }
}

TEST(Ramp, Outgrows429sThatDoNotDependOnTheRate) {
  for (unsigned seed = 1; seed <= 40; ++seed) {
    ramp subject{10, 200, testing::start};
    drive_ramp(
        subject, 30s, health_effect::rate_limited,
        [seed](double) { return seed / 100.0; }, seed);
    EXPECT_TRUE(subject.done()) << seed;
  }
}

TEST(Ramp, SettlesNearTheCapacityOfAnOverloadedReceiver) {
  for (const auto failure :
       {health_effect::rate_limited, health_effect::transient}) {
    ramp subject{10, 0, testing::start};
    const auto rates = drive_ramp(subject, 60s, failure,
                                  [](double rate) { return 1 - 500 / rate; });
    ASSERT_EQ(rates.size(), 60U);
    for (std::size_t second = 10; second < rates.size(); ++second) {
      EXPECT_GT(rates[second], 350);
      EXPECT_LT(rates[second], 1'000);
    }
  }
}

TEST(Ramp, FallsOncePerRetryAfterAndDoesNotGrowDuringThePause) {
  ramp subject{10, 100, testing::start};
  for (int i = 0; i < 10; ++i)
    subject.retry_after(testing::start, testing::start + 10ms, 30s);
  subject.advance(testing::start + 30s);
  EXPECT_DOUBLE_EQ(subject.rate(), 90);
}

} // namespace
} // namespace postrider
