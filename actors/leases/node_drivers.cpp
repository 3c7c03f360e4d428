#include "actors/leases/node_state.hpp"

#include "actors/keeper.hpp"
#include "actors/supervision/ending.hpp"
#include "core/supervision/caution.hpp"
#include "core/supervision/lease_spread.hpp"

#include <caf/actor_system.hpp>

#include <algorithm>
#include <utility>

namespace postrider::actors {

void node_state::drive(const store::lease& lease) {
  auto what = options.partition;
  what.lease = lease;
  const auto known = mine.find(lease.partition);
  if (known == mine.end() || !known->second.release)
    what.attempts = loads.track(lease, now());
  what.begin_before = what.flights->extend(lease, good_until);
  // Half way from `good_until` to the end of the lease.
  what.abort_after = options.lease_time / 10;
  const auto worker = worker_of(lease.partition);
  auto driver = spawn_partition(self->system(), std::move(what),
                                {workers[worker], reader, self, health, store});
  if (lease.crashes >= careful_after)
    options.partition.log(
        level::warn, name,
        "partition " + std::to_string(lease.partition) + " was taken over from "
            + std::to_string(lease.crashes)
            + " consecutive owners that did not release it; isolating poison "
              "messages, one delivery at a time");
  self->monitor(driver);
  self->send(driver, atom::renew_v, good_until);
  auto& one = mine[lease.partition];
  one.lease = lease;
  one.driver = driver;
  one.worker = worker;
  changed = true;
}

std::size_t node_state::worker_of(std::uint16_t partition) const {
  if (const auto known = mine.find(partition); known != mine.end())
    return known->second.worker;
  std::vector<int> counts(workers.size());
  for (const auto& [other, one] : mine)
    ++counts[one.worker];
  return worker_for_partition(partition, counts);
}

/// Acts on a lease that a heartbeat has listed.
void node_state::follow(const store::lease& lease) {
  const auto known = mine.find(lease.partition);
  if (known == mine.end()) {
    if (releasing.contains(lease.partition))
      return;
    drive(lease);
    // Those before this supervisor may have left something in flight.
    if (stopping || !stuck.empty() || lease.handed_over
        || options.partition.flights->was_released(lease))
      begin_drain(mine.at(lease.partition));
    return;
  }
  auto& one = known->second;
  if (one.release || one.lease.reserved == lease.reserved)
    return;
  // What was read while an endpoint was reserved is out of date. For a new
  // driver all is read again, and it continues the requests in flight.
  one.lease.reserved = lease.reserved;
  one.replacing = true;
  end_actor(one.driver);
}

void node_state::begin_drain(driven& one, std::optional<uuid> successor) {
  if (!one.release)
    one.release = {one.lease, loads.forget(one.lease.partition), {}, successor};
  self->send(one.driver, atom::drain_v);
  changed = true; // nothing more is read for it
}

void node_state::end(const partition_actor& driver) {
  self->demonitor(driver->address());
  end_actor(driver);
  changed = true;
}

void node_state::down(const caf::down_msg& what) {
  const auto place =
      std::find_if(mine.begin(), mine.end(), [&](const auto& item) {
        return item.second.driver == what.source;
      });
  if (place == mine.end())
    return;
  auto& one = place->second;
  if (!std::exchange(one.replacing, false)) {
    ++options.partition.counters->restarts;
    if (!failures.failed(now())) {
      options.partition.log(level::error, name,
                            "partition owners exceeded the restart limit");
      self->quit(caf::exit_reason::unhandled_exception);
      return;
    }
    options.partition.log(level::error, name,
                          "the owner of partition "
                              + std::to_string(place->first)
                              + " failed; restarting it");
  }
  drive(one.lease);
  // What was in flight is still brought to its end.
  if (one.release)
    begin_drain(one);
  publish();
}

void node_state::publish() {
  options.partition.counters->partitions = mine.size();
  // Whoever holds the first partition samples for all.
  // One samples for all. A lone one does whatever it holds: what has come to a
  // standstill should show (LOAD-04).
  auto& known = *options.partition.counters;
  known.meters.backlog.wanted = mine.contains(0) || known.others == 0;
  if (!std::exchange(changed, false))
    return;
  owned_list all;
  for (const auto& [partition, one] : mine)
    if (!one.release)
      all.push_back({partition, one.driver});
  self->send(reader, atom::own_v, std::move(all));
}

void node_state::apply(const live_options_ptr& fresh) {
  apply_live(*fresh, options);
  for (const auto& [partition, one] : mine)
    self->send(one.driver, atom::apply_v, fresh);
}

} // namespace postrider::actors
