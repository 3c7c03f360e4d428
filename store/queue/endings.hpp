#pragma once

#include "core/retry/outcome.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace pqxx {
class result;
}

namespace postrider::store {

class transaction;

/// An open delivery that is to end without a request.
struct ending {
  std::uint16_t partition = 0; ///< in its row's key
  std::int64_t delivery = 0;
  end_reason reason = end_reason::none;
  bool is_surplus = false; ///< found by the limits on held deliveries
};

/// What a node knows when it searches its partitions for endings.
struct ending_search {
  std::vector<std::uint16_t> partitions;
  std::int64_t endpoints_version = 0; ///< the latest that it has seen
  /// Disabled or deleted endpoints for which it has read a delivery.
  std::vector<std::int64_t> stopped;
  int paused_max = 1'000'000; ///< held deliveries per paused endpoint
};

struct found_endings {
  std::vector<ending> rows; ///< by delivery
  bool more = false;        ///< the search should continue at once
};

/// Endings by the owner of the `screened` partitions, which has left out every
/// delivery that it may be sending.
struct owner_endings {
  std::vector<ending> rows;
  std::vector<std::uint16_t> screened;
};

/// The deliveries of a result whose first columns are a partition and an id.
std::vector<ending> endings_of(const pqxx::result& rows, end_reason why);

/// Ends those that no node can be sending, and returns how many.
std::size_t end_deliveries(transaction& work, std::span<const ending> rows);

} // namespace postrider::store
