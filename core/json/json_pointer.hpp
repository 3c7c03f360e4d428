#pragma once

#include <string>
#include <string_view>

namespace postrider {

/// The string at a JSON Pointer, or the JSON of any other value. Empty if the
/// value is null or missing, or the payload is not JSON.
std::string text_at_pointer(std::string_view payload, std::string_view pointer);

} // namespace postrider
