#pragma once

#include "actors/partition/restart_recovery.hpp"
#include "actors/protocol.hpp"
#include "core/health/success_rate.hpp"
#include "core/limits/tenant_limits.hpp"
#include "core/ordering/batch_splitter.hpp"
#include "core/ordering/lines.hpp"

#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>

namespace postrider::actors {

/// What happens to a row that was read: it is queued, returned to the reader or
/// held.
enum class admission { line, back, hold };

/// A fault on our side that failed an endpoint's latest request.
struct platform_fault {
  bottleneck what = bottleneck::none;
  std::string detail;
  time_point seen_at{};
};

/// An endpoint with traffic, and the latest permit of its circuit breaker.
struct endpoint_gate {
  admission admit(const delivery& row);
  /// Whether the permit keeps rows out of the queue.
  bool is_closed() const {
    return word.what != permit::mode::open && word.what != permit::mode::wait;
  }
  bool circuit_allows() const {
    return !word.circuit_open || (word.probe != 0 && word.probe != probed);
  }
  /// It is healthy, and no message about it is awaited.
  bool is_calm() const {
    return word.what == permit::mode::open && !word.circuit_open
           && word.limited_by == bottleneck::none && !unconfirmed
           && at_gate == 0 && !gated && !reading && trying == 0 && !fault
           && !to->locked;
  }

  breaker_actor breaker;
  endpoint_ptr to; ///< the latest version
  permit word;
  /// The circuit breaker has yet to confirm an update that voids the permit.
  bool unconfirmed = false;
  /// Reported to the circuit breaker. Until a permit takes all of them into
  /// account, nothing starts: the last may have had a Retry-After.
  std::uint64_t failures = 0;
  int at_gate = 0;    ///< gate changes that the reader has not confirmed
  id_list given_back; ///< returned to the reader with the next change
  /// Outcomes up to this position must be recorded before the gate opens.
  std::uint64_t held_upto = 0;
  read_gate gate{}; ///< the latest change
  time_point gate_at{};
  bool keeps_rows = false; ///< that change only repeats the one before
  bool reading = false;    ///< reopened, and the backlog is still being read
  int reopened = 0;        ///< times reopened without progress
  time_point asked_at{};
  bool gated = false;      ///< the gate is closed
  std::int64_t trying = 0; ///< the delivery that is its probe; 0: none
  bool asked = false;      ///< tokens have been requested
  int running = 0;
  int successes = 0; ///< not reported yet
  time_point used{};
  /// Its place in its tenant's queue.
  std::optional<tenant_limits::waiter> seat;
  success_rate recent;
  bool failing = false; ///< its last attempt was a transient failure
  /// The start of the earliest first attempt in that run of failures. Retries
  /// begin no outage, since their payloads may be the cause.
  std::optional<time_point> failing_since;
  std::uint64_t probed = 0; ///< the last `permit::probe` that was used
  bottleneck delayed_by = bottleneck::none; ///< since the last sample
  bool stalling = false; ///< its last request timed out or was throttled
  bool skipped = false;  ///< its order group does not wait for it
  std::int64_t outage_scope = 0; ///< its entry in `stream_outages`; 0: none
  batch_splitter splitter;
  std::optional<platform_fault> fault;
  /// Its circuit breaker knows of the time lost on our side up to then.
  time_point excused_until{};
};

/// The endpoints of a partition and the reasons they may not send, which it
/// applies to the partition's queues.
class endpoint_gates {
public:
  endpoint_gates(lines& waiting, const restart_recovery& restart)
      : waiting_{waiting}, restart_{restart} {}

  endpoint_gate* find(std::int64_t endpoint) {
    const auto found = gates_.find(endpoint);
    return found == gates_.end() ? nullptr : &found->second;
  }
  endpoint_gate& add(const endpoint_ptr& to);
  void erase(std::int64_t endpoint);
  auto begin() { return gates_.begin(); }
  auto end() { return gates_.end(); }

  /// Stores a new permit and returns the previous one.
  permit exchange_permit(endpoint_gate& of, const permit& next);
  /// Lets the endpoint's queue start as many attempts as its permit allows.
  void set_lane(const endpoint_gate& of, int tokens = 0);
  /// Puts the endpoint's queue, if it has one, in its order group.
  void link(const endpoint_gate& of) {
    const auto& to = *of.to;
    waiting_.link(to.id, to.order == ordering::none ? 0 : to.group, of.skipped);
  }
  /// Configures the endpoint's queue, unless it has one.
  void open_lane(const endpoint_gate& of);
  /// Applies new settings to its queue, if it has one.
  void reconfigure(const endpoint& to);
  /// Call when a request's place is free. A held probe waits for what is in
  /// flight, and a delivery that was not sent has not used up the probe.
  void offer_probe(const endpoint_gate& of) {
    if (of.word.circuit_open || (of.trying != 0 && of.running == 0))
      set_lane(of);
  }
  /// Endpoints that need a token for each attempt.
  const std::set<std::int64_t>& metered() const { return metered_; }

  /// Blocks for a rate limit or a backoff.
  void wait_for_timer(std::int64_t endpoint) { block(paced_, endpoint); }
  void timer_fired();

  /// Blocks while the tenant is at its concurrency limit.
  void wait_for_tenant(std::int64_t endpoint) { block(crowded_, endpoint); }
  void release_tenant(const std::string& tenant);
  /// False if none was waiting.
  bool release_all_tenants();

  /// Blocks while the master key of its secrets is missing, until
  /// `reconfigure`.
  void wait_for_key(std::int64_t endpoint) { block(locked_, endpoint); }

  bool is_throttled(std::int64_t endpoint) const {
    return crowded_.contains(endpoint) || paced_.contains(endpoint);
  }

private:
  void block(std::set<std::int64_t>& reason, std::int64_t endpoint);

  lines& waiting_;
  const restart_recovery& restart_;
  std::unordered_map<std::int64_t, endpoint_gate> gates_;
  std::set<std::int64_t> metered_;
  std::set<std::int64_t> crowded_;
  std::set<std::int64_t> paced_;
  std::set<std::int64_t> locked_;
};

} // namespace postrider::actors
