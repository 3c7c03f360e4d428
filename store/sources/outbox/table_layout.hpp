#pragma once

#include "core/source_settings.hpp"
#include "core/table_name.hpp"

#include <cstdint>
#include <optional>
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
  bool indexed = false;  ///< an index starts with it
  bool zoneless = false; ///< a time without a time zone
};

/// An outbox table as its database describes it, with the fragments of SQL
/// that differ between databases.
struct table_layout {
  std::string table;     ///< quoted and qualified
  std::string user;      ///< quoted for GRANT
  std::uint32_t oid = 0; ///< in PostgreSQL
  std::vector<table_column> columns;
  bool ignores_case = false; ///< in column names
  bool partitioned = false;

  std::string table_by_id; ///< `table`, with a hint to use the index on the id
  std::string delete_by_id;
  std::string now; ///< in the source's time zone
  /// Ends a subquery whose expressions should be evaluated only once.
  std::string subquery_fence;
  /// Terms that approximate the order of inserts; empty if there are none.
  std::string insertion_order;
  bool knows_commit_order = false;

  /// Null if the table has no such column.
  const table_column* find(std::string_view name) const;
};

/// Throws `error` if the source's table has no valid name.
table_name table_name_of(const source_settings& source);

/// `key_size` counts the columns of a unique key that includes this one. The
/// keys of a partitioned table must include the partition key, and a counter
/// does not repeat itself.
inline bool counts_as_unique(const table_column& column, std::size_t key_size,
                             bool partitioned) {
  return key_size == 1 || (key_size > 1 && (partitioned || column.serial));
}

/// In characters, as in `varchar(40)`; nothing if the type names no length.
std::optional<std::size_t> longest_text(const table_column& column);

bool is_sql_integer(std::string_view text);

/// Quotes an identifier with `mark`.
std::string quote_name(std::string_view name, char mark = '"');

/// One line for each configured column that is missing or unsuitable.
std::vector<std::string> column_problems(const source_settings& source,
                                         const table_layout& layout);

} // namespace postrider::store
