#pragma once

#include "store/migrate/migrator.hpp"

#include <chrono>
#include <string>

namespace postrider::store::citus {

struct distribute_options {
  int shards = 0; ///< 0: chosen by the number of workers
  bool dry_run = false;
  std::chrono::seconds wait = migration_options{}.wait; ///< for each lock
};

/// Applies pending migrations, then distributes the tables in one transaction:
/// an interrupted run leaves the database as it was. `progress` gets a line for
/// each step. Throws `broken`, naming every precondition that is not met.
void distribute(const std::string& url, const distribute_options& options,
                const migrator::reporter& progress);

} // namespace postrider::store::citus
