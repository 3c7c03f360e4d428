#include "core/health/concurrency_limit.hpp"

#include <gtest/gtest.h>

#include <random>

namespace postrider {
namespace {

/// 32 requests at once; the rejections return first.
concurrency_limit after_burst(int capacity) {
  concurrency_limit out;
  for (int level = capacity + 1; level <= 32; ++level)
    out.record(level, true, 32);
  for (int level = 1; level <= capacity; ++level)
    out.record(level, false, 32);
  return out;
}

TEST(ConcurrencyLimit, FindsTheCapacityInOneBurst) {
  for (int capacity = 3; capacity <= 28; ++capacity)
    EXPECT_EQ(after_burst(capacity).limit(), capacity);
}

TEST(ConcurrencyLimit, IsRemovedWhenTheReceiverHasGrown) {
  auto subject = after_burst(4);
  ASSERT_TRUE(subject.active());
  for (int i = 0; i < 100 && subject.limit() > 0; ++i)
    subject.record(subject.limit(), false, 32);
  EXPECT_FALSE(subject.active());
}

TEST(ConcurrencyLimit, IsRemovedByAnOutage) {
  auto subject = after_burst(4);
  subject.probe_failed(1);
  subject.probe_failed(1);
  EXPECT_EQ(subject.limit(), 4);
  subject.probe_failed(1);
  EXPECT_EQ(subject.limit(), 0);
}

TEST(ConcurrencyLimit, IsRarelySetByRandomErrors) {
  std::mt19937 random{1};
  concurrency_limit subject;
  int limited = 0;
  for (int i = 0; i < 20'000; ++i) {
    const auto most = static_cast<unsigned>(subject.limit());
    const auto level = 1 + random() % (most > 0 ? most : 32);
    subject.record(static_cast<int>(level), random() % 4 == 0, 32);
    limited += most > 0 ? 1 : 0;
  }
  EXPECT_LT(limited, 1'000);
}

} // namespace
} // namespace postrider
