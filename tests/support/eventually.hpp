#pragma once

#include <algorithm>
#include <chrono>
#include <thread>

namespace postrider::testing {

/// Asks until `holds` answers true, up to `limit`; whether it did. For what
/// happens in another process or thread and can't tell us.
template <class Question>
[[nodiscard]] bool
eventually(Question holds,
           std::chrono::milliseconds limit = std::chrono::seconds{20}) {
  using namespace std::chrono;
  const auto begin = steady_clock::now();
  while (!holds()) {
    const auto waited = steady_clock::now() - begin;
    if (waited >= limit)
      return false;
    // What takes long is asked for less often: the machine is for the work.
    std::this_thread::sleep_for(std::clamp<nanoseconds>(
        waited / 10, milliseconds{2}, milliseconds{50}));
  }
  return true;
}

} // namespace postrider::testing
