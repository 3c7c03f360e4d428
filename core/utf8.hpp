#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace postrider {

/// Appends a code point that is no surrogate.
void append_utf8(std::string& out, char32_t point);

/// Takes the first code point off a text that is valid UTF-8 and not empty.
char32_t take_code_point(std::string_view& text);

std::size_t count_code_points(std::string_view text);

/// As many code points from the front, or fewer where there are fewer.
std::string_view first_code_points(std::string_view text, std::size_t count);

/// The length of the well-formed UTF-8 sequence (RFC 3629) at the front of
/// `text`, which is not empty; 0 when there is none.
std::size_t utf8_length(std::string_view text);

/// The offset of the first byte that is not UTF-8, or `npos`.
std::size_t find_invalid_utf8(std::string_view text);

} // namespace postrider
