#pragma once

#include "actors/partition/flight_board.hpp"
#include "actors/partition/restart_recovery.hpp"
#include "core/ordering/lines.hpp"

#include <cstdint>
#include <memory>
#include <unordered_map>

namespace postrider::actors {

/// The deliveries that a partition actor has in memory, waiting or in flight,
/// kept in step with the per-stream queues. The prefetch buffer bounds them.
/// Each request gets a ticket, so that a late result is not taken for that of
/// the delivery's next attempt.
class delivery_table {
public:
  delivery_table(lines& queues, restart_recovery& restart)
      : queues_{queues}, restart_{restart} {}

  bool contains(std::int64_t id) const { return by_id_.contains(id); }
  open_attempt& at(std::int64_t id) { return by_id_.at(id); }
  auto begin() { return by_id_.begin(); }
  auto end() { return by_id_.end(); }
  /// The leaders of the requests in flight, by ticket.
  const auto& requests() const { return by_ticket_; }
  /// Where their results arrive.
  const std::shared_ptr<attempt_inbox>& inbox() const { return inbox_; }

  void add(const work& what);
  /// The leader of the next request; null if nothing may start.
  open_attempt* take();
  /// Returns a leader to its queue, with the rate token that it took.
  void put_back(open_attempt& leader);
  /// Returns a member of a request to its queue; the token stays used.
  void requeue(open_attempt& open);

  void start(open_attempt& leader, const batch_members& members,
             time_point now);
  void stop(open_attempt& open);
  /// The deliveries that are still in the leader's request, in order.
  void members_of(open_attempt& leader, batch_members& out);

  /// The only way out of memory. One that waited must have been removed from
  /// its queue, and the companions of a request go before its leader.
  void release(open_attempt& open);

  /// Continues the requests of an actor that crashed. Their queues must be
  /// configured.
  void adopt(const flights& left);
  /// Moves out what a successor has to `adopt`.
  flights hand_over();

private:
  void leave_request(open_attempt& open);

  lines& queues_;
  restart_recovery& restart_;
  std::unordered_map<std::int64_t, open_attempt> by_id_;
  std::unordered_map<std::int64_t, open_attempt*> by_ticket_;
  std::shared_ptr<attempt_inbox> inbox_ = std::make_shared<attempt_inbox>();
  std::int64_t last_ticket_ = 0;
};

} // namespace postrider::actors
