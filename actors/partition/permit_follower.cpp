#include "actors/partition/permit_follower.hpp"

#include <algorithm>
#include <utility>

namespace postrider::actors {

using namespace std::chrono;

namespace {

bool is_holding(permit::mode what) {
  return what == permit::mode::hold || what == permit::mode::trial;
}

} // namespace

void permit_follower::follow(std::int64_t endpoint, const permit& next) {
  auto* of = gates_.find(endpoint);
  if (!of)
    return;
  const bool reopen = next.reopen && !is_reopening(*of);
  const auto was = gates_.exchange_permit(*of, next).what;
  of->word.reopen = reopen;
  breakers_.note_availability(*of);
  if (next.tokens == 0
      && (was != next.what || reopen || next.what == permit::mode::trial))
    change_mode(*of, was);
  gates_.set_lane(*of, next.tokens);
}

void permit_follower::change_mode(endpoint_gate& of, permit::mode was) {
  // A probe that is no longer wanted may still wait for what is in flight.
  const bool probe_dropped =
      of.word.what != permit::mode::trial && std::exchange(of.trying, 0) != 0;
  switch (of.word.what) {
  case permit::mode::wait:
    break;
  case permit::mode::open:
    of.reopened += of.word.reopen && of.reading;
    // A restarted circuit breaker may not know that the gate is closed.
    if (of.word.reopen || of.gated)
      set_gate(of, read_gate::reopen);
    break;
  case permit::mode::hold:
    if (!is_holding(was) || of.at_gate > 0 || probe_dropped)
      set_gate(of, read_gate::hold);
    break;
  case permit::mode::trial:
    if (!is_holding(was)) // the previous permit was lost
      set_gate(of, read_gate::hold);
    if (of.trying == 0)
      set_gate(of, read_gate::trial);
    break;
  case permit::mode::stop:
    set_gate(of, read_gate::hold);
    break;
  case permit::mode::park:
    set_gate(of, read_gate::park);
    break;
  }
}

/// Waiting deliveries return to the reader, which reads them again once the
/// gate allows it.
void permit_follower::set_gate(endpoint_gate& of, read_gate how) {
  // What was read since a confirmed reopening is in order. If it were returned,
  // the other members of its group would pass it.
  of.keeps_rows = how == read_gate::reopen && of.gate == how
                  && (of.at_gate == 0 || of.keeps_rows) && of.to->group != 0
                  && of.to->order == ordering::fifo;
  if (of.keeps_rows) {
    of.reading = true;
  } else if (how != read_gate::trial) {
    for (const auto& row : queues_.clear(of.to->id)) {
      auto& open = deliveries_.at(row.id);
      streams_.note_open(open.what);
      deliveries_.release(open);
      of.given_back.push_back(row.id);
    }
    of.gated = how != read_gate::reopen;
    of.reading = how == read_gate::reopen;
  }
  if (!postponed_.contains(of.to->id))
    ++of.at_gate;
  of.gate = how;
  send_gate(of);
}

/// What the gate lets through must not overtake rows that are still to be held.
void permit_follower::send_gate(endpoint_gate& of) {
  const auto& to = *of.to;
  of.gate_at = context_.now();
  if ((of.gate == read_gate::reopen || of.gate == read_gate::trial)
      && context_.options.outcomes->ended() < of.held_upto) {
    postponed_.insert(to.id);
    context_.wake_in(20ms);
    return;
  }
  postponed_.erase(to.id);
  context_.self->send(
      context_.peers.reader, atom::gate_v,
      gate_change{context_.options.lease.partition, to.id, of.gate,
                  std::exchange(of.given_back, {}), of.word.unattempted,
                  to.group != 0 && to.order == ordering::strict});
}

void permit_follower::send_postponed() {
  for (const auto endpoint : std::exchange(postponed_, {}))
    if (auto* of = gates_.find(endpoint))
      send_gate(*of);
}

void permit_follower::gate_confirmed(std::int64_t endpoint) {
  if (auto* of = gates_.find(endpoint); of && of->at_gate > 0)
    --of->at_gate;
}

void permit_follower::gate_read(std::int64_t endpoint) {
  // While a change is unconfirmed, this is about the previous gate.
  auto* of = gates_.find(endpoint);
  if (!of || of->trying != 0 || of->at_gate > 0)
    return;
  of->reading = false;
  of->reopened = 0;
  context_.self->send(of->breaker, atom::gate_v);
}

void permit_follower::repeat_overdue() {
  for (auto& [endpoint, of] : gates_)
    repeat_overdue(of);
}

void permit_follower::repeat_overdue(endpoint_gate& of) {
  constexpr seconds overdue{2};
  const auto now = context_.now();
  // A probe waits for a permit that counts all failures. If a report was lost,
  // the health clock's reminders would keep it from becoming overdue below.
  const bool is_probe_blocked =
      of.trying != 0 && of.word.failures < of.failures;
  if (of.unconfirmed || is_probe_blocked)
    breakers_.ask_again(of);
  if (of.at_gate > 0) {
    // Without the returned rows, which may be on their way here again. If the
    // reader has missed them, it asks.
    if (now >= of.gate_at + overdue)
      send_gate(of);
    return;
  }
  const bool has_work = queues_.knows(of.to->id);
  if (of.word.circuit_open && of.word.what == permit::mode::open && !has_work)
    context_.self->send(of.breaker, atom::clock_v, false);
  if (of.running > 0 || !has_work
      || now < std::max(of.asked_at, of.used) + overdue)
    return;
  of.asked_at = now;
  of.probed = 0; // the result of the probe may have been lost
  // The search for a probe cannot find what waits here.
  if (of.gated && of.trying == 0)
    set_gate(of, of.gate == read_gate::trial ? read_gate::hold : of.gate);
  else
    breakers_.ask_again(of);
}

/// Whether an order to reopen only repeats the one that is being carried out.
bool permit_follower::is_reopening(const endpoint_gate& of) const {
  // Doubles with each reopening of which nothing came.
  const auto timeout = 4s * (1 << std::min(of.reopened, 8));
  return of.reading
         && (queues_.knows(of.to->id)
             || context_.now() < std::max(of.used, of.gate_at) + timeout);
}

} // namespace postrider::actors
