#pragma once

#include "store/catalog/deliveries/deliveries.hpp"
#include "store/queue/attempt_days.hpp"

#include <optional>

namespace postrider::store {

/// The days that a list of attempts is reading, from the newest to the oldest.
class attempt_window {
public:
  attempt_window(transaction& work, const attempt_filter& filter,
                 const std::optional<attempt_key>& before);

  const attempt_days& days() const { return days_; }
  /// Moves on to earlier days. Returns false if the list has none.
  bool advance();

private:
  void end_at(std::optional<time_ms> until);

  transaction& work_;
  std::optional<time_ms> since_;
  day_windows windows_;
  attempt_days days_;
  std::optional<time_ms> start_; ///< nothing in the last window
};

} // namespace postrider::store
