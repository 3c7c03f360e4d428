#include "actors/partition/delivery_intake.hpp"

#include "actors/partition/refusal.hpp"
#include "core/endpoint_versions.hpp"

#include <algorithm>
#include <iterator>
#include <string>
#include <unordered_map>
#include <utility>

namespace postrider::actors {

void delivery_intake::admit(const work_list& rows) {
  if (!rows.empty())
    streams_.expire(rows.front().read_at);
  for (const auto& what : rows) {
    missing_.erase(what.row.id);
    if (lease_.is_draining() || deliveries_.contains(what.row.id))
      continue;
    if (lease_.is_reserved(what.row.endpoint, what.to.get())) {
      reserved_[what.row.endpoint].push_back(what.row.id);
    } else if (restart_.is_outdated(what.row)) {
      returned_.push_back(what.row.id);
      streams_.note_open(what); // its outcome may have been a failure
    } else if (!end_if_poison(what)) {
      context_.handling = what.row.id;
      admit(what);
    }
  }
  context_.handling = 0;
  return_rows();
  park_reserved();
}

/// They stay parked until this actor is replaced, when the reservation ends.
void delivery_intake::park_reserved() {
  for (auto& [endpoint, rows] : std::exchange(reserved_, {}))
    context_.self->send(context_.peers.reader, atom::gate_v,
                        gate_change{context_.options.lease.partition, endpoint,
                                    read_gate::park, std::move(rows)});
}

void delivery_intake::admit(const work& what) {
  if (!what.to || has_moved(*what.to, context_.options.lease.partition)) {
    divert(what);
    return;
  }
  auto& of = breakers_.gate_of(what.to);
  if (is_older(*what.to, *of.to)) {
    auto latest = what;
    latest.to = of.to;
    latest.outdated = what.to->version < of.to->version;
    latest.unchecked = what.to->order != ordering::strict;
    return admit(latest);
  }
  if (is_older(*of.to, *what.to))
    update(what.to);
  if (const auto how = of.admit(what.row); how != admission::line)
    return turn_away(of, what, how);
  if (streams_.block_if_behind(what) || divert(what))
    return;
  gates_.open_lane(of);
  if (of.trying == what.row.id)
    gates_.set_lane(of);
  deliveries_.add(what);
}

bool delivery_intake::readmit(open_attempt& open) {
  auto& of = breakers_.gate_of(open.what.to);
  auto& what = open.what;
  what.to = of.to;
  if (!lease_.is_draining() && !divert(what)) {
    const auto how = of.is_closed() && of.trying != what.row.id
                         ? of.admit(what.row)
                         : admission::line;
    if (how == admission::line)
      return true;
    turn_away(of, what, how);
    return_rows();
  }
  deliveries_.release(open);
  gates_.offer_probe(of);
  return false;
}

/// Dead-letters a delivery that has crashed too many actors or nodes.
bool delivery_intake::end_if_poison(const work& what) {
  const auto& options = context_.options;
  const auto id = what.row.id;
  if (!options.flights->convicted(id) && id != options.lease.culprit)
    return false;
  options.flights->forget(id);
  options.log(level::error, partition_context::component,
              "delivery " + std::to_string(id)
                  + " repeatedly crashed its worker; dead-lettering it");
  end_unsent(what, {delivery_state::failed, end_reason::crashed});
  return true;
}

/// Forwards or cancels a delivery that this partition will never send.
bool delivery_intake::divert(const work& what) {
  if (what.to && has_moved(*what.to, context_.options.lease.partition)) {
    outcomes_.deferred(what, store::settlement::step::forward);
    return true;
  }
  const auto why = cancellation_of(what.to.get(), what.row, what.event.get());
  if (why)
    end_unsent(what, {delivery_state::cancelled, *why});
  return why.has_value();
}

void delivery_intake::turn_away(endpoint_gate& of, const work& what,
                                admission how) {
  if (how == admission::back) {
    returned_.push_back(what.row.id);
  } else {
    outcomes_.unsent(what, {delivery_state::held});
    of.held_upto = outcomes_.position();
  }
  streams_.note_open(what);
}

/// Out of turn, so its strict stream is not told: a predecessor may be open.
void delivery_intake::end_unsent(const work& what,
                                 const settlement_plan& plan) {
  outcomes_.unsent(what, plan);
  breakers_.cancel_probe(what.row);
}

void delivery_intake::return_rows() {
  if (!returned_.empty())
    context_.self->send(context_.peers.reader, atom::left_v,
                        std::exchange(returned_, {}));
}

/// Ends the waiting deliveries that could not start. `is_candidate` spares most
/// of them the whole check.
bool delivery_intake::end_refused(const auto& is_candidate) {
  std::unordered_map<std::int64_t, settlement_plan> refused;
  std::set<std::int64_t> endpoints;
  for (const auto& [id, open] : deliveries_) {
    if (open.role != request_role::none || !is_candidate(open.what))
      continue;
    if (const auto end = refuse(context_, open.what)) {
      refused.emplace(id, *end);
      endpoints.insert(open.what.row.endpoint);
    }
  }
  const auto is_refused = [&](const delivery& row) {
    return refused.contains(row.id);
  };
  for (const auto endpoint : endpoints)
    for (const auto& row : queues_.take_if(endpoint, is_refused)) {
      auto& open = deliveries_.at(row.id);
      end_unsent(open.what, refused.at(row.id));
      deliveries_.release(open);
    }
  return !refused.empty();
}

bool delivery_intake::end_expired() {
  return end_refused([now = context_.now()](const work& what) {
    return time_left(what.row, now - what.read_at).count() <= 0;
  });
}

void delivery_intake::update(const endpoint_ptr& to) {
  auto* of = gates_.find(to->id);
  if (!of || is_older(*to, *of->to))
    return;
  if (queues_.knows(to->id))
    for (auto& [id, open] : deliveries_)
      if (open.what.row.endpoint == to->id) {
        open.what.outdated |= open.what.to->version < to->version;
        if (!open.running)
          open.what.to = to;
      }
  if (has_moved(*to, context_.options.lease.partition)) {
    of->to = to; // its circuit breaker is the new owner's concern
    for (const auto& row : queues_.clear(to->id)) {
      auto& open = deliveries_.at(row.id);
      divert(open.what);
      deliveries_.release(open);
    }
    if (of->running == 0)
      breakers_.end(*of);
    return;
  }
  const bool becomes_strict =
      to->order == ordering::strict && of->to->order != ordering::strict;
  gates_.reconfigure(*to);
  breakers_.update(*of, to);
  gates_.link(*of);
  if (becomes_strict)
    streams_.block_waiting(to->id);
  if (to->deleted || !to->withdrawn.empty())
    end_refused(
        [&](const work& what) { return what.to == to && is_cancelled(what); });
}

/// Absent at two ticks in a row: what was on its way at the first has arrived
/// by the second.
void delivery_intake::report_missing() {
  const auto& options = context_.options;
  const auto is_absent = [this](auto id) { return !deliveries_.contains(id); };
  id_list gone;
  std::ranges::copy_if(std::exchange(missing_, {}), std::back_inserter(gone),
                       is_absent);
  std::ranges::copy_if(options.flights->doubted(options.lease.partition),
                       std::inserter(missing_, missing_.end()), is_absent);
  if (gone.empty())
    return;
  const auto unwritten = options.outcomes->unwritten(options.lease.partition);
  std::erase_if(gone, [&](auto id) { return unwritten.contains(id); });
  if (!gone.empty())
    options.flights->disown(gone);
}

} // namespace postrider::actors
