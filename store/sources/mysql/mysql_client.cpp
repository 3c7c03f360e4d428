#include "store/sources/mysql/mysql_client.hpp"

#include "store/pg/sqlstate.hpp"

#include <fmt/format.h>

#include <errmsg.h>
#include <mysqld_error.h>

namespace postrider::store {

namespace {

using mysql_ptr = std::unique_ptr<MYSQL, void (*)(MYSQL*)>;

// MySQL's codes; not in MariaDB.
constexpr unsigned mysql_query_timeout = 3024;
constexpr unsigned mysql_lock_nowait = 3572;

error error_of_mysql(MYSQL* handle) {
  const auto code = mysql_errno(handle);
  const std::string message = mysql_error(handle);
  if ((code >= CR_MIN_ERROR && code <= CR_MAX_ERROR)
      || code == ER_SERVER_SHUTDOWN || code == ER_CONNECTION_KILLED)
    return error_of_sqlstate("", "connection lost: " + message);
  switch (code) {
  case ER_LOCK_WAIT_TIMEOUT:
  case mysql_lock_nowait:
    return error_of_sqlstate("55P03", message);
  case ER_LOCK_DEADLOCK:
    return error_of_sqlstate("40P01", message);
  case ER_QUERY_INTERRUPTED:
  case ER_STATEMENT_TIMEOUT:
  case mysql_query_timeout:
    return error_of_sqlstate("57014", message);
  case ER_TABLEACCESS_DENIED_ERROR:
  case ER_COLUMNACCESS_DENIED_ERROR:
    return error_of_sqlstate(insufficient_privilege, message);
  case ER_NO_SUCH_TABLE:
    return error_of_sqlstate("42P01", message);
  default:
    return error{error::kind::broken, message};
  }
}

/// libmariadb 3.3 checks the issuer whenever it has a CA file. From 3.4 on it
/// does so only together with the host name.
bool can_verify_issuer_alone() {
  return std::string_view{mysql_get_client_info()}.starts_with("3.3.");
}

void set_mysql_tls(MYSQL* handle, const mysql_url& url) {
  const my_bool use = url.tls != mysql_url::tls_mode::disabled ? 1 : 0;
  const bool issuer_alone =
      url.tls == mysql_url::tls_mode::verify_ca && can_verify_issuer_alone();
  const my_bool verify =
      url.tls >= mysql_url::tls_mode::verify_ca && !issuer_alone ? 1 : 0;
  mysql_options(handle, MYSQL_OPT_SSL_ENFORCE, &use);
  mysql_options(handle, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &verify);
  const auto set_file = [&](mysql_option option, const std::string& path) {
    if (use != 0 && !path.empty())
      mysql_options(handle, option, path.c_str());
  };
  set_file(MYSQL_OPT_SSL_CA, url.ca_file);
  set_file(MYSQL_OPT_SSL_CERT, url.cert_file);
  set_file(MYSQL_OPT_SSL_KEY, url.key_file);
  // An empty fingerprint pins nothing, but like any other it makes libmariadb
  // refuse a server without TLS before it sends the login.
  if (!url.fingerprint.empty() || issuer_alone)
    mysql_options(handle, MARIADB_OPT_TLS_PEER_FP, url.fingerprint.c_str());
  // Unless it verifies the server, libmariadb logs in even if that has no TLS,
  // so allow only the methods that do not reveal the password.
  else if (url.tls == mysql_url::tls_mode::required)
    mysql_options(handle, MARIADB_OPT_RESTRICTED_AUTH,
                  "mysql_native_password,caching_sha2_password,sha256_password,"
                  "client_ed25519");
}

std::string mysql_login_failure(MYSQL* handle) {
  // MySQL gives an unknown user a random plugin, which may be a disabled one.
  const auto* cause = mysql_errno(handle) == ER_PLUGIN_IS_NOT_LOADED
                          ? "authentication failed (the user does not exist, "
                            "or has a plugin that the server lacks): "
                          : "";
  return fmt::format("cannot connect: {}{}", cause, mysql_error(handle));
}

mysql_ptr connect_to_mysql(const mysql_url& url) {
  mysql_ptr out{mysql_init(nullptr), &mysql_close};
  if (!out)
    throw error{error::kind::transient, "cannot initialize libmariadb"};
  const auto set_number = [&](mysql_option option, unsigned value) {
    mysql_options(out.get(), option, &value);
  };
  set_number(MYSQL_OPT_CONNECT_TIMEOUT, 5);
  // Otherwise the server could ask for any file of this machine.
  set_number(MYSQL_OPT_LOCAL_INFILE, 0);
  // Otherwise `localhost` would mean the default socket, whatever the port.
  set_number(MYSQL_OPT_PROTOCOL,
             url.socket.empty() ? MYSQL_PROTOCOL_TCP : MYSQL_PROTOCOL_SOCKET);
  mysql_options(out.get(), MYSQL_SET_CHARSET_NAME, "utf8mb4");
  set_mysql_tls(out.get(), url);
  if (mysql_real_connect(
          out.get(), url.socket.empty() ? url.host.c_str() : "localhost",
          url.user.c_str(), url.password.c_str(),
          url.database.empty() ? nullptr : url.database.c_str(), url.port,
          url.socket.empty() ? nullptr : url.socket.c_str(), 0)
      == nullptr)
    throw error{error::kind::transient, mysql_login_failure(out.get()),
                error_class::connection};
  if (url.tls >= mysql_url::tls_mode::required
      && mysql_get_ssl_cipher(out.get()) == nullptr)
    throw error{
        error::kind::transient,
        "cannot connect: ssl-mode requires TLS, but the server does not "
        "offer TLS",
        error_class::connection};
  return out;
}

} // namespace

mysql_client::mysql_client(const mysql_url& url)
    : handle_{connect_to_mysql(url)},
      interrupter_{mysql_get_socket(handle_.get())} {
  deadline_.watch(mysql_get_socket(handle_.get()));
  // The server may ignore the character set that was requested at login.
  // Without strict mode, a row with a zero date can still be marked.
  auto settings = fmt::format(
      "set names utf8mb4, time_zone = '+00:00', sql_mode = '', autocommit = 1, "
      "completion_type = 0, sql_safe_updates = 0, sql_big_selects = 1, "
      "sql_auto_is_null = 0, sql_select_limit = 18446744073709551615, "
      "innodb_lock_wait_timeout = {0}, lock_wait_timeout = {0}",
      outbox_lock_timeout.count());
  // MariaDB would turn a list of 1,000 ids into a join.
  if (mariadb_connection(handle_.get()) != 0)
    settings += ", in_predicate_conversion_threshold = 0";
  run(settings, outbox_statement_timeout);
  // READ COMMITTED takes no gap locks, which would block the application's
  // inserts, but a statement-based binary log forbids it.
  bool logs_statements = false;
  run("select 1 from dual where @@log_bin and @@binlog_format = 'STATEMENT'",
      outbox_statement_timeout, [&](sql_row) { logs_statements = true; });
  run(fmt::format("set session transaction isolation level {}",
                  logs_statements ? "repeatable read" : "read committed"),
      outbox_statement_timeout);
}

std::uint64_t mysql_client::run(const std::string& sql,
                                std::chrono::seconds timeout,
                                const sql_row_handler& on_row) {
  if (timeout != server_timeout_) {
    send(mariadb_connection(handle_.get()) != 0
             ? fmt::format("set max_statement_time = {}", timeout.count())
             : fmt::format("set max_execution_time = {}",
                           timeout.count() * 1000),
         outbox_statement_timeout);
    server_timeout_ = timeout;
  }
  return send(sql, timeout, on_row);
}

std::uint64_t mysql_client::send(const std::string& sql,
                                 std::chrono::seconds timeout,
                                 const sql_row_handler& on_row) {
  deadline_.begin(timeout + outbox_timeout_grace);
  const bool succeeded =
      mysql_real_query(handle_.get(), sql.data(), sql.size()) == 0
      && (mysql_field_count(handle_.get()) == 0 || read_rows(on_row));
  if (deadline_.end())
    throw_unresponsive(timeout);
  if (!succeeded)
    throw error_of_mysql(handle_.get());
  return mysql_affected_rows(handle_.get());
}

bool mysql_client::read_rows(const sql_row_handler& on_row) {
  const std::unique_ptr<MYSQL_RES, void (*)(MYSQL_RES*)> result{
      mysql_use_result(handle_.get()), &mysql_free_result};
  if (!result)
    return false;
  std::vector<std::optional<std::string_view>> values(
      mysql_num_fields(result.get()));
  while (const auto* row = mysql_fetch_row(result.get())) {
    const auto* lengths = mysql_fetch_lengths(result.get());
    for (std::size_t i = 0; i < values.size(); ++i) {
      values[i].reset();
      if (row[i] != nullptr)
        values[i].emplace(row[i], lengths[i]);
    }
    if (on_row)
      on_row(values);
  }
  return mysql_errno(handle_.get()) == 0;
}

std::string mysql_client::literal(std::string_view text) {
  std::string escaped(text.size() * 2 + 1, '\0');
  escaped.resize(mysql_real_escape_string(handle_.get(), escaped.data(),
                                          text.data(), text.size()));
  return "'" + escaped + "'";
}

} // namespace postrider::store
