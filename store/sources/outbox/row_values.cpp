#include "store/sources/outbox/row_values.hpp"

#include "core/json/json_writer.hpp"
#include "core/text/text_decoder.hpp"
#include "core/timestamp.hpp"
#include "core/utf8.hpp"
#include "core/uuid.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>

namespace postrider::store {

namespace {

bool is_plain_text(std::string_view bytes) {
  return find_invalid_utf8(bytes) == bytes.npos
         && bytes.find('\0') == bytes.npos;
}

std::string binary_key_text(std::string_view bytes) {
  uuid id;
  if (bytes.size() != id.bytes.size())
    return hex_of_bytes(bytes);
  std::memcpy(id.bytes.data(), bytes.data(), bytes.size());
  return to_string(id);
}

/// Leaves headers that are no JSON object as they are, to fail the row later.
void add_json_header(outbox_row& row, std::string_view name,
                     std::string_view value) {
  auto added = api::json_writer{}.begin_object().key(name).string(value).take();
  const auto stored =
      trim_whitespace(row.headers ? std::string_view{*row.headers} : "");
  if (stored.empty() || stored == "null" || stored == "[]") {
    row.headers = added + '}';
  } else if (stored.starts_with('{')) {
    const auto rest = trim_whitespace(stored.substr(1));
    row.headers = added.append(rest == "}" ? "" : ",").append(rest);
  }
}

int hex_digit_value(char c) {
  if (c >= '0' && c <= '9')
    return c - '0';
  const int lower = c | 0x20;
  return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

} // namespace

std::size_t row_field::max_size(const outbox_limits& limits) const {
  return member == &outbox_row::payload ? limits.payload : max_outbox_value;
}

void row_field::assign(outbox_row& row, std::string_view bytes,
                       std::size_t size, const outbox_limits& limits) const {
  // Conversion to UTF-8 can make a value longer than it is stored.
  size = std::max(size, bytes.size());
  const bool is_key =
      member == &outbox_row::tenant || member == &outbox_row::ordering_key;
  if (size > max_size(limits)) {
    row.error = fmt::format(
        "{} is too large: column {} has {} bytes, and the limit is {}",
        member == &outbox_row::payload ? "the payload" : "a value",
        column.quoted, size, max_size(limits));
  } else if (member == nullptr) {
    row.occurred_at = time_of_column(bytes);
  } else if (!header.empty()) {
    add_json_header(row, header, row_with_id(column, bytes).id);
  } else if (is_key && column.holds == table_column::category::binary) {
    row.*member = binary_key_text(bytes);
  } else if (member == &outbox_row::payload || is_plain_text(bytes)) {
    row.*member = bytes;
  } else {
    row.error = fmt::format("column {} is not UTF-8 text", column.quoted);
  }
}

std::vector<row_field> row_fields(const source_columns& names,
                                  const table_layout& layout) {
  std::vector<row_field> out;
  const auto add = [&](const std::string& name,
                       std::optional<std::string> outbox_row::*member) {
    if (const auto* column = layout.find(name))
      out.push_back({*column, member});
  };
  add(names.type, &outbox_row::type);
  add(names.payload, &outbox_row::payload);
  add(names.tenant, &outbox_row::tenant);
  add(names.ordering_key, &outbox_row::ordering_key);
  add(names.kind, &outbox_row::kind);
  add(names.headers, &outbox_row::headers);
  if (const auto* column = layout.find(names.message_id))
    out.push_back({*column, &outbox_row::headers, "X-Message-Id"});
  add(names.content_type, &outbox_row::content_type);
  add(names.occurred_at, nullptr);
  return out;
}

outbox_row row_with_id(const table_column& id, std::string_view bytes) {
  outbox_row row;
  if (id.holds == table_column::category::binary) {
    row.id = binary_key_text(bytes);
  } else if (is_plain_text(bytes)) {
    row.id = bytes;
  } else {
    row.id = hex_of_bytes(bytes);
    row.error = "the id is not UTF-8 text; it is shown in hexadecimal";
  }
  return row;
}

std::optional<std::chrono::sys_time<std::chrono::milliseconds>>
time_of_column(std::string_view text) {
  const auto time = parse_time(text);
  return time ? time : parse_time(std::string{text} + 'Z');
}

void record_data_error(outbox_row& row, const error& failure) {
  if (!failure.sqlstate().starts_with("22"))
    throw failure;
  row.error = fmt::format("the row cannot be read: {}", failure.what());
}

std::size_t row_bytes(const outbox_row& row) {
  std::size_t sum = row.payload ? row.payload->size() : 0;
  for (const auto* value : {&row.type, &row.tenant, &row.ordering_key,
                            &row.kind, &row.headers, &row.content_type})
    if (*value && (*value)->size() > 1024)
      sum += (*value)->size();
  return sum;
}

std::chrono::milliseconds age_of(const outbox_row& row,
                                 std::chrono::system_clock::time_point seen) {
  using std::chrono::milliseconds;
  const auto now = floor<milliseconds>(std::chrono::system_clock::now());
  return std::max({now - row.occurred_at.value_or(now),
                   now - floor<milliseconds>(seen), milliseconds{0}});
}

std::optional<std::string> bytes_of_hex(std::string_view text) {
  std::string out;
  out.reserve(text.size() / 2);
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '-')
      continue;
    const int high = hex_digit_value(text[i]);
    const int low = ++i < text.size() ? hex_digit_value(text[i]) : -1;
    if (high < 0 || low < 0)
      return std::nullopt;
    out += static_cast<char>(high << 4 | low);
  }
  return out;
}

std::string hex_of_bytes(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out;
  for (const char c : bytes) {
    out += digits[static_cast<unsigned char>(c) >> 4];
    out += digits[static_cast<unsigned char>(c) & 15U];
  }
  return out;
}

} // namespace postrider::store
