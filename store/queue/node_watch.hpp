#pragma once

#include "core/supervision/lock_watch.hpp"
#include "store/pg/session.hpp"
#include "store/queue/leases.hpp"
#include "store/queue/lock_file.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// The locks that show that this node lives, and its watch over those of the
/// others. Throws `error`; not thread-safe.
class node_watch {
public:
  /// Without `uses_locks`, it neither has one nor acts on those of others.
  node_watch(session& link, std::string node, bool uses_locks)
      : link_{link}, node_{std::move(node)}, uses_locks_{uses_locks} {}

  /// For a heartbeat: locks a new key if the session is new. Returns the key to
  /// publish.
  std::optional<std::int64_t> lock(transaction& work);
  /// That heartbeat has committed.
  void note_heartbeat(const heartbeat& got);
  /// At the last look no other node was listed, and this one had everything.
  bool is_alone() const { return is_alone_; }

  /// Revokes the leases of the nodes that have died or lost their locks.
  node_changes look();

private:
  void note_session();
  std::vector<node_changes::revocation>
  revoke_lost(const pqxx::result& rows, lock_watch::time_point asked);

  session& link_;
  const std::string node_;
  const bool uses_locks_;
  // Serials of connections.
  std::uint64_t session_ = 0;
  std::uint64_t locked_on_ = 0;
  std::uint64_t heartbeat_on_ = 0;
  std::int64_t key_ = 0;
  std::optional<lock_file> file_;
  lock_watch others_;
  std::string digest_;
  bool has_everything_ = false; ///< every partition, and none is reserved
  bool is_alone_ = false;
};

} // namespace postrider::store
