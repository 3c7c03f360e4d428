#pragma once

#include "actors/messages.hpp"
#include "core/supervision/caution.hpp"

#include <cstdint>
#include <utility>

namespace postrider::actors {

/// After several owners of a partition have crashed, deliveries are sent one at
/// a time for a while. Each is first marked in the lease row, so that another
/// crash identifies the poison message.
class poison_isolation {
public:
  void start(const store::lease& lease, time_point now) {
    enabled_ = lease.crashes >= careful_after;
    until_ = now + calm_after;
  }

  /// Reads the clock only for a partition that has had crashes.
  template <class Clock>
  bool is_active(const Clock& clock) const {
    return enabled_ && clock.now() < until_;
  }

  void begin_marking() { marking_ = has_mark_ = true; }
  void end_marking() { marking_ = false; }
  bool is_marking() const { return marking_; }

  /// Whether the lease row may still name a delivery.
  bool has_mark() const { return has_mark_; }
  bool take_mark() { return std::exchange(has_mark_, false); }

  void watch(std::int64_t id, time_point now) {
    suspect_ = id;
    suspect_until_ = now + longest_mark;
  }
  void clear_suspect() { suspect_ = 0; }
  /// The marked delivery; 0 if none. Others wait for it until `suspect_until`.
  std::int64_t suspect() const { return suspect_; }
  time_point suspect_until() const { return suspect_until_; }

private:
  bool enabled_ = false;
  time_point until_;
  bool marking_ = false;
  bool has_mark_ = false;
  std::int64_t suspect_ = 0;
  time_point suspect_until_;
};

} // namespace postrider::actors
