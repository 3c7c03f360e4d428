#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// Reads an instant from 1970 to 9999, truncated to milliseconds:
///
///     2026-01-01                                midnight UTC
///     2026-01-01T02:00:00.5+02:00               ISO 8601
///     2026-01-01 02:00:00+02                    PostgreSQL
///     Thu, 01 Jan 2026 00:00:00 GMT             HTTP and e-mail
///     Thu Jan 01 2026 02:00:00 GMT+0200 (EET)   JavaScript
///     1767225600, 1767225600000                 Unix time, 10 or 13 digits
///
/// A time of day needs a UTC offset; its seconds are optional.
std::optional<std::chrono::sys_time<std::chrono::milliseconds>>
parse_time(std::string_view text);

/// Explains why `parse_time` rejects the text. Follows a field's name.
std::string_view timestamp_error(std::string_view text);

/// RFC 3339 in UTC with milliseconds, for the years 1 to 9999.
std::string format_time(std::chrono::sys_time<std::chrono::milliseconds> time);

} // namespace postrider
