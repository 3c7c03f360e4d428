#pragma once

#include "store/pg/session.hpp"

#include <string>
#include <vector>

namespace postrider::store::citus {

struct cluster_check {
  std::vector<std::string> workers; ///< each `host:port`
  /// What prevents distributing, each with its remedy.
  std::vector<std::string> problems;
  std::vector<std::string> warnings;
};

/// Examines the coordinator that `link` leads to, and connects to each worker
/// as a node would. Changes nothing. `shards` is 0 for the default.
cluster_check check_cluster(session& link, const database& where, int shards);

/// The first problem of each worker that has one, such as being unreachable.
std::vector<std::string> worker_problems(session& link, const database& where);

bool has_extension(transaction& work);

/// False also for a restored dump of a distributed database, which has the
/// functions for Citus but ordinary tables.
bool has_shards(transaction& work);
inline constexpr const char* restored_dump_message =
    "the database was restored from a dump of a Citus cluster: restore it on a "
    "coordinator and run postrider migrate distribute";

/// Throws `broken` on a worker of a distributed database, and on its restored
/// dump without Citus.
void refuse_worker(transaction& work);

/// Twelve shards divide evenly among 1, 2, 3, 4 or 6 workers.
int shard_count(int wanted, int workers);

} // namespace postrider::store::citus
