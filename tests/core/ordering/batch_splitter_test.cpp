#include "core/ordering/batch_splitter.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

class BatchSplitter : public ::testing::Test {
protected:
  bool splits(const failed_batch& batch, std::optional<int> status,
              attempt_error error = attempt_error::none) {
    attempt_result result;
    result.status = status;
    result.error = error;
    return splitter.splits(batch, result, now);
  }

  batch_splitter splitter;
  batch_splitter::time_point now{1h};
};

TEST_F(BatchSplitter, ABatchThatKeepsFailingIsSplit) {
  EXPECT_FALSE(splits({.events = 9, .failures = 1}, 500));
  EXPECT_TRUE(splits({.events = 9, .failures = 2}, 500));
  EXPECT_FALSE(splits({.events = 9, .failures = 2}, 503));
  EXPECT_TRUE(splits({.events = 9, .failures = 3}, 503));
  EXPECT_TRUE(splits({.events = 9, .failures = 3}, {},
                     attempt_error::timeout_response));
  EXPECT_FALSE(splits({.events = 9, .failures = 3, .throttled = true}, 429));
}

TEST_F(BatchSplitter, ABatchIsDeadLetteredWholeOnlyIfItWasNeverSent) {
  const failed_batch last{.events = 2, .is_final = true};
  EXPECT_TRUE(splits(last, 400));
  EXPECT_TRUE(splits(last, {}, attempt_error::connection_reset));
  EXPECT_FALSE(splits(last, {}, attempt_error::connect_refused));
  EXPECT_FALSE(splits({.events = 1, .is_final = true}, 413));
}

TEST_F(BatchSplitter, TwoSingleFailuresPauseSplittingUntilASuccess) {
  const failed_batch again{.events = 9, .failures = 5};
  const auto part = splitter.new_part();
  splits({.events = 1}, 503);
  EXPECT_TRUE(splits(again, 503));
  EXPECT_EQ(splitter.current(part), part);
  splits({.events = 1}, 503);
  EXPECT_FALSE(splits(again, 503));
  EXPECT_EQ(splitter.current(part), 0);
  EXPECT_TRUE(splits({.events = 9, .is_final = true}, 503));
  splitter.note_success();
  EXPECT_TRUE(splits(again, 503));
}

TEST_F(BatchSplitter, PartsShrinkUntilSomethingSucceeds) {
  const auto part = splitter.new_part();
  splits({.events = 9, .is_final = true}, 503);
  EXPECT_EQ(splitter.limits({}, part, now).max_events, 5);
  EXPECT_EQ(splitter.limits({}, 0, now).max_events, 100);
  splitter.note_success();
  EXPECT_EQ(splitter.limits({}, part, now).max_events, 100);
}

TEST_F(BatchSplitter, A413LowersTheSizeForAWhile) {
  const batch_limits configured;
  EXPECT_TRUE(splits({.events = 9, .bytes = 3'000}, 413));
  EXPECT_TRUE(splits({.events = 9, .bytes = 9'000}, 413));
  EXPECT_EQ(splitter.limits(configured, 0, now).max_bytes, 2'000);
  now += batch_splitter::size_memory;
  EXPECT_EQ(splitter.limits(configured, 0, now).max_bytes,
            configured.max_bytes);
}

} // namespace
} // namespace postrider
