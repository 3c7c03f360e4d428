#include "core/condition/missed_rules.hpp"

#include <gtest/gtest.h>

#include <random>

namespace postrider::missed_rules {
namespace {

using namespace std::chrono_literals;

constexpr condition_time a_midnight = std::chrono::sys_days{2027y / 1 / 1};

TEST(MissedRules, APromiseToKeepEventsNeverLiesInThePast) {
  const auto now = a_midnight + 10h;
  EXPECT_EQ(kept_until(now - 1h, 24h, now), now + 23h);
  EXPECT_EQ(kept_until(now - 25h, 24h, now), a_midnight + 24h);
  EXPECT_EQ(kept_until(now - 25h, 0h, now), std::nullopt);
}

TEST(MissedRules, AnUnchangedCountIsCheckedLessOftenButHourly) {
  EXPECT_EQ(recheck_after(0s), 4s);
  EXPECT_EQ(recheck_after(10min), 10min);
  EXPECT_EQ(recheck_after(1000h), 1h);
}

TEST(MissedRules, EndlessWorkGetsTwoPercentOfTheTime) {
  for (unsigned seed = 1; seed <= 20; ++seed) {
    std::mt19937 random{seed};
    std::uniform_int_distribution<int> cost{1, static_cast<int>(seed) * 40};
    auto full_at = a_midnight;
    milliseconds spent{0};
    for (auto now = a_midnight; now < a_midnight + 2h; now += 2s) {
      budget turn{full_at, now};
      while (turn.allows(false)) {
        const milliseconds took{cost(random)};
        turn.spend(took);
        spent += took;
      }
      full_at = turn.full_at();
    }
    EXPECT_GE(spent, milliseconds{2h} / 50) << seed;
    EXPECT_LE(spent, milliseconds{2h} / 50 + 7s) << seed;
  }
}

// On a busy database, a count takes that long and turns are 10 s apart.
TEST(MissedRules, ATurnHasRoomForTwentySlowCounts) {
  budget turn{a_midnight, a_midnight};
  int counts = 0;
  for (; turn.allows(false); ++counts)
    turn.spend(100ms);
  EXPECT_EQ(counts, 20);
}

TEST(MissedRules, RoutineChecksLeaveRoomForStaleCounts) {
  auto full_at = a_midnight;
  for (int i = 0; i < 100; ++i) {
    budget turn{full_at, a_midnight};
    while (turn.allows(true))
      turn.spend(10ms);
    full_at = turn.full_at();
  }
  EXPECT_TRUE((budget{full_at, a_midnight}.allows(false)));
}

TEST(MissedRules, CountingResumesAfterTheClockWasSetBack) {
  const budget first{a_midnight + 1000h, a_midnight};
  EXPECT_TRUE((budget{first.full_at(), a_midnight + 10min}.allows(false)));
}

} // namespace
} // namespace postrider::missed_rules
