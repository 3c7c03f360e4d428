#pragma once

#include "actors/protocol.hpp"
#include "core/limits/query_turns.hpp"

#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>
#include <vector>

namespace postrider::actors {

/// Questions of the API on their way to the query stores, each of which takes
/// the next one when it is idle. Those that are `first` go before the others,
/// whose order `query_turns` decides. Outlives those actors; callable from any
/// thread. Its bound is its caller's (`storage.query_queue`).
class question_inbox {
public:
  using query = query_turns<query_call_ptr>::query;

  /// How many query stores serve `storage.query_connections`. The extra one
  /// keeps publishing from waiting for its keys, schemas and limits. It needs a
  /// connection only while all others are busy.
  static std::size_t stores_for(std::size_t connections) {
    return connections > 1 ? connections + 1 : connections;
  }

  /// Keeps a question until it is taken. Fails it while nobody takes any, and
  /// when `most` of its tenant wait already. Returns whether its tenant is
  /// slowed or refused for being over its share.
  bool put(query_call_ptr call, std::size_t most);

  /// Who takes them from now on; each is sent `query` when there is one.
  void open(std::vector<query_store_actor> stores, std::size_t connections);
  /// Fails what waits, and what comes until somebody takes questions again.
  void close();

  /// Nothing when there is none for now: `who` is told of the next. What it has
  /// taken has to be `done`.
  std::optional<query> take(const query_store_actor& who);
  void done(const query_store_actor& who, const query& taken,
            std::chrono::nanoseconds used);

private:
  bool takes(const query_store_actor& who) const;
  void wake_one(std::unique_lock<std::mutex> lock);

  std::mutex mutex_;
  std::vector<query_store_actor> stores_;
  std::vector<query_store_actor> idle_;
  std::deque<query_call_ptr> first_; ///< what the API itself has to know
  std::optional<query_turns<query_call_ptr>> others_; ///< while it is open
};

} // namespace postrider::actors
