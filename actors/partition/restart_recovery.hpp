#pragma once

#include "actors/messages.hpp"

#include <chrono>
#include <cstdint>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace postrider::actors {

/// Keeps a restarted partition actor from repeating its predecessor's attempts.
/// After a restart every row is read again, possibly before its outcome is
/// recorded. Positions are those of the node's `outcome_box`.
class restart_recovery {
public:
  /// By delivery: the attempts that it had before its latest outcome.
  using outcome_map = std::unordered_map<std::int64_t, int>;

  /// False while the predecessor is still running.
  bool entered() const { return entered_; }
  /// Keeps rows that arrive before that.
  void postpone(const std::vector<work>& rows) { postponed_.push_back(rows); }
  auto take_postponed() { return std::exchange(postponed_, {}); }

  void enter(outcome_map recent, std::uint64_t position, time_point now) {
    entered_ = true;
    recent_ = std::move(recent);
    entered_at_ = unrecorded_upto_ = position;
    quiet_since_ = now;
  }
  std::uint64_t entered_at() const { return entered_at_; }

  /// Tracks a delivery that the predecessor had in flight, until `release`.
  void inherit(std::int64_t id) { inherited_.insert(id); }
  void release(std::int64_t id) { inherited_.erase(id); }
  bool has_inherited() const { return !inherited_.empty(); }

  /// An inherited delivery may be read for the first time after it has ended.
  void note(const store::settlement& outcome) {
    const bool only_held =
        outcome.state == delivery_state::held && !outcome.sent;
    if (inherited_.contains(outcome.delivery) && !only_held)
      recent_.insert_or_assign(outcome.delivery, outcome.attempts);
  }
  void wait_for(std::uint64_t position) { unrecorded_upto_ = position; }

  /// Whether all that was inherited has ended, and the outcomes up to then are
  /// recorded.
  bool has_recovered(std::uint64_t recorded_upto) const {
    return !has_inherited() && recorded_upto >= unrecorded_upto_;
  }

  /// Whether the row was read before its latest outcome was recorded.
  bool is_outdated(const delivery& row) const {
    const auto found = recent_.find(row.id);
    return found != recent_.end() && found->second >= row.attempts;
  }

  bool is_active() const { return !recent_.empty(); }
  /// Forgets the outcomes once no outdated row can still be on its way.
  void expire(std::uint64_t recorded_upto, time_point now) {
    // Covers the timeouts of the reader's consecutive queries.
    constexpr std::chrono::seconds longest_read{60};
    if (!has_recovered(recorded_upto))
      quiet_since_ = now;
    else if (now >= quiet_since_ + longest_read)
      recent_.clear();
  }

private:
  bool entered_ = false;
  std::vector<std::vector<work>> postponed_;
  outcome_map recent_;
  std::unordered_set<std::int64_t> inherited_;
  std::uint64_t entered_at_ = 0;
  std::uint64_t unrecorded_upto_ = 0;
  time_point quiet_since_;
};

} // namespace postrider::actors
