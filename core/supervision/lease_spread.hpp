#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

// Endpoints get consecutive partition numbers, so a node that leased a range
// would get all the work of a small installation, or none of it. These rules
// keep each node's partitions interleaved with those of the others.

namespace postrider {

/// Whether `index` is one of `count` evenly spaced positions out of `total`,
/// starting at 0. Chooses the partitions that a node keeps when it has too
/// many; `store::leases::acquire` applies the same rule to free partitions.
bool is_evenly_spaced(int index, int count, int total);

/// How many of `free` partitions a node holding `held` may acquire now, if the
/// nodes with the fewest leases are served first. Idle partitions are released
/// before busy ones: without this limit, the first nodes to ask would fill
/// their shares with idle ones and leave all the busy ones to the last.
int acquire_limit(int free, int held, std::span<const int> held_by_others);

/// The HTTP worker for a partition. Unlike a modulus, it uses all workers of a
/// node that holds every second or every fourth partition.
std::size_t worker_for_partition(std::uint16_t partition, std::size_t workers);

} // namespace postrider
