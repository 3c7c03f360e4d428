#include "core/limits/daily_intake.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

const daily_intake::time_point morning{100s};

/// What a database would say to the reports of some nodes.
struct other_side {
  daily_intake::totals add(const daily_intake::report& told) {
    daily_intake::totals out{{}, left};
    for (const auto& [tenant, bytes] : told.fresh)
      if (tenant != "stranger")
        out.bytes[tenant] = all[tenant] += bytes;
    return out;
  }
  void exchange(daily_intake& with, daily_intake::time_point now) {
    if (const auto told = with.begin_exchange(now))
      with.end_exchange(*told, add(*told), now);
  }

  daily_intake::counts all;
  std::chrono::seconds left = 3600s;
};

TEST(DailyIntake, CountsNothingWhereThereIsNoLimit) {
  daily_intake days;
  const auto answer = days.take("a", 1'000'000, morning);
  EXPECT_TRUE(answer.granted);
  EXPECT_FALSE(answer.counted);
  EXPECT_FALSE(days.begin_exchange(morning));
  days.override({{"b", 10}});
  EXPECT_FALSE(days.take("a", 1'000'000, morning).counted);
  EXPECT_TRUE(days.take("b", 10, morning).counted);
  EXPECT_FALSE(days.take("b", 1, morning).granted);
}

TEST(DailyIntake, EndsAtTheLastByteOfATenantAlone) {
  daily_intake days;
  days.configure(100);
  EXPECT_TRUE(days.take("a", 60, morning).granted);
  EXPECT_FALSE(days.take("a", 41, morning).granted);
  EXPECT_TRUE(days.take("a", 40, morning).granted);
  EXPECT_FALSE(days.take("a", 1, morning).granted);
  EXPECT_TRUE(days.take("b", 100, morning).granted);
  days.give_back("a", 40);
  EXPECT_TRUE(days.take("a", 40, morning).granted);
}

TEST(DailyIntake, HearsWhatOtherNodesHaveTaken) {
  other_side all;
  daily_intake one;
  daily_intake two;
  one.configure(100);
  two.configure(100);
  one.take("a", 70, morning);
  EXPECT_TRUE(two.take("a", 20, morning).granted);
  all.exchange(one, morning);
  all.exchange(two, morning);
  EXPECT_EQ(all.all.at("a"), 90);
  const auto refused = two.take("a", 11, morning + 1s);
  EXPECT_FALSE(refused.granted);
  EXPECT_EQ(refused.next_in, 3599s);
  EXPECT_TRUE(two.take("a", 10, morning + 1s).granted);
  // Too early for the next; what came meanwhile is not told twice.
  EXPECT_FALSE(two.begin_exchange(morning + 1s));
  all.exchange(two, morning + 2s);
  all.exchange(two, morning + 4s);
  EXPECT_EQ(all.all.at("a"), 100);
}

TEST(DailyIntake, TellsAgainWhatWasNotHeard) {
  other_side all;
  daily_intake days;
  days.configure(100);
  days.take("a", 50, morning);
  ASSERT_TRUE(days.begin_exchange(morning));
  EXPECT_FALSE(days.begin_exchange(morning + 9s)) << "one at a time";
  days.miss_exchange();
  days.take("a", 10, morning);
  auto told = days.begin_exchange(morning + 9s);
  ASSERT_TRUE(told);
  EXPECT_EQ(told->fresh.at("a"), 60);
  // What comes and goes while it is on its way belongs to the next.
  days.take("a", 5, morning);
  days.give_back("a", 30);
  days.end_exchange(*told, all.add(*told), morning + 9s);
  told = days.begin_exchange(morning + 12s);
  ASSERT_TRUE(told);
  EXPECT_EQ(told->fresh.at("a"), -25);
}

TEST(DailyIntake, BeginsAnewWithTheDay) {
  other_side all;
  all.left = 10s;
  daily_intake days;
  days.configure(100);
  days.take("a", 100, morning);
  const auto told = days.begin_exchange(morning);
  days.end_exchange(*told, all.add(*told), morning);
  EXPECT_EQ(days.take("a", 1, morning + 9s).next_in, 1s);
  EXPECT_TRUE(days.take("a", 90, morning + 10s).granted);
  days.end_exchange(*told, {{{"a", 100}}, 1s}, morning + 10s); // of yesterday
  EXPECT_TRUE(days.take("a", 10, morning + 10s).granted);
  EXPECT_FALSE(days.take("a", 1, morning + 10s).granted);
}

// Or names that somebody makes up would fill the memory.
TEST(DailyIntake, ForgetsWhoIsNoTenant) {
  other_side all;
  daily_intake days;
  days.configure(100);
  days.take("stranger", 100, morning);
  days.take("refused", 100, morning);
  days.give_back("refused", 100);
  all.exchange(days, morning);
  EXPECT_TRUE(days.take("stranger", 100, morning).granted);
  EXPECT_EQ(days.begin_exchange(morning + 9s)->fresh.size(), 1U);
}

TEST(DailyIntake, ReportsWhatWasReturnedDuringAnExchange) {
  other_side all;
  daily_intake days;
  days.configure(100);
  days.take("acme", 60, morning);
  const auto report = days.begin_exchange(morning);
  days.give_back("acme", 60);
  days.end_exchange(*report, all.add(*report), morning);
  all.exchange(days, morning + 9s);
  EXPECT_EQ(all.all["acme"], 0);
  EXPECT_TRUE(days.take("acme", 100, morning + 9s).granted);
}

TEST(DailyIntake, LoadsOtherTenantsDuringAnExchange) {
  daily_intake days;
  days.configure(100);
  EXPECT_TRUE(days.take("busy", 40, morning).granted);
  ASSERT_TRUE(days.begin_exchange(morning));
  days.load({{{"busy", 40}, {"spent", 100}}, 1h}, morning);
  EXPECT_FALSE(days.take("spent", 1, morning).granted);
  EXPECT_TRUE(days.take("busy", 60, morning).granted);
}

TEST(DailyIntake, StartsANewDayThatTheDatabaseReportsFirst) {
  daily_intake days;
  days.configure(100);
  other_side database{{}, 3s};
  EXPECT_TRUE(days.take("spent", 100, morning).granted);
  database.exchange(days, morning);
  EXPECT_TRUE(days.take("busy", 1, morning + 2s).granted);
  EXPECT_FALSE(days.take("spent", 1, morning + 2s).granted);
  database = {{}, 24h};
  database.exchange(days, morning + 2500ms);
  EXPECT_TRUE(days.take("spent", 100, morning + 4s).granted);
}

} // namespace
} // namespace postrider
