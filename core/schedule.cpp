#include "core/schedule.hpp"

namespace postrider {

std::optional<schedule_fault> check_schedule(
    std::optional<std::chrono::sys_time<std::chrono::milliseconds>> deliver_at,
    std::optional<std::chrono::sys_time<std::chrono::milliseconds>> expires_at,
    std::chrono::system_clock::time_point now) {
  constexpr std::string_view too_far = "must be at most 730 days from now";
  // In milliseconds: the year 9999 would overflow the clock's own unit.
  const auto horizon =
      std::chrono::floor<std::chrono::milliseconds>(now) + schedule_horizon;
  if (deliver_at && *deliver_at > horizon)
    return schedule_fault{false, too_far};
  if (expires_at && *expires_at > horizon)
    return schedule_fault{true, too_far};
  if (deliver_at && expires_at && *expires_at <= *deliver_at)
    return schedule_fault{true, "must be after the delivery time"};
  return std::nullopt;
}

} // namespace postrider
