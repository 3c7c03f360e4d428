#pragma once

#include "core/retention.hpp"
#include "core/uuid.hpp"
#include "store/pg/session.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Replaces a day of events with a copy of some or all of its rows, which frees
/// the rest of its space. Not for Citus. Throws `error`; not thread-safe.
///
/// The copy is a table that any node can continue, and that a trigger keeps up
/// with erasures (store/schema/history/day_copies.sql). The swap adds no row to
/// it, and waits for the transactions that began before its last row, so no
/// snapshot misses a kept event.
class day_copy {
public:
  /// Called under the retention lock before the swap. Returns more events to
  /// keep, of those that fit an SQL condition on `d.event`.
  using last_call = std::function<std::vector<uuid>(
      transaction& work, const std::string& uncopied)>;

  enum class progress {
    working,   ///< call again soon
    busy,      ///< another node is at it, or events keep being added
    blocked,   ///< see `blockers`
    lost,      ///< the copy or the day has gone; start over
    too_large, ///< over 1 GiB under a publication; see `seal`
    swapped,
  };

  /// `wanted` is ascending.
  day_copy(day which, std::vector<uuid> wanted);
  /// Of every row.
  explicit day_copy(day which);

  /// Copies up to 1,000 events (5,000 of a whole day) or 16 MiB, and after the
  /// last tries the swap. That delays the users of `event` by at most 700 ms.
  /// It can be called again after a timeout.
  progress advance(session& link, const last_call& more);
  const std::string& blockers() const { return blockers_; }

  /// The days that have a copy.
  static std::vector<day> existing(transaction& work);
  /// Drops the day's copy, if it has one.
  static void discard(transaction& work, day which);

private:
  /// The complete copy, and the transactions that the swap waits for.
  struct completion {
    std::string state;
    std::string transactions;
  };

  /// Each of these returns nothing if the next may follow.
  using obstacle = std::optional<progress>;
  obstacle fill(session& link);
  obstacle seal(transaction& work);
  obstacle await_readers(transaction& work);
  progress replace_day(transaction& work, const last_call& more);

  void list_more(transaction& work, const uuid& from);
  obstacle lock(transaction& work);
  std::string read_state(transaction& work) const;
  void note_change(transaction& work) const;

  std::string date_;
  std::string table_;
  std::string copy_;
  std::vector<uuid> wanted_;
  std::size_t copied_ = 0;
  std::optional<uuid> unlisted_; ///< all from this id are wanted too
  std::string remark_;           ///< the comment on the new day
  std::string identity_;         ///< the start of `day_copy_state`
  std::optional<completion> complete_;
  int polls_ = 0;
  int swaps_put_off_ = 0;
  std::string blockers_;
};

} // namespace postrider::store
