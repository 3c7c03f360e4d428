#include "targets/rabbitmq/field_table.hpp"

#include "core/crypto/base64.hpp"
#include "core/json/json_writer.hpp"
#include "core/utf8.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <fmt/format.h>

#include <bit>
#include <cmath>
#include <cstdlib>

namespace postrider::targets::rabbitmq {

namespace {

constexpr int max_field_depth = 16;

struct field_value {
  std::string text;
  bool is_json = true;
};

template <class Integer>
field_value read_integer(field_cursor& in) {
  return {std::to_string(in.number<Integer>())};
}

template <class Float, class Bits>
field_value read_float(field_cursor& in) {
  const auto value = std::bit_cast<Float>(in.number<Bits>());
  return {fmt::to_string(value), std::isfinite(value)};
}

field_value read_decimal(field_cursor& in) {
  const std::size_t scale = in.number<std::uint8_t>();
  const std::int64_t value = in.number<std::int32_t>();
  auto digits = fmt::format("{:0{}}", std::abs(value), scale + 1);
  if (scale > 0)
    digits.insert(digits.size() - scale, 1, '.');
  return {value < 0 ? '-' + digits : digits};
}

field_value read_field_value(field_cursor& in, int depth);

std::string nested_json(field_cursor in, bool is_table, int depth) {
  api::json_writer out;
  is_table ? out.begin_object() : out.begin_array();
  while (!in.rest.empty()) {
    if (is_table)
      out.key(in.short_text());
    const auto [text, is_json] = read_field_value(in, depth);
    if (is_json)
      out.raw(text.empty() ? "null" : text);
    else
      out.string(find_invalid_utf8(text) == std::string::npos
                     ? text
                     : encode_base64(text));
  }
  return (is_table ? out.end_object() : out.end_array()).take();
}

field_value read_field_value(field_cursor& in, int depth) {
  const auto kind = in.number<std::uint8_t>();
  switch (kind) {
  case AMQP_FIELD_KIND_VOID:
    return {};
  case AMQP_FIELD_KIND_BOOLEAN:
    return {in.number<std::uint8_t>() != 0 ? "true" : "false"};
  case AMQP_FIELD_KIND_I8:
    return read_integer<std::int8_t>(in);
  case AMQP_FIELD_KIND_U8:
    return read_integer<std::uint8_t>(in);
  case AMQP_FIELD_KIND_I16:
    return read_integer<std::int16_t>(in);
  case AMQP_FIELD_KIND_U16:
    return read_integer<std::uint16_t>(in);
  case AMQP_FIELD_KIND_I32:
    return read_integer<std::int32_t>(in);
  case AMQP_FIELD_KIND_U32:
    return read_integer<std::uint32_t>(in);
  case AMQP_FIELD_KIND_I64:
    return read_integer<std::int64_t>(in);
  case AMQP_FIELD_KIND_U64:
  case AMQP_FIELD_KIND_TIMESTAMP:
    return read_integer<std::uint64_t>(in);
  case AMQP_FIELD_KIND_F32:
    return read_float<float, std::uint32_t>(in);
  case AMQP_FIELD_KIND_F64:
    return read_float<double, std::uint64_t>(in);
  case AMQP_FIELD_KIND_DECIMAL:
    return read_decimal(in);
  default:
    break;
  }
  const auto bytes = in.take(in.number<std::uint32_t>());
  if (kind != AMQP_FIELD_KIND_TABLE && kind != AMQP_FIELD_KIND_ARRAY)
    return {std::string{bytes}, false};
  if (depth == max_field_depth)
    return {encode_base64(bytes), false};
  return {nested_json({bytes}, kind == AMQP_FIELD_KIND_TABLE, depth + 1)};
}

} // namespace

std::vector<header> read_field_table(field_cursor in) {
  std::vector<header> out;
  while (!in.rest.empty())
    out.push_back({std::string{in.short_text()}, read_field_value(in, 0).text});
  return out;
}

} // namespace postrider::targets::rabbitmq
