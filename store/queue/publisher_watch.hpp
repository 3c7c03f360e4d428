#pragma once

#include "store/pg/pg.hpp"
#include "store/queue/reader.hpp"

#include <chrono>
#include <cstdint>
#include <optional>

namespace postrider::store {

/// Reads `pg_locks`. `allocated` must have been read before this call.
publishers read_publishers(pg::connection& link, std::int64_t allocated);

/// Finds out whether long transactions have published, so that the reader need
/// not look for late rows when one ends that has not. It reads `pg_locks` only
/// while the same transaction stays the oldest, at most four times a second and
/// once for 256 ids. It does nothing on Citus.
class publisher_watch {
public:
  /// Call with each snapshot. Returns what it learned after the previous one.
  std::optional<publishers> follow(pg::connection& link, const new_rows& now);

private:
  std::optional<publishers> learned_;
  std::uint64_t oldest_ = 0;
  std::int64_t asked_upto_ = 0;
  std::chrono::steady_clock::time_point ask_at_;
};

} // namespace postrider::store
