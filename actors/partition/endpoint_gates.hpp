#pragma once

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

/// What happens to a row that was read: it is queued, returned to the reader,
/// held or cancelled.
enum class admission { line, back, hold, cancel };

/// An endpoint with traffic, and the latest permit of its circuit breaker.
struct endpoint_gate {
  admission admit(const delivery& row);
  bool circuit_allows() const {
    return !word.circuit_open || (word.probe != 0 && word.probe != probed);
  }

  /// The order group whose streams it shares at the moment; 0: none.
  std::int64_t linked_group() const {
    return skipped || to->order == ordering::none ? 0 : to->group;
  }

  breaker_actor breaker;
  endpoint_ptr to;
  permit word;
  int at_gate = 0;    ///< gate changes that the reader has not confirmed
  id_list given_back; ///< returned to the reader with the next change
  /// Outcomes up to this position must be recorded before the gate opens.
  std::uint64_t held_upto = 0;
  read_gate gate{}; ///< the latest change
  time_point gate_at{};
  bool reading = false; ///< reopened, and the backlog is still being read
  int reopened = 0;     ///< times reopened without progress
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
  bool failing = false;     ///< its last attempt was a transient failure
  std::uint64_t probed = 0; ///< the last `permit::probe` that was used
  bottleneck delayed_by = bottleneck::none; ///< since the last sample
  bool stalling = false; ///< its last request timed out or was throttled
  bool skipped = false;  ///< its order group does not wait for it
  std::int64_t outage_scope = 0; ///< its entry in `stream_outages`; 0: none
  batch_splitter splitter;
};

/// The endpoints of a partition and the reasons they may not send, which it
/// applies to the partition's queues.
class endpoint_gates {
public:
  explicit endpoint_gates(lines& waiting) : waiting_{waiting} {}

  endpoint_gate* find(std::int64_t endpoint) {
    const auto found = gates_.find(endpoint);
    return found == gates_.end() ? nullptr : &found->second;
  }
  endpoint_gate& add(std::int64_t endpoint) { return gates_[endpoint]; }
  void erase(std::int64_t endpoint);
  auto begin() { return gates_.begin(); }
  auto end() { return gates_.end(); }
  std::size_t size() const { return gates_.size(); }

  /// Stores a new permit and returns the previous one.
  permit exchange_permit(endpoint_gate& of, const permit& next);
  /// Lets the endpoint's queue start as many attempts as its permit allows.
  void set_lane(const endpoint_gate& of, int tokens = 0);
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

  /// Blocks while the master key of its secrets is missing.
  void wait_for_key(std::int64_t endpoint) { block(locked_, endpoint); }
  void unlock(std::int64_t endpoint);

  bool is_throttled(std::int64_t endpoint) const {
    return crowded_.contains(endpoint) || paced_.contains(endpoint);
  }

  /// Gate changes that wait for outcomes to be recorded.
  void postpone_change(std::int64_t endpoint) { postponed_.insert(endpoint); }
  bool cancel_postponed(std::int64_t endpoint) {
    return postponed_.erase(endpoint) > 0;
  }
  std::set<std::int64_t> take_postponed() {
    return std::exchange(postponed_, {});
  }

private:
  void block(std::set<std::int64_t>& reason, std::int64_t endpoint);

  lines& waiting_;
  std::unordered_map<std::int64_t, endpoint_gate> gates_;
  std::set<std::int64_t> metered_;
  std::set<std::int64_t> crowded_;
  std::set<std::int64_t> paced_;
  std::set<std::int64_t> locked_;
  std::set<std::int64_t> postponed_;
};

} // namespace postrider::actors
