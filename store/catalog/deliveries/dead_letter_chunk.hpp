#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"

#include <cstdint>
#include <vector>

namespace postrider::store {

/// What became of some dead letters.
struct dead_letter_chunk {
  /// Each holds an advisory lock for each of its rows; the server has room for
  /// some thousands in all.
  static constexpr int most = 500;

  std::int64_t looked = 0;
  std::int64_t done = 0; ///< the others had changed, or can't be put back
  std::int64_t last = 0; ///< the highest id among them
  std::vector<std::int64_t> ids; ///< of those that it looked at
};

/// Puts at most so many of them back that stand behind `from`, or purges them,
/// in the caller's transaction.
dead_letter_chunk treat_chunk(transaction& work, dead_letter_action action,
                              const dead_letter_filter& filter,
                              const dead_letter_place& from,
                              int most = dead_letter_chunk::most);

} // namespace postrider::store
