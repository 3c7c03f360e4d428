#include "store/sources/outbox/row_states.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

/// Symfony Messenger's default `redeliver_timeout`.
constexpr std::chrono::hours foreign_claim_timeout{1};

std::string has_one_of(const table_column& column,
                       std::vector<std::string> values,
                       outbox_database& database) {
  for (auto& value : values)
    value = database.literal_for(column, value);
  return fmt::format("{} in ({})", column.quoted, fmt::join(values, ", "));
}

} // namespace

row_states row_states_of(const source_settings& source,
                         const table_layout& layout,
                         outbox_database& database) {
  const auto& names = source.columns;
  row_states out;
  out.selected = "true";
  for (const auto& [name, values] : source.where)
    out.selected += " and " + has_one_of(*layout.find(name), values, database);
  out.pending = out.published = out.selected;

  const auto* time = layout.find(names.published_at);
  const auto* status = layout.find(names.status);
  const bool sets_status =
      status != nullptr && !source.status.published.empty();
  if (status != nullptr && !source.status.pending.empty()) {
    out.pending +=
        " and " + has_one_of(*status, source.status.pending, database);
    out.published +=
        " and "
        + (sets_status
               ? has_one_of(*status, {source.status.published}, database)
               : "false");
  } else if (time != nullptr) {
    out.pending += " and " + time->quoted + " is null";
    out.published += " and " + time->quoted + " is not null";
  } else {
    out.published = "false";
  }
  const auto skip_if = [&](const std::string& name) {
    if (const auto* column = layout.find(name))
      for (auto* condition : {&out.pending, &out.published})
        *condition += " and " + column->quoted + " is null";
  };
  skip_if(names.skip_if);
  // Write-back notices a reset because the row is pending again.
  if (source.mark_delivered && names.failed_at != names.skip_if)
    skip_if(names.failed_at);

  const auto wait_for = [&](const std::string& name, const std::string& limit) {
    if (const auto* column = layout.find(name))
      out.pending += fmt::format(" and ({0} is null or {0} <= {1})",
                                 column->quoted, limit);
  };
  // As an instant, a time in the hour that repeats would be the later one.
  const auto* due = layout.find(names.due_at);
  wait_for(names.due_at,
           due != nullptr && due->zoneless ? "localtimestamp(6)" : layout.now);
  wait_for(names.claimed_at, database.time_ago(foreign_claim_timeout));

  const auto assign = [&](const table_column& column, const std::string& to) {
    const auto* separator = out.mark.empty() ? "" : ", ";
    out.mark += separator + column.quoted + " = " + to;
    out.mark_columns += separator + column.quoted;
  };
  if (time != nullptr)
    assign(*time, layout.now);
  if (sets_status)
    assign(*status, database.literal_for(*status, source.status.published));
  return out;
}

} // namespace postrider::store
