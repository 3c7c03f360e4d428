#pragma once

#include <string>
#include <string_view>

namespace postrider {

/// Percent-encodes the bytes in `also`, control characters and non-ASCII bytes.
std::string percent_encode(std::string_view text, std::string_view also);

/// Whether `header_text` would return the text unchanged.
bool is_header_text(std::string_view text);

/// Makes any text a header value that percent-decodes to it. Encodes `%`,
/// control characters, non-ASCII bytes and a space at either end.
std::string header_text(std::string_view text);

} // namespace postrider
