#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Parsers for the parts of signature headers.
namespace postrider::webhook {

/// Removes the text up to and including the first `separator`, or all of it,
/// and returns that part without the separator.
std::string_view take_until(std::string_view& text, char separator);

/// What follows `tag` in each entry of a list that starts with it. For the tag
/// `v1=`, the list `t=1,v1=a,v1=b` gives `a` and `b`.
std::vector<std::string_view>
tagged_values(std::string_view list, char separator, std::string_view tag);

/// Digits only: seconds, or milliseconds if there are more than eleven.
std::optional<std::chrono::sys_seconds> parse_unix_time(std::string_view text);

} // namespace postrider::webhook
