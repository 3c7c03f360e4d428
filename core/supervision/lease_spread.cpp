#include "core/supervision/lease_spread.hpp"

#include <algorithm>

namespace postrider {

int acquire_limit(int free, int held, std::span<const int> held_by_others) {
  for (int limit = 0;; ++limit) {
    int taken = limit;
    for (const int other : held_by_others)
      taken += std::max(0, held + limit - other);
    if (taken >= free)
      return limit;
  }
}

std::size_t worker_for_partition(std::uint16_t partition, std::size_t workers) {
  // Of the multipliers that spread consecutive partitions well, this one also
  // does best with ranges of `spread_order`.
  return std::size_t{partition} * 27'537 % 65'536 * workers / 65'536;
}

} // namespace postrider
