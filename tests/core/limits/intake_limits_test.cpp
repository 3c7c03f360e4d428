#include "core/limits/intake_limits.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

const intake_limits::time_point opening{100s};

int taken(intake_limits& of, std::string_view tenant,
          intake_limits::time_point now, int wanted = 1'000) {
  int out = 0;
  for (int i = 0; i < wanted; ++i)
    out += of.take(tenant, now).granted ? 1 : 0;
  return out;
}

TEST(IntakeLimits, SayNothingWhereThereIsNoLimit) {
  intake_limits limits;
  const auto answer = limits.take("a", opening);
  EXPECT_TRUE(answer.granted);
  EXPECT_EQ(answer.rate, 0);
  EXPECT_EQ(taken(limits, "a", opening, 10'000), 10'000);
  EXPECT_EQ(limits.known(), 0u);
}

TEST(IntakeLimits, GiveASecondAtOnceAndThenByTheRate) {
  intake_limits limits;
  limits.configure(50);
  EXPECT_EQ(taken(limits, "a", opening), 50);
  EXPECT_EQ(taken(limits, "a", opening + 100ms), 5);
  EXPECT_EQ(taken(limits, "a", opening + 10s), 50);
}

TEST(IntakeLimits, RefuseTheFloodOfOneToThatOneAlone) {
  intake_limits limits;
  limits.configure(10);
  EXPECT_EQ(taken(limits, "flood", opening), 10);
  EXPECT_FALSE(limits.take("flood", opening).granted);
  EXPECT_EQ(taken(limits, "calm", opening), 10);
}

TEST(IntakeLimits, KnowRatesOfTheirOwn) {
  intake_limits limits;
  limits.override({{"small", 3}, {"free", 0}});
  EXPECT_EQ(taken(limits, "small", opening), 3);
  EXPECT_EQ(taken(limits, "other", opening), 1'000);
  limits.configure(10);
  EXPECT_EQ(taken(limits, "free", opening), 1'000);
  EXPECT_EQ(taken(limits, "other", opening), 10);
  limits.override({});
  EXPECT_EQ(taken(limits, "small", opening + 1s), 10);
}

TEST(IntakeLimits, SayWhatIsLeftAndWhenThereIsMore) {
  intake_limits limits;
  limits.configure(4);
  auto answer = limits.take("a", opening);
  EXPECT_EQ(answer.rate, 4);
  EXPECT_EQ(answer.left, 3);
  EXPECT_EQ(answer.full_in, 1s);
  EXPECT_EQ(answer.next_in, 0s);
  taken(limits, "a", opening);
  answer = limits.take("a", opening);
  EXPECT_FALSE(answer.granted);
  EXPECT_EQ(answer.left, 0);
  EXPECT_EQ(answer.next_in, 1s);
}

// One event in ten seconds: the wait is told as it is.
TEST(IntakeLimits, KnowRatesBelowOne) {
  intake_limits limits;
  limits.configure(0.1);
  EXPECT_EQ(taken(limits, "a", opening), 1);
  EXPECT_EQ(limits.take("a", opening).next_in, 10s);
  EXPECT_EQ(taken(limits, "a", opening + 9s), 0);
  EXPECT_EQ(taken(limits, "a", opening + 10s), 1);
}

TEST(IntakeLimits, ForgetWhoSendsNothing) {
  intake_limits limits;
  limits.configure(1'000);
  for (int i = 0; i < 100'000; ++i)
    limits.take(std::to_string(i), opening + i * 1ms);
  EXPECT_LT(limits.known(), 10'000u);
}

} // namespace
} // namespace postrider
