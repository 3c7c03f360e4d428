#pragma once

#include "core/source_settings.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

struct table_column {
  enum class category : std::uint8_t { text, number, binary, time, other };

  std::string name;
  std::string quoted;
  std::string type; ///< as the database spells it
  category holds = category::other;
  std::string value; ///< an expression for its text, or its bytes if binary
  bool nullable = false;
  bool unique = false;
  bool serial = false; ///< filled from a counter
  bool generated = false;
};

/// An outbox table as its database describes it, with the fragments of SQL
/// that differ between databases.
struct table_layout {
  std::string table;     ///< quoted and qualified
  std::string user;      ///< quoted for GRANT
  std::uint32_t oid = 0; ///< in PostgreSQL
  std::vector<table_column> columns;
  bool ignores_case = false; ///< in column names

  std::string table_by_id; ///< `table`, with a hint to use the index on the id
  std::string delete_by_id;
  std::string now;
  /// Ends a subquery whose expressions should be evaluated only once.
  std::string subquery_fence;
  /// The best order for a table that has no order or serial column.
  std::string fallback_order;

  /// Null if the table has no such column.
  const table_column* find(std::string_view name) const;
};

struct table_name {
  std::string schema; ///< empty for the default
  std::string name;
};

table_name split_table_name(const std::string& text);

/// Quotes an identifier with `mark`.
std::string quote_name(std::string_view name, char mark = '"');

/// One line for each configured column that is missing or unsuitable.
std::vector<std::string> column_problems(const source_settings& source,
                                         const table_layout& layout);

} // namespace postrider::store
