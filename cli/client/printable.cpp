#include "cli/client/printable.hpp"

#include <fmt/format.h>

namespace postrider::app {

namespace {

/// The size of a mark at the front that turns the direction of what follows, so
/// that a text reads as another one; 0 when there is none.
std::size_t turns_text(std::string_view text) {
  if (text.starts_with("\xd8\x9c")) // U+061C
    return 2;
  if (text.size() < 3 || text[0] != '\xe2')
    return 0;
  const auto last = static_cast<unsigned char>(text[2]);
  const bool turns =
      (text[1] == '\x80' && (last == 0x8e || last == 0x8f))   // U+200E, U+200F
      || (text[1] == '\x80' && last >= 0xaa && last <= 0xae)  // U+202A to 202E
      || (text[1] == '\x81' && last >= 0xa6 && last <= 0xa9); // U+2066 to 2069
  return turns ? 3 : 0;
}

} // namespace

std::string printable(std::string_view text, bool keep_lines) {
  std::string shown;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    const auto next = i + 1 < text.size()
                          ? static_cast<unsigned char>(text[i + 1])
                          : std::uint8_t{0};
    if (keep_lines && (byte == '\n' || byte == '\t'))
      shown += text[i];
    else if (byte < ' ' || byte == 127)
      shown += fmt::format("\\x{:02x}", byte);
    // U+0080 to U+009F, which some terminals obey.
    else if (byte == 0xc2 && next >= 0x80 && next < 0xa0)
      shown += fmt::format("\\x{:02x}", static_cast<unsigned char>(text[++i]));
    else if (const auto size = turns_text(text.substr(i))) {
      for (const char c : text.substr(i, size))
        shown += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
      i += size - 1;
    } else
      shown += text[i];
  }
  return shown;
}

} // namespace postrider::app
