#pragma once

#include "actors/protocol.hpp"

#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>

namespace postrider::actors {

/// Ingest calls on their way to the ingester. It is told when there is
/// something to begin with, not of each call: where many come at once, few
/// messages are sent and few threads woken. Outlives that actor; callable from
/// any thread. The caller bounds the number of events (`api.queue_limit`).
class ingest_inbox {
public:
  /// Payload bytes waiting, at which further calls are `overloaded`.
  static constexpr std::size_t max_bytes = 256 << 20;
  /// Payload bytes per commit. Encoding and sending a batch copies it several
  /// times, and libpq never shrinks its buffer.
  static constexpr std::size_t max_batch_bytes = 2 << 20;

  /// A lone event with a large payload. Those wait in a queue of their own and
  /// are committed one at a time, so that others can pass them.
  static bool is_large(const ingest_batch& taken);

  /// Keeps a call until it is taken. Answers it as `unavailable` while nobody
  /// takes any.
  void put(ingest_call_ptr call);

  /// Who takes them from now on, and is sent `ingest` when there is one.
  void open(const ingester_actor& to);
  /// Answers what waits, and what comes until somebody takes calls again.
  void close();

  /// The reader that is told of commits; set again whenever it restarts.
  void read_by(const reader_actor& reader);
  std::optional<reader_actor> reader() const;

  /// Events that wait and can be taken.
  std::size_t events() const;
  /// The oldest calls, up to `most` events and `max_batch_bytes`; a larger call
  /// goes alone.
  ingest_batch take(std::size_t most);
  /// Call it when the commit of what was taken has ended, however.
  void release(const ingest_batch& taken);
  /// Sends `ingest` when so many events wait, and again whenever that has
  /// doubled. False when they do already: nothing is sent then.
  bool tell_at(std::size_t events);

private:
  std::size_t available() const;

  mutable std::mutex mutex_;
  std::deque<ingest_call_ptr> waiting_;
  std::deque<ingest_call_ptr> waiting_large_;
  std::size_t waiting_large_bytes_ = 0;
  bool committing_large_ = false;
  std::size_t events_ = 0;
  std::size_t bytes_ = 0;
  std::size_t tell_at_ = 1;
  std::optional<ingester_actor> taker_;
  std::optional<reader_actor> reader_;
};

} // namespace postrider::actors
