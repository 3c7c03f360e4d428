#pragma once

#include "core/limits/bottleneck.hpp"
#include "core/model.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace postrider {

/// Whether a delivery joins a batch. After `full` no other is offered.
enum class batch_fit : std::uint8_t { yes, no, full };

/// The lines in which the deliveries of one partition wait: one line for each
/// stream of each endpoint, in the order of their ids, one attempt at a time
/// in a `fifo` stream (G3). Endpoints take turns, so that a long line does not
/// keep a short one waiting, and none has more attempts in flight than its
/// limit. The linked endpoints of an order group share that order.
class lines {
public:
  /// Sets how an endpoint is to be served. Called before the first delivery
  /// of an endpoint that is not known, and when one that is known changes.
  void configure(std::int64_t endpoint, ordering order, int max_in_flight);

  /// Changes only the concurrency limit of a known endpoint.
  void limit(std::int64_t endpoint, int max_in_flight);

  /// Makes a known endpoint share its streams with the others that are linked
  /// to `group`; 0 ends that. If it is `skipped`, it waits for their earlier
  /// deliveries, but they do not wait for it.
  void link(std::int64_t endpoint, std::int64_t group, bool skipped = false);

  /// Whether something of this endpoint waits or is in flight. One that is
  /// idle is forgotten with its settings.
  bool knows(std::int64_t endpoint) const { return lanes_.contains(endpoint); }

  /// How many attempts of the endpoint may be taken from now on; `unlimited`
  /// until told otherwise. An endpoint that is idle keeps no allowance.
  static constexpr int unlimited = -1;
  void allow(std::int64_t endpoint, int attempts);
  /// Nothing of the endpoint is taken while it is blocked, whatever it is
  /// allowed.
  void block(std::int64_t endpoint, bool yes);
  /// Which delivery of the endpoint is taken next. Probes prefer unattempted
  /// deliveries, because a retry may fail for its payload.
  enum class pick : std::uint8_t { by_id, unattempted_first, unattempted_only };
  void prefer(std::int64_t endpoint, pick which);
  /// How many of the endpoint could be taken at once if they were allowed; 0
  /// while something is.
  int wanted(std::int64_t endpoint) const;
  /// `ordering` or `concurrency`, if that keeps a delivery waiting.
  bottleneck bottleneck_of(std::int64_t endpoint) const;

  /// Puts a delivery in its line, at its place by id: a retry that is due or
  /// a late commit goes before what came after it.
  void add(const delivery& waiting);

  /// Takes a delivery whose attempt may start now; nothing when all wait for
  /// another one to finish.
  std::optional<delivery> take();

  /// An attempt of this delivery is in flight already, begun by another driver:
  /// its stream waits for it as if it had been taken.
  void adopt(const delivery& taken);

  /// A delivery that was taken and could not be begun goes back to its place;
  /// what it was allowed is given back too.
  void put_back(const delivery& taken);

  /// The attempt of a taken delivery has ended, in whatever way: its stream
  /// moves on.
  void finish(std::int64_t endpoint, std::int64_t stream);

  /// Deliveries that may share the request of a taken one.
  struct companions {
    /// Streams, and how many from the head of each.
    std::vector<std::pair<std::int64_t, std::size_t>> heads;
    /// Some delivery cannot join, and goes only after this request.
    bool keeps_others_waiting = false;
  };
  /// Offers `fits` the followers of the delivery that was just taken, then the
  /// heads of its endpoint's other streams that may start. Each stream is
  /// offered in order, up to the first refusal or another member's delivery.
  companions
  find_companions(const delivery& taken,
                  const std::function<batch_fit(const delivery&)>& fits) const;
  /// Puts them in flight. They use neither concurrency nor allowance.
  void take_companions(std::int64_t endpoint, const companions& found);
  /// As `adopt` and `finish`. Companions finish before the taken delivery.
  void adopt_companion(const delivery& row);
  void finish_companion(std::int64_t endpoint, std::int64_t stream);
  /// Nothing of the endpoint is taken until it or its group has another
  /// delivery to send, or until `stop_awaiting`.
  void await_companions(std::int64_t endpoint);
  void stop_awaiting(std::int64_t endpoint);
  void stop_awaiting();

  /// Removes and returns what waits behind the row in its strict stream.
  std::vector<delivery> take_followers(const delivery& row, std::int64_t group);

  /// Removes and returns the waiting deliveries of an endpoint that match. The
  /// others keep their places, and the endpoint its allowance.
  std::vector<delivery>
  take_if(std::int64_t endpoint,
          const std::function<bool(const delivery&)>& matches);

  /// Removes and returns everything that waits, of one endpoint or of all.
  std::vector<delivery> clear(std::int64_t endpoint);
  std::vector<delivery> clear();

  std::size_t waiting() const noexcept { return waiting_; }
  std::size_t in_flight() const noexcept { return in_flight_; }

private:
  struct line {
    int out = 0;        ///< attempts in flight; of one request in `fifo`
    bool ready = false; ///< stands in its lane's `ready`
    /// The position of the first delivery in flight that others must follow.
    std::int64_t sending = 0;
    std::deque<delivery> waiting;

    void note_sending(std::int64_t position) {
      sending = sending == 0 ? position : std::min(sending, position);
    }
  };

  struct lane {
    ordering order = ordering::fifo;
    std::int64_t group = 0;
    int limit = 1;
    int allowed = unlimited;
    pick next = pick::by_id;
    bool skipped = false;
    bool blocked = false;
    bool filling = false; ///< awaits companions
    int in_flight = 0;
    bool in_turn = false;
    std::unordered_map<std::int64_t, line> streams;
    std::deque<std::int64_t> ready; ///< streams whose head may start
  };

  static bool may_start(const lane& of) {
    return of.in_flight < of.limit && of.allowed != 0 && !of.blocked
           && !of.filling;
  }
  void insert(const delivery& waiting);
  void offer(std::int64_t endpoint, lane& of, std::int64_t stream, line& in);
  std::deque<delivery>::iterator probe_in(const lane& of, line& in) const;
  bool promote_unattempted(lane& of) const;
  static bool keeps_order(const lane& of, const delivery& row) {
    return of.order == ordering::strict ? !row.overtaken : row.attempts == 0;
  }
  bool has_turn(const lane& of, const delivery& row) const {
    return of.group == 0 || !keeps_order(of, row)
           || row.position() <= end_of_turn(of, row.stream);
  }
  static constexpr auto no_bound = std::numeric_limits<std::int64_t>::max();
  static std::int64_t first_waiting(const lane& of, const line& in);
  void offer_group(std::int64_t group, std::int64_t stream);
  std::int64_t end_of_turn(const lane& of, std::int64_t stream) const;
  void note_arrival(std::int64_t endpoint);
  void unlink(std::int64_t endpoint, const lane& of);
  std::vector<std::int64_t> strict_members(std::int64_t endpoint,
                                           std::int64_t group) const;
  void queue(std::int64_t endpoint, lane& of);
  void forget_if_idle(std::int64_t endpoint);

  std::unordered_map<std::int64_t, lane> lanes_;
  std::unordered_map<std::int64_t, std::vector<std::int64_t>> groups_;
  std::deque<std::int64_t> turn_; ///< endpoints that may start an attempt
  std::set<std::int64_t> filling_;
  std::size_t waiting_ = 0;
  std::size_t in_flight_ = 0;
};

} // namespace postrider
