#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

namespace postrider::store {

class session;

struct history_plan {
  std::string name;  ///< of the database
  int days = 1;      ///< of history, up to now
  int kept_days = 2; ///< by retention; three expired days precede them
  std::int64_t daily_events = 0;
  std::int64_t expired_keys = 0; ///< besides those of the expired days
  int tenants = 0;
  std::size_t payload = 0; ///< bytes

  /// How many days ago the expired day is that one dead letter needs.
  int dead_letter_day() const { return kept_days + 2; }
};

/// Writes back-dated rows for the endpoints of `aged_database`. Plans that
/// differ only in `days` have their last days, their expired days and their
/// week of statistics in common. Calls `after_day`, which may throw, between
/// days.
void write_history(session& link, const history_plan& plan,
                   const std::function<void()>& after_day);

} // namespace postrider::store
