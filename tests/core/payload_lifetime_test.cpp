#include "core/payload_lifetime.hpp"

#include <gtest/gtest.h>

#include <random>
#include <set>

namespace postrider {
namespace {

using namespace std::chrono_literals;

TEST(PayloadLifetime, ReadsWhatItWrites) {
  // NOLINTNEXTLINE(cert-msc32-c,cert-msc51-cpp)
  std::minstd_rand dice{1};
  for (const payload_lifetime unit : {1s, 60s, 3'600s, 86'400s})
    for (int i = 0; i < 200; ++i) {
      const auto lifetime = unit * static_cast<int>(dice() % 3'651);
      EXPECT_EQ(parse_payload_lifetime(payload_lifetime_text(lifetime)),
                lifetime);
    }
  EXPECT_EQ(parse_payload_lifetime("1ms"), 1s);
  for (const auto* bad : {"", "0", "0s", "30", "3651d", "-1d", "forever"})
    EXPECT_EQ(parse_payload_lifetime(bad), std::nullopt) << bad;
}

TEST(PayloadLifetime, ATenantReplacesAndAnEventShortens) {
  EXPECT_EQ(effective_lifetime({}, {}, {}), std::nullopt);
  EXPECT_EQ(effective_lifetime(1h, {}, {}), 1h);
  EXPECT_EQ(effective_lifetime(1h, 2h, {}), 2h);
  EXPECT_EQ(effective_lifetime({}, {}, 3h), 3h);
  EXPECT_EQ(effective_lifetime(1h, {}, 3h), 1h);
  EXPECT_EQ(effective_lifetime(1h, 2h, 3h), 2h);
  EXPECT_EQ(effective_lifetime(1h, 2h, until_delivered), until_delivered);
}

constexpr payload_time some_time{1'800'000'000'123ms};

TEST(PayloadLifetime, IsCheckedWhenDueOrLittleLater) {
  // NOLINTNEXTLINE(cert-msc32-c,cert-msc51-cpp)
  std::mt19937_64 dice{1};
  for (int i = 0; i < 10'000; ++i) {
    const std::chrono::milliseconds wait{1 + (dice() >> (26 + i % 38))};
    const auto late =
        next_payload_check(some_time, some_time + wait, 10s) - some_time - wait;
    EXPECT_GE(late, 0ms);
    EXPECT_LE(late, std::min<std::chrono::milliseconds>(wait / 16, 70min));
  }
}

TEST(PayloadLifetime, NeighboursShareACheck) {
  std::set<payload_time> checks;
  for (auto due = some_time + 24h; due < some_time + 25h; due += 1s)
    checks.insert(next_payload_check(some_time, due, 10s));
  EXPECT_LE(checks.size(), 2U);
}

TEST(PayloadLifetime, ANeededOneIsCheckedAboutOnceADay) {
  int checks = 0;
  for (auto now = some_time; now < some_time + 30 * 24h; ++checks) {
    const auto next = next_payload_check(now, some_time, 10s);
    ASSERT_GE(next, now + 10s);
    ASSERT_LE(next, now + 24h + 70min);
    now = next;
  }
  EXPECT_LE(checks, 45);
}

} // namespace
} // namespace postrider
