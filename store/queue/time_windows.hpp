#pragma once

#include "store/queue/day_set.hpp"

#include <functional>
#include <optional>

namespace postrider::store {

/// Divides the history for a list that starts with the newest rows, so that a
/// page which a few days fill does not read the others. The first window is
/// from yesterday on, and each further one has more days than the one before.
class time_windows {
public:
  using moment = day_set::moment;

  /// `find` returns the days that can have rows of the list. It is called once,
  /// and only if the list goes back to before yesterday.
  time_windows(std::function<day_set()> find, std::optional<moment> since,
               std::optional<moment> until);

  const day_set& days() const { return days_; }
  /// Where the window begins; nothing for the last one.
  std::optional<moment> start() const { return start_; }
  /// Moves on to earlier days. Returns false if the list has none.
  bool advance();

  static constexpr int growth = 6;

private:
  void begin_at(std::optional<moment> start);

  std::function<day_set()> find_;
  day_set rest_; ///< what precedes the window
  day_set days_;
  std::optional<moment> start_;
  int size_ = 2; ///< of the next window, in days
};

} // namespace postrider::store
