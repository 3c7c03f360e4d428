#pragma once

#include "store/pg/pg.hpp"
#include "store/sources/outbox/outbox_reader.hpp"

#include <array>

namespace postrider::store {

/// The values of a row's stored copy, in the order of the statements' columns.
/// They are followed by `occurred_ms`.
inline constexpr std::array copied_values{
    &outbox_row::type,         &outbox_row::payload, &outbox_row::tenant,
    &outbox_row::ordering_key, &outbox_row::kind,    &outbox_row::headers,
    &outbox_row::content_type};
/// The position of the first column after a copy.
inline constexpr int after_copy = static_cast<int>(copied_values.size()) + 1;

/// Reads a copy, without its id, from the first columns.
inline outbox_row read_copy(const pg::rows& rows, int row) {
  outbox_row out;
  int column = 0;
  for (const auto value : copied_values) {
    if (!rows.null(row, column))
      out.*value = rows.bytes(row, column);
    ++column;
  }
  if (!rows.null(row, column))
    out.occurred_at.emplace(std::chrono::milliseconds{rows.int8(row, column)});
  return out;
}

} // namespace postrider::store
