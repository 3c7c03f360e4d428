#include "actors/partition/partition_state.hpp"

#include <algorithm>
#include <utility>

// A driver that fails is no reason to send again: its successor goes on with
// what it had in flight, and waits for what it has settled (G6).

namespace postrider::actors {

namespace {

constexpr std::chrono::milliseconds until_it_has_ended{10};

} // namespace

void partition_state::enter() {
  if (restart.entered())
    return;
  flights left;
  const auto how = options.flights->enter(options.lease, left);
  if (how == flight_board::arrival::early) {
    self->delayed_send(self, until_it_has_ended, atom::start_v);
    return;
  }
  restart_recovery::outcome_map recent;
  // All of it is read once more for a driver that comes after another.
  if (how == flight_board::arrival::heir)
    recent = options.outcomes->recent(options.lease.partition);
  options.outcomes->begins(options.lease.partition);
  restart.enter(std::move(recent), options.outcomes->came(), now());
  if (!left.open.empty())
    inherit(left);
  inbox->belongs_to(self);
  for (const auto& some : restart.take_postponed())
    claimed(some);
  collect();
}

void partition_state::inherit(const flights& left) {
  inbox = left.inbox;
  attempts.adopt(left.open, left.tickets);
  for (const auto& one : left.open) {
    const auto& to = one.what.to;
    auto& of = guard_of(to);
    if (one.what.row.trial)
      of.trying = one.what.row.id;
    if (!waiting.knows(to->id)) {
      waiting.configure(to->id, to->order, to->max_in_flight);
      gates.set_lane(of);
    }
    if (one.batch.is_companion) {
      waiting.adopt_companion(one.what.row);
    } else {
      ++of.running;
      waiting.adopt(one.what.row);
    }
    restart.inherit(one.what.row.id);
  }
  options.log(level::info, name,
              "resuming with " + std::to_string(left.open.size())
                  + " in-flight attempts");
}

bool partition_state::is_deadly(const work& what) {
  if (!options.flights->convicted(what.row.id)
      && what.row.id != options.lease.culprit)
    return false;
  options.flights->forget(what.row.id);
  options.log(level::error, name,
              "delivery " + std::to_string(what.row.id)
                  + " repeatedly crashed its worker; dead-lettering it");
  settle_unsent(what, {delivery_state::failed, end_reason::crashed, {}});
  trial_is_void(what);
  return true;
}

} // namespace postrider::actors
