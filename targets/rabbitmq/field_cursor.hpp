#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace postrider::targets::rabbitmq {

/// Reads big-endian fields. Past the end it returns zeros and sets `truncated`.
struct field_cursor {
  std::string_view rest;
  bool truncated = false;

  std::string_view take(std::size_t size) {
    truncated = truncated || size > rest.size();
    const auto out = rest.substr(0, size);
    rest.remove_prefix(out.size());
    return out;
  }
  template <class Number>
  Number number() {
    std::uint64_t out = 0;
    for (const char byte : take(sizeof(Number)))
      out = out << 8U | static_cast<unsigned char>(byte);
    return static_cast<Number>(out);
  }
  std::string_view short_text() { return take(number<std::uint8_t>()); }
};

} // namespace postrider::targets::rabbitmq
