#include "actors/breaker/breaker_state.hpp"

#include <utility>

// Starts probes when they are due. While the circuit is open in memory, the
// partition picks one from its queues. For a degraded or suspended endpoint the
// reader searches the held deliveries.

namespace postrider::actors {

namespace {

// Longer than any attempt: the result of the probe was lost.
constexpr std::chrono::seconds probe_timeout{90};

} // namespace

/// When the timer starts the next search, which is more exact than the health
/// clock.
std::optional<time_point> breaker_state::next_search() const {
  if (!holding() || trial_out || paused || saving || to->deleted
      || pause_left().count() > 0)
    return std::nullopt;
  return rules->next_search();
}

void breaker_state::permit_probe(
    permit& out, const breaker_rules::restrictions& limits) const {
  if (out.what == permit::mode::trial)
    out.unattempted = rules->search_excludes_retries();
  out.in_round = rules->in_round(now());
  const auto& probe = limits.open_circuit;
  out.circuit_open = probe.has_value();
  if (probe && now() >= probe->unattempted_at) {
    out.probe = probe->number;
    out.unattempted = now() < probe->retry_at;
  }
}

/// `sent` is the permit that the partition has.
void breaker_state::schedule_probe(const permit& sent) {
  if (const auto at = next_search())
    wake_in(*at - now());
  if (!sent.circuit_open || (sent.probe != 0 && !sent.unattempted))
    return;
  if (const auto next = rules->limits().open_circuit)
    wake_in((sent.probe == 0 ? next->unattempted_at : next->retry_at) - now());
}

void breaker_state::clock(bool held) {
  if (!held)
    rules->note_empty_queue(now());
  turn_to(after_time(of, policy, now()), false);
  // The partition may have missed the permit.
  if (told.what == permit::mode::trial && now() >= trial_since + reminded_after)
    tell(word());
  if (paused || !rules->probe_due(now()) || saving)
    return;
  if (trial_out && now() < trial_since + probe_timeout)
    return;
  // Queued deliveries may not be marked as held yet; a search finds them.
  if (held || rules->next_search())
    begin_trial();
  else if (of.state == health_state::degraded)
    turn_to(rules->become_idle(now()), false);
  else if (policy.shed && !std::exchange(letting_in, true))
    save();
}

void breaker_state::begin_trial() {
  if (paused || saving || !rules->probe_due(now()) || pause_left().count() > 0
      || !rules->begin_search(now()))
    return;
  trial_out = true;
  trial_since = now();
  tell(word());
}

void breaker_state::no_probe_found() {
  if (rules->widen_search(now())) {
    tell(word());
    return;
  }
  trial_out = false;
  turn_to(rules->end_empty_search(now()), false);
}

} // namespace postrider::actors
