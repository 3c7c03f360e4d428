#pragma once

#include "actors/messages.hpp"

#include <algorithm>
#include <chrono>
#include <optional>

namespace postrider::actors {

/// When a node's next heartbeat is due, and its next look at the other nodes.
class lease_timer {
public:
  using milliseconds = std::chrono::milliseconds;

  static constexpr milliseconds look_every{250};
  /// Nothing waits for a lone node but one that joins.
  static constexpr milliseconds look_while_alone{500};
  /// A partition that moves delivers nothing until its next owner has looked.
  static constexpr milliseconds look_while_balancing{25};

  struct due {
    bool heartbeat = false;
    bool look = false;
    time_point next;
  };

  /// What is due now; it is then scheduled again.
  due take(milliseconds heartbeat, bool looks, time_point now) {
    due out{now >= next_heartbeat_, looks && now >= next_look_, {}};
    // A little early, so that what nodes do because of each other's heartbeats
    // is done within one.
    if (out.heartbeat)
      next_heartbeat_ = now + heartbeat * 7 / 8;
    if (out.look)
      next_look_ = now
                   + (is_in_outage(now)     ? 4 * look_every
                      : expects_partitions_ ? look_while_balancing
                      : is_alone_           ? look_while_alone
                                            : look_every);
    out.next = looks ? std::min(next_heartbeat_, next_look_) : next_heartbeat_;
    return out;
  }

  void expect_partitions(bool soon) { expects_partitions_ = soon; }
  void note_alone(bool yes) { is_alone_ = yes; }
  void succeeded() { failing_since_.reset(); }
  void failed(time_point now) { failing_since_ = failing_since_.value_or(now); }

private:
  /// Until then, a quick login can still keep others from taking over.
  bool is_in_outage(time_point now) const {
    return failing_since_ && now >= *failing_since_ + std::chrono::seconds{2};
  }

  time_point next_heartbeat_{};
  time_point next_look_{};
  std::optional<time_point> failing_since_;
  bool expects_partitions_ = false;
  bool is_alone_ = false;
};

} // namespace postrider::actors
