#include "core/supervision/lease_spread.hpp"
#include "core/supervision/load_balancer.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <random>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// Nodes with even counts of partitions, whose attempts arrive at random.
class balanced_cluster {
public:
  balanced_cluster(std::vector<double> rates, std::size_t nodes, unsigned seed)
      : rates_{std::move(rates)},
        averages_(rates_.size(), {0, {}}),
        balancers_(nodes),
        random_{seed} {
    std::vector<std::uint16_t> all(partitions());
    std::iota(all.begin(), all.end(), 0);
    const auto each = (all.size() + nodes - 1) / nodes;
    owners_.resize(all.size());
    std::size_t place = 0;
    for (const auto partition : spread_order(all, static_cast<int>(each)))
      owners_[partition] = place++ / each;
  }

  /// Returns the number of moves.
  std::size_t run(std::chrono::seconds span) {
    std::size_t moves = 0;
    for (const auto until = now_ + span; now_ < until;) {
      now_ += 2s;
      for (std::size_t i = 0; i < rates_.size(); ++i)
        averages_[i].add(
            std::poisson_distribution<std::uint64_t>{2 * rates_[i]
                                                     + 1e-9}(random_),
            now_);
      moves += heartbeats();
    }
    return moves;
  }

  /// The true load of the busiest node, relative to the least that it can have.
  double excess() const {
    std::vector<double> totals(balancers_.size());
    for (std::size_t i = 0; i < rates_.size(); ++i)
      totals[owners_[i]] += rates_[i];
    const double mean = std::accumulate(totals.begin(), totals.end(), 0.0)
                        / static_cast<double>(totals.size());
    return std::ranges::max(totals)
           / std::max(1.3 * mean, 1.05 * std::ranges::max(rates_));
  }

private:
  std::uint16_t partitions() const {
    return static_cast<std::uint16_t>(rates_.size());
  }

  std::size_t heartbeats() {
    std::vector<node_load> loads(balancers_.size());
    std::vector<std::vector<partition_load>> own(balancers_.size());
    for (std::uint16_t i = 0; i < partitions(); ++i) {
      auto& load = loads[owners_[i]];
      load.total += averages_[i].value();
      load.heaviest = std::max(load.heaviest, averages_[i].value());
      own[owners_[i]].push_back({i, averages_[i].value()});
    }
    for (std::size_t node = 0; node < loads.size(); ++node)
      loads[node].node.bytes[0] = static_cast<std::uint8_t>(node);
    std::size_t moves = 0;
    for (std::size_t node = 0; node < loads.size(); ++node) {
      auto others = loads;
      others.erase(others.begin() + static_cast<std::ptrdiff_t>(node));
      for (const auto& move :
           balancers_[node].step(loads[node], own[node], others, now_)) {
        owners_[move.partition] = move.to.bytes[0];
        ++moves;
      }
    }
    if (moves > 0)
      for (auto& one : balancers_)
        one.pause_until(now_ + 4s);
    return moves;
  }

  std::vector<double> rates_;
  std::vector<load_average> averages_;
  std::vector<std::size_t> owners_;
  std::vector<load_balancer> balancers_;
  std::mt19937 random_;
  load_balancer::time_point now_{};
};

/// 1,000 tenants of one endpoint each, created in a random order.
std::vector<double> zipf_rates(double total, unsigned seed) {
  std::vector<double> tenants;
  for (int rank = 1; rank <= 1'000; ++rank)
    tenants.push_back(total / 7.485 / rank);
  std::shuffle(tenants.begin(), tenants.end(), std::mt19937{seed});
  std::vector<double> out(256);
  for (std::size_t i = 0; i < tenants.size(); ++i)
    out[i % 256] += tenants[i];
  return out;
}

TEST(LoadBalancer, EvensOutZipfTrafficAndThenRests) {
  for (unsigned seed = 1; seed <= 60; ++seed) {
    const std::size_t nodes = 2U << seed % 3;
    balanced_cluster cluster{zipf_rates(1'000, seed), nodes, seed};
    cluster.run(60s);
    EXPECT_LE(cluster.excess(), 1) << "seed " << seed;
    EXPECT_EQ(cluster.run(600s), 0u) << "seed " << seed;
  }
}

TEST(LoadBalancer, ComesToRestWithAFewLargePartitions) {
  for (unsigned seed = 1; seed <= 200; ++seed) {
    std::mt19937 random{seed};
    std::vector<double> rates(32);
    for (auto count = 1 + random() % 12; count > 0; --count)
      rates[random() % rates.size()] =
          100 * static_cast<double>(1 + random() % 9);
    balanced_cluster cluster{rates, 2 + random() % 4, seed};
    const auto before = cluster.excess();
    cluster.run(200s);
    EXPECT_LE(cluster.excess(), before) << "seed " << seed;
    EXPECT_LE(cluster.run(200s), 2u) << "seed " << seed;
  }
}

TEST(LoadBalancer, LeavesASingleBusyPartitionAndLightTrafficAlone) {
  std::vector<double> single(256);
  single[1] = 5'000;
  EXPECT_EQ(balanced_cluster(single, 3, 1).run(300s), 0u);
  EXPECT_EQ(balanced_cluster(zipf_rates(2, 1), 3, 1).run(300s), 0u);
}

TEST(LoadBalancer, ExpectsPartitionsOnlyFromANodeThatCanPassSomeOn) {
  const auto expects = [](node_load self, node_load other) {
    load_balancer balancer;
    balancer.step(self, {}, {other}, load_balancer::time_point{1h});
    return balancer.expects_partitions();
  };
  const node_load light{{}, 100, 10};
  const node_load busy{{}, 1'100, 1'000};
  EXPECT_TRUE(expects(light, busy));
  EXPECT_FALSE(expects(busy, light));
  EXPECT_FALSE(expects(light, light));
  EXPECT_FALSE(expects(light, {{}, 1'000, 1'000}));
}

TEST(LoadAverage, DoesNotDependOnHowOftenItIsUpdated) {
  for (const auto every : {100ms, 2'000ms}) {
    load_average::time_point now{};
    load_average average{0, now};
    for (const auto until = now + 100s; now < until;)
      average.add(static_cast<std::uint64_t>(every / 10ms), now += every);
    EXPECT_NEAR(average.value(), 100, 1);
  }
}

} // namespace
} // namespace postrider
