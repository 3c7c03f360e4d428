#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// The stored form of an endpoint's `ordering_key`: `endpoint`, `event`,
/// `header:NAME` or `json:/POINTER` (RFC 6901). A bare pointer is accepted too.
/// Nothing if the text is none of these.
std::optional<std::string> canonical_ordering_key(std::string_view text);

} // namespace postrider
