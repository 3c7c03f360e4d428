#include "actors/partition/partition_state.hpp"
#include "actors/supervision/ending.hpp"

#include <utility>

// Strict streams and order groups. A delivery behind a failed one is written to
// the database as blocked; `advance_streams` there releases it.

namespace postrider::actors {

namespace {

using step = store::settlement::step;

bool is_in_strict_stream(const work& what) {
  return what.to && what.to->order == ordering::strict && !what.row.overtaken;
}

} // namespace

void partition_state::expire_recent(time_point read_at) {
  // Until the reader confirms that a member has returned its rows, it may send
  // later ones of other members.
  const bool returning = outages.any_of([this](auto endpoint) {
    const auto* of = gates.find(endpoint);
    return of && of->to->group != 0 && of->at_gate > 0
           && of->gate != read_gate::trial;
  });
  recent.expire(returning ? 0 : options.outcomes->ended(), now(), read_at);
}

bool partition_state::block_if_behind(const work& what) {
  if (!is_in_strict_stream(what))
    return false;
  const auto& row = what.row;
  const auto scope = what.to->scope();
  recent.forget(scope, row);
  if (!recent.has_open_before(scope, row)
      && (row.after == 0 || recent.predecessor_ended(scope, row)
          || waiting.has_predecessor(row, what.to->group)))
    return false;
  block(what);
  return true;
}

void partition_state::block(const work& what) {
  if (const auto end = refuse(what)) {
    settle_unsent(what, *end);
  } else {
    defer_in_database(what, what.row.trial ? step::block_held : step::block);
    recent.note(what.to->scope(), what.row, false, options.outcomes->came());
    meters().deferred_ordering.add();
  }
  // The search for the next probe must not find this delivery again.
  if (what.row.trial)
    guard_of(what.to).held_upto = options.outcomes->came();
  trial_is_void(what);
}

void partition_state::defer_in_database(const work& what, step how) {
  auto out = settlement_of(what, {delivery_state::held, end_reason::none, {}});
  out.sent = false;
  out.then = how;
  keep(std::move(out));
}

void partition_state::leave_stream(const work& what, bool ended) {
  if (!is_in_strict_stream(what))
    return;
  recent.note(what.to->scope(), what.row, ended, options.outcomes->came());
  if (ended)
    return;
  for (const auto& follower :
       waiting.take_followers(what.row, what.to->group)) {
    block(attempts.at(follower.id).what);
    attempts.erase(follower.id);
    restart.release(follower.id);
  }
}

void partition_state::describe_stream(const work& what,
                                      store::settlement& out) const {
  const auto& row = what.row;
  if (!is_in_strict_stream(what) && !(what.to && row.was_blocked))
    return;
  out.timeout = timeout_of(*what.to);
  out.since_outage = outages.since(what.to->scope(), now());
  // Nothing is blocked behind a queued row, unless an outage has held it.
  if (row.due != 0 || row.held || out.since_outage)
    out.then = step::advance;
}

std::optional<std::chrono::milliseconds>
partition_state::blocking_time(const work& what,
                               const settlement_plan& plan) const {
  // The circuit breaker would not delay a later retry.
  constexpr std::chrono::milliseconds longest = std::chrono::minutes{5};
  if (!is_in_strict_stream(what) || plan.effect != health_effect::transient)
    return std::nullopt;
  const bool waits_for_ever = what.to->gap_timeout.count() == 0;
  if (plan.wait > (waits_for_ever ? longest : timeout_of(*what.to)))
    return std::nullopt;
  return plan.wait;
}

void partition_state::note_availability(guard& of, bool leaving) {
  const auto& to = *of.to;
  const auto mode = of.word.what;
  const bool stopped =
      !leaving
      && (of.word.circuit_open || to.locked
          || (mode != permit::mode::open && mode != permit::mode::wait));
  const auto scope = stopped && to.order == ordering::strict ? to.scope() : 0;
  if (const auto was = std::exchange(of.outage_scope, scope); was != scope) {
    if (was != 0)
      outages.end(was, to.id, now(), to.gap_timeout);
    if (scope != 0)
      outages.begin(scope, to.id);
  }
  const bool skipped = !leaving && to.group != 0 && to.order == ordering::fifo
                       && (stopped || of.stalling);
  if (std::exchange(of.skipped, skipped) == skipped)
    return;
  options.counters->unavailable.set(to.id, skipped);
  if (!leaving)
    waiting.link(to.id, of.linked_group());
}

void partition_state::note_stalling(guard& of, bool stalling) {
  if (std::exchange(of.stalling, stalling) != stalling)
    note_availability(of);
}

bool partition_state::has_moved(const endpoint& to) const {
  return to.group != 0 && to.partition != options.lease.partition;
}

void partition_state::release_moved(std::int64_t endpoint) {
  for (const auto& row : waiting.clear(endpoint)) {
    defer_in_database(attempts.at(row.id).what, step::forward);
    attempts.erase(row.id);
    restart.release(row.id);
  }
  if (auto* of = gates.find(endpoint); of && of->running == 0)
    end_guard(endpoint, *of);
}

void partition_state::end_guard(std::int64_t endpoint, guard& of) {
  note_availability(of, true);
  self->demonitor(of.breaker->address());
  end_actor(of.breaker);
  gates.erase(endpoint);
  --health().breakers;
}

} // namespace postrider::actors
