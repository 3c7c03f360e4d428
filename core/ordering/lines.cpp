#include "core/ordering/lines.hpp"

#include "core/ordering/immediate.hpp"

#include <algorithm>
#include <cassert>
#include <iterator>

namespace postrider {

void lines::configure(std::int64_t endpoint, ordering order,
                      int max_in_flight) {
  auto& of = lanes_[endpoint];
  of.order = order;
  if (of.filling)
    stop_awaiting(endpoint);
  of.limit = std::max(1, max_in_flight);
  // A line that was held back by `fifo` may go on under `none`.
  for (auto& [stream, in] : of.streams) {
    offer(endpoint, of, stream, in);
    offer_group(of.group, stream);
  }
  queue(endpoint, of); // the limit may have been raised
}

void lines::allow(std::int64_t endpoint, int attempts) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return;
  found->second.allowed = attempts;
  queue(endpoint, found->second);
}

void lines::block(std::int64_t endpoint, bool yes) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return;
  found->second.blocked = yes;
  queue(endpoint, found->second);
}

void lines::limit(std::int64_t endpoint, int max_in_flight) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return;
  found->second.limit = std::max(1, max_in_flight);
  queue(endpoint, found->second);
}

void lines::prefer(std::int64_t endpoint, pick which) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return;
  found->second.next = which;
  queue(endpoint, found->second);
}

/// The first unattempted delivery of the line, if that may start.
std::deque<delivery>::iterator lines::probe_in(const lane& of, line& in) const {
  const auto first = std::ranges::find_if(
      in.waiting, [&](const delivery& row) { return keeps_order(of, row); });
  return first != in.waiting.end() && first->attempts == 0
                 && has_turn(of, *first)
             ? first
             : in.waiting.end();
}

/// Moves a ready stream with an unattempted delivery to the front, if any.
bool lines::promote_unattempted(lane& of) const {
  const auto found =
      std::find_if(of.ready.begin(), of.ready.end(), [&](auto stream) {
        const auto place = of.streams.find(stream);
        if (place == of.streams.end())
          return false;
        auto& in = place->second;
        return (in.out == 0 || of.order == ordering::none)
               && probe_in(of, in) != in.waiting.end();
      });
  if (found == of.ready.end())
    return false;
  std::rotate(of.ready.begin(), found, std::next(found));
  return true;
}

int lines::wanted(std::int64_t endpoint) const {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end() || found->second.allowed != 0)
    return 0;
  const auto& of = found->second;
  const auto room = std::max(0, of.limit - of.in_flight);
  if (of.order != ordering::none)
    return std::min(room, static_cast<int>(of.ready.size()));
  std::size_t waiting = 0;
  for (const auto stream : of.ready)
    if (const auto place = of.streams.find(stream); place != of.streams.end())
      waiting += place->second.waiting.size();
  return static_cast<int>(std::min<std::size_t>(waiting, room));
}

bottleneck lines::bottleneck_of(std::int64_t endpoint) const {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return bottleneck::none;
  const auto& of = found->second;
  if (!of.ready.empty())
    return of.in_flight >= of.limit ? bottleneck::concurrency
                                    : bottleneck::none;
  const bool behind =
      std::any_of(of.streams.begin(), of.streams.end(),
                  [](const auto& one) { return !one.second.waiting.empty(); });
  return behind ? bottleneck::ordering : bottleneck::none;
}

void lines::add(const delivery& waiting) {
  insert(waiting);
  if (!filling_.empty())
    note_arrival(waiting.endpoint);
}

void lines::insert(const delivery& waiting) {
  auto& of = lanes_[waiting.endpoint];
  auto& in = of.streams[waiting.stream];
  auto place = in.waiting.end();
  while (place != in.waiting.begin()
         && std::prev(place)->position() > waiting.position())
    --place;
  in.waiting.insert(place, waiting);
  ++waiting_;
  offer(waiting.endpoint, of, waiting.stream, in);
  if (of.next == pick::unattempted_only)
    queue(waiting.endpoint, of); // its stream may have been passed over
}

std::optional<delivery> lines::take() {
  while (!turn_.empty()) {
    const auto endpoint = turn_.front();
    turn_.pop_front();
    const auto found = lanes_.find(endpoint);
    if (found == lanes_.end())
      continue;
    auto& of = found->second;
    of.in_turn = false;
    const bool unattempted = of.next != pick::by_id && promote_unattempted(of);
    if (!may_start(of) || (of.next == pick::unattempted_only && !unattempted)) {
      forget_if_idle(endpoint);
      continue;
    }
    while (!of.ready.empty()) {
      const auto stream = of.ready.front();
      of.ready.pop_front();
      const auto place = of.streams.find(stream);
      if (place == of.streams.end())
        continue;
      auto& in = place->second;
      in.ready = false;
      if (in.waiting.empty() || (in.out > 0 && of.order != ordering::none))
        continue;
      const auto chosen = unattempted ? probe_in(of, in) : in.waiting.begin();
      if (!has_turn(of, *chosen))
        continue;
      const auto next = *chosen;
      if (unattempted)
        in.waiting.erase(chosen);
      else
        in.waiting.pop_front();
      if (keeps_order(of, next))
        in.note_sending(next.position());
      ++in.out;
      --waiting_;
      ++in_flight_;
      ++of.in_flight;
      if (of.allowed > 0)
        --of.allowed;
      offer(endpoint, of, stream, in);
      queue(endpoint, of);
      return next;
    }
    forget_if_idle(endpoint);
  }
  return std::nullopt;
}

