#include "core/retry/delivery_rules.hpp"

#include "core/ordering/withdrawal.hpp"
#include "core/retry/reset.hpp"

namespace postrider {

namespace {

/// With its jitter it stays within RabbitMQ's request timeout, so that the gap
/// timeout lets nothing pass the retry.
constexpr std::chrono::seconds broker_outage_wait{4};

bool has_default_retry(const endpoint& to) {
  static const auto& standard = *find_retry_policy("default");
  return to.retry == standard;
}

bool has_default_broker_retry(const endpoint& to) {
  return to.kind != target_kind::http && has_default_retry(to);
}

/// Whether a first retry has met the same short outage as the first attempt.
/// It is then repeated, since the next delay is far longer than that outage. On
/// a busy endpoint, the circuit breaker holds such retries instead.
bool is_short_outage(const endpoint& to, const delivery& row,
                     const health_policy& configured, health_effect effect,
                     std::chrono::nanoseconds failing_for) {
  constexpr std::chrono::seconds shortest_first_delay{4};
  // Includes the probe that a circuit breaker sends after 10 s.
  constexpr std::chrono::seconds longest{12};
  return to.retry_any_error && effect == health_effect::transient
         && failing_for >= shortest_first_delay && failing_for < longest
         && row.max_attempts <= 0 && attempts_since_reset(row) == 1
         && has_default_retry(to) && has_adaptive_health(to, configured);
}

retry_policy broker_outage_policy(retry_policy out) {
  out.waits = {broker_outage_wait};
  out.max_attempts = unlimited_attempts;
  out.unlimited = true;
  return out;
}

} // namespace

std::optional<end_reason> cancellation_of(const endpoint* to,
                                          const delivery& row,
                                          const event_content* event) {
  if (!to || to->deleted)
    return end_reason::endpoint_deleted;
  if (!to->withdrawn.empty())
    if (const auto why = withdrawal_of(*to, row.id))
      return why;
  // The payload can be read before the notice of its erasure arrives.
  if (event && event->erased)
    return end_reason::payload_erased;
  return std::nullopt;
}

std::optional<settlement_plan>
refusal_of(const endpoint* to, const delivery& row, const event_content* event,
           bool usable, std::chrono::milliseconds left) {
  if (const auto why = cancellation_of(to, row, event))
    return settlement_plan{delivery_state::cancelled, *why};
  if (!event || !usable)
    return settlement_plan{delivery_state::failed, end_reason::unusable};
  if (attempts_since_reset(row) >= attempt_limit(*to, row))
    return settlement_plan{delivery_state::failed, end_reason::exhausted};
  if (left.count() <= 0)
    return settlement_plan{delivery_state::failed, end_reason::expired};
  return std::nullopt;
}

bool is_broker_outage(const endpoint& to, const health_policy& configured,
                      health_effect effect, attempt_error error) {
  // A nack can come from one full queue, while others take their messages.
  return effect == health_effect::transient
         && error != attempt_error::broker_nack && has_default_broker_retry(to)
         && has_adaptive_health(to, configured);
}

health_policy health_policy_for(const endpoint& to,
                                const health_policy& configured) {
  auto out =
      effective_policy(to.health_policy, configured, to.custom_health.get());
  out.adaptive = has_adaptive_health(to, configured);
  if (to.retry.unlimited) {
    out.shed = false;
    out.max_suspended = std::chrono::years{100};
    out.max_backoff = to.retry.waits.back();
  } else if (has_default_broker_retry(to)) {
    out.max_backoff = broker_outage_wait;
  }
  return out;
}

bool has_adaptive_health(const endpoint& to, const health_policy& configured) {
  return to.retry.unlimited
         || effective_policy(to.health_policy, configured,
                             to.custom_health.get())
                .adaptive;
}

settlement_plan plan_attempt(const endpoint& to, const delivery& row,
                             const classification& verdict,
                             std::chrono::milliseconds left, double random,
                             const retry_settings& settings,
                             attempt_error error,
                             std::chrono::nanoseconds failing_for) {
  const bool is_outage =
      row.max_attempts <= 0
      && is_broker_outage(to, settings.health, verdict.health, error);
  // A copy allocates, so only a row with a policy of its own gets one.
  std::optional<retry_policy> own;
  if (is_outage)
    own = broker_outage_policy(to.retry);
  else if (const int limit = attempt_limit(to, row);
           limit != to.retry.max_attempts)
    own.emplace(to.retry).max_attempts = limit;
  const auto& policy = own ? *own : to.retry;
  const bool repeats =
      !is_outage
      && is_short_outage(to, row, settings.health, verdict.health, failing_for);
  const int made = (is_outage ? row.attempts : attempts_since_reset(row))
                   + (repeats ? 0 : 1);
  auto plan = plan_settlement(verdict, policy, made, left, random,
                              settings.retry_after_max);
  plan.outside_schedule = is_outage || repeats;
  if (!verdict.recoverable || !has_adaptive_health(to, settings.health))
    return plan;
  if (const auto wait = next_wait(policy, made, random, verdict.failure);
      wait && *wait <= left) {
    plan.state = delivery_state::retrying;
    plan.reason = end_reason::none;
    plan.wait = *wait;
  }
  return plan;
}

void hold_retry(settlement_plan& plan, const endpoint& to,
                const health_policy& configured) {
  // Holding discards the due time, so adaptive policies hold a retry only once
  // it is due.
  if (plan.state == delivery_state::retrying
      && !has_adaptive_health(to, configured))
    plan.state = delivery_state::held;
}

void cancel_withdrawn_retry(settlement_plan& plan, const endpoint& to,
                            const delivery& row) {
  if (!stays_open(plan))
    return;
  if (const auto why = withdrawal_of(to, row.id)) {
    plan.state = delivery_state::cancelled;
    plan.reason = *why;
  }
}

} // namespace postrider
