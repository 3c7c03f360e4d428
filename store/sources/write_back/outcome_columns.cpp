#include "store/sources/write_back/outcome_columns.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::store {

namespace {

int largest_count(const table_column& column) {
  return column.type.starts_with("tinyint")    ? 127
         : column.type.starts_with("smallint") ? 32'767
                                               : 8'388'607;
}

} // namespace

outcome_columns::outcome_columns(outbox_table& table,
                                 const source_columns& names)
    : table_{table},
      attempts_{table.layout().find(names.attempts)},
      last_error_{table.layout().find(names.last_error)},
      failed_at_{table.layout().find(names.failed_at)} {}

std::vector<std::string>
outcome_columns::problems(outbox_table& table, const source_columns& names) {
  std::vector<std::string> out;
  const auto& layout = table.layout();
  const auto check = [&](std::string_view role, const std::string& name,
                         table_column::category holds,
                         std::string_view expected) {
    if (name.empty())
      return;
    const auto* column = layout.find(name);
    if (!column)
      out.push_back(fmt::format(
          R"(table {} has no column "{}"; name another in columns.{}, or "" for none)",
          layout.table, name, role));
    else if (column->holds != holds)
      out.push_back(fmt::format("{} column {} has type {}; it must be {}", role,
                                column->quoted, column->type, expected));
    else
      table.check_statement(fmt::format("UPDATE ({})", column->quoted),
                            fmt::format("update {0} set {1} = {1} where false",
                                        layout.table, column->quoted),
                            out);
  };
  check("attempts", names.attempts, table_column::category::number,
        "an integer");
  check("last_error", names.last_error, table_column::category::text, "text");
  check("failed_at", names.failed_at, table_column::category::time,
        "a timestamp");
  if (const auto* column = layout.find(names.failed_at);
      column && !column->nullable)
    out.push_back(
        fmt::format("failed_at column {} must allow null", column->quoted));
  return out;
}

void outcome_columns::set(const std::string& id, int attempts,
                          std::string_view error, bool has_failed) {
  std::vector<std::string> list;
  if (attempts_)
    list.push_back(
        fmt::format("{} = {}", attempts_->quoted,
                    std::clamp(attempts, 0, largest_count(*attempts_))));
  if (last_error_ && !error.empty())
    list.push_back(last_error_->quoted + " = "
                   + table_.database().text_literal(error.substr(
                       0, longest_text(*last_error_).value_or(255))));
  if (failed_at_ && has_failed)
    list.push_back(failed_at_->quoted + " = " + table_.layout().now);
  if (!list.empty())
    changes_[fmt::format("{}", fmt::join(list, ", "))].push_back(id);
}

void outcome_columns::clear_failure(const std::string& id) {
  if (failed_at_)
    changes_[failed_at_->quoted + " = null"].push_back(id);
}

void outcome_columns::write() {
  for (const auto& [assignments, ids] : changes_) {
    table_.database().begin_change(
        fmt::format("update {} set {} where {}", table_.layout().table_by_id,
                    assignments, table_.id_condition(ids)));
    table_.database().end_change(true);
  }
  changes_.clear();
}

} // namespace postrider::store
