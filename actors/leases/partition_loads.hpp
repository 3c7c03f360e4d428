#pragma once

#include "actors/messages.hpp"
#include "core/supervision/load_balancer.hpp"
#include "store/queue/leases.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace postrider::actors {

/// Measures the load of the partitions that a node keeps, and finds those that
/// it should pass on.
class partition_loads {
public:
  using counter = std::shared_ptr<std::atomic<std::uint64_t>>;

  /// Where the partition's actor counts its attempts.
  counter track(const store::lease& lease, time_point now);
  /// The partition is being given up. Returns its load.
  double forget(std::uint16_t partition);

  /// For each heartbeat.
  node_load measure(time_point now);
  /// For its result. After a partition has changed hands, it takes
  /// `settle_time` until all nodes have published figures that include it.
  std::vector<partition_move> moves(const store::heartbeat& got,
                                    std::chrono::milliseconds settle_time,
                                    time_point now);
  bool expects_partitions() const { return balancer_.expects_partitions(); }

private:
  struct tracked {
    counter attempts;
    load_average load;
  };

  std::map<std::uint16_t, tracked> tracked_;
  node_load published_;
  load_balancer balancer_;
  std::int64_t epochs_ = 0;
};

} // namespace postrider::actors
