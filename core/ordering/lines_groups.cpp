#include "core/ordering/lines.hpp"

#include <algorithm>
#include <limits>
#include <utility>

// Order across the endpoints of a group, and the followers in a strict stream.

namespace postrider {

void lines::link(std::int64_t endpoint, std::int64_t group) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end() || found->second.group == group)
    return;
  auto& of = found->second;
  const auto left = of.group;
  unlink(endpoint, of);
  of.group = group;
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

/// The member with the earliest delivery of a stream; 0 while one is in flight.
std::int64_t lines::next_member(std::int64_t group, std::int64_t stream) const {
  const auto members = groups_.find(group);
  if (members == groups_.end())
    return 0;
  std::int64_t next = 0;
  auto earliest = std::numeric_limits<std::int64_t>::max();
  for (const auto endpoint : members->second) {
    const auto& of = lanes_.at(endpoint);
    const auto in = of.streams.find(stream);
    if (in == of.streams.end())
      continue;
    if (in->second.sending != 0)
      return 0;
    const auto& rows = in->second.waiting;
    const auto first = std::ranges::find_if(
        rows, [&](const delivery& row) { return keeps_order(of, row); });
    if (first != rows.end() && first->position() < earliest) {
      earliest = first->position();
      next = endpoint;
    }
  }
  return next;
}

void lines::offer_group(std::int64_t group, std::int64_t stream) {
  if (const auto next = next_member(group, stream); next != 0) {
    auto& of = lanes_.at(next);
    offer(next, of, stream, of.streams.at(stream));
    queue(next, of); // a probe may have passed over the stream
  }
}

std::vector<std::int64_t> lines::strict_members(std::int64_t endpoint,
                                                std::int64_t group) const {
  const auto members = groups_.find(group);
  auto out = members == groups_.end() ? std::vector{endpoint} : members->second;
  std::erase_if(out, [this](auto member) {
    const auto of = lanes_.find(member);
    return of == lanes_.end() || of->second.order != ordering::strict;
  });
  return out;
}

bool lines::has_predecessor(const delivery& row, std::int64_t group) const {
  const auto is_between = [&](std::int64_t position) {
    return position >= row.after && position < row.position();
  };
  for (const auto endpoint : strict_members(row.endpoint, group)) {
    const auto& streams = lanes_.at(endpoint).streams;
    const auto in = streams.find(row.stream);
    if (in == streams.end())
      continue;
    const auto& rows = in->second.waiting;
    if (is_between(in->second.sending)
        || std::any_of(rows.rbegin(), rows.rend(), [&](const delivery& one) {
             return !one.overtaken && is_between(one.position());
           }))
      return true;
  }
  return false;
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
