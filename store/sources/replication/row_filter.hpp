#pragma once

#include "store/sources/outbox/outbox_table.hpp"

#include <unordered_map>

namespace postrider::store {

/// A source's `where`, for rows that the table may no longer have. The server
/// compares the values, so types and collations work as in a query. That takes
/// one round trip for each new combination; about 1 MiB of them is remembered.
class row_filter {
public:
  row_filter(outbox_table& table, const source_settings& source);

  const std::vector<table_column>& columns() const { return columns_; }
  /// `values` has the text of each column. Throws a data exception if a
  /// column's type no longer accepts its value.
  bool selects(const std::vector<std::string>& values);
  /// Whether the table has the row, and it is not selected there.
  bool rejects_stored(const std::string& id);

private:
  outbox_table& table_;
  std::vector<table_column> columns_;
  std::string condition_;
  std::unordered_map<std::string, bool> known_; ///< by the list of literals
  std::size_t known_bytes_ = 0;
};

} // namespace postrider::store
