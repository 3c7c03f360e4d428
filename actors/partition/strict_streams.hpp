#pragma once

#include "actors/partition/circuit_breakers.hpp"
#include "actors/partition/delivery_table.hpp"
#include "actors/partition/outcome_writer.hpp"
#include "core/ordering/recent_outcomes.hpp"
#include "core/ordering/stream_rules.hpp"

namespace postrider::actors {

/// Keeps a delivery of a strict stream from passing an open predecessor, by
/// recording it as blocked. `advance_stream` in the database releases it.
class strict_streams {
public:
  strict_streams(const partition_context& context, lines& queues,
                 delivery_table& deliveries, outcome_writer& outcomes,
                 circuit_breakers& breakers, endpoint_gates& gates,
                 const stream_outages& outages)
      : context_{context},
        queues_{queues},
        deliveries_{deliveries},
        outcomes_{outcomes},
        breakers_{breakers},
        gates_{gates},
        outages_{outages} {}

  /// Blocks a delivery that was just read, unless its predecessors have ended
  /// or are in memory.
  bool block_if_behind(const work& what);

  /// The endpoint has become strict. Nobody has looked for the predecessors of
  /// its waiting deliveries, so they are blocked and the database decides.
  void block_waiting(std::int64_t endpoint);

  /// The delivery and all before it have ended, so a follower may go. Not for
  /// one that ends out of turn: its follower is blocked, and the database
  /// decides. Call after writing its outcome.
  void note_ended(const work& what);
  /// The delivery leaves memory and is still open: blocks its followers. Call
  /// after writing its outcome, if it has one.
  void note_open(const work& what);

  /// Forgets the outcomes that a read which began at `read_at` has seen.
  void expire(time_point read_at);

private:
  static bool applies_to(const work& what) {
    return what.to && is_in_strict_stream(*what.to, what.row);
  }
  /// Whether `block_if_behind` has accounted for all predecessors of a delivery
  /// in memory. Under earlier settings it may not have looked for them.
  static bool is_in_turn(const work& what) {
    return applies_to(what) && !what.outdated;
  }
  bool has_predecessor(const work& what) const;
  void block(const work& what);
  void remember_open(const work& what);

  const partition_context& context_;
  lines& queues_;
  delivery_table& deliveries_;
  outcome_writer& outcomes_;
  circuit_breakers& breakers_;
  endpoint_gates& gates_;
  const stream_outages& outages_;
  recent_outcomes recent_;
};

} // namespace postrider::actors
