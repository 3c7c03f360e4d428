#include "actors/reader/postponed_rows.hpp"

#include "tests/core/ordering/read_window_rows.hpp"

#include <gtest/gtest.h>

namespace postrider::actors {
namespace {

using namespace std::chrono_literals;

/// Delivery 2 of a strict stream follows delivery 1, which is due but unread.
/// If it were blocked at once, a busy stream would never stop blocking.
class PostponedRows : public ::testing::Test {
protected:
  void SetUp() override {
    auto strict = std::make_shared<endpoint>();
    strict->id = 1;
    strict->order = ordering::strict;
    cache_.add({strict});
    auto rows = testing::take(window_, {testing::row(2)});
    ASSERT_EQ(rows.size(), 1U);
    stream_screen screen;
    ASSERT_EQ(rows_.place(rows[0], *strict, {.after = 1, .after_is_due = true},
                          screen, {}, time_point{}),
              postponed_rows::placed::awaits_due);
  }

  std::size_t passable_after(std::chrono::milliseconds wait) {
    return rows_.take_passable({}, time_point{} + wait).size();
  }

  read_window window_ = testing::started({}, 2);
  endpoint_cache cache_;
  postponed_rows rows_{window_, cache_};
};

TEST_F(PostponedRows, WaitBrieflyForAPredecessorThatIsDue) {
  EXPECT_EQ(passable_after(200ms), 0U);
  EXPECT_EQ(passable_after(1s), 1U);
}

TEST_F(PostponedRows, ReturnOnlyTheGivenEndpointsRowsToBeReadAgain) {
  rows_.give_back_all(2);
  EXPECT_TRUE(rows_.contains(2));
  rows_.give_back_all(1);
  EXPECT_FALSE(rows_.contains(2));
  EXPECT_FALSE(window_.contains(2));
}

} // namespace
} // namespace postrider::actors
