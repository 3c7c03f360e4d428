#include "core/ordering/lines.hpp"
#include "core/ordering/recent_outcomes.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <vector>

namespace postrider {
namespace {

/// Order groups by brute force: every question looks at every delivery.
struct group_model {
  static constexpr std::int64_t group = -1;

  bool takes_part(const delivery& row) const {
    return linked.at(row.endpoint)
           && (order == ordering::strict ? !row.overtaken : row.attempts == 0);
  }

  bool may_start(const delivery& row) const {
    const auto conflicts = [&](const delivery& other) {
      return other.stream == row.stream
             && (other.endpoint == row.endpoint
                 || (takes_part(row) && takes_part(other)
                     && !skipped.contains(other.endpoint)
                     && (!skipped.contains(row.endpoint)
                         || other.id < row.id)));
    };
    return std::ranges::none_of(sending, conflicts)
           && std::ranges::none_of(waiting, [&](const delivery& other) {
                return other.id < row.id && conflicts(other);
              });
  }

  ordering order = ordering::fifo;
  std::map<std::int64_t, bool> linked{
      {1, true}, {2, true}, {3, true}, {4, true}};
  std::set<std::int64_t> skipped;
  std::vector<delivery> waiting;
  std::vector<delivery> sending;
};

void play_group(unsigned seed) {
  std::mt19937 dice{seed};
  const auto below = [&](std::size_t bound) {
    return static_cast<std::int64_t>(dice() % bound);
  };
  group_model model;
  model.order = seed % 2 == 0 ? ordering::strict : ordering::fifo;
  lines queues;
  const auto link = [&](std::int64_t endpoint) {
    queues.link(endpoint, model.linked.at(endpoint) ? group_model::group : 0,
                model.skipped.contains(endpoint));
  };
  for (std::int64_t step = 1; step < 300; ++step) {
    const auto endpoint = 1 + below(4);
    const auto action = below(20);
    if (action < 8) {
      delivery row;
      const auto lateness = below(3) == 0 ? below(16) : 0;
      row.id = (step - lateness + 20) * 1'000 + step;
      row.endpoint = endpoint;
      row.stream = below(3);
      row.attempts = below(5) == 0 ? 1 : 0;
      row.overtaken = row.attempts > 0 && below(2) == 0;
      queues.configure(endpoint, model.order, 32);
      link(endpoint);
      queues.add(row);
      model.waiting.push_back(row);
    } else if (action < 13 && !model.sending.empty()) {
      const auto done = model.sending.begin() + below(model.sending.size());
      queues.finish(done->endpoint, done->stream);
      model.sending.erase(done);
    } else if (action == 13) {
      model.linked.at(endpoint) = !model.linked.at(endpoint);
      link(endpoint);
    } else if (action == 14) {
      ASSERT_EQ(queues.clear(endpoint).size(),
                std::erase_if(model.waiting, [&](const delivery& row) {
                  return row.endpoint == endpoint;
                }));
    } else if (action == 15) {
      if (model.skipped.erase(endpoint) == 0)
        model.skipped.insert(endpoint);
      link(endpoint);
    } else {
      while (const auto next = queues.take()) {
        ASSERT_TRUE(model.may_start(*next)) << "step " << step;
        std::erase_if(model.waiting,
                      [&](const delivery& row) { return row.id == next->id; });
        model.sending.push_back(*next);
      }
      for (const auto& row : model.waiting)
        ASSERT_FALSE(model.may_start(row)) << "stalled at step " << step;
    }
  }
}

TEST(GroupLines, StartExactlyWhatABruteForceModelAllows) {
  for (unsigned seed = 0; seed < 200 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    play_group(seed);
  }
}

delivery strict_row(std::int64_t id, int attempts = 0) {
  delivery out;
  out.id = id;
  out.endpoint = 1;
  out.attempts = attempts;
  out.due = attempts;
  return out;
}

TEST(GroupLines, NeverProbeWithAFollowerOfAStrictStream) {
  lines queues;
  queues.configure(1, ordering::strict, 32);
  queues.prefer(1, lines::pick::unattempted_only);
  queues.add(strict_row(1, 1));
  queues.add(strict_row(2));
  EXPECT_FALSE(queues.take());
  queues.prefer(1, lines::pick::unattempted_first);
  EXPECT_EQ(queues.take().value_or(delivery{}).id, 1);
}

TEST(GroupLines, ASkippedMemberWaitsForABatchThatBeginsBeforeIt) {
  lines queues;
  for (const int endpoint : {1, 2}) {
    queues.configure(endpoint, ordering::fifo, 32);
    queues.link(endpoint, -1, endpoint == 2);
  }
  queues.adopt(strict_row(1));
  queues.adopt_companion(strict_row(3));
  auto between = strict_row(2);
  between.endpoint = 2;
  queues.add(between);
  EXPECT_FALSE(queues.take());
  queues.finish_companion(1, 0);
  queues.finish(1, 0);
  EXPECT_EQ(queues.take().value_or(delivery{}).id, 2);
}

TEST(RecentOutcomes, LastUntilAReadBeginsAfterTheirWrite) {
  using namespace std::chrono_literals;
  const recent_outcomes::time_point start{};
  recent_outcomes recent;
  auto follower = strict_row(3);
  follower.after = 1;
  recent.note(1, strict_row(1, 1), true, 7);
  recent.note(1, strict_row(2), false, 7);
  EXPECT_FALSE(recent.has_open_before(1, strict_row(2)));
  EXPECT_FALSE(recent.has_open_before(2, follower));

  recent.expire(6, start + 2s, start + 1s); // not written yet
  recent.expire(7, start + 4s, start + 3s); // read before the write
  EXPECT_TRUE(recent.has_open_before(1, follower));
  EXPECT_TRUE(recent.predecessor_ended(1, follower));
  recent.expire(7, start + 6s, start + 5s);
  EXPECT_FALSE(recent.has_open_before(1, follower));
  EXPECT_TRUE(recent.empty());
}

} // namespace
} // namespace postrider
