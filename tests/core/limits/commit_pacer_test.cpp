#include "core/limits/commit_pacer.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <random>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// Producers and a database that takes one commit at a time.
struct paced_traffic {
  using time_point = commit_pacer::time_point;
  using duration = commit_pacer::duration;

  struct totals {
    double commits = 0;
    double independent = 0; ///< calls that do not wait for a response
    double dependent = 0;
    duration longest_wait{0}; ///< for the pacer
  };

  duration random_gap(double per_second) {
    return std::chrono::duration_cast<duration>(std::chrono::duration<double>{
        std::exponential_distribution<>{per_second}(dice)});
  }

  totals run(unsigned seed, duration interval) {
    dice.seed(seed);
    const time_point start{1h};
    const auto end = start + lasts;
    std::multimap<time_point, bool> arrivals; // true if its producer waits
    for (auto at = start; rate > 0 && at < end; at += random_gap(rate))
      arrivals.emplace(at, false);
    for (int i = 0; i < waiting_producers; ++i)
      arrivals.emplace(start + they_join + random_gap(1'000), true);

    commit_pacer pacer;
    totals out;
    auto idle_at = start;
    for (auto paced_until = start; idle_at < end && !arrivals.empty();) {
      const auto ready = std::max(idle_at, arrivals.begin()->first);
      const auto began = std::max(ready, paced_until);
      out.longest_wait = std::max(out.longest_wait, began - ready);
      idle_at = began + commit_takes;
      std::size_t calls = 0;
      for (; !arrivals.empty() && arrivals.begin()->first <= began; ++calls) {
        const bool waits = arrivals.extract(arrivals.begin()).mapped();
        ++(waits ? out.dependent : out.independent);
        if (waits)
          arrivals.emplace(idle_at + random_gap(5'000), true);
      }
      ++out.commits;
      paced_until = pacer.begin(began, calls, interval);
    }
    return out;
  }

  double rate = 0;
  int waiting_producers = 0;
  duration they_join{0};
  duration commit_takes = 700us;
  duration lasts = 30s;
  std::mt19937 dice{};
};

TEST(CommitPacer, LetsIndependentCallsShareCommits) {
  for (unsigned seed = 1; seed <= 3; ++seed)
    for (const double rate : {400, 500, 2'000}) {
      const auto got = paced_traffic{.rate = rate}.run(seed, 15ms);
      EXPECT_LT(got.commits / 30, 130) << rate << "/s, seed " << seed;
      EXPECT_LE(got.longest_wait, 15ms);
    }
}

TEST(CommitPacer, LeavesLightTrafficAlone) {
  for (unsigned seed = 1; seed <= 3; ++seed)
    EXPECT_EQ(paced_traffic{.rate = 20}.run(seed, 15ms).longest_wait, 0ms);
}

TEST(CommitPacer, IsOffWithoutAnInterval) {
  EXPECT_EQ(paced_traffic{.rate = 500}.run(1, 0ms).longest_wait, 0ms);
}

TEST(CommitPacer, DoesNotSlowProducersThatWaitForEachResponse) {
  unsigned seed = 0;
  for (const int producers : {1, 2, 8, 32})
    for (const auto takes : {1ms, 3ms}) {
      paced_traffic traffic{
          .waiting_producers = producers, .commit_takes = takes, .lasts = 10s};
      ++seed;
      EXPECT_GT(traffic.run(seed, 15ms).dependent,
                0.9 * traffic.run(seed, 0ms).dependent)
          << producers << " producers, " << takes.count() << " ms";
    }
}

TEST(CommitPacer, NoticesAWaitingProducerThatJoinsOtherTraffic) {
  for (unsigned seed = 1; seed <= 3; ++seed) {
    paced_traffic traffic{.rate = 500, .waiting_producers = 1, .they_join = 5s};
    EXPECT_GT(traffic.run(seed, 15ms).dependent,
              0.9 * traffic.run(seed, 0ms).dependent)
        << "seed " << seed;
  }
}

} // namespace
} // namespace postrider
