#pragma once

#include "store/error.hpp"
#include "store/sources/outbox/outbox_reader.hpp"
#include "store/sources/outbox/table_layout.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

/// The largest value of a column other than the payload.
inline constexpr std::size_t max_outbox_value = std::size_t{64} << 10;

/// Where a column's value goes in an `outbox_row`.
struct row_field {
  table_column column;
  /// Null for `occurred_at`.
  std::optional<std::string> outbox_row::*member = nullptr;
  /// If set, the value is added to `headers` under this name.
  std::string_view header = {};

  std::size_t max_size(const outbox_limits& limits) const;
  /// Stores the value, or sets the row's error if it is too large or not text.
  /// `bytes` may be empty if `size` exceeds `max_size`.
  void assign(outbox_row& row, std::string_view bytes, std::size_t size,
              const outbox_limits& limits) const;
};

/// The configured columns other than the id. All must exist in `layout`.
std::vector<row_field> row_fields(const source_columns& names,
                                  const table_layout& layout);

/// A row that has only its id. An id that is not text is given in hexadecimal,
/// with an error.
outbox_row row_with_id(const table_column& id, std::string_view bytes);

/// A time without an offset is UTC. Nothing if the text is no time.
std::optional<std::chrono::sys_time<std::chrono::milliseconds>>
time_of_column(std::string_view text);

/// Sets the row's error if `failure` is a data exception, such as a character
/// that has no UTF-8 equivalent. Throws any other failure.
void record_data_error(outbox_row& row, const error& failure);

/// What a row counts toward `outbox_limits::bytes`.
std::size_t row_bytes(const outbox_row& row);

/// The time since the row occurred, but at least since `seen`; never negative.
std::chrono::milliseconds age_of(const outbox_row& row,
                                 std::chrono::system_clock::time_point seen);

/// Decodes pairs of hexadecimal digits, ignoring dashes.
std::optional<std::string> bytes_of_hex(std::string_view text);
std::string hex_of_bytes(std::string_view bytes);

} // namespace postrider::store
