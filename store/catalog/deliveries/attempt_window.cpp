#include "store/catalog/deliveries/attempt_window.hpp"

#include <algorithm>
#include <chrono>

namespace postrider::store {

attempt_window::attempt_window(transaction& work, const attempt_filter& filter,
                               const std::optional<attempt_key>& before)
    : work_{work}, since_{filter.since} {
  if (filter.event) {
    days_ = attempt_days::of_events(work, {&*filter.event, 1});
    return;
  }
  auto until = filter.until;
  if (before) {
    // Other attempts can have the same time as the key.
    const time_ms after_key{std::chrono::milliseconds{before->at / 1000 + 1}};
    until = std::min(until.value_or(after_key), after_key);
  }
  end_at(until);
}

bool attempt_window::advance() {
  if (!start_)
    return false;
  end_at(start_);
  return true;
}

void attempt_window::end_at(std::optional<time_ms> until) {
  start_ = windows_.next(work_, until);
  if (start_ <= since_)
    start_.reset();
  days_ = attempt_days::between(start_ ? start_ : since_, until);
}

} // namespace postrider::store
