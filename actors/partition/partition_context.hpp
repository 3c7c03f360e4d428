#pragma once

#include "actors/partition/partition.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <chrono>
#include <optional>

namespace postrider::actors {

/// What the parts of a partition actor use to reach the outside: its settings,
/// peers, clock and timer. It knows none of the parts.
class partition_context {
public:
  static constexpr const char* component = "partition";

  explicit partition_context(partition_actor::pointer actor) : self{actor} {}

  time_point now() const { return self->clock().now(); }
  partition_meters& meters() const {
    return options.counters->meters.partition_of(options.lease.partition);
  }
  health_meters& health() const { return options.counters->meters.health; }
  std::chrono::milliseconds timeout_of(const endpoint& to) const {
    return to.timeout.count() > 0 ? to.timeout : options.timeout;
  }

  /// Has the actor sent `again`. One timer serves whatever comes first.
  void wake_in(std::chrono::nanoseconds after) {
    const auto at = now() + after;
    if (timer_ && *timer_ <= at)
      return;
    timer_ = at;
    self->delayed_send(
        self,
        std::max<std::chrono::nanoseconds>(after, std::chrono::milliseconds{1}),
        atom::again_v);
  }
  void timer_fired() { timer_.reset(); }

  partition_actor::pointer self;
  partition_options options;
  partition_peers peers;
  /// The delivery to blame if the actor crashes now; 0: none.
  std::int64_t handling = 0;

private:
  std::optional<time_point> timer_;
};

} // namespace postrider::actors
