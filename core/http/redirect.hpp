#pragma once

#include "core/attempt.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// How many bytes of a redirect's `Location` are shown.
inline constexpr std::size_t max_shown_location = 1'000;

/// Explains a failed attempt: its `detail`, or where a 3xx response points to.
/// A `Location` is shown as printable ASCII, without its user and password.
/// Call `mask_echoed_secrets` first, since a shortened secret is not found.
std::string failure_detail(const attempt_result& result);

/// The column `attempt.response` of a failed attempt. It has the body, after a
/// line with the detail if that is a redirect's, or else the detail alone.
std::string stored_response(const attempt_result& result);

struct response_parts {
  std::string_view detail;
  std::string_view body;
};

/// The inverse of `stored_response`.
response_parts split_stored_response(std::optional<int> status,
                                     std::string_view stored);

} // namespace postrider
