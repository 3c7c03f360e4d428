#pragma once

#include "core/uuid.hpp"
#include "store/pg/pg.hpp"
#include "store/queue/queue_floor.hpp"

#include <cstdint>
#include <vector>

namespace postrider::store {

/// Finds the first queued delivery of each partition, from where it was last.
/// Without an old snapshot, every tenth search starts from 0, which finds rows
/// that were queued by hand. With one, it stores the floor for other scans.
class queue_heads {
public:
  struct head {
    std::int64_t delivery = 0;
    std::int64_t endpoint = 0;
    uuid start; ///< an id with the time from which it has waited
  };

  /// Passes at most 1,092 live rows of a partition. After a failure, the next
  /// calls cover fewer ids each, so they get through any number of dead rows.
  std::vector<head> find(pg::connection& link, bool old_snapshot);

private:
  std::vector<head> search(pg::connection& link, std::int64_t allocated,
                           std::int64_t span);

  queue_floor floor_;
  partition_ids cursors_{};
  int failures_ = 0;       ///< recent searches that threw
  std::uint64_t calm_ = 0; ///< calls since an old snapshot or a load
};

} // namespace postrider::store
