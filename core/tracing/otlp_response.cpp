#include "core/tracing/otlp.hpp"

#include <algorithm>
#include <charconv>

namespace postrider::tracing {

namespace {

std::uint64_t take_varint(std::string_view& rest) {
  std::uint64_t value = 0;
  for (int shift = 0; shift < 64 && !rest.empty(); shift += 7) {
    const std::uint64_t byte = static_cast<unsigned char>(rest.front());
    rest.remove_prefix(1);
    value |= (byte & 0x7f) << shift;
    if (byte < 0x80)
      return value;
  }
  return 0;
}

} // namespace

std::uint64_t rejected_spans(std::string_view response) {
  // In JSON a number or a string. Searching also works on a truncated body.
  constexpr std::string_view key = "\"rejectedSpans\"";
  if (const auto at = response.find(key); at != std::string_view::npos) {
    const auto value = response.substr(
        std::min(response.find_first_not_of(" \t\r\n:\"", at + key.size()),
                 response.size()));
    std::uint64_t count = 0;
    std::from_chars(value.data(), value.data() + value.size(), count);
    return count;
  }
  // Field 1, a message whose field 1 is the count. Encoders write it first.
  if (take_varint(response) != (1 << 3 | 2) || take_varint(response) == 0
      || take_varint(response) != 1 << 3)
    return 0;
  return take_varint(response);
}

} // namespace postrider::tracing
