#include "cli/client/printable.hpp"

#include "core/text/control_characters.hpp"
#include "core/utf8.hpp"

#include <fmt/format.h>

#include <algorithm>

#include <unistd.h>

namespace postrider::app {

std::string printable(std::string_view text, bool keep_lines) {
  const auto is_safe = [keep_lines](std::string_view character) {
    return (keep_lines && (character == "\n" || character == "\t"))
           || !is_terminal_control(take_code_point(character));
  };
  std::string shown;
  while (!text.empty()) {
    const auto length = utf8_length(text);
    const auto character = text.substr(0, std::max<std::size_t>(length, 1));
    text.remove_prefix(character.size());
    if (length > 0 && is_safe(character))
      shown += character;
    else
      for (const char c : character)
        shown += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  }
  return shown;
}

std::string text_for(std::FILE* stream, std::string text) {
  return ::isatty(::fileno(stream)) == 1 ? printable(text, true)
                                         : std::move(text);
}

std::string json_for_stdout(std::string json) {
  return ::isatty(STDOUT_FILENO) == 1 ? escape_json_controls(json)
                                      : std::move(json);
}

} // namespace postrider::app
