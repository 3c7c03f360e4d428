#pragma once

#include "core/attempt.hpp"
#include "core/retry/retry.hpp"
#include "core/retry/retry_statuses.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

namespace postrider {

/// Where a delivery stands. `queued` and `retrying` rows are in the hot table;
/// the others are told by the final attempt.
enum class delivery_state : std::uint8_t {
  queued,
  retrying,
  held,
  succeeded,
  failed,
  cancelled,
  scheduled, ///< not due yet; only the catalog sees such deliveries
};
std::string_view to_string(delivery_state state);
std::optional<delivery_state> parse_delivery_state(std::string_view text);

/// Why a delivery ended otherwise than by success. Closed list, same names in
/// SQL and API.
enum class end_reason : std::uint8_t {
  none,
  exhausted,       ///< no attempt left
  expired,         ///< older than its deadline
  rejected,        ///< a status that no retry can mend
  redirected,      ///< 3xx; never followed
  gone,            ///< 410
  blocked_address, ///< refused by the address guard
  endpoint_deleted,
  aborted,           ///< its receiver wants no more of it (`abort-message`)
  endpoint_disabled, ///< nothing is kept for its endpoint
  shed,              ///< its endpoint is suspended and keeps nothing
  evicted,           ///< more was held for its endpoint than may be
  unusable,          ///< the row can't be sent (bad URL or header)
  crashed,           ///< its handling has ended a worker too often
  withdrawn,         ///< an operator took it back
  drained,           ///< `drain --to` handed it to a broker
  payload_erased,    ///< an operator erased what it was to bring; the last
};
std::string_view to_string(end_reason reason);
std::optional<end_reason> parse_end_reason(std::string_view text);

/// What a result means for the endpoint's health (used by the breaker).
enum class health_effect : std::uint8_t {
  none,
  clears,
  transient,
  rate_limited,
  auth,
  gone
};

/// Whether the payload may have caused a failure, so that the receiver might
/// accept the next one.
enum class payload_fault : std::uint8_t {
  no,       ///< no response, or one about the whole endpoint
  possible, ///< an error status
  likely,   ///< status 500
};

/// What the result of an attempt means, in terms that every target shares.
struct classification {
  enum class action : std::uint8_t {
    succeed,
    retry,
    fail,
    defer
  } what = action::retry;
  end_reason reason = end_reason::none; ///< when `fail`
  health_effect health = health_effect::none;
  /// `gone` because of the header `webhook-delivery: disable`.
  bool asked = false;
  payload_fault payload = payload_fault::no;
  /// With `fail`: an adaptive health policy retries it all the same.
  bool recoverable = false;
  /// How long the receiver asks not to be sent anything; not capped yet.
  std::chrono::milliseconds retry_after{0};
  /// With `fail`: the receiver or a setting of the endpoint asks for it, so
  /// that not even unlimited attempts retry it.
  bool deliberate = false;
  attempt_failure failure = {};
};

/// Whether the policy retries such a failure, while attempts and time remain.
inline bool is_retried(const classification& verdict,
                       const retry_policy& policy) {
  return verdict.what == classification::action::retry
         || (verdict.what == classification::action::fail && policy.unlimited
             && !verdict.deliberate);
}

/// Classifies an attempt that got no response, for any kind of target.
/// `retry_any` is the endpoint's `retry_any_error`.
classification classify_fault(attempt_error error, bool retry_any = false);

/// What the row becomes after an attempt.
struct settlement_plan {
  /// `queued` stands for "give back without spending an attempt".
  delivery_state state = delivery_state::queued;
  end_reason reason = end_reason::none;
  /// For `retrying`: from the moment of writing, by the database's clock.
  std::chrono::milliseconds wait{0};
  /// What the attempt says of the endpoint's health.
  health_effect effect = health_effect::none;
  /// Its receiver asked for the end by `webhook-delivery: disable`.
  bool asked = false;
  /// For how long the receiver asks to be left alone, all of its endpoint
  /// (Retry-After on 429 and 503, capped), whatever becomes of this delivery.
  std::chrono::milliseconds pause{0};
  payload_fault payload = payload_fault::no;
  /// The part of `wait` that `pause` has added to the retry schedule's.
  std::chrono::milliseconds extension{0};
  /// The attempt is left out of `attempts_since_reset`.
  bool outside_schedule = false;
};

/// Decides what follows an attempt.
/// `made` counts this attempt too (1 = the first has ended), `remaining` is
/// the time left to the deadline, `random` is in [0, 1). `retry_after` can only
/// delay the retry, is capped at `retry_after_cap` and adds no attempt. A wait
/// that would end past the deadline means `failed`, `expired`.
settlement_plan plan_settlement(const classification& verdict,
                                const retry_policy& policy, int made,
                                std::chrono::milliseconds remaining,
                                double random,
                                std::chrono::milliseconds retry_after_cap);

/// Reads Retry-After: whole seconds, or an HTTP date in any of its three forms
/// against `now`. Never negative; nothing if malformed. (RESP-07, RESP-08.)
std::optional<std::chrono::seconds>
parse_retry_after(std::string_view value, std::chrono::sys_seconds now);

} // namespace postrider
