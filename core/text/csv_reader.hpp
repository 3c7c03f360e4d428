#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace postrider {

struct csv_dialect {
  char delimiter = ',';
  bool quotes = true;
  /// `\n`, `\t`, `\\` and so on, as PostgreSQL's text format and MySQL write
  /// them. `\N` is kept as it is.
  bool backslash_escapes = false;
};

struct csv_cell {
  std::string text;
  bool quoted = false;
};

struct csv_record {
  static constexpr std::size_t max_bytes = std::size_t{512} << 10U;
  static constexpr std::size_t max_cells = 16'384;

  std::vector<csv_cell> cells;
  /// If set, there are no cells. Never quotes the input.
  std::string error;
};

/// Returns the next line without its ending; nothing at the end of the input.
using line_source = std::function<std::optional<std::string>()>;

/// Reads the record (RFC 4180) that starts with `line`, calling `more` for each
/// line break inside a cell, which becomes a line feed. Spaces may surround a
/// quoted cell. A malformed or oversized record is still read to its end.
csv_record read_csv_record(std::string line, const csv_dialect& dialect,
                           const line_source& more = {});

} // namespace postrider
