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
  if ((type.ends_with("int") && !type.ends_with("point")) || type == "decimal"
      || type == "bit")
    return number;
  if (type == "timestamp" || type == "datetime" || type == "date")
    return time;
  return type.ends_with("char") || type.ends_with("text") || type == "uuid"
             ? text
             : other;
}

/// The rows of SHOW INDEX.
struct mysql_indexes {
  static constexpr std::size_t non_unique = 1, index = 2, position = 3,
                               name = 4;

  text_rows parts;

  bool is_unique(const table_column& column, bool partitioned) const {
    return std::ranges::any_of(parts, [&](const auto& part) {
      const auto size = std::ranges::count_if(parts, [&](const auto& other) {
        return other[index] == part[index];
      });
      return part[non_unique] == "0" && part[name] == column.name
             && counts_as_unique(column, static_cast<std::size_t>(size),
                                 partitioned);
    });
  }

  /// Empty if there is none. The server lists unique indexes first.
  std::string starting_with(const table_column& column) const {
    for (const auto& part : parts)
      if (part[position] == "1" && part[name] == column.name)
        return part[index];
    return "";
  }
};

/// From a row of SHOW COLUMNS.
table_column mysql_column(const std::vector<std::string>& row, bool is_utc) {
  table_column out;
  out.name = row[0];
  out.value = out.quoted = quote_name(out.name, '`');
  out.type = row[1];
  out.holds = mysql_category(out.type);
  out.nullable = row[2] == "YES";
  out.serial = row[5].find("auto_increment") != std::string::npos;
  out.zoneless = out.type.starts_with("date");
  // Unlike convert_tz, this is exact for a TIMESTAMP in a repeated hour.
  if (!is_utc && out.holds == table_column::category::time)
    out.value =
        fmt::format("timestamp '1970-01-01 00:00:00' + interval "
                    "nullif(unix_timestamp({}), 0) * 1000000 microsecond",
                    out.quoted);
  return out;
}

std::string mysql_account(const std::string& current_user) {
  const auto at = current_user.rfind('@');
  return quote_name(current_user.substr(0, at), '\'') + "@"
         + quote_name(current_user.substr(at + 1), '\'');
}

class mysql_database final : public outbox_database {
public:
  explicit mysql_database(const source_settings& source)
      : client_{parse_mysql_url(source.url)} {
    if (source.timezone.empty())
      return;
    try {
      client_.run("set time_zone = " + client_.literal(source.timezone),
                  outbox_statement_timeout);
    } catch (const error& failure) {
      if (failure.what_kind() == error::kind::transient)
        throw;
      throw error{error::kind::broken,
                  fmt::format("the server does not know the timezone {}; load "
                              "its time zone tables with mysql_tzinfo_to_sql, "
                              "or use an offset such as +09:00",
                              source.timezone)};
    }
  }

  table_layout describe(const source_settings& source) override {
    const auto session = select_all("select database(), current_user()").at(0);
    auto name = table_name_of(source);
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
    const mysql_indexes indexes{select_all("show index from " + out.table)};
    out.partitioned = is_partitioned(name);
    for (const auto& row : columns) {
      auto& column =
          out.columns.emplace_back(mysql_column(row, source.timezone.empty()));
      column.unique = indexes.is_unique(column, out.partitioned);
      column.indexed = !indexes.starting_with(column).empty();
    }
    out.table_by_id = out.table;
    // A table scan would wait for the locks of uncommitted inserts.
    if (const auto* id = out.find(source.columns.id); id && id->indexed) {
      out.table_by_id += fmt::format(
          " force index ({})", quote_name(indexes.starting_with(*id), '`'));
      // Without a column outside the index, it would not reach the row's lock.
      if (const auto* payload = out.find(source.columns.payload))
        lock_probe_ = fmt::format("select count({}) from {}", payload->quoted,
                                  out.table_by_id);
    }
    out.delete_by_id =
        fmt::format("delete {} from {}", out.table, out.table_by_id);
    out.now = "now(6)";
    return out;
  }

  std::string time_ago(std::chrono::seconds age) const override {
    return fmt::format("from_unixtime(unix_timestamp() - {})", age.count());
  }

  bool any_locked(const std::string& id_condition) override {
    if (lock_probe_.empty())
      return false;
    try {
      // Each comment is code for the servers that have NOWAIT.
      select_all(fmt::format("{} where {} /*!80022 for share nowait */ "
                             "/*M!100300 lock in share mode nowait */",
                             lock_probe_, id_condition));
      return false;
    } catch (const error& failure) {
      if (failure.sqlstate() != "55P03")
        throw;
      return true;
    }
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
    // Otherwise a node that vanishes now would keep its locks for hours.
    client_.run(
        fmt::format("set wait_timeout = {}", outbox_statement_timeout.count()),
        outbox_statement_timeout);
    client_.run("start transaction", outbox_statement_timeout);
    return client_.run(sql, outbox_statement_timeout);
  }

  void end_change(bool commit) override {
    client_.run(commit ? "commit" : "rollback", outbox_statement_timeout);
    client_.run("set wait_timeout = default", outbox_statement_timeout);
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
  std::string lock_probe_; ///< empty if the id has no index
};

} // namespace

std::unique_ptr<outbox_database>
connect_mysql_outbox(const source_settings& source) {
  return std::make_unique<mysql_database>(source);
}

} // namespace postrider::store
