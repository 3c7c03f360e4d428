#pragma once

#include "core/uuid.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

class transaction;

/// The days of `attempt` and `success` that a statement has to read. Without
/// this limit, PostgreSQL plans, locks and probes every day, so the statement
/// costs more as the history grows. See store/schema/history/day_index.sql.
///
/// A statement has the comment `/*days: COLUMN */` among the conditions of each
/// scan, where COLUMN is that scan's `at`. On Citus every day is read.
class attempt_days {
public:
  using moment = std::chrono::sys_time<std::chrono::milliseconds>;

  /// Every day.
  attempt_days() = default;

  /// Those that can have attempts of these deliveries, now or later.
  static attempt_days of_deliveries(transaction& work,
                                    std::span<const std::int64_t> ids);
  static attempt_days of_delivery(transaction& work, std::int64_t id);
  static attempt_days of_range(transaction& work, std::int64_t first,
                               std::int64_t last);
  /// The same for all deliveries of these events, including replays.
  static attempt_days of_events(transaction& work,
                                std::span<const uuid> events);

  /// The times from `from` to before `until`, both rounded outward to seconds.
  static attempt_days between(std::optional<moment> from,
                              std::optional<moment> until);

  /// `sql` with each marker replaced by a condition that starts with `and`.
  std::string narrow(std::string_view sql) const;
  static bool has_marker(std::string_view sql);

private:
  struct period {
    std::optional<moment> from;
    std::optional<moment> until;
  };

  friend class day_windows;
  template <class... Values>
  static attempt_days select(transaction& work, std::string_view days,
                             const Values&... values);

  std::vector<period> periods_; ///< empty: every day
};

/// Divides the history for a list that starts with the newest rows, so that a
/// page which a few days fill does not read the others. Each window has more
/// days than the one before it.
class day_windows {
public:
  struct by_id {
    attempt_days days;
    /// `days` have all attempts of the deliveries from this id on.
    std::int64_t from = 0;
  };
  /// The next window for the deliveries from `lowest` to before `before`. It is
  /// the last one if it starts at `lowest`.
  by_id next(transaction& work, std::int64_t lowest, std::int64_t before);

  /// The start of the next window for the attempts before `until`, or nothing
  /// if it has all of them.
  std::optional<attempt_days::moment>
  next(transaction& work, std::optional<attempt_days::moment> until);

private:
  int take_size();

  int size_ = 3; ///< of the next window, in indexed days
};

} // namespace postrider::store
