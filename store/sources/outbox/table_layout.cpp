#include "store/sources/outbox/table_layout.hpp"

#include <fmt/format.h>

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
  else if (!id.unique)
    problems.push_back(
        fmt::format("id column {0} is not unique; use the primary key, or run: "
                    "ALTER TABLE {1} ADD UNIQUE ({0})",
                    id.quoted, layout.table));
  else if (id.nullable)
    problems.push_back(
        fmt::format("id column {} allows null; make it NOT NULL", id.quoted));
}

} // namespace

const table_column* table_layout::find(std::string_view name) const {
  for (const auto& column : columns)
    if (column.name == name
        || (ignores_case && column.name.size() == name.size()
            && ::strncasecmp(column.name.data(), name.data(), name.size())
                   == 0))
      return &column;
  return nullptr;
}

table_name split_table_name(const std::string& text) {
  const auto dot = text.find('.');
  if (dot == std::string::npos)
    return {"", text};
  return {text.substr(0, dot), text.substr(dot + 1)};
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
          "table {} has no column \"{}\" (columns.{}); its columns are {}",
          layout.table, name, role, column_names(layout)));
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
  if (const auto* mark = lookup("published_at", names.published_at, marks))
    if (!mark->nullable || (marks && mark->holds != category::time))
      reject("published_at", *mark, "a nullable timestamp");
  if (const auto* skip = lookup("skip_if", names.skip_if))
    if (!skip->nullable)
      reject("skip_if", *skip, "nullable, or every row is skipped");
  return problems;
}

} // namespace postrider::store
