#include "actors/breaker/breaker_state.hpp"

// Passes the result of each attempt to the endpoint's circuit, ramp and
// concurrency limit.

namespace postrider::actors {

void breaker_state::report(const health_report& what) {
  const auto& sign = what.sign;
  if (sign.trial)
    trial_out = letting_in = retry_probe = nothing_found = false;
  // A failure that the concurrency limit handles must not also cut the rate.
  const bool too_many = sign.effect != health_effect::clears
                        && what.pause.count() == 0
                        && overload.exceeds_known(sign.concurrency);
  if (!sign.trial && !sign.probe && !too_many)
    pace.record(sign, what.pause, now());
  if (what.pause.count() > 0)
    pause(what.pause);
  const auto permits = spoken;
  turn_to(policy.adaptive ? judge_adaptive(what) : judge_scheduled(what),
          sign.asked);
  // A probe that says nothing about the endpoint is followed by another.
  if (sign.trial && holding() && sign.effect == health_effect::none)
    begin_trial();
  // After a failure the partition waits for a permit.
  if (spoken == permits && sign.effect != health_effect::clears)
    tell(word());
}

health breaker_state::judge_adaptive(const health_report& what) {
  const auto& sign = what.sign;
  if (sign.trial || sign.probe)
    meters().trials.add();
  if (what.successes > 0)
    outage.note_successes(what.successes, what.last_success);
  const bool succeeded = sign.effect == health_effect::clears;
  const bool throttled = sign.effect == health_effect::rate_limited;
  if (of.state == health_state::healthy && sign.effect != health_effect::none) {
    if (!succeeded)
      recent_rate = what.recent_rate;
    if (throttled && !pace.ramping())
      pace.rise(policy.ramp_start, recent_rate, now() + what.pause);
    if (succeeded && overload.limit() > 0)
      outage.close(now()); // the receiver was full, and has a free slot now
    if (sign.probe && !succeeded) {
      overload.probe_failed(sign.concurrency);
    } else if ((succeeded || throttled
                || sign.effect == health_effect::transient)
               && overload.record(sign.concurrency, !succeeded,
                                  to->max_in_flight)) {
      outage.close(now());
      return of;
    }
  }
  auto next = outage.record(of, policy, sign, now(),
                            std::uniform_real_distribution<double>{}(jitter));
  if (not_before)
    outage.note_retry_after(*not_before);
  if (what.blocks_for)
    outage.note_blocking_retry(now() + *what.blocks_for);
  return next;
}

health breaker_state::judge_scheduled(const health_report& what) {
  const auto& sign = what.sign;
  failures.add_successes(what.successes, policy, now());
  if (what.successes > 0 && of.state == health_state::healthy)
    of.transient_streak = of.auth_streak = 0;
  const bool failed = sign.effect == health_effect::transient && sign.first;
  const bool ratio_reached = (failed || sign.effect == health_effect::clears)
                             && failures.add(failed, policy, now());
  return after_attempt(of, policy, sign, ratio_reached, now());
}

} // namespace postrider::actors
