#include "store/sources/mysql/mysql_database.hpp"

#include "store/sources/mysql/mysql_client.hpp"
#include "store/sources/outbox/row_values.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::store {

namespace {

using text_rows = std::vector<std::vector<std::string>>;

table_column::category mysql_category(std::string_view type) {
  using enum table_column::category;
  type = type.substr(0, type.find_first_of("( "));
  if (type.ends_with("binary") || type.ends_with("blob"))
    return binary;
  if ((type.ends_with("int") && !type.ends_with("point")) || type == "decimal")
    return number;
  if (type == "timestamp" || type == "datetime" || type == "date")
    return time;
  return type.ends_with("char") || type.ends_with("text") || type == "uuid"
             ? text
             : other;
}

/// The name of a unique index on the column, from the rows of SHOW INDEX. That
/// of a partitioned table must include the partition key, so there it only has
/// to start with the column.
std::string mysql_unique_index(const text_rows& parts,
                               const std::string& column, bool partitioned) {
  constexpr std::size_t non_unique = 1, index = 2, position = 3, name = 4;
  for (const auto& part : parts) {
    if (part[non_unique] != "0" || part[position] != "1"
        || part[name] != column)
      continue;
    const auto size =
        std::count_if(parts.begin(), parts.end(), [&](const auto& other) {
          return other[index] == part[index];
        });
    if (size == 1 || partitioned)
      return part[index];
  }
  return "";
}

std::string mysql_account(const std::string& current_user) {
  const auto at = current_user.rfind('@');
  return quote_name(current_user.substr(0, at), '\'') + "@"
         + quote_name(current_user.substr(at + 1), '\'');
}

class mysql_database final : public outbox_database {
public:
  explicit mysql_database(const mysql_url& url) : client_{url} {}

  table_layout describe(const source_settings& source) override {
    const auto session = select_all("select database(), current_user()").at(0);
    auto name = split_table_name(source.table);
    if (name.schema.empty())
      name.schema = session[0];
    if (name.schema.empty())
      throw error{error::kind::broken,
                  "name the database in the URL, or as database.table"};
    table_layout out;
    out.table = quote_name(name.schema, '`') + "." + quote_name(name.name, '`');
    out.user = mysql_account(session[1]);
    out.ignores_case = true;
    const auto columns = show_columns(name, out);
    const auto indexes = select_all("show index from " + out.table);
    const bool partitioned = is_partitioned(name);
    for (const auto& row : columns) {
      auto& column = out.columns.emplace_back();
      column.name = row[0];
      column.value = column.quoted = quote_name(column.name, '`');
      column.type = row[1];
      column.holds = mysql_category(column.type);
      column.nullable = row[2] == "YES";
      column.unique =
          !mysql_unique_index(indexes, column.name, partitioned).empty();
      column.serial = row[5].find("auto_increment") != std::string::npos;
    }
    // A table scan would wait for the locks of uncommitted inserts.
    if (const auto* id = out.find(source.columns.id))
      out.table_by_id = fmt::format(
          "{} force index ({})", out.table,
          quote_name(mysql_unique_index(indexes, id->name, partitioned), '`'));
    out.delete_by_id =
        fmt::format("delete {} from {}", out.table, out.table_by_id);
    out.now = "now(6)";
    // InnoDB does not reveal the order of inserts.
    if (const auto* time = out.find(source.columns.occurred_at))
      out.fallback_order = time->quoted;
    return out;
  }

  std::string text_literal(std::string_view text) override {
    return client_.literal(text);
  }

  std::string binary_literal(std::string_view bytes) override {
    return "x'" + hex_of_bytes(bytes) + "'";
  }

  void select(const std::string& sql, std::chrono::seconds timeout,
              const sql_row_handler& on_row) override {
    client_.run(sql, timeout, on_row);
  }

  std::uint64_t begin_change(const std::string& sql) override {
    client_.run("start transaction", outbox_statement_timeout);
    return client_.run(sql, outbox_statement_timeout);
  }

  void end_change(bool commit) override {
    client_.run(commit ? "commit" : "rollback", outbox_statement_timeout);
  }

  void interrupt() override { client_.interrupt(); }

private:
  text_rows show_columns(const table_name& name, const table_layout& layout) {
    try {
      return select_all("show columns from " + layout.table);
    } catch (const error& failure) {
      if (failure.sqlstate() == "42P01")
        throw error{error::kind::broken,
                    fmt::format(R"(table "{}" does not exist in database "{}")",
                                name.name, name.schema)};
      if (failure.sqlstate() != insufficient_privilege)
        throw;
      throw error{error::kind::broken,
                  fmt::format("table {0} does not exist, or user {1} cannot "
                              "read it; run: GRANT SELECT ON {0} TO {1}",
                              layout.table, layout.user)};
    }
  }

  bool is_partitioned(const table_name& name) {
    return !select_all(fmt::format("select 1 from information_schema.tables "
                                   "where table_schema = {} and table_name = "
                                   "{} and create_options like '%partitioned%'",
                                   text_literal(name.schema),
                                   text_literal(name.name)))
                .empty();
  }

  mysql_client client_;
};

} // namespace

std::unique_ptr<outbox_database>
connect_mysql_outbox(const source_settings& source) {
  return std::make_unique<mysql_database>(parse_mysql_url(source.url));
}

} // namespace postrider::store
