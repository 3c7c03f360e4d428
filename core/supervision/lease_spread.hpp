#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

// Endpoints get consecutive partition numbers, often in a pattern such as busy,
// quiet, busy. These rules give each node and each HTTP worker its part of any
// short range of numbers, and of any such pattern.

namespace postrider {

/// Orders the ascending `partitions` so that the first `count` are spread over
/// them, the next `count` over the rest, and so on. A node acquires the first
/// of the free partitions, and keeps the first of its own.
std::vector<std::uint16_t> spread_order(std::vector<std::uint16_t> partitions,
                                        int count);

/// How many of `free` partitions a node holding `held` may acquire now, if the
/// nodes with the fewest leases are served first. Idle partitions are released
/// before busy ones: without this limit, the first nodes to ask would fill
/// their shares with idle ones and leave all the busy ones to the last.
int acquire_limit(int free, int held, std::span<const int> held_by_others);

/// The HTTP worker for a new partition: one of those that have the fewest.
std::size_t worker_for_partition(std::uint16_t partition,
                                 std::span<const int> partitions_of_workers);

} // namespace postrider
