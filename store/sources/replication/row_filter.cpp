#include "store/sources/replication/row_filter.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

constexpr std::size_t max_known_filter_bytes = std::size_t{1} << 20;
constexpr std::size_t filter_entry_overhead = 64;

} // namespace

row_filter::row_filter(outbox_table& table, const source_settings& source)
    : table_{table},
      condition_{
          row_states_of(source, table.layout(), table.database()).selected} {
  for (const auto& rule : source.where)
    columns_.push_back(*table.layout().find(rule.first));
}

bool row_filter::selects(const std::vector<std::string>& values) {
  if (columns_.empty())
    return true;
  auto& database = table_.database();
  std::string literals;
  for (const auto& value : values)
    literals += (literals.empty() ? "" : ",") + database.text_literal(value);
  if (const auto found = known_.find(literals); found != known_.end())
    return found->second;
  std::string names;
  for (const auto& column : columns_)
    names += (names.empty() ? "" : ",") + column.quoted;
  // The union gives the literals the types and collations of the columns.
  const auto sql =
      fmt::format("select from (select {} from {} where false "
                  "union all select {}) as r where {}",
                  names, table_.layout().table, literals, condition_);
  const bool is_selected = !database.select_all(sql).empty();
  if (known_bytes_ > max_known_filter_bytes) {
    known_.clear();
    known_bytes_ = 0;
  }
  known_bytes_ += filter_entry_overhead + literals.size();
  known_.emplace(std::move(literals), is_selected);
  return is_selected;
}

bool row_filter::rejects_stored(const std::string& id) {
  return !table_.database()
              .select_all(
                  fmt::format("select from {} where {} and ({}) is not true",
                              table_.layout().table,
                              table_.id_condition({&id, 1}), condition_))
              .empty();
}

} // namespace postrider::store
