#pragma once

#include "actors/partition/delivery_intake.hpp"

#include <functional>
#include <utility>

namespace postrider::actors {

/// After several owners of a partition have crashed, deliveries are sent one at
/// a time for a while. Each is first marked in the lease row, so that another
/// crash identifies the poison message. See core/supervision/caution.hpp.
class poison_isolation {
public:
  /// `resume` is called when `take` has a delivery.
  poison_isolation(partition_context& context, const lines& queues,
                   delivery_table& deliveries, delivery_intake& intake,
                   const partition_lease& lease, std::function<void()> resume)
      : context_{context},
        queues_{queues},
        deliveries_{deliveries},
        intake_{intake},
        lease_{lease},
        resume_{std::move(resume)} {}

  void begin_if_needed();
  bool is_active() const { return active_; }
  /// Takes the place of `delivery_table::take` while active.
  open_attempt* take();

private:
  void mark_next();
  void mark(open_attempt& open);
  void end_turn();
  void clear_mark();

  partition_context& context_;
  const lines& queues_;
  delivery_table& deliveries_;
  delivery_intake& intake_;
  const partition_lease& lease_;
  std::function<void()> resume_;
  bool active_ = false;
  time_point active_until_;
  bool marking_ = false;
  bool has_mark_ = false;          ///< the lease row may name a delivery
  open_attempt* marked_ = nullptr; ///< and not started yet
  /// While it is in flight, others wait for it until `suspect_until_`.
  std::int64_t suspect_ = 0;
  time_point suspect_until_;
};

} // namespace postrider::actors