void lines::adopt(const delivery& taken) {
  auto& of = lanes_[taken.endpoint];
  auto& in = of.streams[taken.stream];
  ++in.out;
  if (keeps_order(of, taken))
    in.note_sending(taken.position());
  ++of.in_flight;
  ++in_flight_;
}

void lines::put_back(const delivery& taken) {
  if (const auto found = lanes_.find(taken.endpoint);
      found != lanes_.end() && found->second.allowed >= 0)
    ++found->second.allowed;
  // First the delivery, so that its line is never empty and its lane stays.
  insert(taken);
  finish(taken.endpoint, taken.stream);
}

void lines::finish(std::int64_t endpoint, std::int64_t stream) {
  const auto found = lanes_.find(endpoint);
  assert(found != lanes_.end() && found->second.in_flight > 0);
  auto& of = found->second;
  --of.in_flight;
  --in_flight_;
  if (const auto place = of.streams.find(stream); place != of.streams.end()) {
    auto& in = place->second;
    --in.out;
    in.sending = 0;
    if (in.out == 0 && in.waiting.empty())
      of.streams.erase(place);
    else
      offer(endpoint, of, stream, in);
  }
  if (of.group != 0)
    offer_group(of.group, stream);
  queue(endpoint, of);
  forget_if_idle(endpoint);
}

std::vector<delivery>
lines::take_if(std::int64_t endpoint,
               const std::function<bool(const delivery&)>& matches) {
  std::vector<delivery> out;
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return out;
  auto& of = found->second;
  for (auto place = of.streams.begin(); place != of.streams.end();) {
    auto& [stream, in] = *place;
    const auto removed = std::erase_if(in.waiting, [&](const delivery& row) {
      if (!matches(row))
        return false;
      out.push_back(row);
      return true;
    });
    if (removed > 0) {
      in.ready = in.ready && !in.waiting.empty();
      offer(endpoint, of, stream, in);
      offer_group(of.group, stream);
    }
    place = in.out > 0 || !in.waiting.empty() ? std::next(place)
                                              : of.streams.erase(place);
  }
  std::erase_if(of.ready, [&](auto stream) {
    const auto in = of.streams.find(stream);
    return in == of.streams.end() || !in->second.ready;
  });
  waiting_ -= out.size();
  queue(endpoint, of); // a probe may have passed over a stream
  forget_if_idle(endpoint);
  return out;
}

std::vector<delivery> lines::clear(std::int64_t endpoint) {
  std::vector<delivery> out;
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return out;
  auto& of = found->second;
  for (auto place = of.streams.begin(); place != of.streams.end();) {
    auto& in = place->second;
    out.insert(out.end(), in.waiting.begin(), in.waiting.end());
    in.waiting.clear();
    in.ready = false;
    place = in.out > 0 ? std::next(place) : of.streams.erase(place);
  }
  of.ready.clear();
  waiting_ -= out.size();
  if (of.group != 0)
    for (const auto& row : out)
      offer_group(of.group, row.stream);
  forget_if_idle(endpoint);
  return out;
}

std::vector<delivery> lines::clear() {
  std::vector<std::int64_t> endpoints;
  endpoints.reserve(lanes_.size());
  for (const auto& [endpoint, of] : lanes_)
    endpoints.push_back(endpoint);
  std::vector<delivery> out;
  for (const auto endpoint : endpoints) {
    auto some = clear(endpoint);
    out.insert(out.end(), some.begin(), some.end());
  }
  return out;
}

void lines::offer(std::int64_t endpoint, lane& of, std::int64_t stream,
                  line& in) {
  if (in.ready || in.waiting.empty())
    return;
  if (in.out > 0 && of.order != ordering::none)
    return;
  if (!has_turn(of, in.waiting.front()))
    return;
  in.ready = true;
  if (is_immediate(in.waiting.front()))
    of.ready.push_front(stream);
  else
    of.ready.push_back(stream);
  if (of.filling)
    stop_awaiting(endpoint);
  queue(endpoint, of);
}

void lines::queue(std::int64_t endpoint, lane& of) {
  if (of.in_turn || of.ready.empty() || !may_start(of))
    return;
  of.in_turn = true;
  turn_.push_back(endpoint);
}

void lines::forget_if_idle(std::int64_t endpoint) {
  const auto found = lanes_.find(endpoint);
  if (found == lanes_.end())
    return;
  const auto& of = found->second;
  if (of.in_flight > 0 || !of.streams.empty() || of.in_turn)
    return;
  if (of.group != 0)
    unlink(endpoint, of);
  lanes_.erase(found);
}

} // namespace postrider
