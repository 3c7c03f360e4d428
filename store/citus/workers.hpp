#pragma once

#include "store/pg/pg.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace postrider::store::citus {

/// The coordinator's settings and credentials, for another server.
database worker_database(const database& coordinator, const std::string& host,
                         int port);

/// Names the workers that do not accept a login, and why; empty if all do.
/// Throws if the coordinator does not.
std::string unavailable_workers(const database& where);

/// Connections to the workers that the coordinator lists. Any worker can run a
/// statement on distributed tables, so taking them in turn spreads the work
/// that would otherwise fall to the coordinator. Throws `error`; not
/// thread-safe.
class workers {
public:
  /// `coordinator` must outlive this object.
  workers(pg::connection& coordinator, pg::connection::options options);

  /// Runs the statement on the next worker.
  pg::rows run(const pg::statement& what, const pg::params& given);
  /// Lists the workers again, and runs the statement on each.
  void run_on_each(const pg::statement& what);

private:
  using address = std::pair<std::string, int>;
  using connections = std::map<address, pg::connection>;

  void refresh();
  pg::rows run_on(connections::iterator worker, const pg::statement& what,
                  const pg::params& given);

  pg::connection& coordinator_;
  pg::connection::options options_;
  connections connections_;
  std::chrono::steady_clock::time_point refresh_at_{};
  std::size_t first_; ///< random, so that nodes prefer different workers
  std::size_t turn_ = 0;
  std::uint64_t failures_seen_ = 0;
};

} // namespace postrider::store::citus
