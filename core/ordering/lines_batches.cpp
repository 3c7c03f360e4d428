#include "core/ordering/lines.hpp"

#include <utility>

// Several deliveries in one request. The one that `take` returned uses the
// endpoint's concurrency and allowance; its companions only occupy their
// streams.

namespace postrider {

lines::companions lines::find_companions(
    const delivery& taken,
    const std::function<batch_fit(const delivery&)>& fits) const {
  companions out;
  const auto& of = lanes_.at(taken.endpoint);
  auto answer = batch_fit::yes;
  const auto scan = [&](std::int64_t stream, const line& in) {
    const auto bound = end_of_turn(of, stream);
    std::size_t count = 0;
    for (const auto& row : in.waiting) {
      answer = keeps_order(of, row) && row.position() >= bound ? batch_fit::no
                                                               : fits(row);
      if (answer != batch_fit::yes)
        break;
      ++count;
    }
    out.keeps_others_waiting |= count < in.waiting.size() || bound != no_bound;
    if (count > 0)
      out.heads.emplace_back(stream, count);
  };
  scan(taken.stream, of.streams.at(taken.stream));
  for (const auto stream : of.ready) {
    if (answer == batch_fit::full)
      break;
    const auto in = of.streams.find(stream);
    if (stream != taken.stream && in != of.streams.end()
        && (in->second.out == 0 || of.order == ordering::none))
      scan(stream, in->second);
  }
  return out;
}

void lines::take_companions(std::int64_t endpoint, const companions& found) {
  auto& of = lanes_.at(endpoint);
  for (const auto& [stream, count] : found.heads) {
    auto& in = of.streams.at(stream);
    for (std::size_t i = 0; i < count; ++i) {
      adopt_companion(in.waiting.front());
      in.waiting.pop_front();
    }
    waiting_ -= count;
    if (in.waiting.empty() || of.order != ordering::none)
      in.ready = false;
  }
  std::erase_if(of.ready, [&](auto stream) {
    const auto in = of.streams.find(stream);
    return in == of.streams.end() || !in->second.ready;
  });
}

void lines::adopt_companion(const delivery& row) {
  auto& of = lanes_.at(row.endpoint);
  auto& in = of.streams[row.stream];
  ++in.out;
  if (keeps_order(of, row))
    in.note_sending(row.position());
}

void lines::finish_companion(std::int64_t endpoint, std::int64_t stream) {
  auto& of = lanes_.at(endpoint);
  auto& in = of.streams.at(stream);
  if (--in.out > 0)
    return;
  in.sending = 0;
  if (in.waiting.empty())
    of.streams.erase(stream);
  else
    offer(endpoint, of, stream, in);
  if (of.group != 0)
    offer_group(of.group, stream);
}

void lines::await_companions(std::int64_t endpoint) {
  lanes_.at(endpoint).filling = true;
  filling_.insert(endpoint);
}

void lines::stop_awaiting() {
  while (!filling_.empty())
    stop_awaiting(*filling_.begin());
}

void lines::stop_awaiting(std::int64_t endpoint) {
  if (filling_.erase(endpoint) == 0)
    return;
  if (const auto of = lanes_.find(endpoint); of != lanes_.end()) {
    of->second.filling = false;
    queue(endpoint, of->second);
  }
}

/// A delivery may fill the endpoint's batch, or end that of another member.
void lines::note_arrival(std::int64_t endpoint) {
  const auto group = lanes_.at(endpoint).group;
  if (group == 0)
    return stop_awaiting(endpoint);
  for (const auto member : groups_.at(group))
    stop_awaiting(member);
}

} // namespace postrider
