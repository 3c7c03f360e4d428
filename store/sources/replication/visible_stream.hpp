#pragma once

#include "store/sources/replication/change_stream.hpp"
#include "store/sources/replication/snapshot.hpp"

namespace postrider::store {

/// Holds a stream back at the first insert of a transaction until other
/// sessions see that transaction. Before then, a failover could undo it.
class visible_stream {
public:
  using time_point = std::chrono::steady_clock::time_point;

  visible_stream(change_stream& changes, outbox_database& database)
      : changes_{changes}, database_{database} {}

  /// Like `change_stream::next`. Takes no further snapshot once it has one from
  /// after the deadline, so steady commits do not prolong a batch.
  std::optional<pgoutput::message> next(time_point deadline);
  /// The one being received or held back.
  const std::optional<pgoutput::begin>& transaction() const {
    return transaction_;
  }
  /// Zero unless a transaction is held back.
  std::chrono::steady_clock::duration held_for() const;

private:
  bool await_visibility(std::uint32_t id, time_point deadline);

  change_stream& changes_;
  outbox_database& database_;
  std::optional<pgoutput::begin> transaction_;
  std::optional<pgoutput::message> held_;
  std::optional<time_point> held_since_;
  transaction_snapshot snapshot_;
  time_point snapshot_at_;
};

} // namespace postrider::store
