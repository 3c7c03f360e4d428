#include "core/limits/attempt_budget.hpp"

namespace postrider {

void attempt_budget::refill(std::int64_t attempts) {
  std::unique_lock lock{mutex_};
  now_.left = attempts;
  const auto woken = std::exchange(waiting_, {});
  lock.unlock();
  for (const auto& [who, wake] : woken)
    wake();
}

void attempt_budget::finish() {
  const std::lock_guard lock{mutex_};
  --now_.in_flight;
}

attempt_budget::balance attempt_budget::read() const {
  const std::lock_guard lock{mutex_};
  return now_;
}

} // namespace postrider
