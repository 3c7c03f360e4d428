#include "core/supervision/lease_spread.hpp"

#include <algorithm>

namespace postrider {

bool is_evenly_spaced(int index, int count, int total) {
  return index * count % total < count;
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

std::size_t worker_for_partition(std::uint16_t partition, std::size_t workers) {
  // Fibonacci hashing: 40503 is 2^16 divided by the golden ratio.
  return std::size_t{partition} * 40'503 % 65'536 * workers / 65'536;
}

} // namespace postrider
