#pragma once

#include <chrono>
#include <string>

namespace postrider {

/// Decides when a pass of `postrider process` stops waiting for deliveries that
/// are due but not being sent, for example under a very low rate limit.
class pass_progress {
public:
  using time_point = std::chrono::steady_clock::time_point;

  explicit pass_progress(time_point now) : moved_at_{now} {}

  void note_in_flight(bool any, time_point now) {
    if (any)
      busy_at_ = now;
  }

  /// A lease that will expire counts as progress.
  void note_remaining(const std::string& checksum, bool awaits_lease,
                      time_point now) {
    if (awaits_lease || checksum != checksum_)
      moved_at_ = now;
    checksum_ = checksum;
  }

  /// Requests in flight may be for newer deliveries, so they extend the wait by
  /// no more than one request can take.
  bool has_stalled(std::chrono::milliseconds patience, time_point now) const {
    return now - moved_at_ >= patience
           && (now - busy_at_ >= time_to_record
               || now - moved_at_ >= patience + longest_request);
  }

private:
  static constexpr std::chrono::seconds time_to_record{1};
  static constexpr std::chrono::seconds longest_request{60};

  time_point moved_at_;
  time_point busy_at_;
  std::string checksum_;
};

} // namespace postrider
