#include "core/ordering/lines.hpp"
#include "tests/core/ordering/read_window_rows.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

constexpr std::int64_t database_now = 1'000'000'000;

std::vector<delivery> rows_between(std::int64_t first, std::int64_t last,
                                   bool retries) {
  std::vector<delivery> out;
  for (auto id = first; id <= last; ++id) {
    out.push_back(testing::row(id));
    out.back().attempts = retries ? 1 : 0;
    out.back().due = retries ? database_now - 1 : 0;
  }
  return out;
}

TEST(RetryShare, GrowsEvenIfEveryBatchLeavesAtOnce) {
  auto window = testing::started({}, 1'000);
  auto taken =
      window.take_due(rows_between(1, 1'000, true), database_now, database_now);
  for (const std::size_t expected : {24U, 72U}) {
    for (const auto& one : taken)
      window.leave(one.id);
    const auto shares = window.next_due_shares();
    const auto last = taken.back().id;
    taken = window.take_due_shares(
        shares, rows_between(last + 1, last + shares.at(0).limit, true),
        database_now);
    ASSERT_EQ(taken.size(), expected);
  }
}

TEST(RetryShare, AFreePlaceGoesToTheKindThatHasNone) {
  for (const bool retries_first : {true, false}) {
    auto window = testing::started({100, 1'000, 8}, 40);
    for (const bool retries : {retries_first, !retries_first}) {
      if (retries)
        window.take_due(rows_between(1, 20, true), database_now, database_now);
      else
        testing::take(window, rows_between(21, 40, false));
    }
    window.leave(retries_first ? 1 : 21);
    EXPECT_EQ(window.next_due_shares().empty(), retries_first);
    EXPECT_NE(window.next_shares().empty(), retries_first);
  }
}

TEST(RetryShare, TheOrdinaryReadResumesWhereItBeganToSkipAnEndpoint) {
  constexpr auto later = database_now + 60'000'000;
  for (const bool loses_partition : {false, true}) {
    auto window = testing::started({100, 1'000, 8}, 20);
    const auto rows = rows_between(1, 20, true);
    for (const auto& one : window.take_due(rows, database_now, database_now))
      window.leave(one.id);
    window.asking();
    window.take_due({}, later, later);
    ASSERT_GT(window.due_after(), database_now);
    if (loses_partition)
      window.drop(rows[0].partition);
    else
      window.take_due_shares(window.next_due_shares(), {}, later);
    EXPECT_TRUE(window.due_skipped().empty());
    EXPECT_LT(window.due_after(), rows[0].due);
  }
}

TEST(RetryShare, AProbePassesOverDueRetries) {
  lines queues;
  queues.configure(1, ordering::fifo, 32);
  queues.prefer(1, lines::pick::unattempted_only);
  queues.add(rows_between(1, 1, true)[0]);
  EXPECT_FALSE(queues.take());
  queues.add(testing::row(2));
  queues.add(testing::row(3));
  for (const std::int64_t expected : {2, 3, 1}) {
    EXPECT_EQ(queues.take().value().id, expected);
    queues.prefer(1, lines::pick::unattempted_first);
    queues.finish(1, 0);
  }
}

} // namespace
} // namespace postrider
