#pragma once

#include "store/queue/endings.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <vector>

namespace postrider::store {

namespace pg {
class connection;
}

/// Finds the open deliveries of a node's partitions that will never be sent:
/// expired, evicted, cancelled, erased, or of a disabled or deleted endpoint.
/// It finds each again until it has ended. Throws `error`; not thread-safe.
class ending_finder {
public:
  /// One search returns at most twice as many of each kind.
  static constexpr int chunk = 1'000;

  explicit ending_finder(pg::connection& link) : link_{link} {}

  found_endings find(const ending_search& search);

private:
  void watch_changed_endpoints(const ending_search& search);
  void add_cancelled(found_endings& out);
  void add_surplus(const ending_search& search, found_endings& out);

  pg::connection& link_;
  std::vector<std::uint16_t> partitions_; ///< of the last search
  std::int64_t endpoints_version_ = 0;
  /// Endpoints that may have deliveries to cancel, and the id to continue
  /// after.
  std::map<std::int64_t, std::int64_t> watched_;
  std::int64_t last_endpoint_ = 0; ///< in the current pass over `watched_`
  bool has_backlog_ = false;       ///< an endpoint in this pass filled a chunk
  std::chrono::steady_clock::time_point surplus_at_;
};

} // namespace postrider::store
