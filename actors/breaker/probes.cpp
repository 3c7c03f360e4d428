#include "actors/breaker/breaker_state.hpp"

#include <utility>

// Starts probes when they are due. While the circuit is open in memory, the
// partition picks one from its queues. For a degraded or suspended endpoint the
// reader searches the held deliveries.

namespace postrider::actors {

namespace {

// Longer than any attempt: the result of the probe was lost.
constexpr std::chrono::seconds probe_timeout{90};
// The gap between two events of steady traffic does not close the circuit.
constexpr std::chrono::seconds idle_after{1};

} // namespace

bool breaker_state::probe_due() const {
  return policy.adaptive ? holding() && now() >= outage.first_probe_at()
                         : trial_due(of, now());
}

/// Whether the timer starts the next search, which is more exact than the
/// health clock.
bool breaker_state::may_search() const {
  return policy.adaptive && holding() && !trial_out && !nothing_found && !paused
         && !saving && !to->deleted && pause_left().count() == 0;
}

void breaker_state::permit_probe(permit& out) const {
  if (out.what == permit::mode::trial)
    out.unattempted = policy.adaptive && !retry_probe;
  out.circuit_open = open_in_memory();
  if (out.circuit_open && now() >= outage.first_probe_at()) {
    out.probe = outage.probe_number();
    out.unattempted = now() < outage.retry_probe_at();
  }
}

/// `sent` is the permit that the partition has.
void breaker_state::schedule_probe(const permit& sent) {
  if (may_search() || (sent.circuit_open && sent.probe == 0))
    wake_in(outage.first_probe_at() - now());
  else if (sent.circuit_open && sent.unattempted)
    wake_in(outage.retry_probe_at() - now());
}

void breaker_state::clock(bool held) {
  const bool awaits_retry = outage.awaits_blocking_retry(now());
  if (open_in_memory() && !held && !awaits_retry
      && now() >= outage.retry_probe_at() + idle_after)
    outage.close_idle(policy, now());
  turn_to(after_time(of, policy, now()), false);
  // The partition has not listed its requests in flight, or missed the permit.
  if ((told.what == permit::mode::stop && !in_flight)
      || (told.what == permit::mode::trial
          && now() >= trial_since + reminded_after))
    tell(word());
  if (paused || !probe_due() || saving)
    return;
  if (trial_out && now() < trial_since + probe_timeout)
    return;
  // Queued deliveries may not be marked as held yet; a search finds them.
  if (held || (policy.adaptive && !nothing_found))
    begin_trial();
  else if (of.state == health_state::degraded && !awaits_retry)
    become_idle();
  else if (of.state != health_state::degraded && policy.shed
           && !std::exchange(letting_in, true))
    save();
}

void breaker_state::become_idle() {
  auto next = after_idle(of, policy);
  if (policy.adaptive) {
    next.transient_streak = 0;
    outage.close_idle(policy, now());
  }
  turn_to(next, false);
}

void breaker_state::begin_trial() {
  if (paused || saving || !probe_due() || pause_left().count() > 0)
    return;
  if (policy.adaptive) {
    pace.level();
    if (pace.take(1, now()) == 0) { // the endpoint's own rate
      nothing_found = true;
      return;
    }
  } else {
    meters().trials.add();
  }
  trial_out = true;
  retry_probe = false;
  trial_since = now();
  tell(word());
}

void breaker_state::no_probe_found() {
  if (policy.adaptive && !retry_probe && now() >= outage.retry_probe_at()) {
    retry_probe = true;
    tell(word());
    return;
  }
  trial_out = false;
  auto next = of;
  if (policy.adaptive) {
    outage.end_round();
    nothing_found = probe_due();
    if (!nothing_found)
      next.trial_at = outage.first_probe_at();
  }
  turn_to(next, false);
}

} // namespace postrider::actors
