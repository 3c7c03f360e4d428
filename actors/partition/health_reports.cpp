#include "actors/partition/partition_state.hpp"
#include "core/retry/reset.hpp"

#include <utility>

// Decides what follows a result under the endpoint's health policy, and reports
// the result to its circuit breaker.

namespace postrider::actors {

bool partition_state::is_adaptive(const endpoint& to) const {
  return effective_policy(to.health_policy, options.health,
                          to.custom_health.get())
      .adaptive;
}

settlement_plan partition_state::plan_for(const open_attempt& open,
                                          const attempt_result& result,
                                          double random) {
  const auto& to = *open.what.to;
  const auto& row = open.what.row;
  auto policy = to.retry;
  policy.max_attempts = limit_of(open.what);
  const auto left = remaining(open.what);
  const auto verdict = targets::target_of(to).classify(
      {to, row, options.around.wall_clock(), open.probe || row.trial}, result);
  const int made = attempts_since_reset(row) + 1;
  auto plan = plan_settlement(verdict, policy, made, left, random,
                              options.retry_after_max);
  if (!verdict.recoverable || !is_adaptive(to))
    return plan;
  if (const auto wait = next_wait(policy, made, random);
      wait && *wait <= left) {
    plan.state = delivery_state::retrying;
    plan.reason = end_reason::none;
    plan.wait = *wait;
  }
  return plan;
}

void partition_state::follow_permit(const guard& of,
                                    settlement_plan& plan) const {
  if (plan.state != delivery_state::retrying)
    return;
  const auto mode = of.word.what;
  if (mode == permit::mode::stop) {
    plan.state = delivery_state::cancelled;
    plan.reason = end_reason::endpoint_disabled;
    plan.wait = {};
  } else if ((mode == permit::mode::hold || mode == permit::mode::trial)
             && !is_adaptive(*of.to)) {
    // Holding discards the due time, so adaptive policies hold a retry only
    // once it is due.
    plan.state = delivery_state::held;
  }
}

void partition_state::report_health(guard& of, const open_attempt& open,
                                    const attempt_result& result,
                                    const settlement_plan& plan) {
  // False for the probe of a breaker that has been restarted since.
  const bool trial = of.trying == open.what.row.id;
  if (trial)
    of.trying = 0;
  const bool succeeded = plan.effect == health_effect::clears;
  of.failing = plan.effect == health_effect::transient;
  const bool timed_out = !result.status
                         && (result.error == attempt_error::timeout_response
                             || result.error == attempt_error::write_timeout
                             || result.error == attempt_error::connect_timeout);
  note_stalling(of, timed_out || plan.effect == health_effect::rate_limited);
  if (succeeded)
    of.recent.add(of.used);
  if (!trial && !open.probe) {
    if (succeeded && !of.word.listen) {
      ++of.successes;
      return;
    }
    if (plan.effect == health_effect::none && plan.pause.count() == 0)
      return;
  }
  // Retries do not open the circuit, except those of a split batch: they follow
  // each other without a backoff.
  const bool first =
      open.what.row.attempts == 0 || of.splitter.current(open.batch.part) != 0;
  self->send(of.breaker, atom::report_v,
             health_report{.sign = {.effect = plan.effect,
                                    .first = first,
                                    .trial = trial,
                                    .asked = plan.asked,
                                    .probe = open.probe,
                                    .payload_suspect = plan.payload_suspect,
                                    .timed_out = timed_out,
                                    .concurrency = open.concurrency,
                                    .started = open.started},
                           .successes = std::exchange(of.successes, 0),
                           .pause = plan.pause,
                           .recent_rate = of.recent.per_second(),
                           .last_success = of.recent.last(),
                           .blocks_for = blocking_time(open.what, plan)});
  if (succeeded)
    return;
  // Until the breaker replies, nothing begins and every success is reported.
  waiting.allow(open.what.row.endpoint, 0);
  of.word.listen = true;
}

} // namespace postrider::actors
