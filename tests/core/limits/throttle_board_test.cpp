#include "core/limits/throttle_board.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

class ThrottleBoard : public ::testing::Test {
protected:
  static throttle_board::time_point at(int seconds) {
    return throttle_board::time_point{std::chrono::seconds{seconds}};
  }

  throttle_board board;
};

TEST_F(ThrottleBoard, HasAnEntryForEachTenantAndResource) {
  board.note("b", shared_resource::filters, at(1));
  board.note("a", shared_resource::api_cpu, at(2));
  board.note("a", shared_resource::filters, at(3));
  board.note("b", shared_resource::filters, at(4));
  const auto entries = board.current(at(5));
  ASSERT_EQ(entries.size(), 3u);
  EXPECT_EQ(entries[0].resource, shared_resource::filters);
  EXPECT_EQ(entries[1].resource, shared_resource::api_cpu);
  EXPECT_EQ(entries[2].tenant, "b");
  EXPECT_EQ(entries[2].first, at(1));
  EXPECT_EQ(entries[2].last, at(4));
  EXPECT_EQ(entries[2].count, 2u);
  EXPECT_EQ(board.total(shared_resource::filters), 3u);
  EXPECT_EQ(board.total(shared_resource::ingest_queue), 0u);
}

TEST_F(ThrottleBoard, EndsAnEntryAMinuteAfterItsLastNote) {
  board.note("a", shared_resource::filters, at(0));
  board.note("a", shared_resource::filters, at(30));
  EXPECT_EQ(board.current(at(89)).size(), 1u);
  EXPECT_TRUE(board.current(at(90)).empty());
  board.note("a", shared_resource::filters, at(91));
  EXPECT_EQ(board.current(at(91)).at(0).first, at(91));
  EXPECT_EQ(board.total(shared_resource::filters), 3u);
}

TEST_F(ThrottleBoard, OnlyCountsNewEntriesWhileItIsFull) {
  for (std::size_t i = 0; i <= throttle_board::max_entries; ++i)
    board.note(std::to_string(i), shared_resource::filters, at(0));
  board.note("0", shared_resource::filters, at(30));
  EXPECT_EQ(board.current(at(30)).size(), throttle_board::max_entries);
  EXPECT_EQ(board.total(shared_resource::filters),
            throttle_board::max_entries + 2);
  EXPECT_EQ(board.current(at(60)).size(), 1u);
}

} // namespace
} // namespace postrider
