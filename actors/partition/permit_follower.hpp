#pragma once

#include "actors/partition/strict_streams.hpp"

#include <set>

namespace postrider::actors {

/// Applies the permits of the circuit breakers: to the queues, and through the
/// reader's gates to what is read.
class permit_follower {
public:
  permit_follower(partition_context& context, lines& queues,
                  endpoint_gates& gates, delivery_table& deliveries,
                  circuit_breakers& breakers, strict_streams& streams)
      : context_{context},
        queues_{queues},
        gates_{gates},
        deliveries_{deliveries},
        breakers_{breakers},
        streams_{streams} {}

  void follow(std::int64_t endpoint, const permit& next);
  /// The reader has applied a gate change.
  void gate_confirmed(std::int64_t endpoint);
  /// The reader has read all that the gate asked for.
  void gate_read(std::int64_t endpoint);
  /// Sends the gate changes that waited for outcomes to be recorded.
  void send_postponed();
  /// Repeats the messages that have had no response for too long.
  void repeat_overdue();

private:
  void change_mode(endpoint_gate& of, permit::mode was);
  void set_gate(endpoint_gate& of, read_gate how);
  void send_gate(endpoint_gate& of);
  void repeat_overdue(endpoint_gate& of);
  bool is_reopening(const endpoint_gate& of) const;

  partition_context& context_;
  lines& queues_;
  endpoint_gates& gates_;
  delivery_table& deliveries_;
  circuit_breakers& breakers_;
  strict_streams& streams_;
  std::set<std::int64_t> postponed_; ///< endpoints
};

} // namespace postrider::actors
