#include "core/ordering/read_window.hpp"
#include "tests/core/ordering/read_window_rows.hpp"

#include <gtest/gtest.h>

#include <array>
#include <vector>

namespace postrider {
namespace {

using testing::row;

// A backlog of one endpoint stands between the cursor and what others have.
constexpr std::int64_t deep = 1'000'000;
constexpr std::array<std::uint64_t, 1> somebody{5};

class ReadWindowLeap : public ::testing::Test {
protected:
  ReadWindowLeap() {
    window.restart(0);
    window.saw({1, {}}, deep);
    window.next_late();
  }

  /// Endpoint 1 has more than its share: it is left out from now on.
  void fall_behind() {
    std::vector<delivery> rows;
    for (std::int64_t id = 1; id <= 20; ++id)
      rows.push_back(row(id, 1));
    window.take(*window.next(), rows);
    ASSERT_EQ(window.skipped(), std::vector<std::int64_t>{1});
  }
  /// The next range that is no walk, or nothing after so many.
  std::optional<read_range> next_leap() {
    for (int i = 0; i < 30; ++i) {
      const auto range = window.next();
      if (!range || range->leap)
        return range;
      EXPECT_LE(range->upto - range->after, limits.walk);
      window.take(*range, {});
    }
    return std::nullopt;
  }

  read_limits limits{400, 1'000'000, 16, 1'000};
  read_window window{limits};
};

TEST_F(ReadWindowLeap, FollowsAWholeWalkThatFoundLittle) {
  fall_behind();
  const auto leap = next_leap();
  ASSERT_TRUE(leap);
  EXPECT_EQ(leap->after, window.cursor());
  EXPECT_EQ(leap->upto, deep - limits.walk);
  EXPECT_EQ(leap->limit, 1);
}

TEST_F(ReadWindowLeap, EndsAtTheFirstRowOfAnother) {
  fall_behind();
  const auto leap = next_leap();
  ASSERT_TRUE(leap);
  const auto taken = window.take(*leap, std::vector{row(600'000, 2)});
  ASSERT_EQ(taken.size(), 1u);
  EXPECT_EQ(window.cursor(), 600'000);
  const auto range = window.next();
  ASSERT_TRUE(range);
  EXPECT_FALSE(range->leap);
  EXPECT_LE(range->upto, 601'000);
}

// The last ids are read in the ordinary way: others may be writing there.
TEST_F(ReadWindowLeap, LeavesTheLastIdsToAWalk) {
  fall_behind();
  window.saw({6, somebody, 6}, deep);
  window.take(*next_leap(), {});
  EXPECT_EQ(window.cursor(), deep - limits.walk);
  const auto range = window.next();
  ASSERT_TRUE(range);
  EXPECT_FALSE(range->leap);
  EXPECT_EQ(range->upto, deep);
}

TEST_F(ReadWindowLeap, IsNotNeededWhereNobodyIsLeftOut) {
  EXPECT_FALSE(next_leap());
}

TEST(ReadWindowGap, OfAnySizeIsCrossedInAFewReads) {
  for (std::int64_t gap = 1; gap < 10'000'000'000'000; gap *= 3) {
    read_window window{read_limits{}};
    window.restart(0);
    window.saw({1, {}}, gap);
    for (int reads = 0; const auto range = window.next(); ++reads) {
      ASSERT_LT(reads, 25) << gap;
      window.take(*range, {});
    }
    EXPECT_EQ(window.cursor(), gap);
  }
}

TEST_F(ReadWindowLeap, IsNotNeededWhereMuchIsFound) {
  fall_behind();
  window.take(*next_leap(), std::vector{row(2'000, 2)});
  for (int i = 0; i < 30; ++i) {
    const auto range = window.next();
    ASSERT_TRUE(range);
    ASSERT_FALSE(range->leap);
    std::vector<delivery> rows;
    for (auto id = range->after + 1;
         id <= range->upto && std::ssize(rows) < range->limit; ++id)
      rows.push_back(row(id, 1'000 + id));
    for (const auto& one : window.take(*range, rows))
      window.leave(one.id);
    window.asking();
  }
}

// DESIGN 4.3: what a transaction may have left behind the cursor is looked for
// in the same way.
TEST_F(ReadWindowLeap, FindsWhatIsLateBehindADeepBacklog) {
  fall_behind();
  window.saw({6, somebody, 6}, deep);
  for (int i = 0; i < 30 && window.cursor() < deep; ++i) {
    window.look_again();
    if (const auto range = window.next())
      window.take(*range, {});
  }
  ASSERT_EQ(window.cursor(), deep);
  window.saw({6, {}, 6}, deep);
  std::vector<std::int64_t> found;
  int walks = 0;
  int leaps = 0;
  while (const auto range = window.next_late()) {
    ASSERT_LT(walks + leaps, 30);
    (range->leap ? leaps : walks)++;
    if (!range->leap) {
      EXPECT_LE(range->upto - range->after, limits.walk);
    }
    std::vector<delivery> rows;
    for (const auto id : {300'000, 300'001, 700'000})
      if (id > range->after && id <= range->upto
          && std::ssize(rows) < range->limit)
        rows.push_back(row(id, 2));
    for (const auto& one : window.take_late(*range, rows))
      found.push_back(one.id);
  }
  EXPECT_EQ(found, (std::vector<std::int64_t>{300'000, 300'001, 700'000}));
  EXPECT_GE(leaps, 2);
  EXPECT_EQ(window.late_found(), 3u);
}

} // namespace
} // namespace postrider
