#include "actors/partition/partition_lease.hpp"

#include <algorithm>
#include <utility>

namespace postrider::actors {

void partition_lease::set_paused(bool paused) {
  const auto& options = context_.options;
  // First, so that a later renewal is either sent or read here.
  options.flights->note_pause(options.lease.partition, paused);
  if (paused || !options.begin_before)
    return;
  const std::chrono::nanoseconds renewed{options.begin_before->load()};
  good_until_ = std::max(good_until_, time_point{renewed});
}

bool partition_lease::is_reserved(std::int64_t id, const endpoint* to) {
  const auto& scopes = context_.options.lease.reserved;
  if (scopes.empty())
    return false;
  if (std::ranges::binary_search(scopes, id)
      || (to != nullptr && std::ranges::binary_search(scopes, to->scope())))
    reserved_.insert(id);
  return reserved_.contains(id);
}

void partition_lease::drain() {
  drain_began_ = drain_began_.value_or(context_.now());
  reported_ = false;
  for (const auto& row : queues_.clear())
    deliveries_.release(deliveries_.at(row.id));
  report_if_drained();
}

id_list partition_lease::busy_scopes() const {
  std::set<std::int64_t> scopes;
  for (const auto& [id, open] : deliveries_) {
    scopes.insert(open.what.row.endpoint);
    if (open.what.to)
      scopes.insert(open.what.to->scope());
  }
  return {scopes.begin(), scopes.end()};
}

void partition_lease::report_if_drained() {
  if (!drain_began_ || !restart_.entered())
    return;
  const auto patience_left = *drain_began_ + drain_patience - context_.now();
  if (queues_.in_flight() > 0 && patience_left.count() > 0)
    return context_.wake_in(patience_left);
  auto& outcomes = *context_.options.outcomes;
  if (auto busy = busy_scopes(); busy != busy_) {
    busy_ = std::move(busy);
    awaited_outcomes_ = outcomes.came();
    reported_ = false;
  }
  if (reported_ || outcomes.tell_when_written(context_.self, awaited_outcomes_))
    return;
  reported_ = true;
  context_.self->send(context_.peers.supervisor, atom::drained_v,
                      context_.options.lease.partition, *busy_);
}

} // namespace postrider::actors
