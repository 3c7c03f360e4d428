#include "core/supervision/fair_share.hpp"
#include "core/supervision/lease_spread.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <random>
#include <set>
#include <vector>

namespace postrider {
namespace {

std::vector<int> in_spread_order(const std::set<int>& partitions) {
  std::vector<int> out{partitions.begin(), partitions.end()};
  std::ranges::sort(out, {}, [](int partition) {
    return spread_order(static_cast<std::uint16_t>(partition));
  });
  return out;
}

/// Nodes that follow the rules, with endpoints on partitions 1 to 40.
struct spread_cluster {
  using partitions = std::set<int>;

  explicit spread_cluster(unsigned seed) : random{seed} {
    for (int partition = 0; partition < 256; ++partition)
      draining.insert(partition);
  }

  static bool busy(int partition) { return partition >= 1 && partition <= 40; }
  static int size(const auto& all) { return static_cast<int>(all.size()); }

  static partitions extract(partitions& from, int count) {
    partitions picked;
    for (const int partition : in_spread_order(from))
      if (count-- > 0)
        picked.insert(partition);
    std::erase_if(from, [&](int one) { return picked.contains(one); });
    return picked;
  }

  void heartbeat(int rank) {
    auto& mine = nodes[rank];
    const int change = fair_share_change(256, size(nodes), rank, size(mine));
    if (change < 0) {
      const auto kept = extract(mine, size(mine) + change);
      draining.merge(mine);
      mine = kept;
      return;
    }
    std::vector<int> others;
    for (const auto& node : nodes)
      if (&node != &mine)
        others.push_back(size(node));
    mine.merge(extract(
        free, std::min(change, acquire_limit(size(free), size(mine), others))));
  }

  /// One heartbeat of each node, in random order.
  void round() {
    std::vector<int> ranks(nodes.size());
    std::iota(ranks.begin(), ranks.end(), 0);
    std::shuffle(ranks.begin(), ranks.end(), random);
    for (const int rank : ranks)
      heartbeat(rank);
  }

  void resize(std::size_t count, bool busy_drain_late) {
    std::shuffle(nodes.begin(), nodes.end(), random);
    for (; nodes.size() > count; nodes.pop_back())
      draining.merge(nodes.back());
    nodes.resize(count);
    round();
    if (busy_drain_late) {
      for (const int partition : draining)
        if (!busy(partition))
          free.insert(partition);
      std::erase_if(draining, [](int one) { return !busy(one); });
      round();
    }
    free.merge(draining);
    round();
  }

  std::mt19937 random;
  std::vector<partitions> nodes;
  partitions draining;
  partitions free;
};

double busy_beyond_the_mean(const spread_cluster& cluster,
                            const std::set<int>& node) {
  return static_cast<double>(std::ranges::count_if(node, spread_cluster::busy))
         - 40 / static_cast<double>(cluster.nodes.size());
}

TEST(LeaseSpread, NodesThatStartTogetherHaveEvenWork) {
  for (std::size_t count = 1; count <= 8; ++count) {
    spread_cluster cluster{1};
    cluster.resize(count, false);
    for (const auto& node : cluster.nodes)
      EXPECT_NEAR(busy_beyond_the_mean(cluster, node), 0, 2) << count;
  }
}

// Joins and leaves cut the ranges into pieces. What chance then leaves uneven
// is for `load_balancer`.
TEST(LeaseSpread, IsNoWorseThanChanceAfterAnyJoinsAndLeaves) {
  double squares = 0;
  double by_chance = 0;
  for (unsigned seed = 1; seed <= 50; ++seed) {
    spread_cluster cluster{seed};
    for (int step = 0; step < 20; ++step) {
      SCOPED_TRACE(::testing::Message{} << "seed " << seed << " step " << step);
      const std::size_t count = 1 + cluster.random() % 8;
      cluster.resize(count, cluster.random() % 2 == 0);
      ASSERT_TRUE(cluster.free.empty()) << "one heartbeat each takes them all";
      for (const auto& node : cluster.nodes)
        squares += std::pow(busy_beyond_the_mean(cluster, node), 2);
      by_chance += 40 * (1 - 1 / static_cast<double>(count));
    }
  }
  EXPECT_LT(squares, by_chance);
}

TEST(LeaseSpread, SharesEverySecondThirdOrFourthEndpoint) {
  for (std::size_t nodes = 2; nodes <= 4; ++nodes) {
    spread_cluster cluster{1};
    for (std::size_t count = 1; count <= nodes; ++count)
      cluster.resize(count, false);
    for (int step = 2; step <= 4; ++step)
      for (const auto& node : cluster.nodes) {
        int busy = 0;
        for (int endpoint = 0; endpoint < 24; ++endpoint)
          busy += node.contains(1 + endpoint * step) ? 1 : 0;
        EXPECT_NEAR(busy, 24.0 / static_cast<double>(nodes), 3)
            << nodes << " nodes, step " << step;
      }
  }
}

TEST(LeaseSpread, UsesEveryWorkerOfEveryNode) {
  for (std::size_t nodes = 1; nodes <= 8; ++nodes) {
    spread_cluster cluster{1};
    cluster.resize(nodes, false);
    for (const auto& node : cluster.nodes)
      for (std::size_t workers = 1; workers <= 8; ++workers) {
        std::vector<int> counts(workers);
        for (const int partition : node)
          ++counts.at(worker_for_partition(
              static_cast<std::uint16_t>(partition), workers));
        for (const int count : counts)
          EXPECT_NEAR(count, 256.0 / static_cast<double>(nodes * workers), 3);
      }
  }
}

} // namespace
} // namespace postrider
