#include "core/limits/replay_pace.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <random>
#include <utility>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// A replay to endpoints that each take one delivery at a time.
struct simulated_replay {
  struct receiver {
    std::chrono::milliseconds latency{0};
    std::int64_t group = 0;
    std::deque<std::int64_t> queue = {}; ///< 0 is a live event
    std::chrono::milliseconds credit{0};
    std::size_t longest_queue = 0;
    std::chrono::milliseconds last_queued{0};
  };

  void add(std::int64_t place, std::int64_t endpoint) {
    replay_place at;
    at.delivery = place;
    all.push_back({at, endpoint, receivers.at(endpoint).group});
  }

  void pass(std::chrono::milliseconds time) {
    now += time;
    for (auto& [endpoint, one] : receivers) {
      for (one.credit += time; !one.queue.empty() && one.credit >= one.latency;
           one.credit -= one.latency)
        one.queue.pop_front();
      if (one.queue.empty())
        one.credit = 0ms;
      one.queue.resize(std::max(one.queue.size(), live_backlog));
    }
  }

  void observe() {
    std::map<std::int64_t, replay_backlog> found;
    for (const auto& [endpoint, lane] : pace.lanes) {
      const auto& queue = receivers.at(endpoint).queue;
      for (const auto id : lane.waiting)
        if (const auto at = std::ranges::find(queue, id); at != queue.end()) {
          auto& backlog = found[endpoint];
          if (backlog.waiting.empty())
            backlog.ahead = static_cast<int>(at - queue.begin());
          backlog.waiting.push_back(id);
        }
    }
    pace.observe(now, found);
  }

  void scan(const replay_place& from) {
    const auto first =
        std::ranges::upper_bound(all, from, {}, &replay_candidate::place);
    auto last = first + std::min(scan_size, all.end() - first);
    while (last != all.end() && last->place == last[-1].place)
      ++last;
    const std::span<const replay_candidate> found{first, last};
    const auto to = last == all.end() ? replay_place::end() : last[-1].place;
    for (const auto index : pace.admit(found, from, to)) {
      made.push_back(found[index]);
      auto& one = receivers.at(found[index].endpoint);
      one.queue.push_back(std::ssize(made));
      one.longest_queue = std::max(one.longest_queue, one.queue.size());
      one.last_queued = now;
      pace.queued(found[index].endpoint, std::ssize(made));
    }
  }

  /// False if it has not ended after an hour.
  bool run() {
    while (pace.rear() != replay_place::end() && now < 1h) {
      observe();
      if (const auto from = pace.start())
        scan(*from);
      pass(pace.start() ? replay_pace::shortest_wait : pace.wait);
    }
    return now < 1h;
  }

  std::map<std::int64_t, receiver> receivers;
  std::vector<replay_candidate> all;
  std::vector<replay_candidate> made;
  std::ptrdiff_t scan_size = 250;
  std::size_t live_backlog = 0;
  std::chrono::milliseconds now{0};
  replay_pace pace;
};

TEST(ReplayPace, KeepsASlowQueueShortWithoutStallingAFastOne) {
  simulated_replay replay;
  replay.receivers = {{1, {200ms}}, {2, {1ms}}};
  for (int place = 1; place <= 1'000; ++place)
    for (const int endpoint : {1, 2})
      replay.add(place, endpoint);
  ASSERT_TRUE(replay.run());
  EXPECT_EQ(replay.made.size(), 2'000U);
  EXPECT_LE(replay.receivers[1].longest_queue, 20U);
  EXPECT_LT(replay.receivers[1].last_queued, 202s) << "it is kept busy";
  EXPECT_LT(replay.receivers[2].last_queued, 2s);
}

TEST(ReplayPace, GetsAShareOfAQueueThatNeverEmpties) {
  simulated_replay replay;
  replay.receivers = {{1, {50ms}}};
  replay.live_backlog = 400; // 20 s, which four at a time would take 50 times
  for (int place = 1; place <= 200; ++place)
    replay.add(place, 1);
  ASSERT_TRUE(replay.run());
  EXPECT_LT(replay.now, 60s);
}

TEST(ReplayPace, DoesNotLimitHeldDeliveries) {
  std::vector<replay_candidate> found(100);
  for (std::int64_t place = 0; auto& one : found) {
    one.place.delivery = ++place;
    one.endpoint = 1;
    one.competes = false;
  }
  replay_pace pace;
  EXPECT_EQ(pace.admit(found, {}, replay_place::end()).size(), 100U);
  EXPECT_EQ(pace.rear(), replay_place::end());
}

TEST(ReplayPace, GivesEachEndpointAndGroupEverythingOnceAndInOrder) {
  for (unsigned seed = 1; seed <= 150; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random{seed};
    const auto below = [&](int bound) {
      return std::uniform_int_distribution{0, bound - 1}(random);
    };
    simulated_replay replay;
    replay.scan_size = 1 + below(40);
    const int endpoints = 1 + below(6);
    for (int endpoint = 1; endpoint <= endpoints; ++endpoint)
      replay.receivers[endpoint] = {1ms * (1 << below(10)), -below(3)};
    for (int place = 1; place <= 80; ++place)
      for (int endpoint = 1; endpoint <= endpoints; ++endpoint)
        if (below(endpoint) == 0)
          replay.add(place, endpoint);
    ASSERT_TRUE(replay.run());
    ASSERT_EQ(replay.made.size(), replay.all.size());
    std::map<std::int64_t, std::int64_t> reached;
    for (const auto& one : replay.made) {
      const auto place = one.place.delivery;
      ASSERT_LT(std::exchange(reached[one.endpoint], place), place);
      if (one.group != 0) {
        ASSERT_LE(std::exchange(reached[one.group], place), place);
      }
    }
  }
}

} // namespace
} // namespace postrider
