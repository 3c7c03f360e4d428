#include "core/utf8.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>

namespace postrider {

namespace {

bool begins_one(char byte) {
  return (static_cast<unsigned char>(byte) & 0xc0U) != 0x80U;
}

} // namespace

void append_utf8(std::string& out, char32_t point) {
  const auto byte = [&](char32_t bits) { out += static_cast<char>(bits); };
  if (point < 0x80)
    return byte(point);
  if (point < 0x800) {
    byte(0xc0U | point >> 6U);
  } else {
    if (point < 0x10000) {
      byte(0xe0U | point >> 12U);
    } else {
      byte(0xf0U | point >> 18U);
      byte(0x80U | (point >> 12U & 0x3fU));
    }
    byte(0x80U | (point >> 6U & 0x3fU));
  }
  byte(0x80U | (point & 0x3fU));
}

char32_t take_code_point(std::string_view& text) {
  const auto first = static_cast<unsigned char>(text.front());
  text.remove_prefix(1);
  char32_t out = first < 0x80   ? first
                 : first < 0xe0 ? first & 0x1fU
                 : first < 0xf0 ? first & 0x0fU
                                : first & 0x07U;
  while (!text.empty() && !begins_one(text.front())) {
    out = out << 6U | (static_cast<unsigned char>(text.front()) & 0x3fU);
    text.remove_prefix(1);
  }
  return out;
}

std::size_t count_code_points(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, begins_one));
}

std::string_view first_code_points(std::string_view text, std::size_t count) {
  for (std::size_t at = 0; at < text.size(); ++at)
    if (begins_one(text[at]) && count-- == 0)
      return text.substr(0, at);
  return text;
}

std::size_t utf8_length(std::string_view text) {
  auto byte = [&text](std::size_t i) {
    return static_cast<unsigned char>(text[i]);
  };
  auto first = byte(0);
  if (first < 0x80)
    return 1;
  // The range of the second byte shuts out overlong forms, surrogates and
  // what lies above U+10FFFF.
  unsigned low = 0x80;
  unsigned high = 0xbf;
  std::size_t length = 0;
  if (first >= 0xc2 && first <= 0xdf) {
    length = 2;
  } else if (first >= 0xe0 && first <= 0xef) {
    length = 3;
    low = first == 0xe0 ? 0xa0 : low;
    high = first == 0xed ? 0x9f : high;
  } else if (first >= 0xf0 && first <= 0xf4) {
    length = 4;
    low = first == 0xf0 ? 0x90 : low;
    high = first == 0xf4 ? 0x8f : high;
  }
  if (length == 0 || text.size() < length || byte(1) < low || byte(1) > high)
    return 0;
  for (std::size_t i = 2; i < length; ++i)
    if (byte(i) < 0x80 || byte(i) > 0xbf)
      return 0;
  return length;
}

std::size_t find_invalid_utf8(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    std::uint64_t eight = 0;
    if (text.size() - at >= sizeof eight) {
      std::memcpy(&eight, text.data() + at, sizeof eight);
      if ((eight & 0x8080'8080'8080'8080) == 0) {
        at += sizeof eight;
        continue;
      }
    }
    auto length = utf8_length(text.substr(at));
    if (length == 0)
      return at;
    at += length;
  }
  return std::string_view::npos;
}

} // namespace postrider
