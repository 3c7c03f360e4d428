#pragma once

#include "store/pg/socket_guard.hpp"
#include "store/sources/mysql/mysql_url.hpp"
#include "store/sources/outbox/outbox_database.hpp"
#include "store/sources/outbox/socket_interrupter.hpp"

#include <memory>
#include <mysql.h>

namespace postrider::store {

/// A connection to MySQL or MariaDB, in utf8mb4 and UTC. Its errors carry the
/// equivalent SQLSTATE of PostgreSQL where there is one.
class mysql_client {
public:
  explicit mysql_client(const mysql_url& url);

  /// Runs one statement, and returns how many rows it changed. The server ends
  /// it after `timeout`, except that MySQL does so only for a query.
  std::uint64_t run(const std::string& sql, std::chrono::seconds timeout,
                    const sql_row_handler& on_row = {});
  std::string literal(std::string_view text);
  void interrupt() const { interrupter_.interrupt(); }

private:
  std::uint64_t send(const std::string& sql, std::chrono::seconds timeout,
                     const sql_row_handler& on_row = {});
  bool read_rows(const sql_row_handler& on_row);

  std::unique_ptr<MYSQL, void (*)(MYSQL*)> handle_;
  socket_interrupter interrupter_;
  socket_guard deadline_;
  std::chrono::seconds server_timeout_{0};
};

} // namespace postrider::store
