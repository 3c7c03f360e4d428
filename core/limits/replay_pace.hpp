#pragma once

#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace postrider {

/// A position in a replay's scan, which varies only one of the two members.
struct replay_place {
  std::string event = "00000000-0000-0000-0000-000000000000";
  std::int64_t delivery = 0;

  /// Follows every other position.
  static replay_place end() {
    return {"ffffffff-ffff-ffff-ffff-ffffffffffff", 0};
  }
  // NOLINTNEXTLINE(modernize-use-nullptr): Clang 14 misreads the default
  friend auto operator<=>(const replay_place&, const replay_place&) = default;
};

/// A delivery that a scan has found. An endpoint has at most one at a place.
struct replay_candidate {
  replay_place place;
  std::int64_t endpoint = 0;
  std::int64_t group = 0; ///< the endpoint's order group, or 0
  /// False if it will be held or skipped, which delays no live event.
  bool competes = true;
};

/// What an endpoint's queue still has of one replay.
struct replay_backlog {
  std::vector<std::int64_t> waiting; ///< the ids that wait for their turn
  int parallel = 1; ///< how many of them can be in flight together
  int ahead = 0;    ///< other deliveries that are queued before them
};

/// A replay's state for one endpoint.
struct replay_lane {
  std::vector<std::int64_t> waiting;
  /// How many have left the queue in about the last second.
  double finished = 0;
  /// Set if it has fallen behind the scan: it has had everything up to here.
  std::optional<replay_place> behind;
  std::int64_t group = 0;
  int window = 0; ///< how many may wait; derived by `observe`
};

/// Limits how many deliveries of a replay wait in each endpoint's queue, so
/// that live events wait only about two seconds behind them. Only the replay's
/// own deliveries use up the limit, so a busy endpoint cannot starve it.
///
/// An endpoint without room falls behind while the scan goes on for the others,
/// and a later step scans again from its place. Each endpoint and each order
/// group gets its deliveries once and in order.
///
/// A step calls `observe`, `start`, `admit` and `queued`, in this order.
struct replay_pace {
  /// An endpoint may always have this many waiting.
  static constexpr int least_window = 4;
  /// Endpoints beyond this many at a time are not paced.
  static constexpr std::size_t max_lanes = 1'000;
  /// Of all endpoints together. One step can exceed it.
  static constexpr int max_waiting = 20'000;
  static constexpr std::chrono::milliseconds shortest_wait{25};
  static constexpr std::chrono::milliseconds longest_wait{500};

  std::map<std::int64_t, replay_lane> lanes; ///< by endpoint
  /// The place of every endpoint that is not behind.
  replay_place head;
  std::chrono::milliseconds observed_at{0};
  /// Until the next look at queues that are full.
  std::chrono::milliseconds wait = shortest_wait;

  /// `found` lacks the endpoints at which nothing waits any more.
  void observe(std::chrono::milliseconds now,
               const std::map<std::int64_t, replay_backlog>& found);
  /// How many more deliveries the endpoint may get now.
  int room(std::int64_t endpoint) const;
  /// Where to scan next; nothing if all that is left has to wait.
  std::optional<replay_place> start() const;
  /// Takes the result of a scan after `from` and up to `to`, in order. Returns
  /// the indexes of the deliveries to create.
  std::vector<std::size_t> admit(std::span<const replay_candidate> found,
                                 const replay_place& from,
                                 const replay_place& to);
  void queued(std::int64_t endpoint, std::int64_t delivery);

  /// Every endpoint has had everything up to here; `end()` once it is done.
  replay_place rear() const;
  /// Notes that a node that does not pace has covered everything up to `place`.
  void skip_to(const replay_place& place);
};

} // namespace postrider
