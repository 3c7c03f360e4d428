#include "core/limits/cluster_shares.hpp"
#include "core/limits/fair_division.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <deque>
#include <numeric>
#include <random>

namespace postrider {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

/// Nodes that send for one tenant, in steps of 5 ms.
class limited_cluster {
public:
  static constexpr double unbounded = 1e6;

  limited_cluster(std::size_t nodes, tenant_limits::defaults limits,
                  milliseconds latency, unsigned seed)
      : nodes_(nodes), latency_{latency}, random_{seed} {
    for (std::size_t i = 0; i < nodes; ++i) {
      nodes_[i].limits->configure(limits);
      nodes_[i].phase = 5ms * (random_() % 50);
      heartbeat(i);
    }
  }

  /// Attempts per second that each node wants to start.
  void offer(const std::vector<double>& rates) {
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      nodes_[i].offered = rates.at(i);
      nodes_[i].waiting = 0;
    }
  }

  /// Returns the attempts per second.
  double run(std::chrono::seconds span) {
    for (auto& one : nodes_)
      one.started = 0;
    for (const auto until = clock_ + span; clock_ < until; clock_ += 5ms) {
      std::size_t in_flight = 0;
      for (std::size_t i = 0; i < nodes_.size(); ++i) {
        send(nodes_[i]);
        in_flight += nodes_[i].ends.size();
        if (clock_ % 250ms == nodes_[i].phase) {
          heartbeat(i);
          if (nodes_[i].shares.has_news())
            heartbeat(i);
        }
      }
      peak = std::max(peak, in_flight);
    }
    double started = 0;
    for (const auto& one : nodes_)
      started += one.started;
    return started / static_cast<double>(span.count());
  }

  int started_on(std::size_t node) const { return nodes_.at(node).started; }
  bool is_negotiating() const {
    return std::ranges::any_of(
        nodes_, [](const auto& one) { return one.shares.is_negotiating(); });
  }

  std::size_t peak = 0;
  /// For which a node had work and nothing in flight.
  milliseconds longest_wait{0};

private:
  struct node {
    std::shared_ptr<tenant_limits> limits = std::make_shared<tenant_limits>();
    cluster_shares shares{limits};
    tenant_claims published;
    milliseconds phase{0};
    double offered = 0;
    std::int64_t waiting = 0;
    std::deque<milliseconds> ends;
    int started = 0;
    milliseconds waited{0};
  };

  tenant_limits::time_point now() const {
    return tenant_limits::time_point{clock_};
  }

  void send(node& one) {
    for (; !one.ends.empty() && one.ends.front() <= clock_;
         one.ends.pop_front())
      one.limits->leave("acme");
    if (one.offered > 0)
      one.waiting +=
          std::poisson_distribution<std::int64_t>{one.offered / 200}(random_);
    while (one.waiting > 0
           && one.limits->enter("acme", {1, [] {}}, now()).what
                  == tenant_limits::verdict::granted) {
      --one.waiting;
      ++one.started;
      one.ends.push_back(clock_ + latency_);
    }
    one.waited = one.waiting > 0 && one.ends.empty() ? one.waited + 5ms : 0ms;
    longest_wait = std::max(longest_wait, one.waited);
  }

  void heartbeat(std::size_t rank) {
    auto& one = nodes_[rank];
    one.published = one.shares.claims(now());
    std::vector<tenant_claims> others;
    for (const auto& other : nodes_)
      if (&other != &one)
        others.push_back(other.published);
    one.shares.divide(others, static_cast<int>(rank), clock_);
  }

  std::vector<node> nodes_;
  milliseconds latency_;
  std::mt19937 random_;
  milliseconds clock_{1'000'000};
};

/// One node has a backlog. Each other has one too, or light traffic, or none.
std::vector<double> mixed_demand(std::size_t nodes, double light,
                                 std::mt19937& random) {
  std::vector<double> out{limited_cluster::unbounded};
  const std::array choices{0.0, light, limited_cluster::unbounded};
  while (out.size() < nodes)
    out.push_back(choices.at(random() % choices.size()));
  std::shuffle(out.begin(), out.end(), random);
  return out;
}

