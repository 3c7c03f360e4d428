#include "core/ordering/batch_splitter.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>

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

  bool times_out(int events) {
    return splits({.events = static_cast<std::size_t>(events)}, {},
                  attempt_error::timeout_response);
  }
  int max_events(int configured = 100) const {
    return splitter.limits({.max_events = configured}, 0, now).max_events;
  }

  struct tally {
    int requests = 0;
    int timeouts = 0;
  };
  /// Sends a backlog to a receiver that times out above `capacity` events. The
  /// oldest of `in_flight` requests ends first.
  tally drain(int backlog, int capacity, int in_flight = 1,
              int configured = 100) {
    tally out;
    std::deque<int> sent;
    while ((backlog > 0 || !sent.empty()) && out.requests < 100'000) {
      while (backlog > 0 && std::ssize(sent) < in_flight) {
        sent.push_back(std::min(backlog, max_events(configured)));
        backlog -= sent.back();
        ++out.requests;
      }
      if (sent.front() <= capacity) {
        splitter.note_success();
      } else {
        ++out.timeouts;
        if (!times_out(sent.front())) {
          ADD_FAILURE() << "a batch of " << sent.front() << " was not split";
          break;
        }
        backlog += sent.front();
      }
      sent.pop_front();
    }
    return out;
  }

  batch_splitter splitter;
  batch_splitter::time_point now{1h};
};

TEST_F(BatchSplitter, ABatchThatKeepsFailingIsSplit) {
  EXPECT_FALSE(splits({.events = 9, .failures = 1}, 500));
  EXPECT_TRUE(splits({.events = 9, .failures = 2}, 500));
  EXPECT_FALSE(splits({.events = 9, .failures = 2}, 503));
  EXPECT_TRUE(splits({.events = 9, .failures = 3}, 503));
  EXPECT_FALSE(splits({.events = 9, .failures = 2}, {},
                      attempt_error::connection_reset));
  EXPECT_TRUE(splits({.events = 9, .failures = 3}, {},
                     attempt_error::connection_reset));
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

TEST_F(BatchSplitter, TheFirstTimeoutSplitsABatch) {
  const struct {
    std::optional<int> status;
    attempt_error error;
    std::chrono::milliseconds took;
    bool split;
  } cases[] = {{{}, attempt_error::timeout_response, 15s, true},
               {{}, attempt_error::write_timeout, 15s, true},
               {504, attempt_error::none, 5s, true},
               {408, attempt_error::none, 5s, true},
               {504, attempt_error::none, 5ms, false},
               {503, attempt_error::none, 5s, false},
               {503, attempt_error::timeout_response, 15s, false},
               {{}, attempt_error::connect_timeout, 5s, false}};
  for (const auto& one : cases) {
    SCOPED_TRACE(&one - cases);
    attempt_result result;
    result.status = one.status;
    result.error = one.error;
    result.timings.total = one.took;
    splitter = {};
    EXPECT_EQ(splitter.splits({.events = 9}, result, now), one.split);
    EXPECT_EQ(max_events(), one.split ? 1 : 100);
  }
}

TEST_F(BatchSplitter, TwoTimeoutsFindASizeThatFits) {
  for (const int configured : {10, 100, 1'000}) {
    for (int capacity = 1; capacity < configured; ++capacity) {
      SCOPED_TRACE(capacity);
      splitter = {};
      const auto got = drain(90 * capacity, capacity, 1, configured);
      ASSERT_EQ(got.timeouts, 2);
      ASSERT_LE(got.requests, 200) << "batches are about half of what fits";
    }
  }
}

TEST_F(BatchSplitter, TimeoutsStayRareUnderALastingBacklog) {
  for (const int capacity : {1, 5, 20, 70}) {
    for (const int in_flight : {1, 4, 32}) {
      SCOPED_TRACE(in_flight);
      splitter = {};
      const auto got = drain(5'000 * capacity, capacity, in_flight);
      EXPECT_LE(got.timeouts, got.requests * in_flight / 150) << capacity;
    }
  }
}

TEST_F(BatchSplitter, OneTimeoutDoesNotLowerTheSizeForLong) {
  ASSERT_TRUE(times_out(3));
  EXPECT_EQ(drain(127, 100).requests, 7);
  EXPECT_EQ(max_events(), 100);
}

TEST_F(BatchSplitter, TheSizeReturnsOnceTheReceiverIsFaster) {
  drain(600, 20);
  ASSERT_EQ(max_events(), 16);
  drain(200 * (16 + 32 + 64), 100);
  EXPECT_EQ(max_events(), 100);
}

TEST_F(BatchSplitter, AHangingReceiverGetsSingleDeliveriesAfterOneTimeout) {
  drain(600, 20);
  ASSERT_TRUE(times_out(16));
  EXPECT_FALSE(splitter.is_narrowing(splitter.new_part()))
      << "one at a time, they would take five timeouts to open the circuit";
  for (int i = 0; i < 10; ++i) {
    ASSERT_EQ(max_events(), 1);
    ASSERT_FALSE(times_out(1));
  }
  EXPECT_FALSE(times_out(16)) << "it was still in flight";
  drain(127, 100);
  EXPECT_EQ(max_events(), 100) << "the size was not the cause";
}

} // namespace
} // namespace postrider
