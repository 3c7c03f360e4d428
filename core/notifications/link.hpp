#pragma once

#include <optional>
#include <string>
#include <string_view>

// `notifications.link`: a URL with the placeholders {tenant} and {endpoint}.
namespace postrider::mail {

/// Stores the trimmed pattern in `into`, or returns what is wrong with it.
std::optional<std::string> parse_link(std::string_view text, std::string& into);

bool is_link_per_endpoint(std::string_view pattern);

/// The ids consist of characters that a URL can hold as they are.
std::string expand_link(std::string_view pattern, std::string_view tenant,
                        std::string_view endpoint);

} // namespace postrider::mail
