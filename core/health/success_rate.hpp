#pragma once

#include <algorithm>
#include <chrono>

namespace postrider {

/// An endpoint's successes per second as of its last success. The value does
/// not decay, so it still gives the earlier rate at the end of an outage.
class success_rate {
public:
  using time_point = std::chrono::steady_clock::time_point;

  void add(time_point now) {
    if (now - start_ >= std::chrono::seconds{1}) {
      previous_ = count_ / std::chrono::duration<double>{now - start_}.count();
      count_ = 0;
      start_ = now;
    }
    ++count_;
    last_ = now;
  }

  double per_second() const { return std::max(previous_, count_); }
  time_point last() const { return last_; }

private:
  time_point start_{};
  time_point last_{};
  double count_ = 0;
  double previous_ = 0;
};

} // namespace postrider
