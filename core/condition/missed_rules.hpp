#pragma once

#include "core/condition/condition.hpp"

#include <chrono>
#include <optional>

// When the stored counts of missed events are refreshed, and at what cost. All
// times are the database's.
namespace postrider::missed_rules {

using std::chrono::milliseconds;

/// The wait before a count is checked although nothing is known to affect it.
/// Such checks notice expiry, retention and what older nodes do.
milliseconds recheck_after(milliseconds unchanged_for);

/// The least wait after a count that took `cost`, whatever has changed.
milliseconds rest_after(milliseconds cost);

/// `missed_events::kept_until`, where `retryable_for` is
/// `retention.dead_letters`.
std::optional<condition_time> kept_until(condition_time since,
                                         milliseconds retryable_for,
                                         condition_time now);

/// A token bucket that limits counting to 2 % of the time, after a burst of
/// 6 s. Routine checks leave half of it for counts that are known to be stale.
class budget {
public:
  /// The longest that one turn goes on counting.
  static constexpr milliseconds per_turn{2'000};

  budget(condition_time full_at, condition_time now);

  bool allows(bool is_routine) const;
  void spend(milliseconds cost);
  condition_time full_at() const { return now_ + debt_; }

private:
  condition_time now_;
  milliseconds debt_;
  milliseconds spent_{0};
};

} // namespace postrider::missed_rules
