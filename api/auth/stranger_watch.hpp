#pragma once

#include <chrono>
#include <cstddef>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

namespace postrider::api {

/// Counts calls without a good key by the address that they come from, so that
/// guessing is slow and seen (L-09). Good keys are never held up: many clients
/// may share one address. Thread-safe.
class stranger_watch {
public:
  using clock = std::chrono::steady_clock;

  /// So many in so long are told what is wrong.
  static constexpr int most = 100;
  static constexpr std::chrono::seconds span{10};
  /// When there are more, all are forgotten: a bound, not a defence.
  static constexpr std::size_t most_addresses = 10'000;

  /// Notes one more; for how long the address has to wait now, or 0.
  std::chrono::seconds note(std::string_view address, clock::time_point now);

private:
  struct tally {
    clock::time_point since;
    int count = 0;
  };
  std::mutex mutex_;
  std::unordered_map<std::string, tally> by_address_;
};

} // namespace postrider::api
