#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

namespace postrider {

/// A node acquires the free partitions that come first in this order, and
/// releases those that come last. Endpoints get consecutive partition numbers,
/// often in a pattern such as busy, quiet, busy. Any range of this order has
/// its part of every short sequence of numbers, and of every such pattern.
constexpr int spread_order(std::uint16_t partition) {
  // Fibonacci hashing: 40503 is 2^16 divided by the golden ratio.
  return static_cast<int>(partition * 40'503U % 65'536U);
}

/// How many of `free` partitions a node holding `held` may acquire now, if the
/// nodes with the fewest leases are served first. Idle partitions are released
/// before busy ones: without this limit, the first nodes to ask would fill
/// their shares with idle ones and leave all the busy ones to the last.
int acquire_limit(int free, int held, std::span<const int> held_by_others);

/// The HTTP worker for a partition. It uses all workers of a node that holds a
/// range of the `spread_order`.
std::size_t worker_for_partition(std::uint16_t partition, std::size_t workers);

} // namespace postrider
