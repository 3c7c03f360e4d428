#include "targets/kafka/offset_book.hpp"
#include "targets/sqs/retention_watch.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <random>

namespace postrider::targets {
namespace {

using namespace std::chrono_literals;
using kafka::offset_book;
using kafka::offset_map;

TEST(OffsetBook, PrefersTheGroupAndRestoresWhatItLost) {
  offset_book book{{7, 7, -1, 9}};
  EXPECT_EQ(book.add_partition(3), 3);
  EXPECT_EQ(book.add_partition(-1001), 7);
  EXPECT_EQ(book.add_partition(-1001), offset_book::unknown);
  EXPECT_EQ(book.take_vanished(), (offset_map{{1, 7}}));
  EXPECT_EQ(book.take_commits(), (offset_map{{1, 7}}));
  EXPECT_EQ(book.positions(), (std::vector<std::int64_t>{3, 7, -1, 9}));

  book.note_group_offset(0, 3);
  book.note_group_offset(1, 0); // an operator's reset, for the next start
  book.note_group_offset(2, -1001);
  EXPECT_EQ(book.take_commits(), (offset_map{{0, 3}}));
  EXPECT_EQ(book.take_vanished(), offset_map{});
  book.note_group_offset(0, -1001);
  EXPECT_EQ(book.take_vanished(), (offset_map{{0, 3}}));
  EXPECT_EQ(book.take_commits(), (offset_map{{0, 3}}));
}

TEST(OffsetBook, NeverPassesAnUnacknowledgedRecordAndReachesTheEnd) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    std::mt19937 random{seed};
    offset_book book;
    // Beyond the end, as after the log was truncated.
    book.add_partition(seed % 2 == 0 ? 1000 : -1);
    std::deque<std::int64_t> open;
    std::int64_t end = 0;
    for (int step = 0; step < 60; ++step) {
      if (const auto choice = random() % 4; choice == 0) {
        book.note_received(0, open.emplace_back(end++));
      } else if (choice == 1) {
        book.note_end(0, end += static_cast<std::int64_t>(random() % 3));
      } else if (!open.empty()) {
        book.note_acknowledged(0, open.front());
        open.pop_front();
      }
      ASSERT_TRUE(open.empty() || book.positions()[0] <= open.front()) << seed;
    }
    book.note_end(0, ++end);
    for (const auto offset : open)
      book.note_acknowledged(0, offset);
    EXPECT_EQ(book.take_commits(), (offset_map{{0, end}})) << seed;
  }
}

TEST(RetentionWatch, ReportsOnlyALagBeyondTheRetentionPeriod) {
  const sqs::retention_watch::time start{1000h};
  sqs::retention_watch watch{100s, start};
  EXPECT_FALSE(watch.check(start + 90s));
  watch.note_batch({}, start + 90s);
  EXPECT_FALSE(watch.check(start + 180s));
  std::vector<queue_message> backlog(2);
  backlog[0].sent_at = start + 170s;
  backlog[1].sent_at = start + 100s;
  watch.note_batch(backlog, start + 180s);
  EXPECT_FALSE(watch.check(start + 200s));
  EXPECT_TRUE(watch.check(start + 201s).value_or(consumer_notice{}).is_loss);
  EXPECT_FALSE(watch.check(start + 202s));
}

} // namespace
} // namespace postrider::targets
