#include "core/supervision/fair_share.hpp"
#include "core/supervision/lease_spread.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>
#include <set>
#include <vector>

namespace postrider {
namespace {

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
    for (const int partition : spread_order({from.begin(), from.end()}, count))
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

TEST(LeaseSpread, NodesThatStartTogetherHaveEvenWork) {
  for (std::size_t count = 1; count <= 8; ++count) {
    spread_cluster cluster{1};
    cluster.resize(count, false);
    for (const auto& node : cluster.nodes)
      EXPECT_NEAR(static_cast<double>(
                      std::ranges::count_if(node, spread_cluster::busy)),
                  40 / static_cast<double>(count), 2);
  }
}

TEST(LeaseSpread, EveryNodeHasWorkAfterAnyJoinsAndLeaves) {
  for (unsigned seed = 1; seed <= 50; ++seed) {
    spread_cluster cluster{seed};
    for (int step = 0; step < 20; ++step) {
      SCOPED_TRACE(::testing::Message{} << "seed " << seed << " step " << step);
      const std::size_t count = 1 + cluster.random() % 8;
      cluster.resize(count, cluster.random() % 2 == 0);
      ASSERT_TRUE(cluster.free.empty()) << "one heartbeat each takes them all";
      for (const auto& node : cluster.nodes) {
        const auto endpoints =
            std::count_if(node.begin(), node.end(), spread_cluster::busy);
        ASSERT_GT(endpoints, 0);
        ASSERT_NEAR(static_cast<double>(endpoints),
                    40 / static_cast<double>(count), 4);
      }
    }
  }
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

TEST(LeaseSpread, NodesThatAcquireAtOnceEachGetASpreadPart) {
  std::vector<std::uint16_t> all(256);
  std::iota(all.begin(), all.end(), 0);
  for (int nodes = 2; nodes <= 8; ++nodes) {
    const int each = 256 / nodes;
    const auto ordered = spread_order(all, each);
    ASSERT_TRUE(std::ranges::is_permutation(ordered, all));
    for (int node = 0; node < nodes; ++node) {
      const auto first = ordered.begin() + node * each;
      EXPECT_NEAR(static_cast<double>(
                      std::count_if(first, first + each, spread_cluster::busy)),
                  40.0 / nodes, 2);
    }
  }
}

/// Assigns the partitions in turn, and counts those that are in `counted`.
std::vector<int> count_by_worker(const std::set<int>& partitions,
                                 std::size_t workers,
                                 const std::set<int>& counted) {
  std::vector<int> all(workers);
  std::vector<int> out(workers);
  for (const int partition : partitions) {
    const auto worker =
        worker_for_partition(static_cast<std::uint16_t>(partition), all);
    ++all.at(worker);
    out.at(worker) += counted.contains(partition) ? 1 : 0;
  }
  return out;
}

std::set<int> every_nth_partition(int step) {
  std::set<int> out;
  for (int partition = 0; partition < 256; partition += step)
    out.insert(partition);
  return out;
}

TEST(LeaseSpread, UsesEveryWorkerOfEveryNode) {
  for (int nodes = 1; nodes <= 8; ++nodes) {
    spread_cluster cluster{1};
    cluster.resize(static_cast<std::size_t>(nodes), false);
    auto holdings = cluster.nodes;
    holdings.push_back(every_nth_partition(nodes));
    for (const auto& node : holdings)
      for (std::size_t workers = 1; workers <= 8; ++workers)
        for (const int count : count_by_worker(node, workers, node))
          EXPECT_NEAR(count, 256.0 / nodes / static_cast<double>(workers), 3);
  }
}

TEST(LeaseSpread, UsesEveryWorkerForAPartOfItsPartitions) {
  spread_cluster cluster{1};
  cluster.resize(1, false);
  const auto all = cluster.nodes[0];
  std::vector parts{every_nth_partition(2), every_nth_partition(3),
                    every_nth_partition(4)};
  for (std::size_t nodes = 2; nodes <= 4; ++nodes) { // what it keeps
    cluster.resize(nodes, false);
    parts.insert(parts.end(), cluster.nodes.begin(), cluster.nodes.end());
  }
  for (const auto& part : parts)
    for (std::size_t workers = 1; workers <= 8; ++workers)
      for (const int count : count_by_worker(all, workers, part)) {
        EXPECT_GT(count, 0);
        EXPECT_LT(count * workers, 2 * part.size());
      }
}

} // namespace
} // namespace postrider
