#include "actors/leases/partition_loads.hpp"

#include <algorithm>
#include <utility>

namespace postrider::actors {

partition_loads::counter partition_loads::track(const store::lease& lease,
                                                time_point now) {
  const tracked fresh{std::make_shared<counter::element_type>(0),
                      {lease.load, now}};
  return tracked_.try_emplace(lease.partition, fresh).first->second.attempts;
}

double partition_loads::forget(std::uint16_t partition) {
  const auto was = tracked_.extract(partition);
  return was ? was.mapped().load.value() : 0;
}

node_load partition_loads::measure(time_point now) {
  published_ = {};
  for (auto& [partition, one] : tracked_) {
    one.load.add(one.attempts->exchange(0), now);
    published_.total += one.load.value();
    published_.heaviest = std::max(published_.heaviest, one.load.value());
  }
  return published_;
}

std::vector<partition_move>
partition_loads::moves(const store::heartbeat& got,
                       std::chrono::milliseconds settle_time, time_point now) {
  if (std::exchange(epochs_, got.epochs) != got.epochs || got.free > 0)
    balancer_.pause_until(now + settle_time);
  std::vector<partition_load> own;
  own.reserve(tracked_.size());
  for (const auto& [partition, one] : tracked_)
    own.push_back({partition, one.load.value()});
  auto out = balancer_.step(published_, std::move(own), got.loads, now);
  if (!out.empty())
    balancer_.pause_until(now + settle_time);
  return out;
}

} // namespace postrider::actors
