#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

namespace postrider {

/// How many more attempts a whole node may start. Thread-safe.
class attempt_budget {
public:
  struct balance {
    std::int64_t left = 0;
    std::int64_t started = 0; ///< since the budget was created
    std::int64_t in_flight = 0;
  };

  /// Replaces what is left and wakes those who found the budget spent.
  void refill(std::int64_t attempts);

  /// Calls `admit`, and spends an attempt if that returns true. If none is
  /// left, keeps `wake` for the next refill instead, once per tenant and `who`.
  void spend(std::string_view tenant, std::int64_t who,
             const std::function<void()>& wake, std::predicate auto admit) {
    const std::lock_guard lock{mutex_};
    if (now_.left == 0)
      waiting_.insert_or_assign({std::string{tenant}, who}, wake);
    else if (admit())
      now_ = {now_.left - 1, now_.started + 1, now_.in_flight + 1};
  }

  /// An attempt has ended.
  void finish();

  balance read() const;

private:
  mutable std::mutex mutex_;
  balance now_;
  std::map<std::pair<std::string, std::int64_t>, std::function<void()>>
      waiting_;
};

} // namespace postrider
