#pragma once

#include "actors/partition/delivery_table.hpp"
#include "actors/partition/partition_context.hpp"

namespace postrider::actors {

/// Whether the lease lets attempts start, and the drain before its release.
class partition_lease {
public:
  partition_lease(const partition_context& context, lines& queues,
                  delivery_table& deliveries, const restart_recovery& restart)
      : context_{context},
        queues_{queues},
        deliveries_{deliveries},
        restart_{restart} {}

  bool allows_start() const {
    return !draining_ && context_.now() < good_until_;
  }
  bool is_draining() const { return draining_; }
  void renew(time_point until) { good_until_ = until; }

  /// The supervisor repeats this until it has heard the report.
  void drain() {
    draining_ = true;
    reported_ = false;
    for (const auto& row : queues_.clear())
      deliveries_.release(deliveries_.at(row.id));
    report_if_drained();
  }

  void report_if_drained() {
    if (!draining_ || reported_ || !restart_.entered()
        || queues_.in_flight() > 0)
      return;
    // The outcomes must be recorded before another node reads.
    if (context_.options.outcomes->tell_when_written(context_.self))
      return;
    reported_ = true;
    context_.self->send(context_.peers.supervisor, atom::drained_v,
                        context_.options.lease.partition);
  }

private:
  const partition_context& context_;
  lines& queues_;
  delivery_table& deliveries_;
  const restart_recovery& restart_;
  time_point good_until_{};
  bool draining_ = false;
  bool reported_ = false;
};

} // namespace postrider::actors
