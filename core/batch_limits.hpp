#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// An endpoint's `batch` field.
struct batch_limits {
  static constexpr int max_events_limit = 1000;
  static constexpr int min_bytes_limit = 1024;
  static constexpr int max_bytes_limit = 16 << 20;
  static constexpr int max_wait_ms_limit = 60'000;

  int max_events = 100;
  int max_bytes = 1 << 20;
  std::chrono::milliseconds max_wait{0};
};

/// The JSON object that is stored and shown.
std::string format_batch(const batch_limits& limits);

/// Reads a stored value, clamped to the limits. Nothing if it is not an object.
std::optional<batch_limits> parse_batch(std::string_view json);

} // namespace postrider
