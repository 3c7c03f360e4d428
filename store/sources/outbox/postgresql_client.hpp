#pragma once

#include "store/pg/exchange.hpp"
#include "store/pg/pooler.hpp"
#include "store/sources/outbox/outbox_database.hpp"
#include "store/sources/outbox/socket_interrupter.hpp"

namespace postrider::store {

/// A non-blocking libpq connection to an application's database. Unlike our
/// own connections, it may lead through a transaction pooler.
class postgresql_client {
public:
  enum class protocol : std::uint8_t { sql, replication };

  postgresql_client(const source_settings& source, protocol speaks);

  /// Runs statements, and returns how many rows the last one changed.
  std::uint64_t run(const std::string& sql, std::chrono::seconds timeout,
                    const sql_row_handler& on_row = {});
  /// Sends statements whose rows will arrive one at a time.
  void send(const std::string& sql);
  /// Passes on the rows of a result. Throws if it is an error.
  void deliver(const PGresult* result, const sql_row_handler& on_row);
  /// Reads what arrives until the deadline. False if nothing did.
  bool receive(std::chrono::steady_clock::time_point deadline);

  std::string literal(std::string_view text);
  std::string server_encoding() const;
  PGconn* handle() const { return handle_.get(); }
  void interrupt() const { interrupter_.interrupt(); }
  [[noreturn]] void fail_connection() const;

private:
  connection_ptr handle_;
  socket_interrupter interrupter_;
};

/// Decodes PostgreSQL's hexadecimal output of a `bytea`.
std::string bytes_of_bytea(std::string_view text);

inline constexpr Oid bytea_oid = 17;

} // namespace postrider::store
