#include "core/ordering/lines.hpp"

#include <algorithm>
#include <utility>

// Order across the endpoints of a group, and the followers in a strict stream.

namespace postrider {

void lines::link(std::int64_t endpoint, std::int64_t group, bool skipped) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end()
      || (found->second.group == group && found->second.skipped == skipped))
    return;
  auto& of = found->second;
  const auto left = of.group;
  unlink(endpoint, of);
  of.group = group;
  of.skipped = skipped;
  if (group != 0)
    groups_[group].push_back(endpoint);
  for (auto& [stream, in] : of.streams) {
    offer_group(left, stream);
    offer(endpoint, of, stream, in);
  }
}

void lines::unlink(std::int64_t endpoint, const lane& of) {
  const auto members = groups_.find(of.group);
  if (members == groups_.end())
    return;
  std::erase(members->second, endpoint);
  if (members->second.empty())
    groups_.erase(members);
}

std::int64_t lines::first_waiting(const lane& of, const line& in) {
  const auto first = std::ranges::find_if(
      in.waiting, [&](const delivery& row) { return keeps_order(of, row); });
  return first == in.waiting.end() ? no_bound : first->position();
}

/// The position from which the endpoint waits for another member of its group.
std::int64_t lines::end_of_turn(const lane& of, std::int64_t stream) const {
  auto bound = no_bound;
  if (of.group == 0)
    return bound;
  for (const auto member : groups_.at(of.group)) {
    const auto& other = lanes_.at(member);
    const auto in = other.streams.find(stream);
    if (&other == &of || other.skipped || in == other.streams.end())
      continue;
    if (in->second.sending != 0) {
      if (!of.skipped)
        return 0;
      // Waiting for later requests too would starve its probes.
      bound = std::min(bound, in->second.sending);
    }
    bound = std::min(bound, first_waiting(other, in->second));
  }
  return bound;
}

/// Offers a stream to the members that can have their turn: those that are
/// skipped, and the one of the others that has the earliest delivery.
void lines::offer_group(std::int64_t group, std::int64_t stream) {
  const auto members = groups_.find(group);
  if (members == groups_.end())
    return;
  const auto offer_to = [&](std::int64_t endpoint) {
    auto& of = lanes_.at(endpoint);
    offer(endpoint, of, stream, of.streams.at(stream));
    queue(endpoint, of); // a probe may have passed over the stream
  };
  std::pair next{no_bound, std::int64_t{0}};
  for (const auto endpoint : members->second) {
    const auto& of = lanes_.at(endpoint);
    const auto in = of.streams.find(stream);
    if (in == of.streams.end())
      continue;
    if (of.skipped)
      offer_to(endpoint);
    else
      next = std::min(next, {first_waiting(of, in->second), endpoint});
  }
  if (next.first != no_bound)
    offer_to(next.second);
}

std::vector<std::int64_t> lines::strict_members(std::int64_t endpoint,
                                                std::int64_t group) const {
  const auto members = groups_.find(group);
  auto out = members == groups_.end() ? std::vector{endpoint} : members->second;
  // It can have left the group while its request was in flight.
  if (std::ranges::find(out, endpoint) == out.end())
    out.push_back(endpoint);
  std::erase_if(out, [this](auto member) {
    const auto of = lanes_.find(member);
    return of == lanes_.end() || of->second.order != ordering::strict;
  });
  return out;
}

std::vector<delivery> lines::take_followers(const delivery& row,
                                            std::int64_t group) {
  std::vector<delivery> out;
  for (const auto endpoint : strict_members(row.endpoint, group)) {
    auto& of = lanes_.at(endpoint);
    const auto place = of.streams.find(row.stream);
    if (place == of.streams.end())
      continue;
    auto& in = place->second;
    std::erase_if(in.waiting, [&](const delivery& one) {
      const bool follows = !one.overtaken && one.position() > row.position();
      if (follows)
        out.push_back(one);
      return follows;
    });
    if (in.waiting.empty() && std::exchange(in.ready, false))
      std::erase(of.ready, row.stream);
    if (in.waiting.empty() && in.out == 0)
      of.streams.erase(place);
    forget_if_idle(endpoint);
  }
  waiting_ -= out.size();
  offer_group(group, row.stream);
  return out;
}

} // namespace postrider
