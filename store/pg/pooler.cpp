#include "store/pg/pooler.hpp"

#include "store/error.hpp"
#include "store/pg/exchange.hpp"
#include "store/pg/sqlstate.hpp"

#include <chrono>
#include <cstdlib>
#include <optional>

namespace postrider::store {

namespace {

constexpr const char* backend_sql = "select pg_catalog.pg_backend_pid()";
constexpr std::chrono::milliseconds backend_timeout{5'000};
constexpr std::chrono::milliseconds second_client_timeout{250};
// In a busy pool, or with several pooler processes behind one address, a
// single comparison can pass by chance.
constexpr int second_clients = 6;
constexpr int comparisons_per_client = 3;

int backend_of(PGconn* link, std::chrono::milliseconds timeout) {
  const auto result = exchange{link, timeout}.ask(backend_sql);
  if (PQresultStatus(result.get()) != PGRES_TUPLES_OK
      || PQntuples(result.get()) != 1) {
    const char* state = PQresultErrorField(result.get(), PG_DIAG_SQLSTATE);
    throw error_of_sqlstate(state == nullptr ? "" : state,
                            one_line(PQerrorMessage(link)));
  }
  return std::atoi(PQgetvalue(result.get(), 0, 0));
}

/// Nothing if the query is still waiting.
std::optional<int> backend_unless_queued(PGconn* link) {
  try {
    return backend_of(link, second_client_timeout);
  } catch (const error& fault) {
    if (fault.what_class() != error_class::timeout || !fault.is_outage())
      throw;
    return std::nullopt;
  }
}

// A pool that rotates its backends gives `link` another one. A pool that reuses
// the latest backend, or has only one, gives ours to the second client.
bool is_shared(PGconn* link, int backend, int clients,
               const std::function<connection_ptr()>& connect) {
  const auto moved = [&] {
    for (int i = 0; i < comparisons_per_client; ++i)
      if (backend_of(link, backend_timeout) != backend)
        return true;
    return false;
  };
  for (int client = 0; client < clients; ++client) {
    connection_ptr second{nullptr, &PQfinish};
    std::optional<int> other;
    const auto is_refused = [](const auto& step) {
      try {
        step();
        return false;
      } catch (const error&) {
        return true; // by a pooler that is full, which says nothing of its mode
      }
    };
    if (is_refused([&] { second = connect(); }))
      break;
    if (moved())
      return true;
    if (is_refused([&] { other = backend_unless_queued(second.get()); }))
      break;
    if (!other) {
      // The pool is full. Clients are served in order, so only one that owns
      // its backend can overtake the waiting query.
      if (moved())
        return true;
      if (PQconsumeInput(second.get()) == 1 && PQisBusy(second.get()) == 1)
        return false;
      if (is_refused([&] {
            const auto late = exchange{second.get(), backend_timeout}.next();
            if (PQntuples(late.get()) == 1)
              other = std::atoi(PQgetvalue(late.get(), 0, 0));
          }))
        break;
    }
    if (other == backend)
      return true;
  }
  return moved();
}

} // namespace

int require_own_backend(PGconn* link, pooler_checks& recently,
                        const std::function<connection_ptr()>& connect) {
  const int backend = backend_of(link, backend_timeout);
  // A pooler invents the process id that it announces at login.
  if (backend == PQbackendPID(link))
    return backend;
  const auto address =
      std::string{PQhost(link)} + " " + PQhostaddr(link) + " " + PQport(link);
  const bool is_known = recently.has_passed(address);
  if (is_shared(link, backend, is_known ? 0 : second_clients, connect))
    throw error{error::kind::broken,
                "the database URL points to a connection pooler in transaction "
                "or statement mode: connect directly to PostgreSQL or use "
                "session mode (PgBouncer: pool_mode = session). Producers can "
                "keep using this pooler"};
  if (!is_known)
    recently.note_pass(address);
  return backend;
}

} // namespace postrider::store
