#pragma once

#include <string>
#include <string_view>

namespace postrider {

/// Skips a leading UTF-8 byte order mark.
constexpr std::string_view without_bom(std::string_view text) {
  return text.substr(text.starts_with("\xef\xbb\xbf") ? 3 : 0);
}

/// Trims what copying and pasting adds: ASCII whitespace, no-break spaces,
/// zero-width spaces and byte order marks.
std::string_view trim_pasted(std::string_view text);

/// Whether the bytes start like UTF-16 or UTF-32, for `text_decoder`.
constexpr bool is_wide_text(std::string_view bytes) {
  return bytes.size() >= 4
         && (bytes[0] == '\0' || bytes[1] == '\0'
             || bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff"));
}

/// Converts Windows-1252, and so also printable ISO 8859-1.
std::string windows1252_to_utf8(std::string_view bytes);

} // namespace postrider
