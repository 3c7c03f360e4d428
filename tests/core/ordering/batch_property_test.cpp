#include "core/ordering/batch_builder.hpp"
#include "core/ordering/lines.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <vector>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// Random arrivals, requests and splits, checked against all open deliveries.
class batch_history {
public:
  explicit batch_history(unsigned seed)
      : dice_{seed},
        order_{static_cast<ordering>(seed % 3)},
        group_{order_ != ordering::none && seed % 2 == 0 ? -1 : 0},
        streams_{1 + below(6)},
        max_in_flight_{1 + below(3)},
        limits_{.max_events = 1 + below(12), .max_bytes = 200 + below(800)} {}

  void play() {
    for (int step = 0; step < 400 && !::testing::Test::HasFailure(); ++step) {
      const auto action = below(8);
      if (action < 5)
        arrive();
      else if (action < 7)
        start();
      else if (!requests_.empty())
        finish(below(3) == 0);
    }
    while (!::testing::Test::HasFailure() && (start() || !requests_.empty()))
      finish(false);
    EXPECT_TRUE(waiting_.empty()) << "never sent";
    EXPECT_EQ(queues_.waiting() + queues_.in_flight(), 0U);
  }

private:
  int below(int bound) {
    return static_cast<int>(dice_() % static_cast<unsigned>(bound));
  }

  void arrive() {
    delivery row;
    row.id = ++last_id_;
    row.endpoint = below(5) == 0 ? 2 : 1;
    row.stream = below(streams_);
    row.size = below(20) == 0 ? 1'500 : 10 + below(60);
    if (!queues_.knows(row.endpoint)) {
      queues_.configure(row.endpoint, order_, max_in_flight_);
      queues_.link(row.endpoint, group_);
    }
    queues_.add(row);
    waiting_.emplace(row.id, row);
  }

  bool shares_stream(const delivery& a, const delivery& b) const {
    return order_ != ordering::none && a.stream == b.stream
           && (group_ != 0 || a.endpoint == b.endpoint);
  }

  bool may_be_sent(const delivery& row) const {
    for (const auto& request : requests_)
      for (const auto& other : request)
        if (shares_stream(row, other))
          return false;
    return std::ranges::none_of(waiting_, [&](const auto& other) {
      return other.first < row.id && shares_stream(row, other.second);
    });
  }

  bool start() {
    const auto leader = queues_.take();
    if (!leader)
      return false;
    batch_builder batch{limits_};
    std::vector<delivery> request;
    const auto fits = [&](const delivery& row) {
      if (!batch.add({row, static_cast<std::size_t>(row.size), parts_[row.id]}))
        return batch.is_full() ? batch_fit::full : batch_fit::no;
      request.push_back(row);
      return batch_fit::yes;
    };
    fits(*leader);
    queues_.take_companions(leader->endpoint,
                            queues_.find_companions(*leader, fits));
    check(request, batch.is_full());
    requests_.push_back(request);
    EXPECT_LE(std::ranges::count(requests_, leader->endpoint,
                                 [](auto& one) { return one[0].endpoint; }),
              max_in_flight_);
    return true;
  }

  void check(const std::vector<delivery>& request, bool full) {
    const auto& leader = request.front();
    int bytes = 1;
    for (const auto& row : request) {
      EXPECT_EQ(row.endpoint, leader.endpoint);
      EXPECT_EQ(parts_[row.id], parts_[leader.id]);
      EXPECT_TRUE(may_be_sent(row)) << row.id << " is out of order";
      EXPECT_EQ(waiting_.erase(row.id), 1U);
      bytes += row.size + 1;
    }
    EXPECT_LE(std::ssize(request), limits_.max_events);
    EXPECT_TRUE(bytes <= limits_.max_bytes || request.size() == 1);
    if (full || (order_ == ordering::none && last_part_ > 0))
      return;
    for (const auto& [id, row] : waiting_)
      EXPECT_FALSE(row.endpoint == leader.endpoint
                   && parts_[id] == parts_[leader.id] && may_be_sent(row))
          << id << " could have joined";
  }

  void finish(bool split) {
    const auto place =
        requests_.begin() + below(static_cast<int>(requests_.size()));
    const auto request = std::move(*place);
    requests_.erase(place);
    last_part_ += split ? 2 : 0;
    for (auto i = request.size(); i-- > 0;) {
      const auto& row = request[i];
      if (split) {
        parts_[row.id] = last_part_ - (2 * i < request.size() ? 1 : 0);
        queues_.add(row);
        waiting_.emplace(row.id, row);
      }
      if (i > 0)
        queues_.finish_companion(row.endpoint, row.stream);
      else
        queues_.finish(row.endpoint, row.stream);
    }
  }

  std::mt19937 dice_;
  ordering order_;
  std::int64_t group_;
  int streams_;
  int max_in_flight_;
  batch_limits limits_;
  lines queues_;
  std::map<std::int64_t, delivery> waiting_;
  std::map<std::int64_t, std::int64_t> parts_;
  std::vector<std::vector<delivery>> requests_; ///< each with its leader first
  std::int64_t last_id_ = 0;
  std::int64_t last_part_ = 0;
};

TEST(BatchProperty, BatchesKeepOrderAndLimitsAndAreAsFullAsPossible) {
  for (unsigned seed = 0; seed < 120 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    batch_history{seed}.play();
  }
}

delivery new_batch_row(std::int64_t id, std::int64_t endpoint = 1) {
  delivery row;
  row.id = id;
  row.endpoint = endpoint;
  row.stream = endpoint;
  row.remaining = 1h;
  return row;
}

TEST(BatchWait, AnArrivalOrTheTimerEndsItButAnotherWaitDoesNot) {
  lines queues;
  for (const auto endpoint : {1, 2}) {
    queues.configure(endpoint, ordering::fifo, 1);
    queues.link(endpoint, -1);
    queues.add(new_batch_row(endpoint, endpoint));
  }
  const auto count_and_wait = [&] {
    int taken = 0;
    for (std::optional<delivery> row; taken < 9 && (row = queues.take());) {
      queues.put_back(*row);
      queues.await_companions(row->endpoint);
      ++taken;
    }
    return taken;
  };
  EXPECT_EQ(count_and_wait(), 2);
  EXPECT_EQ(count_and_wait(), 0);
  queues.add(new_batch_row(3));
  EXPECT_EQ(count_and_wait(), 2);
  queues.stop_awaiting();
  EXPECT_EQ(count_and_wait(), 2);
}

TEST(BatchWait, OnlyAnUnfilledFirstAttemptWaits) {
  const batch_builder::time_point start{1h};
  const auto wait_of = [&](const delivery& row, std::int64_t part = 0,
                           std::size_t mark = 0, int max_events = 3) {
    batch_builder batch{{.max_events = max_events, .max_wait = 1s}};
    batch.add({row, 10, part, start + 5ms, mark});
    batch.add({row, 10, part, start, mark});
    return batch.wait_until();
  };
  const auto fresh = new_batch_row(1);
  auto retry = fresh;
  retry.attempts = 1;
  auto released = fresh;
  released.due = 1;
  auto expiring = fresh;
  expiring.remaining = 1s;
  EXPECT_EQ(wait_of(fresh), start + 1s);
  EXPECT_FALSE(wait_of(fresh, 7));
  EXPECT_FALSE(wait_of(fresh, 0, 2));
  EXPECT_FALSE(wait_of(fresh, 0, 0, 2));
  for (const auto& row : {retry, released, expiring})
    EXPECT_FALSE(wait_of(row));
}

} // namespace
} // namespace postrider