TEST(ClusterShares, ARateHoldsHoweverTheDemandIsSpread) {
  for (unsigned seed = 1; seed <= 30; ++seed) {
    std::mt19937 random{seed};
    const std::size_t nodes = 2 + random() % 7;
    const double rate = std::array{5.0, 50.0, 400.0}.at(seed % 3);
    limited_cluster cluster{nodes, {1'000, rate}, 10ms, seed};
    for (int change = 0; change < 2; ++change) {
      cluster.offer(mixed_demand(nodes, rate / 20, random));
      EXPECT_LE(cluster.run(5s), 1.2 * rate + 1) << "seed " << seed;
      EXPECT_NEAR(cluster.run(20s), rate, 0.2 * rate) << "seed " << seed;
    }
  }
}

TEST(ClusterShares, ConcurrencyHoldsHoweverTheDemandIsSpread) {
  for (unsigned seed = 1; seed <= 40; ++seed) {
    std::mt19937 random{seed};
    const std::size_t nodes = 2 + random() % 7;
    const int slots = std::array{1, 4, 30, 200}.at(seed % 4);
    const double capacity = 10.0 * slots;
    limited_cluster cluster{nodes, {slots, 0}, 100ms, seed};
    for (const double light :
         {0.0, capacity / 100, capacity / 20, capacity / 8}) {
      cluster.offer(mixed_demand(nodes, light, random));
      cluster.run(10s);
      EXPECT_GE(cluster.run(20s), 0.8 * capacity) << "seed " << seed;
    }
    EXPECT_LE(cluster.peak, static_cast<std::size_t>(slots)) << "seed " << seed;
  }
}

// A slot is idle while it moves to a node with light traffic, and back.
TEST(ClusterShares, LightTrafficEverywhereLeavesABacklogItsConcurrency) {
  for (const std::size_t nodes : {2U, 3U, 5U, 8U})
    for (const int slots : {1, 2, 4, 10, 30})
      for (const auto latency : {20ms, 100ms, 1'000ms})
        for (const double part : {0.01, 0.05}) {
          SCOPED_TRACE(::testing::Message{} << nodes << " nodes, " << slots
                                            << " slots, " << latency.count()
                                            << " ms, " << part);
          const double capacity = slots * static_cast<double>(1s / latency);
          limited_cluster cluster{nodes, {slots, 0}, latency, 1};
          std::vector demand(nodes, part * capacity);
          demand.back() = limited_cluster::unbounded;
          cluster.offer(demand);
          cluster.run(10s);
          EXPECT_GE(cluster.run(60s), 0.8 * capacity);
          EXPECT_LE(cluster.peak, static_cast<std::size_t>(slots));
          EXPECT_LE(cluster.longest_wait,
                    4s + 9000ms * static_cast<int>(nodes - 1) / slots);
        }
}

TEST(ClusterShares, LightTrafficAloneIsNotHeldBack) {
  for (int slots = 1; slots <= 4; ++slots) {
    const auto nodes = 2 * static_cast<std::size_t>(slots);
    limited_cluster cluster{nodes, {slots, 0}, 20ms, 1};
    cluster.offer(std::vector(nodes, 0.5));
    cluster.run(120s);
    EXPECT_LT(cluster.longest_wait, 3s) << slots << " slots";
  }
}

TEST(ClusterShares, NodesTakeTurnsWithASingleSlot) {
  limited_cluster cluster{3, {1, 0}, 100ms, 1};
  cluster.offer(std::vector(3, limited_cluster::unbounded));
  cluster.run(20s);
  for (std::size_t node = 0; node < 3; ++node)
    EXPECT_GT(cluster.started_on(node), 20) << node;
}

TEST(ClusterShares, NegotiatesOnlyWhileANodeIsShort) {
  limited_cluster cluster{3, {30, 0}, 100ms, 1};
  cluster.offer({5, 5, 0});
  cluster.run(5s);
  EXPECT_FALSE(cluster.is_negotiating());
  cluster.offer({limited_cluster::unbounded, 0, 0});
  cluster.run(5s);
  EXPECT_TRUE(cluster.is_negotiating());
  cluster.offer({0, 0, 0});
  cluster.run(10s);
  EXPECT_FALSE(cluster.is_negotiating());
}

TEST(FairDivision, GivesOutEverythingAndServesSmallWishesFirst) {
  EXPECT_EQ(divide_fairly(10, {1, 10, 10}, 2), (std::vector{1, 4, 5}));
  EXPECT_EQ(divide_fairly(10, {4, 0, 0}, 0), (std::vector{6, 2, 2}));
  std::mt19937 random{1};
  for (int round = 0; round < 1'000; ++round) {
    const int amount = static_cast<int>(random() % 50);
    std::vector<int> wanted(1 + random() % 9);
    for (auto& one : wanted)
      one = static_cast<int>(random() % 20);
    const auto parts = divide_fairly(amount, wanted, random());
    ASSERT_EQ(std::accumulate(parts.begin(), parts.end(), 0), amount);
  }
}

} // namespace
} // namespace postrider
