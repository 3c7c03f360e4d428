#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::api {

using time_ms = std::chrono::sys_time<std::chrono::milliseconds>;

/// `2026-11-29T20:11:04.120Z`: always UTC, always milliseconds.
std::string to_rfc3339(time_ms time);

/// Reads RFC 3339 and the other forms listed in core/timestamp.hpp.
std::optional<time_ms> parse_rfc3339(std::string_view text);

} // namespace postrider::api
