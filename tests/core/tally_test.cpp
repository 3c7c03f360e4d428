#include "core/tally.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using std::chrono::milliseconds;

TEST(Tally, TellsDurationsByTheirClass) {
  tally some;
  EXPECT_FALSE(some.quantile(0.5));
  for (int i = 1; i <= 100; ++i)
    some.add(milliseconds{i * 10});
  for (const auto& [part, wanted] :
       {std::pair{0.5, 500}, std::pair{0.95, 950}, std::pair{0.99, 990}})
    EXPECT_NEAR(static_cast<double>(some.quantile(part)->count()), wanted,
                wanted * 0.1);
  some = {};
  some.add(milliseconds{0});
  EXPECT_LE(*some.quantile(1), milliseconds{1});
  some.add(milliseconds{500'000});
  EXPECT_EQ(*some.quantile(1), milliseconds{60'000}) << "or more";
}

TEST(Tally, EveryDurationIsEstimatedWithinFifteenPercent) {
  for (int ms = 1; ms <= 60'000; ms += 1 + ms / 200) {
    tally one;
    one.add(milliseconds{ms});
    tally stored;
    stored.add(one.counts());
    for (const double part : {0.01, 0.5, 0.99})
      ASSERT_NEAR(static_cast<double>(stored.quantile(part)->count()), ms,
                  ms * 0.15);
  }
}

TEST(Tally, SpreadsTheClassesOfEarlierReleases) {
  tally fresh;
  for (int i = 0; i < 100; ++i)
    fresh.add(milliseconds{2'050});
  tally old;
  old.add(fresh.counts().first(tally::expired));
  EXPECT_EQ(old.requests(), 100);
  EXPECT_EQ(*old.quantile(0.95), milliseconds{2'818});
}

TEST(Tally, AddsUpAsItWasStored) {
  tally one;
  one.add(tally::succeeded);
  one.add(milliseconds{12});
  tally sum;
  sum.add(tally::failed);
  sum.add(one.counts());
  sum.add(one.counts());
  EXPECT_EQ(sum[tally::succeeded], 2);
  EXPECT_EQ(sum[tally::failed], 1);
  EXPECT_EQ(sum.quantile(0.5), one.quantile(0.5));
  // By a version with fewer classes, or more.
  const std::array<std::int64_t, 2> few{1, 1};
  const std::array<std::int64_t, tally::size + 5> many{};
  sum.add(few);
  sum.add(many);
  EXPECT_EQ(sum[tally::succeeded], 3);
}

} // namespace
} // namespace postrider
