#pragma once

#include "store/sources/outbox/outbox_table.hpp"

#include <map>

namespace postrider::store {

/// Collects changes to the columns `attempts`, `last_error` and `failed_at` of
/// an outbox table, and leaves out those that it does not have.
class outcome_columns {
public:
  outcome_columns(outbox_table& table, const source_columns& names);

  /// One line for each column that is missing or cannot be written.
  static std::vector<std::string> problems(outbox_table& table,
                                           const source_columns& names);

  /// Whether a failed row stops being pending.
  bool marks_failures() const { return failed_at_ != nullptr; }
  void set(const std::string& id, int attempts, std::string_view error,
           bool has_failed);
  void clear_failure(const std::string& id);
  void write();

private:
  outbox_table& table_;
  const table_column* attempts_;
  const table_column* last_error_;
  const table_column* failed_at_;
  /// The ids of the rows for each list of assignments.
  std::map<std::string, std::vector<std::string>> changes_;
};

} // namespace postrider::store
