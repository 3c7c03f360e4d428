#include "core/text/control_characters.hpp"

#include "core/utf8.hpp"

namespace postrider {

bool is_terminal_control(char32_t point) {
  return point < 0x20 || (point >= 0x7f && point < 0xa0) || point == 0x61c
         || point == 0x200e || point == 0x200f
         || (point >= 0x202a && point <= 0x202e)
         || (point >= 0x2066 && point <= 0x2069);
}

std::string escape_json_controls(std::string_view json) {
  std::string out;
  out.reserve(json.size());
  while (!json.empty()) {
    if (static_cast<unsigned char>(json.front()) < 0x7f
        || utf8_length(json) == 0) {
      out += json.front();
      json.remove_prefix(1);
    } else if (const auto point = take_code_point(json);
               is_terminal_control(point)) {
      out += "\\u";
      for (int shift = 12; shift >= 0; shift -= 4)
        out += "0123456789abcdef"[point >> shift & 15];
    } else {
      append_utf8(out, point);
    }
  }
  return out;
}

} // namespace postrider
