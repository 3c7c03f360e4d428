#include "core/tracing/trace_context.hpp"

#include <array>

namespace postrider::tracing {

namespace {

constexpr std::string_view hex_alphabet = "0123456789abcdef";
constexpr std::uint8_t not_a_digit = 0x10;

// A table, because branches on random digits are mispredicted.
constexpr auto digit_values = [] {
  std::array<std::uint8_t, 256> out{};
  out.fill(not_a_digit);
  for (std::uint8_t i = 0; i < 16; ++i)
    out[static_cast<unsigned char>(hex_alphabet[i])] = i;
  return out;
}();

void write_hex(std::string& into, std::size_t at, std::size_t digits,
               std::uint64_t value) {
  for (auto* out = into.data() + at; digits-- > 0; value >>= 4)
    out[digits] = hex_alphabet[value & 15];
}

} // namespace

std::optional<trace_context> parse_traceparent(std::string_view text) {
  if (text.size() != 55 || text[2] != '-' || text[35] != '-' || text[52] != '-')
    return std::nullopt;
  unsigned seen = 0;
  const auto number = [&](std::size_t at, std::size_t digits) {
    std::uint64_t value = 0;
    for (const char c : text.substr(at, digits)) {
      const auto digit = digit_values[static_cast<unsigned char>(c)];
      seen |= digit;
      value = value << 4 | digit;
    }
    return value;
  };
  const auto version = number(0, 2);
  const trace_context out{{number(3, 16), number(19, 16)},
                          number(36, 16),
                          static_cast<std::uint8_t>(number(53, 2))};
  if ((seen & not_a_digit) != 0 || version == 0xff || out.trace == trace_id{}
      || out.span == 0)
    return std::nullopt;
  return out;
}

std::string to_traceparent(const trace_context& context) {
  std::string out(55, '-');
  write_hex(out, 0, 2, 0);
  write_hex(out, 3, 16, context.trace.high);
  write_hex(out, 19, 16, context.trace.low);
  write_hex(out, 36, 16, context.span);
  write_hex(out, 53, 2, context.flags);
  return out;
}

std::string to_hex(const trace_id& id) {
  return to_hex(id.high) + to_hex(id.low);
}

std::string to_hex(std::uint64_t span) {
  std::string out(16, '0');
  write_hex(out, 0, 16, span);
  return out;
}

} // namespace postrider::tracing
