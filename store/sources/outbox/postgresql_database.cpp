#include "store/sources/outbox/postgresql_database.hpp"

#include "store/sources/outbox/postgresql_client.hpp"
#include "store/sources/outbox/row_values.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

// The size of an outbox changes faster than its statistics, so plans are pinned
// to index scans, which also mark dead index entries for later scans to skip.
constexpr std::string_view transaction_settings =
    "set transaction isolation level read committed; "
    "set local enable_seqscan = off; set local enable_bitmapscan = off; "
    "set local enable_indexscan = on; set local jit = off; "
    "set local max_parallel_workers_per_gather = 0; "
    "set local datestyle = 'ISO'; "
    "set local bytea_output = hex;";

constexpr std::string_view table_query = R"(
select c.oid, n.nspname, c.relkind in ('r', 'p'), quote_ident(current_user),
  has_schema_privilege(n.oid, 'usage'),
  current_setting('transaction_read_only')::bool,
  current_setting('track_commit_timestamp')::bool,
  row_security_active(c.oid) and not exists (
    select from pg_policy p, unnest(p.polroles) as r
    where p.polrelid = c.oid and p.polpermissive and p.polcmd in ('r', '*')
      and case when r = 0 then true else pg_has_role(r, 'usage') end),
  c.relkind = 'p', has_table_privilege(c.oid, 'select')
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.relname = {} and {})";

constexpr std::string_view columns_query = R"(
select a.attname, format_type(a.atttypid, a.atttypmod), b.typname,
  b.typcategory, not a.attnotnull and not t.typnotnull,
  (select min(i.indnkeyatts) from pg_index i
   where i.indrelid = c.oid and i.indisunique and i.indisvalid
     and i.indpred is null
     and a.attnum = any ((i.indkey::int2[])[0:i.indnkeyatts - 1])),
  a.attidentity <> '' or exists (
    select from pg_attrdef d where d.adrelid = c.oid and d.adnum = a.attnum
      and pg_get_expr(d.adbin, c.oid) like 'nextval(%'),
  a.attgenerated <> '',
  exists (select from pg_index i where i.indrelid = c.oid and i.indisvalid
            and i.indpred is null and i.indkey[0] = a.attnum)
from pg_class c join pg_attribute a on a.attrelid = c.oid
  join pg_type t on t.oid = a.atttypid
  join pg_type b on b.oid = coalesce(nullif(t.typbasetype, 0), t.oid)
where c.oid = {} and a.attnum > 0 and not a.attisdropped order by a.attnum)";

constexpr std::string_view defaults_to_now_query = R"(
select from pg_attrdef d
  join pg_attribute a on a.attrelid = d.adrelid and a.attnum = d.adnum
where d.adrelid = {} and a.attname = {} and pg_get_expr(d.adbin, d.adrelid)
  ~* 'now[(]|(current_|local|transaction_)timestamp')";

// A locking clause would need the UPDATE privilege, and write to each row.
constexpr std::string_view locked_rows_query = R"(
select from {} where {} and xmax <> '0' and (xmax in (
  select transactionid from pg_locks where locktype = 'transactionid')) is true)";

table_column::category postgresql_category(std::string_view type,
                                           std::string_view group) {
  using enum table_column::category;
  if (type == "bytea")
    return binary;
  if (type == "int2" || type == "int4" || type == "int8" || type == "numeric")
    return number;
  if (type == "timestamp" || type == "timestamptz" || type == "date")
    return time;
  return type == "uuid" || group == "S" ? text : other;
}

class postgresql_database final : public outbox_database {
public:
  explicit postgresql_database(const source_settings& source)
      : client_{source, postgresql_client::protocol::sql} {
    // Such a database holds any bytes, and one invalid value would fail a whole
    // query if the server validated it.
    if (client_.server_encoding() == "SQL_ASCII")
      extra_settings_ = "set local client_encoding = 'SQL_ASCII';";
    const auto zone = source.timezone.empty() ? "UTC" : source.timezone;
    // As a plain string, an offset would have the opposite sign.
    const bool is_offset = zone.starts_with('+') || zone.starts_with('-');
    extra_settings_ +=
        fmt::format(" set local time zone {}{};", is_offset ? "interval " : "",
                    client_.literal(zone));
  }

  table_layout describe(const source_settings& source) override {
    const auto name = table_name_of(source);
    const auto tables = select_all(fmt::format(
        table_query, text_literal(name.name),
        name.schema.empty() ? "pg_table_is_visible(c.oid)"
                            : "n.nspname = " + text_literal(name.schema)));
    if (tables.empty())
      reject_missing_table(source.table, name.name);
    const auto& found = tables.front();
    const auto schema = quote_name(found[1]);
    table_layout out;
    out.table = out.table_by_id = schema + "." + quote_name(name.name);
    out.user = found[3];
    out.oid = static_cast<std::uint32_t>(std::stoul(found[0]));
    if (found[2] != "t")
      reject(out.table + " is not a table");
    if (found[4] != "t")
      reject(fmt::format("user {0} cannot use schema {1}; run: GRANT USAGE ON "
                         "SCHEMA {1} TO {0}",
                         out.user, schema));
    if (found[5] == "t" && source.mode != source_settings::completion::keep)
      reject("the database is read-only; connect to the primary");
    if (found[7] == "t")
      reject(fmt::format("row-level security hides every row of table {0}; "
                         "run: CREATE POLICY postrider ON {0} TO {1} USING "
                         "(true)",
                         out.table, out.user));
    out.delete_by_id = "delete from " + out.table;
    out.now = "now()";
    out.subquery_fence = "offset 0";
    out.partitioned = found[8] == "t";
    for (const auto& row : select_all(fmt::format(columns_query, out.oid)))
      out.columns.push_back(column_of(row, out.partitioned));
    if (!source.timezone.empty())
      for (auto& column : out.columns)
        if (column.zoneless)
          column.value = column.quoted + "::timestamptz::text";
    // Grants on single columns do not cover the system columns.
    if (found[9] == "t") {
      table_with_xmax_ = out.table;
      out.knows_commit_order = found[6] == "t";
      out.insertion_order = insertion_order(source.columns, out);
    }
    return out;
  }

