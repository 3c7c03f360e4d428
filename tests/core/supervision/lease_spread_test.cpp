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
    int index = 0;
    for (const int partition : from)
      if (is_evenly_spaced(index++, count, size(from)))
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

TEST(LeaseSpread, UsesEveryWorkerOfEveryNode) {
  for (int nodes = 1; nodes <= 8; ++nodes)
    for (std::size_t workers = 1; workers <= 8; ++workers) {
      std::vector<int> counts(workers);
      for (int partition = 0; partition < 256; partition += nodes)
        ++counts.at(worker_for_partition(static_cast<std::uint16_t>(partition),
                                         workers));
      for (const int count : counts)
        EXPECT_NEAR(count, 256.0 / nodes / static_cast<double>(workers), 3);
    }
}

} // namespace
} // namespace postrider
