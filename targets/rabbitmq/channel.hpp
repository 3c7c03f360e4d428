#pragma once

#include "targets/rabbitmq/frame_writer.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <string>

namespace postrider::targets::rabbitmq {

using steady = std::chrono::steady_clock;

/// The messages of one endpoint on a connection. Each endpoint has a channel of
/// its own, since the broker answers many errors by closing the channel. The
/// endpoint's `max_in_flight` bounds the messages here.
class channel {
public:
  channel(std::uint16_t number, frame_writer& out)
      : number_{number}, out_{out} {}

  void add(attempt_job job, steady::time_point now);
  /// Opens the channel or publishes what waits. Only while the connection is
  /// open and not blocked.
  void advance(steady::time_point now);
  void handle(const broker_frame& frame);
  /// Ends the attempts that ran out of time, with `error` and `detail`.
  void expire(steady::time_point now, attempt_error error,
              const std::string& detail);
  void end_all(attempt_error error, const std::string& detail);
  /// Closes the channel, if it is open and has no messages.
  void close_if_idle();

  bool idle() const { return waiting_.empty() && unconfirmed_.empty(); }
  bool closed() const { return state_ == state::closed; }
  /// The broker has not answered an open or a close for a whole timeout.
  bool stalled(steady::time_point now) const;
  /// The time that the broker was blocked does not count for `stalled`.
  void restart_timer(steady::time_point now) { asked_at_ = now; }

private:
  enum class state : std::uint8_t { closed, opening, open, closing };

  struct outgoing {
    attempt_job job;
    steady::time_point started;
    std::string message_id = {};
    bool returned = false;
    bool alone = false; ///< nothing else is in flight beside it
  };

  void confirm(const broker_frame& frame);
  void closed_by_broker(const broker_frame& frame);
  void end_unconfirmed(attempt_error error, const std::string& detail);
  void begin_close(steady::time_point now);

  std::uint16_t number_;
  frame_writer& out_;
  state state_ = state::closed;
  steady::time_point asked_at_;
  steady::duration timeout_ = confirm_timeout;
  std::deque<outgoing> waiting_;
  std::map<std::uint64_t, outgoing> unconfirmed_; ///< by delivery tag
  std::uint64_t last_tag_ = 0;
};

} // namespace postrider::targets::rabbitmq