  std::string time_ago(std::chrono::seconds age) const override {
    return fmt::format("now() - interval '{} seconds'", age.count());
  }

  bool any_locked(const std::string& id_condition) override {
    return !table_with_xmax_.empty()
           && !select_all(fmt::format(locked_rows_query, table_with_xmax_,
                                      id_condition))
                   .empty();
  }

  std::string text_literal(std::string_view text) override {
    return client_.literal(text);
  }

  std::string binary_literal(std::string_view bytes) override {
    return "E'\\\\x" + hex_of_bytes(bytes) + "'";
  }

  void select(const std::string& sql, std::chrono::seconds timeout,
              const sql_row_handler& on_row) override {
    // The statements of one message form a transaction.
    client_.run(in_change_ ? sql : settings(timeout) + sql, timeout, on_row);
  }

  std::uint64_t begin_change(const std::string& sql) override {
    in_change_ = true;
    return client_.run("begin; " + settings(outbox_statement_timeout) + sql,
                       outbox_statement_timeout);
  }

  void end_change(bool commit) override {
    client_.run(commit ? "commit" : "rollback", outbox_statement_timeout);
    in_change_ = false;
  }

  void interrupt() override { client_.interrupt(); }

private:
  std::string settings(std::chrono::seconds timeout) const {
    return fmt::format(
        "{0}{1} set local statement_timeout = '{2}s'; "
        "set local idle_in_transaction_session_timeout = '{2}s'; "
        "set local lock_timeout = '{3}s'; ",
        transaction_settings, extra_settings_, timeout.count(),
        outbox_lock_timeout.count());
  }

  /// By transaction, then by statement, then by position in the table. Each
  /// savepoint has a transaction id of its own, so statements come first among
  /// rows that are known to share a transaction.
  std::string insertion_order(const source_columns& names,
                              const table_layout& layout) {
    std::string out;
    const auto* id = layout.find(names.id);
    const auto* time = layout.find(names.order.empty() ? names.occurred_at
                                                       : names.order.back());
    // The time in a UUIDv7 survives updates, such as of an attempt counter.
    if (time != nullptr && id != nullptr
        && id->holds == table_column::category::text)
      out += fmt::format("case when {0} like '________-____-7%' then left({0}, "
                         "13) end collate \"C\", ",
                         id->value);
    // Transactions hardly ever start in the same microsecond.
    if (time != nullptr && time->holds == table_column::category::time
        && !select_all(fmt::format(defaults_to_now_query, layout.oid,
                                   text_literal(time->name)))
                .empty())
      out += fmt::format("case when {0} <> date_trunc('milliseconds', {0}) "
                         "then cmin::text::bigint end, ",
                         time->quoted);
    out += layout.knows_commit_order
               ? "pg_xact_commit_timestamp(xmin) nulls first, case when "
                 "pg_xact_commit_timestamp(xmin) is null then age(xmin) end"
               : "age(xmin)";
    return out + " desc, cmin::text::bigint, ctid";
  }

  static table_column column_of(const std::vector<std::string>& row,
                                bool partitioned) {
    table_column out;
    out.name = row[0];
    out.quoted = quote_name(out.name);
    out.type = row[1];
    out.holds = postgresql_category(row[2], row[3]);
    const bool as_stored =
        row[2] == "bytea" || row[2] == "text" || row[2] == "varchar";
    out.value = out.quoted + (as_stored ? "" : "::text");
    out.nullable = row[4] == "t";
    out.serial = row[6] == "t";
    out.generated = row[7] == "t";
    out.unique = counts_as_unique(out, row[5].empty() ? 0 : std::stoul(row[5]),
                                  partitioned);
    out.indexed = row[8] == "t";
    out.zoneless = row[2] == "timestamp" || row[2] == "date";
    return out;
  }

  [[noreturn]] static void reject(const std::string& problem) {
    throw error{error::kind::broken, problem};
  }

  [[noreturn]] void reject_missing_table(const std::string& configured,
                                         const std::string& name) {
    const auto similar = select_all(fmt::format(
        "select n.nspname || '.' || c.relname from pg_class c "
        "join pg_namespace n on n.oid = c.relnamespace "
        "where c.relkind in ('r', 'p') and lower(c.relname) = lower({}) "
        "order by 1 limit 1",
        text_literal(name)));
    reject(fmt::format(
        "table \"{}\" does not exist in database \"{}\"{}", configured,
        PQdb(client_.handle()),
        similar.empty() ? "" : "; did you mean " + similar[0][0] + "?"));
  }

  postgresql_client client_;
  std::string extra_settings_;
  std::string table_with_xmax_; ///< empty if the user cannot read that column
  bool in_change_ = false;
};

} // namespace

std::unique_ptr<outbox_database>
connect_postgresql_outbox(const source_settings& source) {
  return std::make_unique<postgresql_database>(source);
}

} // namespace postrider::store
