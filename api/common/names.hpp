#pragma once

#include "core/http/media_type.hpp"
#include "core/names.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider::api {

/// What an endpoint may subscribe to: an event type, one that ends in `.*`,
/// `/*` or `:*`, or `*`.
bool is_type_pattern(std::string_view text);
inline constexpr const char* type_pattern_rule =
    "must be an event type, a pattern ending in .*, /* or :*, or *";

/// Reads `true`, `false`, `1` or `0`, in any letter case.
std::optional<bool> parse_boolean(std::string_view text);

/// Lowercases A-Z, regardless of the locale.
std::string ascii_lower(std::string_view text);

} // namespace postrider::api
