#pragma once

#include <string>
#include <string_view>

namespace postrider {

/// Whether a terminal may obey the code point instead of showing it: a C0 or C1
/// control, or a mark that changes the direction of the text after it.
bool is_terminal_control(char32_t point);

/// The same JSON value, with the controls that JSON allows in a string escaped.
std::string escape_json_controls(std::string_view json);

} // namespace postrider
