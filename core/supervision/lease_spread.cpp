#include "core/supervision/lease_spread.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

namespace {

/// A number below `limit` that follows no short pattern as `index` rises.
std::size_t scatter(std::size_t index, std::size_t limit) {
  // 27146 / 2^16 is the fraction of √2, whose multiples spread very evenly.
  return index * 27'146 % 65'536 * limit / 65'536;
}

/// Marks `count` of `total` positions. The smaller of the two sets has one
/// position in each of as many equal ranges.
std::vector<bool> spread_positions(std::size_t count, std::size_t total) {
  const bool most = 2 * count > total;
  const auto ranges = most ? total - count : count;
  std::vector<bool> marked(total, most);
  for (std::size_t range = 0; range < ranges; ++range) {
    const auto first = range * total / ranges;
    const auto length = (range + 1) * total / ranges - first;
    marked[first + scatter(range, length)] = !most;
  }
  return marked;
}

} // namespace

std::vector<std::uint16_t> spread_order(std::vector<std::uint16_t> partitions,
                                        int count) {
  std::vector<std::uint16_t> ordered;
  while (count > 0 && count < std::ssize(partitions)) {
    const auto marked =
        spread_positions(static_cast<std::size_t>(count), partitions.size());
    std::vector<std::uint16_t> rest;
    for (std::size_t i = 0; i < partitions.size(); ++i)
      (marked[i] ? ordered : rest).push_back(partitions[i]);
    partitions = std::move(rest);
  }
  ordered.insert(ordered.end(), partitions.begin(), partitions.end());
  return ordered;
}

int acquire_limit(int free, int held, std::span<const int> held_by_others) {
  for (int limit = 0;; ++limit) {
    int taken = limit;
    for (const int other : held_by_others)
      taken += std::max(0, held + limit - other);
    if (taken >= free)
      return limit;
  }
}

std::size_t worker_for_partition(std::uint16_t partition,
                                 std::span<const int> partitions_of_workers) {
  const auto workers = partitions_of_workers.size();
  const int fewest = std::ranges::min(partitions_of_workers);
  auto worker = scatter(partition, workers);
  while (partitions_of_workers[worker] != fewest)
    worker = (worker + 1) % workers;
  return worker;
}

} // namespace postrider
