#include "core/text/text_decoder.hpp"

#include "core/ascii.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

namespace {

char32_t code_unit(std::string_view bytes, bool big_endian) {
  char32_t unit = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const char byte = bytes[big_endian ? i : bytes.size() - 1 - i];
    unit = unit << 8U | static_cast<unsigned char>(byte);
  }
  return unit;
}

} // namespace

void text_decoder::detect_encoding() {
  for (const std::size_t size : {4U, 2U})
    for (const bool big_endian : {false, true}) {
      const auto first = code_unit(pending_.substr(0, size), big_endian);
      if (pending_.size() >= size
          && (first == 0xfeff || (first > 0 && first < 0x80))) {
        unit_size_ = size;
        big_endian_ = big_endian;
        return;
      }
    }
  unit_size_ = 1;
}

bool text_decoder::append_unit(char32_t unit, std::string& out) {
  const bool is_high = unit >= 0xd800 && unit < 0xdc00;
  const bool is_low = unit >= 0xdc00 && unit < 0xe000;
  const auto high = std::exchange(high_surrogate_, is_high ? unit : U'\0');
  if (is_low != (high != 0) || unit > 0x10ffff)
    return false;
  if (is_low)
    append_utf8(out, 0x10000 + ((high - 0xd800) << 10U) + (unit - 0xdc00));
  else if (!is_high)
    append_utf8(out, unit);
  return true;
}

bool text_decoder::decode(std::string_view chunk, std::string& out) {
  pending_ += chunk;
  if (unit_size_ == 0) {
    if (pending_.size() < 4 && !chunk.empty())
      return true;
    detect_encoding();
  }
  if (unit_size_ == 1) {
    out += pending_;
    pending_.clear();
    return true;
  }
  std::string_view rest = pending_;
  for (; rest.size() >= unit_size_; rest.remove_prefix(unit_size_))
    if (!append_unit(code_unit(rest.substr(0, unit_size_), big_endian_), out))
      return false;
  pending_.erase(0, pending_.size() - rest.size());
  return !chunk.empty() || (pending_.empty() && high_surrogate_ == 0);
}

std::string remove_byte_order_marks(std::string_view text) {
  constexpr std::string_view mark = "\xef\xbb\xbf";
  std::string out;
  while (!text.empty()) {
    auto line = text.substr(0, std::min(text.find('\n'), text.size()) + 1);
    text.remove_prefix(line.size());
    while (line.starts_with(mark))
      line.remove_prefix(mark.size());
    out += line;
  }
  return out;
}

std::string_view trim_whitespace(std::string_view text) {
  constexpr std::string_view space = " \t\r\n";
  const auto first = text.find_first_not_of(space);
  if (first == std::string_view::npos)
    return {};
  return text.substr(first, text.find_last_not_of(space) - first + 1);
}

std::string fold_case(std::string_view text) {
  std::string folded{text};
  for (char& c : folded)
    c = ascii_lower(c);
  return folded;
}

} // namespace postrider
