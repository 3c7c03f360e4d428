#include "core/limits/commit_pacer.hpp"

#include <algorithm>
#include <cmath>

namespace postrider {

commit_pacer::time_point commit_pacer::begin(time_point now, std::size_t calls,
                                             duration interval) {
  calls_ += static_cast<double>(calls);
  const auto elapsed = now - phase_began_;
  if (paces_ && (has_slowed(elapsed) || elapsed >= longest_pacing)) {
    // A longer measurement also tells a small decline from chance.
    measurement_ =
        calls_ < tolerated_share * expected_calls(elapsed)
            ? std::min<duration>(4 * measurement_, longest_measurement)
            : shortest_measurement;
    start_phase(now, false);
  } else if (!paces_ && elapsed >= measurement_ && calls_ >= fewest_calls) {
    unpaced_calls_ = calls_;
    unpaced_time_ = elapsed;
    // At a lower rate, the wait would save little.
    start_phase(now, expected_calls(interval) >= 4);
  }
  return paces_ ? now + interval : now;
}

double commit_pacer::expected_calls(duration within) const {
  return unpaced_calls_ * std::chrono::duration<double>{within} / unpaced_time_;
}

/// By more than random arrivals explain.
bool commit_pacer::has_slowed(duration elapsed) const {
  const auto expected = expected_calls(elapsed);
  const auto deviation = std::sqrt(expected * (1 + expected / unpaced_calls_));
  return calls_ < tolerated_share * expected - 2 * deviation;
}

void commit_pacer::start_phase(time_point now, bool paces) {
  paces_ = paces;
  phase_began_ = now;
  calls_ = 0;
}

} // namespace postrider
