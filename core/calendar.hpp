#pragma once

#include <chrono>
#include <optional>

namespace postrider {

/// A date and time in UTC, as parsed from fields of two digits (year: four).
struct calendar_time {
  int year = 0;
  unsigned month = 0;
  unsigned day = 0;
  int hour = 0;
  int minute = 0;
  int second = 0; ///< 60 is a leap second

  /// Nothing if there is no such day or time.
  std::optional<std::chrono::sys_seconds> to_time() const {
    const auto date = std::chrono::year{year} / std::chrono::month{month}
                      / std::chrono::day{day};
    if (!date.ok() || hour > 23 || minute > 59 || second > 60)
      return std::nullopt;
    return std::chrono::sys_days{date}
           + std::chrono::seconds{hour * 3600 + minute * 60 + second};
  }
};

} // namespace postrider
