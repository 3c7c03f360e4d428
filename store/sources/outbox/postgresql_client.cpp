#include "store/sources/outbox/postgresql_client.hpp"

#include "store/pg/hosts.hpp"
#include "store/pg/sqlstate.hpp"
#include "store/sources/outbox/row_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <poll.h>

namespace postrider::store {

namespace {

/// An unescaped `@` or `/` in a password moves part of it into the host, port
/// or database name, which libpq quotes in its errors.
void reject_misplaced_password(const std::string& url, settings_map settings) {
  if (settings["host"].find('@', 1) != std::string::npos
      || settings["port"].find_first_not_of("0123456789,") != std::string::npos
      || (settings["dbname"].find('@') != std::string::npos
          && settings["user"].empty() && url.find("://") != std::string::npos))
    throw error{error::kind::broken,
                "invalid database URL: check the port, and percent-encode "
                "special characters in the password"};
}

/// Without the lines of advice that follow.
std::string first_error_line(const PGconn* connection) {
  const std::string text = PQerrorMessage(connection);
  return one_line(text.substr(0, text.find("\n\t")).c_str());
}

/// A Doctrine application's own URL usually has two that libpq rejects.
std::string without_doctrine_parameters(const std::string& url) {
  const auto query = url.find('?', url.rfind('@') + 1);
  if (query == std::string::npos || url.find("://") == std::string::npos)
    return url;
  auto out = url.substr(0, query);
  for (auto at = query; at != std::string::npos;) {
    const auto end = url.find('&', at + 1);
    const auto parameter = url.substr(at + 1, end - at - 1);
    if (!parameter.starts_with("serverVersion=")
        && !parameter.starts_with("charset="))
      out.append(1, out.size() == query ? '?' : '&').append(parameter);
    at = end;
  }
  return out;
}

connection_ptr connect_to_source(const source_settings& source,
                                 postgresql_client::protocol speaks) {
  auto settings =
      connection_settings(without_doctrine_parameters(source.url), "");
  settings.erase("fallback_application_name");
  reject_misplaced_password(source.url, settings);
  settings.erase("replication");
  if (speaks == postgresql_client::protocol::replication)
    settings["replication"] = "database";
  std::vector<const char*> keywords;
  std::vector<const char*> values;
  for (const auto& [keyword, value] : settings) {
    keywords.push_back(keyword.c_str());
    values.push_back(value.c_str());
  }
  keywords.push_back(nullptr);
  values.push_back(nullptr);
  connection_ptr out{PQconnectdbParams(keywords.data(), values.data(), 0),
                     &PQfinish};
  if (PQstatus(out.get()) != CONNECTION_OK)
    throw error{error::kind::transient,
                "cannot connect: " + first_error_line(out.get()),
                error_class::connection};
  PQsetnonblocking(out.get(), 1);
  PQsetNoticeReceiver(
      out.get(), [](void*, const PGresult*) {}, nullptr);
  return out;
}

} // namespace

postgresql_client::postgresql_client(const source_settings& source,
                                     protocol speaks)
    : handle_{connect_to_source(source, speaks)},
      interrupter_{PQsocket(handle())} {
  // Behind a pooler, which reports another process id, the name would stay on a
  // backend that the application shares.
  run(fmt::format("select set_config('application_name', {}, false) "
                  "where pg_backend_pid() = {} "
                  "and current_setting('application_name') = ''",
                  literal("postrider source " + source.name),
                  PQbackendPID(handle())),
      outbox_statement_timeout);
}

std::uint64_t postgresql_client::run(const std::string& sql,
                                     std::chrono::seconds timeout,
                                     const sql_row_handler& on_row) {
  const auto deadline =
      std::chrono::steady_clock::now() + timeout + outbox_timeout_grace;
  const auto next = [&] {
    while (PQisBusy(handle()) != 0)
      if (!receive(deadline) && std::chrono::steady_clock::now() >= deadline)
        throw_unresponsive(timeout);
    return result_ptr{PQgetResult(handle()), &PQclear};
  };
  send(sql);
  std::uint64_t changed = 0;
  result_ptr failure{nullptr, &PQclear};
  while (auto result = next()) {
    const auto status = PQresultStatus(result.get());
    if (status == PGRES_COPY_BOTH)
      break;
    if (status == PGRES_FATAL_ERROR) {
      if (PQstatus(handle()) != CONNECTION_OK
          || PQresultErrorField(result.get(), PG_DIAG_SQLSTATE) == nullptr)
        deliver(failure ? failure.get() : result.get(), {});
      // Read on, so that the connection remains usable.
      failure = std::move(result);
    } else if (status == PGRES_COMMAND_OK) {
      changed = std::strtoull(PQcmdTuples(result.get()), nullptr, 10);
    } else {
      deliver(result.get(), on_row);
    }
  }
  if (failure)
    deliver(failure.get(), {});
  return changed;
}

void postgresql_client::send(const std::string& sql) {
  if (PQsendQuery(handle(), sql.c_str()) != 1)
    fail_connection();
  PQsetSingleRowMode(handle());
  exchange{handle(), outbox_statement_timeout}.flush();
}

void postgresql_client::deliver(const PGresult* result,
                                const sql_row_handler& on_row) {
  if (PQresultStatus(result) == PGRES_FATAL_ERROR) {
    const char* state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    if (state == nullptr)
      fail_connection();
    // The other fields can quote the application's data.
    throw error_of_sqlstate(
        state, one_line(PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY)));
  }
  for (int row = 0; on_row && row < PQntuples(result); ++row) {
    const auto count = static_cast<std::size_t>(PQnfields(result));
    std::vector<std::optional<std::string_view>> values(count);
    std::vector<std::string> decoded;
    for (std::size_t i = 0; i < count; ++i) {
      const auto column = static_cast<int>(i);
      if (PQgetisnull(result, row, column) != 0)
        continue;
      const std::string_view text{
          PQgetvalue(result, row, column),
          static_cast<std::size_t>(PQgetlength(result, row, column))};
      values[i] = text;
      if (PQftype(result, column) == bytea_oid) {
        decoded.resize(count);
        values[i] = decoded[i] = bytes_of_bytea(text);
      }
    }
    on_row(values);
  }
}

bool postgresql_client::receive(
    std::chrono::steady_clock::time_point deadline) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(
      deadline - std::chrono::steady_clock::now());
  pollfd socket{PQsocket(handle()), POLLIN, 0};
  if (socket.fd < 0)
    fail_connection();
  if (::poll(&socket, 1, std::max(0, static_cast<int>(left.count()))) <= 0)
    return false;
  if (PQconsumeInput(handle()) != 1)
    fail_connection();
  return true;
}

std::string postgresql_client::literal(std::string_view text) {
  const std::unique_ptr<char, void (*)(void*)> quoted{
      PQescapeLiteral(handle(), text.data(), text.size()), &PQfreemem};
  if (!quoted)
    throw error_of_sqlstate("22021", "a value is not valid UTF-8");
  return quoted.get();
}

std::string postgresql_client::server_encoding() const {
  const char* name = PQparameterStatus(handle(), "server_encoding");
  return name == nullptr ? "UTF8" : name;
}

void postgresql_client::fail_connection() const {
  throw error{error::kind::transient,
              "connection lost: " + first_error_line(handle()),
              error_class::connection};
}

std::string bytes_of_bytea(std::string_view text) {
  if (text.starts_with("\\x"))
    if (auto bytes = bytes_of_hex(text.substr(2)))
      return std::move(*bytes);
  return std::string{text};
}

} // namespace postrider::store
