#pragma once

#include "store/maintenance/purge_table.hpp"

#include <chrono>
#include <cstdint>

namespace postrider::store {

class session;

/// Runs a purge in short transactions. Each continues at a position that is
/// stored in the database, so it does not pass the dead index entries of rows
/// that any node deleted earlier.
///
/// A row can be left behind the position because it was locked, committed late
/// or back-dated. So a round starts from the beginning again, once a
/// millisecond for each of the table's dead rows has passed since the last such
/// round. That is every round for a small table, and on average at most 1,000
/// dead entries a second for any.
class purge_cursor {
public:
  explicit purge_cursor(const purge& what) : what_{&what} {}

  enum class state {
    more,
    done, ///< the next step begins a new round
    busy, ///< another node is purging the table, or it is locked
  };
  struct result {
    state then = state::busy;
    std::int64_t deleted = 0;
  };

  /// Deletes up to `rows_at_once` rows, or up to 64 times as many while they
  /// all have the same time. If it finishes the round, the next is due in
  /// `every`. Throws `error`.
  result step(session& link, const retention_rules& rules,
              std::chrono::milliseconds every);

  const purge& what() const { return *what_; }

private:
  result advance(transaction& work, const retention_rules& rules,
                 std::chrono::milliseconds every, bool may_rewind);

  const purge* what_;
  bool in_round_ = false;
  int chunks_at_once_ = 1;
};

} // namespace postrider::store
