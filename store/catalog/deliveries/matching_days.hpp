#pragma once

#include "store/catalog/history.hpp"
#include "store/pg/transaction.hpp"
#include "store/queue/day_set.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace postrider::store {

/// What the attempts of a list have in common, as far as the index of past days
/// knows it (store/schema/history/day_traits.sql).
struct wanted_attempts {
  std::optional<std::string> tenant = {};
  std::optional<uuid> endpoint = {};
  std::optional<std::string> outcome = {};
  bool final = false; ///< counts only with an unsuccessful `outcome`
  bool unsuccessful = false;
  /// Only ends that were neither replayed nor retried to another end. A query
  /// that reads further days must confirm what it finds on them.
  bool letters = false;
  std::optional<status_span> status = {};
  std::optional<std::string> error = {};
  std::optional<std::string> reason = {};
  std::optional<time_ms> since = {};
  std::optional<time_ms> until = {};

  /// Whether a day can lack these, but have others of the same deliveries.
  bool is_selective() const;
};

/// The days that can have such attempts. On Citus that is every day.
day_set days_with(transaction& work, const wanted_attempts& wanted);

/// Divides those days for a list that starts with the highest delivery id. Each
/// window has more days than the one before it.
class id_windows {
public:
  id_windows(transaction& work, const wanted_attempts& wanted);

  struct window {
    day_set days;
    /// `days` have all wanted attempts of the deliveries from this id on.
    std::int64_t from = 0;
  };
  /// The next window for the deliveries from `lowest` to before `before`. It is
  /// the last one if it starts at `lowest`.
  window next(std::int64_t lowest, std::int64_t before);

  /// The start of the ids below `before` of which no indexed day has a wanted
  /// attempt. It is `before` while that is above the indexed days.
  std::int64_t start_of_gap(std::int64_t before);

private:
  pqxx::result highest_days(std::int64_t lowest, std::int64_t before,
                            int count);

  transaction& work_;
  day_set unindexed_;
  day_set indexed_; ///< those with wanted attempts
  int size_ = 1;    ///< of the next window, in indexed days
};

} // namespace postrider::store
