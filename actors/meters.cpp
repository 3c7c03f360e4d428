#include "actors/meters.hpp"

#include <algorithm>

namespace postrider::actors {

namespace {

/// The place of a state in `finished`.
std::size_t ending_of(delivery_state state) {
  return state == delivery_state::succeeded   ? 0
         : state == delivery_state::cancelled ? 2
                                              : 1;
}

std::size_t hundreds_of(int status) {
  return status >= 100 && status < 600 ? static_cast<std::size_t>(status / 100)
                                       : 0;
}

/// Since then. What was written by SQL may carry any time, also one that is too
/// far away for nanoseconds.
std::chrono::nanoseconds age_of(std::chrono::microseconds then,
                                std::chrono::system_clock::time_point now) {
  const auto at =
      std::chrono::floor<std::chrono::microseconds>(now.time_since_epoch());
  return at - std::clamp(then, at - std::chrono::years{100}, at);
}

/// A scheduled delivery is not late before its due time.
std::chrono::microseconds start_of(const uuid& event,
                                   std::int64_t scheduled_for) {
  if (scheduled_for != 0)
    return std::chrono::microseconds{scheduled_for};
  return time_of(event).time_since_epoch();
}

} // namespace

void settle_meters::record(const store::settlement& what, bool hit,
                           std::chrono::system_clock::time_point now) noexcept {
  // That it is held as it was read is no outcome.
  if (what.state == delivery_state::held && !what.sent)
    return;
  if (!hit) {
    fenced.add();
    if (what.sent)
      duplicates_fenced.add();
    return;
  }
  if (what.sent && what.state == delivery_state::succeeded) {
    succeeded.add();
    succeeded_duration.observe(what.duration);
  } else if (what.sent) {
    if (what.status)
      statuses[hundreds_of(*what.status)].add();
    else
      errors[static_cast<std::size_t>(what.error)].add();
    failed_duration.observe(what.duration);
  }
  if (what.state == delivery_state::held)
    return;
  if (what.state == delivery_state::retrying) {
    const auto made = static_cast<std::size_t>(what.attempts);
    const auto why = what.status ? attempt_error::none : what.error;
    retries[std::min(made, steps - 1)][static_cast<std::size_t>(why)].add();
    return;
  }
  const auto ending = ending_of(what.state);
  finished[ending].add();
  if (ending == 1)
    failed[static_cast<std::size_t>(what.reason)].add();
  lifetime[ending][what.attempts == 0 ? 1 : 0].observe(
      age_of(start_of(what.event, what.scheduled_for), now));
}

void read_meters::claimed(const std::vector<delivery>& rows,
                          std::chrono::system_clock::time_point now) noexcept {
  batch.observe(rows.size());
  for (const auto& row : rows)
    lag.observe(age_of(row.due == 0 ? start_of(row.event, row.scheduled_for)
                                    : std::chrono::microseconds{row.due},
                       now));
}

} // namespace postrider::actors
