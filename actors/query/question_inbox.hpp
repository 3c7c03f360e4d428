#pragma once

#include "actors/protocol.hpp"
#include "core/limits/turns.hpp"

#include <cstddef>
#include <deque>
#include <mutex>
#include <string>
#include <vector>

namespace postrider::actors {

/// Questions of the API on their way to the query stores, each of which takes
/// the next one when it is idle. Callers take turns, and one tenant leaves a
/// connection to the others: who asks much, or what takes long, delays itself.
/// Outlives those actors; callable from any thread. Its bound is its caller's
/// (`storage.query_queue`).
class question_inbox {
public:
  /// Keeps a question until it is taken. Fails it while nobody takes any, and
  /// when `most` of its tenant wait already.
  void put(query_call_ptr call, std::size_t most);

  /// Who takes them from now on; each is sent `query` when there is one.
  void open(std::vector<query_store_actor> stores);
  /// Fails what waits, and what comes until somebody takes questions again.
  void close();

  /// Null when there is none for now: `who` is told of the next. What it has
  /// taken has to be `done`.
  query_call_ptr take(const query_store_actor& who);
  void done(const query_store_actor& who, const query_call& call);

private:
  bool takes(const query_store_actor& who) const;

  std::mutex mutex_;
  std::vector<query_store_actor> stores_;
  std::vector<query_store_actor> idle_;
  std::deque<query_call_ptr> first_; ///< what the API itself has to know
  turns<query_call_ptr> others_;
};

} // namespace postrider::actors
