#pragma once

#include "actors/partition/attempt_inbox.hpp"
#include "actors/partition/open_attempt.hpp"
#include "core/supervision/suspects.hpp"
#include "store/queue/leases.hpp"

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace postrider::actors {

/// What the driver of a partition leaves behind: the attempts that are in
/// flight and the inbox that their results come to.
struct flights {
  std::vector<open_attempt> open;
  std::shared_ptr<attempt_inbox> inbox;
  std::int64_t tickets = 0;     ///< the last one that was given out
  endpoint_list endpoints = {}; ///< the latest versions of those in `open`
};

/// Where the drivers of a node leave what is in flight when they end, for their
/// successors: a driver that fails is no reason to send again (G6). It outlives
/// all of them. Callable from any thread.
class flight_board {
public:
  enum class arrival {
    alone, ///< it is the first one under this lease
    heir,  ///< it is not; what was in flight is its own
    early, ///< the driver before has not ended yet: to be asked again
  };

  /// A driver begins under this lease. What was left under it goes into `out`;
  /// what was left under an earlier one is forgotten.
  arrival enter(const store::lease& under, flights& out);
  /// A driver that had entered ends. It was handling that delivery when it
  /// failed; 0: none.
  void leave(const store::lease& under, flights left, std::int64_t handled);

  /// From now on, every delivery that this partition actor has, or whose
  /// outcome is unrecorded, is in the reader's prefetch buffer.
  void note_recovered(std::uint16_t partition, caf::actor_id actor);
  /// True only for the actor that was noted last.
  bool is_recovered(std::uint16_t partition, caf::actor_id actor) const;

  /// Lets requests under this lease begin until `until`, and returns their
  /// shared `attempt_job::begin_before`. It is kept here so that renewals
  /// still reach them after the supervisor has restarted.
  std::shared_ptr<const std::atomic<std::int64_t>>
  extend(const store::lease& under, time_point until);

  /// A driver that has paused is not told of renewals, unless something is
  /// asked of it. When it resumes, it reads the time that `extend` has set.
  void note_pause(std::uint16_t partition, bool paused);
  bool wants_renewal(std::uint16_t partition) const;

  /// No attempt starts after `until`, under any lease. Requests in flight go
  /// on. Returns the previous time.
  time_point allow_starts(time_point until) {
    return starts_until_.exchange(until);
  }
  bool allows_start(time_point now) const { return now < starts_until_.load(); }

  /// The lease is lost: its requests are aborted and their results dropped.
  void abandon(const store::lease& lost);

  /// A release can commit after it timed out or its supervisor crashed, so a
  /// lease only drains once its release was requested.
  void note_release(const store::lease& given);
  bool was_released(const store::lease& held) const;

  /// Whether a driver is at work, or what one had in flight waits for its
  /// successor: the node must not leave as if there were nothing.
  bool in_use() const;

  /// One partition of the node at a time is driven carefully, so that a crash
  /// tells which delivery it was. Given back by `leave` too.
  bool take_turn(std::uint16_t partition);
  void give_turn(std::uint16_t partition);

  /// The reader has given these away long ago: does their driver have them?
  /// Asked here and not by message, as it was a message that was lost.
  void doubt(std::uint16_t partition, std::vector<std::int64_t> some);
  /// What was asked of a driver since its last look.
  std::vector<std::int64_t> doubted(std::uint16_t partition);
  /// A driver has none of these.
  void disown(const std::vector<std::int64_t>& some);
  /// What was disowned since the reader's last look.
  std::vector<std::int64_t> disowned();

  /// Whether this delivery has been the end of too many drivers.
  bool convicted(std::int64_t delivery) const;
  /// It has come to an end.
  void forget(std::int64_t delivery);

private:
  struct place {
    bool taken = false;
    bool paused = false;
    std::int64_t epoch = 0; ///< of what is left
    std::int64_t abandoned = 0;
    std::optional<std::int64_t> released; ///< an epoch
    std::optional<flights> left;
    std::optional<caf::actor_id> recovered;
    std::shared_ptr<std::atomic<std::int64_t>> begin_before;
    std::int64_t extended = 0; ///< the epoch of `begin_before`
  };

  std::atomic<time_point> starts_until_{time_point::max()};
  mutable std::mutex mutex_;
  std::map<std::uint16_t, place> places_;
  std::optional<std::uint16_t> turn_;
  std::map<std::uint16_t, std::vector<std::int64_t>> doubts_;
  std::vector<std::int64_t> disowned_;
  std::atomic<std::size_t> doubtful_{0}; ///< partitions; spares the lock
  suspects suspects_;
  std::atomic<bool> suspicious_{false}; ///< spares the lock
};

} // namespace postrider::actors
