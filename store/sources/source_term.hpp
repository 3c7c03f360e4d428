#pragma once

#include "core/uuid.hpp"
#include "store/error.hpp"
#include "store/pg/pg.hpp"

#include <cstdint>
#include <memory>
#include <mutex>
#include <string>

namespace postrider::store {

/// The connection that a node's sources share with their leases.
struct lease_connection {
  explicit lease_connection(const database& where)
      : link{where, {.application_name = "postrider source leases"}} {}

  pg::rows run(const pg::statement& statement, const pg::params& given) {
    const std::lock_guard lock{mutex};
    return link.run(statement, given);
  }

  std::mutex mutex;
  pg::connection link;
};

/// Runs the statements of a source's owner, for one term of its lease.
struct source_term {
  std::shared_ptr<lease_connection> connection;
  std::string source;
  uuid owner;
  std::int64_t epoch = 0;

  /// The source's name, as `$1`.
  pg::params named() const { return pg::params{}.bytes(source); }
  /// The source's name, owner and epoch, as `$1` to `$3`.
  pg::params fenced() const { return named().id(owner).int8(epoch); }

  /// On the shared connection, unless `own` is given.
  pg::rows run(const pg::statement& statement, const pg::params& given,
               pg::connection* own = nullptr) const {
    try {
      return own ? own->run(statement, given)
                 : connection->run(statement, given);
    } catch (const error& cause) {
      throw error{cause.what_kind(),
                  std::string{"Postrider's database: "} + cause.what()};
    }
  }

  /// For a statement that returns rows only if the lease is still ours.
  pg::rows write(const pg::statement& statement, const pg::params& given,
                 pg::connection* own = nullptr) const {
    auto rows = run(statement, given, own);
    if (rows.size() == 0)
      throw error{error::kind::conflict, "the source's lease was lost"};
    return rows;
  }
};

} // namespace postrider::store
