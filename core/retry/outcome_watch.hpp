#pragma once

#include "core/uuid.hpp"

#include <atomic>
#include <functional>
#include <span>
#include <utility>

namespace postrider {

/// By it whoever waits for outcomes hears of those that were written, by their
/// events. While nobody waits it costs the writer a look at a number. To be
/// used from any thread.
class outcome_watch {
public:
  using listener = std::function<void(std::span<const uuid>)>;

  /// Once, before anything is wanted.
  void listen(listener to) { to_ = std::move(to); }
  void want(int more) noexcept { wanted_ += more; }
  bool wanted() const noexcept {
    return wanted_.load(std::memory_order_relaxed) > 0;
  }
  /// One for each delivery that has ended.
  void tell(std::span<const uuid> events) const {
    if (to_)
      to_(events);
  }

private:
  listener to_;
  std::atomic<int> wanted_{0};
};

} // namespace postrider
