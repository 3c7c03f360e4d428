#include "store/pg/server_identity.hpp"

#include "store/pg/exchange.hpp"
#include "store/pg/sqlstate.hpp"

#include <chrono>
#include <cstdlib>
#include <string>

namespace postrider::store {

namespace {

constexpr std::chrono::milliseconds identity_timeout{5'000};

// Privileges are checked first, so that the server logs no error for each
// connection. `to_regclass` would need one on the schema.
constexpr const char* server_basics_sql = R"(
select (extract(epoch from pg_postmaster_start_time()) * 1e6)::int8,
       (extract(epoch from clock_timestamp()) * 1e6)::int8,
       has_function_privilege('pg_control_system()', 'execute'),
       has_function_privilege('pg_walfile_name(pg_lsn)', 'execute')
         and has_function_privilege('pg_current_wal_lsn()', 'execute'),
       exists (select from pg_class c
               join pg_namespace n on n.oid = c.relnamespace
               where n.nspname = 'postrider' and c.relname = 'migration'
                 and has_schema_privilege(n.oid, 'usage')
                 and has_table_privilege(c.oid, 'select')))";

constexpr const char* system_sql =
    "select system_identifier from pg_control_system()";
constexpr const char* timeline_sql =
    "select ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))"
    "::bit(32)::int8";
// Two installations that were set up alike have the same OIDs.
constexpr const char* objects_sql = R"(
select concat_ws('/', d.oid, m.tableoid, extract(epoch from m.applied_at))
from postrider.migration m, pg_database d
where m.number = 1 and d.datname = current_database())";

/// Empty if the server does not support the query, as some managed ones don't.
std::string optional_value(PGconn* link, const char* sql) {
  const auto result = exchange{link, identity_timeout}.ask(sql);
  if (PQresultStatus(result.get()) == PGRES_TUPLES_OK)
    return PQntuples(result.get()) == 1 ? PQgetvalue(result.get(), 0, 0) : "";
  const char* state = PQresultErrorField(result.get(), PG_DIAG_SQLSTATE);
  const std::string code = state == nullptr ? "" : state;
  // Any other error would let a wrong server pass as one that does not tell.
  if (code.starts_with("42") || code == "0A000" || code == "55000")
    return "";
  throw error_of_sqlstate(code, one_line(PQerrorMessage(link)));
}

std::int64_t whole_number(const std::string& text) {
  return std::strtoll(text.c_str(), nullptr, 10);
}

} // namespace

server_identity identify_server(PGconn* link) {
  const auto basics = exchange{link, identity_timeout}.ask(server_basics_sql);
  if (PQresultStatus(basics.get()) != PGRES_TUPLES_OK) {
    const char* state = PQresultErrorField(basics.get(), PG_DIAG_SQLSTATE);
    throw error_of_sqlstate(state == nullptr ? "" : state,
                            one_line(PQerrorMessage(link)));
  }
  const auto if_allowed = [&](int column, const char* sql) {
    return *PQgetvalue(basics.get(), 0, column) == 't'
               ? optional_value(link, sql)
               : "";
  };
  server_identity out;
  out.started = whole_number(PQgetvalue(basics.get(), 0, 0));
  out.clock = whole_number(PQgetvalue(basics.get(), 0, 1));
  out.major_version = PQserverVersion(link) / 10'000;
  out.system = if_allowed(2, system_sql);
  out.timeline =
      static_cast<std::uint32_t>(whole_number(if_allowed(3, timeline_sql)));
  out.objects = if_allowed(4, objects_sql);
  return out;
}

std::int64_t restore_declared_at(PGconn* link) {
  return whole_number(optional_value(
      link, "select (extract(epoch from max(noticed_at)) * 1e6)::int8 "
            "from postrider.history where cause = 'declared'"));
}

} // namespace postrider::store
