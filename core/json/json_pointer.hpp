#pragma once

#include "core/json/json_text.hpp"

#include <string>
#include <string_view>

namespace postrider {

/// RFC 6901, except for the empty pointer.
bool is_json_pointer(std::string_view text);

/// A JSON null without text if there is nothing at `pointer`.
api::json_value value_at_pointer(api::json_value value,
                                 std::string_view pointer);

/// The string at a JSON Pointer, or the JSON of any other value. Empty if the
/// value is null or missing, or the payload is not JSON.
std::string text_at_pointer(std::string_view payload, std::string_view pointer);

} // namespace postrider
