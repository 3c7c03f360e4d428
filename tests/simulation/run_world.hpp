#pragma once

#include "tests/simulation/fleet.hpp"

namespace postrider::testing {

/// Runs the next due event or timer. If no actor has work, time jumps to it.
inline void advance_world(world& in, fleet& nodes, nanos end) {
  bool idle = true;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    idle = idle && !(nodes.runs(i) && nodes.at(i)->has_job());
  const auto event = in.time.next();
  const auto timer = nodes.next_timer();
  const auto limit = idle ? end : in.time.now();
  if (event && *event <= limit && (!timer || *event <= *timer)) {
    in.time.run_next();
  } else if (timer && *timer <= limit) {
    in.time.move_to(*timer);
    nodes.catch_up();
  } else if (idle) {
    in.time.move_to(end);
  }
}

/// Runs until `end` or `done()`. Returns the number of messages handled.
template <class Done>
std::uint64_t run_world(world& in, fleet& nodes, nanos end, Done done) {
  std::uint64_t messages = 0;
  while (in.time.now() < end) {
    if (nodes.run_one()) {
      ++messages;
      in.time.pass(std::chrono::microseconds{in.by.upto(1, 30)});
    }
    advance_world(in, nodes, end);
    if (done())
      break;
  }
  return messages;
}

} // namespace postrider::testing
