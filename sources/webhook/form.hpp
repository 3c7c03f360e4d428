#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace postrider::webhook {

using form_field = std::pair<std::string, std::string>;

/// Bounds the work that an unverified request can cause.
inline constexpr std::size_t max_form_fields = 2'000;

/// Decodes a form or query into bytes, in order. An incomplete `%` escape is
/// literal. Returns nothing for more than `max_form_fields`.
std::optional<std::vector<form_field>> parse_form(std::string_view text);

/// The value of the first field with this name, or an empty string.
std::string form_value(std::string_view text, std::string_view name);

} // namespace postrider::webhook
