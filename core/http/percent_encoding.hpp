#pragma once

#include "core/ascii.hpp"
#include "core/utf8.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// Decodes `%XX` and replaces `+` with `plus`. Returns nothing unless the
/// escapes are complete and the result is UTF-8 without NUL.
inline std::optional<std::string> percent_decode(std::string_view text,
                                                 char plus = '+') {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      out += text[i] == '+' ? plus : text[i];
      continue;
    }
    if (text.size() - i < 3)
      return std::nullopt;
    const int high = hex_value(text[++i]);
    const int low = hex_value(text[++i]);
    if (high < 0 || low < 0)
      return std::nullopt;
    out += static_cast<char>(high * 16 + low);
  }
  if (find_invalid_utf8(out) != std::string::npos
      || out.find('\0') != std::string::npos)
    return std::nullopt;
  return out;
}

} // namespace postrider
