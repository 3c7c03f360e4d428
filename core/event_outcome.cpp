#include "core/event_outcome.hpp"

#include <map>

namespace postrider {

event_outcome outcome_of(int endpoints,
                         std::span<const attempted_delivery> deliveries) {
  using enum attempted_delivery::status;
  const auto rank = [](const attempted_delivery& one) {
    return std::tuple{one.state == succeeded, one.state == open, one.ref.id};
  };
  std::map<std::int64_t, const attempted_delivery*> deciding;
  for (const auto& one : deliveries)
    if (!one.is_replay)
      deciding[one.endpoint] = &one;
  event_outcome out;
  for (const auto& one : deliveries)
    if (const auto at = deciding.find(one.endpoint); at != deciding.end()) {
      out.failures += one.failures;
      if (rank(one) > rank(*at->second))
        at->second = &one;
    }
  bool any_open = false;
  bool any_succeeded = endpoints == 0;
  for (const auto& [endpoint, one] : deciding) {
    any_open = any_open || one->state == open;
    any_succeeded = any_succeeded || one->state == succeeded;
    if (one->state == failed)
      out.dead_letters.push_back(one->ref);
    if (one->state == failed || out.error.empty())
      out.error = one->error;
  }
  out.all_recorded = std::ssize(deciding) >= endpoints;
  if (out.all_recorded && !any_open)
    out.state = any_succeeded && out.dead_letters.empty()
                    ? event_outcome::status::delivered
                    : event_outcome::status::failed;
  return out;
}

} // namespace postrider
