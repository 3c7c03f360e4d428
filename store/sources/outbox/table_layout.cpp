#include "store/sources/outbox/table_layout.hpp"

#include "store/error.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <strings.h>

namespace postrider::store {

namespace {

using category = table_column::category;

std::string column_names(const table_layout& layout) {
  std::string out;
  for (const auto& column : layout.columns)
    out += (out.empty() ? "" : ", ") + column.name;
  return out;
}

void check_id_column(const table_column& id, const table_layout& layout,
                     std::vector<std::string>& problems) {
  if (id.holds == category::time || id.holds == category::other)
    problems.push_back(fmt::format(
        "id column {} has type {}; use a UUID, integer, text or binary column",
        id.quoted, id.type));
  else if (!id.unique && layout.partitioned)
    problems.push_back(fmt::format("id column {} is not unique; add a unique "
                                   "constraint on it and the partition key",
                                   id.quoted));
  else if (!id.unique)
    problems.push_back(
        fmt::format("id column {0} is not unique; use the primary key, or run: "
                    "ALTER TABLE {1} ADD UNIQUE ({0})",
                    id.quoted, layout.table));
  else if (id.nullable)
    problems.push_back(
        fmt::format("id column {} allows null; make it NOT NULL", id.quoted));
}

bool is_too_long(std::string_view value, const table_column& column) {
  const auto longest = longest_text(column);
  const auto characters = std::ranges::count_if(
      value, [](unsigned char byte) { return (byte & 0xc0U) != 0x80U; });
  return longest && static_cast<std::size_t>(characters) > *longest;
}

/// MySQL would silently cut such a value, or take it for 0 or the empty string.
void check_column_values(const table_column& column,
                         const std::vector<std::string>& values,
                         std::vector<std::string>& problems) {
  for (const auto& value : values)
    if ((column.holds == category::number && !is_sql_integer(value))
        || is_too_long(value, column)
        || (column.type.starts_with("enum(")
            && column.type.find(quote_name(value, '\'')) == std::string::npos))
      problems.push_back(
          fmt::format("column {} has type {}, which cannot hold \"{}\"",
                      column.quoted, column.type, value));
}

} // namespace

std::optional<std::size_t> longest_text(const table_column& column) {
  const auto at = column.type.find('(');
  std::size_t length = 0;
  if (column.holds == category::text && at != std::string::npos)
    std::from_chars(column.type.data() + at + 1,
                    column.type.data() + column.type.size(), length);
  return length > 0 ? std::optional{length} : std::nullopt;
}

bool is_sql_integer(std::string_view text) {
  text.remove_prefix(text.starts_with('-') ? 1 : 0);
  return !text.empty() && text.find_first_not_of("0123456789") == text.npos;
}

const table_column* table_layout::find(std::string_view name) const {
  for (const auto& column : columns)
    if (column.name == name
        || (ignores_case && column.name.size() == name.size()
            && ::strncasecmp(column.name.data(), name.data(), name.size())
                   == 0))
      return &column;
  return nullptr;
}

table_name table_name_of(const source_settings& source) {
  if (auto name = split_table_name(source.table))
    return *std::move(name);
  throw error{error::kind::broken, "the table must be NAME or SCHEMA.NAME"};
}

std::string quote_name(std::string_view name, char mark) {
  std::string out{mark};
  for (const char c : name)
    out.append(c == mark ? 2 : 1, c);
  return out + mark;
}

std::vector<std::string> column_problems(const source_settings& source,
                                         const table_layout& layout) {
  std::vector<std::string> problems;
  const auto lookup = [&](std::string_view role, const std::string& name,
                          bool required = false) {
    const auto* column = layout.find(name);
    if (name.empty() && required)
      problems.push_back(fmt::format("columns.{} is not set", role));
    else if (!name.empty() && column == nullptr)
      problems.push_back(fmt::format(
          "table {} has no column \"{}\" ({}{}); its columns are {}",
          layout.table, name, role == "where" ? "" : "columns.", role,
          column_names(layout)));
    return column;
  };
  const auto reject = [&](std::string_view role, const table_column& column,
                          std::string_view expected) {
    problems.push_back(fmt::format(
        "{} column {} has type {}{}; it must be {}", role, column.quoted,
        column.type, column.nullable ? "" : " NOT NULL", expected));
  };

  const auto& names = source.columns;
  if (const auto* id = lookup("id", names.id, true))
    check_id_column(*id, layout, problems);
  lookup("type", names.type);
  if (const auto* payload = lookup("payload", names.payload))
    if (payload->holds == category::number || payload->holds == category::time)
      reject("payload", *payload, "JSON, text or binary");
  lookup("tenant", names.tenant);
  lookup("ordering_key", names.ordering_key);
  lookup("kind", names.kind);
  lookup("headers", names.headers);
  if (const auto* time = lookup("occurred_at", names.occurred_at))
    if (time->holds == category::binary || time->holds == category::other)
      reject("occurred_at", *time, "a timestamp");
  for (const auto& name : names.order)
    lookup("order", name);
  const bool marks = source.mode == source_settings::completion::mark;
  lookup("content_type", names.content_type);
  lookup("message_id", names.message_id);
  for (const auto& [role, name] : {std::pair{"due_at", names.due_at},
                                   std::pair{"claimed_at", names.claimed_at}})
    if (const auto* time = lookup(role, name);
        time && time->holds != category::time)
      reject(role, *time, "a timestamp");
  for (const auto& [name, values] : source.where)
    if (const auto* column = lookup("where", name))
      check_column_values(*column, values, problems);
  if (const auto* status = source.status.optional
                               ? layout.find(names.status)
                               : lookup("status", names.status)) {
    check_column_values(*status, source.status.pending, problems);
    if (marks)
      check_column_values(*status, {source.status.published}, problems);
  }
  const bool by_time = source.status.pending.empty();
  if (const auto* mark =
          lookup("published_at", names.published_at, marks && by_time))
    if ((by_time && !mark->nullable)
        || (marks && mark->holds != category::time))
      reject("published_at", *mark, "a nullable timestamp");
  if (const auto* skip = lookup("skip_if", names.skip_if))
    if (!skip->nullable)
      reject("skip_if", *skip, "nullable, or every row is skipped");
  return problems;
}

} // namespace postrider::store
