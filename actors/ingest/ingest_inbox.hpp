#pragma once

#include "actors/counters.hpp"
#include "actors/ingest/ingest_queue.hpp"
#include "actors/protocol.hpp"

#include <cstddef>
#include <limits>
#include <mutex>
#include <optional>

namespace postrider::actors {

/// Ingest calls on their way to the ingester. It is told when there is
/// something to begin with, not of each call: where many come at once, few
/// messages are sent and few threads woken. Outlives that actor; callable from
/// any thread.
class ingest_inbox {
public:
  /// Keeps a call until it is taken. Answers it as `unavailable` while nobody
  /// takes any. Beyond `max_events`, it or other calls are `overloaded`.
  void put(ingest_call_ptr call,
           std::size_t max_events = std::numeric_limits<std::size_t>::max());

  /// Who takes them from now on, and is sent `ingest` when there is one.
  void open(const ingester_actor& to, counters_ptr counters);
  /// Answers what waits, and what comes until somebody takes calls again.
  void close();

  /// The reader that is told of commits; set again whenever it restarts.
  void read_by(const reader_actor& reader);
  std::optional<reader_actor> reader() const;

  /// Events that wait and can be taken.
  std::size_t events() const;
  /// The next commit. Nothing for a taker that has been replaced.
  ingest_batch take(const ingester_actor& who, ingest_queue::connection by,
                    std::size_t most);
  /// Call it when the commit of what was taken has ended, however.
  void release(const ingester_actor& who, const ingest_batch& taken,
               bool queue_again);
  /// Sends `ingest` when so many events wait, and again whenever that has
  /// doubled. False when they do already: nothing is sent then.
  bool tell_at(std::size_t events);

private:
  std::size_t available() const;

  mutable std::mutex mutex_;
  counters_ptr counters_;
  std::optional<ingest_queue> queue_; ///< while there is a taker
  std::size_t tell_at_ = 1;
  std::optional<ingester_actor> taker_;
  std::optional<reader_actor> reader_;
};

} // namespace postrider::actors
