#include "actors/partition/endpoint_gates.hpp"

#include <algorithm>

namespace postrider::actors {

admission endpoint_gate::admit(const delivery& row) {
  switch (word.what) {
  case permit::mode::wait:
  case permit::mode::open:
    // What was read before the gate was set may be out of order.
    return at_gate > 0 && !keeps_rows ? admission::back : admission::line;
  case permit::mode::trial:
    if (row.trial && trying == 0 && at_gate == 0) {
      trying = row.id;
      return admission::line;
    }
    [[fallthrough]];
  case permit::mode::hold:
  case permit::mode::stop:
    return row.held ? admission::back : admission::hold;
  case permit::mode::park:
    return admission::back;
  }
  return admission::line;
}

endpoint_gate& endpoint_gates::add(const endpoint_ptr& to) {
  auto& of = gates_[to->id];
  of.to = to;
  // A predecessor may have held rows.
  of.held_upto = restart_.entered_at();
  return of;
}

void endpoint_gates::erase(std::int64_t endpoint) {
  gates_.erase(endpoint);
  metered_.erase(endpoint);
  crowded_.erase(endpoint);
  paced_.erase(endpoint);
  locked_.erase(endpoint);
}

permit endpoint_gates::exchange_permit(endpoint_gate& of, const permit& next) {
  if (next.metered)
    metered_.insert(of.to->id);
  else
    metered_.erase(of.to->id);
  if (!next.circuit_open)
    of.probed = 0;
  of.asked = false;
  if (next.delayed || next.limited_by == bottleneck::retry_after)
    of.delayed_by = next.limited_by;
  return std::exchange(of.word, next);
}

void endpoint_gates::set_lane(const endpoint_gate& of, int tokens) {
  const auto endpoint = of.to->id;
  const auto& word = of.word;
  int allowed = of.trying != 0 && of.running == 0 ? 1 : 0;
  if (word.what == permit::mode::open && of.circuit_allows())
    allowed = word.metered ? tokens : lines::unlimited;
  if (word.circuit_open && allowed != 0)
    allowed = 1;
  const bool is_outdated = of.unconfirmed || word.failures < of.failures;
  waiting_.allow(endpoint, is_outdated ? 0 : allowed);
  waiting_.prefer(endpoint, !word.circuit_open ? lines::pick::by_id
                            : word.unattempted
                                ? lines::pick::unattempted_only
                                : lines::pick::unattempted_first);
  waiting_.limit(endpoint, word.max_in_flight > 0 ? std::min(
                               word.max_in_flight, of.to->max_in_flight)
                                                  : of.to->max_in_flight);
  if (is_throttled(endpoint))
    waiting_.block(endpoint, true);
  if (of.to->group != 0)
    link(of);
}

void endpoint_gates::open_lane(const endpoint_gate& of) {
  const auto& to = *of.to;
  if (waiting_.knows(to.id))
    return;
  waiting_.configure(to.id, to.order, to.max_in_flight);
  set_lane(of);
}

void endpoint_gates::reconfigure(const endpoint& to) {
  if (!to.locked && locked_.erase(to.id) > 0)
    waiting_.block(to.id, is_throttled(to.id));
  if (waiting_.knows(to.id))
    waiting_.configure(to.id, to.order, to.max_in_flight);
}

void endpoint_gates::block(std::set<std::int64_t>& reason,
                           std::int64_t endpoint) {
  waiting_.block(endpoint, true);
  reason.insert(endpoint);
}

void endpoint_gates::timer_fired() {
  for (const auto endpoint : std::exchange(paced_, {}))
    waiting_.block(endpoint, false);
}

void endpoint_gates::release_tenant(const std::string& tenant) {
  std::erase_if(crowded_, [&](auto endpoint) {
    const auto* of = find(endpoint);
    if (of && of->to->tenant != tenant)
      return false;
    waiting_.block(endpoint, false);
    return true;
  });
}

bool endpoint_gates::release_all_tenants() {
  const auto released = std::exchange(crowded_, {});
  for (const auto endpoint : released)
    waiting_.block(endpoint, false);
  return !released.empty();
}

} // namespace postrider::actors
