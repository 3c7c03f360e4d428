#include "actors/partition/strict_streams.hpp"

#include "actors/partition/refusal.hpp"

namespace postrider::actors {

bool strict_streams::block_if_behind(const work& what) {
  if (!applies_to(what))
    return false;
  const auto& row = what.row;
  const auto scope = what.to->scope();
  recent_.forget(scope, row);
  recent_.forget(row.endpoint, row);
  if (!what.unchecked && !recent_.has_open_before(scope, row)
      && !recent_.has_open_before(row.endpoint, row)
      && (row.after == 0 || recent_.predecessor_ended(scope, row)
          || has_predecessor(what)))
    return false;
  block(what);
  return true;
}

void strict_streams::block_waiting(std::int64_t endpoint) {
  const auto is_in_stream = [this](const delivery& row) {
    return applies_to(deliveries_.at(row.id).what);
  };
  for (const auto& row : queues_.take_if(endpoint, is_in_stream)) {
    auto& open = deliveries_.at(row.id);
    block(open.what);
    note_open(open.what);
    deliveries_.release(open);
  }
}

bool strict_streams::has_predecessor(const work& what) const {
  if (!deliveries_.contains(what.row.after))
    return false;
  const auto& before = deliveries_.at(what.row.after).what;
  return is_in_turn(before) && before.to->scope() == what.to->scope();
}

void strict_streams::note_ended(const work& what) {
  if (is_in_turn(what))
    recent_.note(what.to->scope(), what.row, true, outcomes_.position());
}

void strict_streams::note_open(const work& what) {
  if (!applies_to(what))
    return;
  remember_open(what);
  for (const auto& row : queues_.take_followers(what.row, what.to->group)) {
    auto& follower = deliveries_.at(row.id);
    block(follower.what);
    deliveries_.release(follower);
  }
}

/// Also under the endpoint's own id, which outlasts a change of its group.
void strict_streams::remember_open(const work& what) {
  recent_.note(what.row.endpoint, what.row, false, outcomes_.position());
  if (what.to->group != 0)
    recent_.note(what.to->group, what.row, false, outcomes_.position());
}

void strict_streams::expire(time_point read_at) {
  if (recent_.empty())
    return;
  // Until the reader confirms that a member of a group has returned its rows,
  // it may send later ones of other members.
  const bool returning = outages_.any_of([this](auto endpoint) {
    const auto* of = gates_.find(endpoint);
    return of && of->to->group != 0 && of->at_gate > 0
           && of->gate != read_gate::trial;
  });
  recent_.expire(returning ? 0 : context_.options.outcomes->ended(),
                 context_.now(), read_at);
}

void strict_streams::block(const work& what) {
  using step = store::settlement::step;
  const auto& row = what.row;
  if (const auto end = refuse(context_, what)) {
    outcomes_.unsent(what, *end);
  } else {
    outcomes_.deferred(what, row.trial ? step::block_held : step::block);
    remember_open(what);
    context_.meters().deferred_ordering.add();
  }
  // The search for the next probe must not find this delivery again.
  if (row.trial)
    breakers_.gate_of(what.to).held_upto = outcomes_.position();
  breakers_.cancel_probe(row);
}

} // namespace postrider::actors
