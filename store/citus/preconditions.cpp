#include "store/citus/preconditions.hpp"

#include "store/citus/workers.hpp"
#include "store/error.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <cmath>

namespace postrider::store::citus {

namespace {

constexpr int min_citus_version = 13;
constexpr int max_recovery_interval_ms = 5'000;
constexpr double max_clock_difference_s = 1;
// The partitions that `migrate up` creates, with their indexes.
constexpr int relations_of_new_schema = 200;

constexpr const char* worker_url_message =
    "storage.url names a Citus worker: name the coordinator";

constexpr const char* citus_extension_sql = R"(
select split_part(extversion, '.', 1)::int from pg_extension
where extname = 'citus')";

constexpr const char* citus_cluster_sql = R"(
select (select groupid from pg_dist_local_group) = 0 as is_coordinator,
       exists (select from pg_dist_node where groupid = 0) as is_registered,
       current_setting('citus.shard_replication_factor')::int as copies)";

constexpr const char* citus_workers_sql = R"(
select nodename, nodeport, hasmetadata and metadatasynced as has_metadata
from pg_dist_node
where groupid <> 0 and isactive and noderole = 'primary' order by 1, 2)";

constexpr const char* citus_server_sql = R"(
select current_setting('max_prepared_transactions')::int as prepared,
       current_setting('max_locks_per_transaction')::int8
         * (current_setting('max_connections')::int
            + current_setting('max_prepared_transactions')::int) as locks,
       (select setting::int from pg_settings
        where name = 'citus.recover_2pc_interval') as recovery_ms,
       current_setting('wal_level') = 'logical' as is_logical,
       extract(epoch from clock_timestamp()) as clock)";

// Each shard of a table and of its indexes takes a lock until the commit.
constexpr const char* relation_count_sql = R"(
select count(*) from pg_class c join pg_namespace n on n.oid = c.relnamespace
where n.nspname = 'postrider'
  and c.relname ~ '^(delivery|attempt|success|event)(_|$)')";

constexpr const char* obstacles_sql = R"(
select format('%s is being detached: let a node finish, then stop it',
              inhrelid::regclass)
from pg_inherits
where inhdetachpending and inhparent::regclass::text like 'postrider.%'
union all
select format('Citus allows no trigger on a distributed table: drop %I on %s',
              tgname, tgrelid::regclass)
from pg_trigger
where not tgisinternal and tgparentid = 0
  and tgname not in ('ring', 'queue_uncounted_outcome', 'note_late_attempt')
  and tgrelid::regclass::text ~ '^postrider\.(delivery|attempt|success|event|event_key)$'
union all
select format('drop the foreign key %I of %s, which references %s', conname,
              conrelid::regclass, confrelid::regclass)
from pg_constraint
where contype = 'f' and conparentid = 0
  and confrelid::regclass::text ~ '^postrider\.(delivery|event|event_key)$'
union all
select format('Citus has not registered the role %1$I: as the superuser who '
              'created the extension, run grant %1$I to current_user', rolname)
from pg_roles r
where rolname = current_user and not rolsuper
  and not exists (select from pg_dist_object
                  where classid = 'pg_authid'::regclass and objid = r.oid))";

// Citus reads shards with the rights of the session, not of a view's owner.
constexpr const char* view_readers_sql = R"(
select format('%s reads delivery_status and will need more grants: see '
              'docs/citus.md', a.grantee::regrole)
from pg_class c, aclexplode(c.relacl) a
where c.relname = 'delivery_status'
  and c.relnamespace = to_regnamespace('postrider')
  and a.privilege_type = 'SELECT' and a.grantee <> c.relowner)";

double seconds_since_epoch() {
  return std::chrono::duration<double>{
      std::chrono::system_clock::now().time_since_epoch()}
      .count();
}

/// Returns how far the server's clock is ahead of this machine's, in seconds.
double check_server(session& link, const std::string& name,
                    std::int64_t locks_needed, cluster_check& out) {
  const auto row = link.execute(citus_server_sql)[0];
  const auto ahead = row["clock"].as<double>() - seconds_since_epoch();
  if (row["prepared"].as<int>() == 0)
    out.problems.push_back(
        fmt::format("{}: set max_prepared_transactions above 0", name));
  if (const auto locks = row["locks"].as<std::int64_t>(); locks < locks_needed)
    out.problems.push_back(
        fmt::format("{} has room for {} locks, and about {} are needed: raise "
                    "max_locks_per_transaction",
                    name, locks, locks_needed));
  if (const auto interval = row["recovery_ms"].as<int>(-1); interval <= 0)
    out.problems.push_back(fmt::format(
        "{}: citus.recover_2pc_interval is off; set it to 2s", name));
  else if (interval > max_recovery_interval_ms)
    out.warnings.push_back(
        fmt::format("{}: delivery can pause for {} s after a crash; set "
                    "citus.recover_2pc_interval to 2s",
                    name, interval / 1000));
  if (!row["is_logical"].as<bool>())
    out.warnings.push_back(fmt::format(
        "{}: set wal_level to logical to move shards without blocking writes",
        name));
  return ahead;
}

void check_worker(session& coordinator, const database& where,
                  const pqxx::row& worker, std::int64_t locks_needed,
                  double coordinator_ahead, cluster_check& out) {
  const auto host = worker["nodename"].as<std::string>();
  const auto port = worker["nodeport"].as<int>();
  out.workers.push_back(fmt::format("{}:{}", host, port));
  const auto name = "worker " + out.workers.back();
  if (!worker["has_metadata"].as<bool>())
    out.problems.push_back(fmt::format(
        "{} has no metadata: run select start_metadata_sync_to_all_nodes()",
        name));
  if (!coordinator.run([&](transaction& work) {
        return work
            .exec_params1("select citus_check_connection_to_node($1, $2)", host,
                          port)[0]
            .as<bool>();
      }))
    out.problems.push_back(
        fmt::format("the coordinator cannot connect to {}", name));
  try {
    session link{worker_database(where, host, port), "postrider migrate"};
    const auto difference =
        check_server(link, name, locks_needed, out) - coordinator_ahead;
    if (std::abs(difference) > max_clock_difference_s)
      out.warnings.push_back(
          fmt::format("{}: its clock is {:.1f} s off the coordinator's", name,
                      std::abs(difference)));
  } catch (const error& fault) {
    out.problems.push_back(
        fmt::format("nodes connect to workers directly, but {} failed: {}",
                    name, fault.what()));
  }
}

} // namespace

std::vector<std::string> worker_problems(session& link, const database& where) {
  std::vector<std::string> out;
  for (const auto& worker : link.execute(citus_workers_sql)) {
    cluster_check found;
    check_worker(link, where, worker, 0, 0, found);
    if (!found.problems.empty())
      out.push_back(found.problems.front());
  }
  return out;
}

bool has_extension(transaction& work) {
  return !work.exec(citus_extension_sql).empty();
}

bool has_shards(transaction& work) {
  return has_extension(work)
         && !work.exec("select from pg_dist_partition "
                       "where logicalrelid = to_regclass('postrider.delivery')")
                 .empty();
}

void refuse_worker(transaction& work) {
  if (!work.distributed())
    return;
  if (!has_extension(work))
    throw error{error::kind::broken, restored_dump_message};
  if (!work.exec1("select citus_is_coordinator()")[0].as<bool>())
    throw error{error::kind::broken, worker_url_message};
}

int shard_count(int wanted, int workers) {
  return wanted > 0 ? wanted : std::max(12, 2 * workers);
}

cluster_check check_cluster(session& link, const database& where, int shards) {
  cluster_check out;
  const auto fail = [&](std::string problem) {
    out.problems.push_back(std::move(problem));
    return out;
  };
  const auto extension = link.execute(citus_extension_sql);
  if (extension.empty())
    return fail("the database does not have the Citus extension: run create "
                "extension citus in it, on the coordinator and on each worker");
  if (const auto version = extension[0][0].as<int>();
      version < min_citus_version)
    return fail(fmt::format("Citus {} is too old: {} or later is needed",
                            version, min_citus_version));
  const auto cluster = link.execute(citus_cluster_sql)[0];
  if (!cluster["is_coordinator"].as<bool>())
    return fail(worker_url_message);
  if (!cluster["is_registered"].as<bool>())
    fail("workers do not know the coordinator's address: run select "
         "citus_set_coordinator_host('HOST', PORT)");
  if (cluster["copies"].as<int>() != 1)
    fail("set citus.shard_replication_factor to 1, and give each server a "
         "standby instead");
  const auto listed = link.execute(citus_workers_sql);
  const auto count = static_cast<int>(listed.size());
  if (count == 0)
    return fail("Citus has no active worker: run select "
                "citus_add_node('HOST', PORT)");
  shards = shard_count(shards, count);
  if (shards < count)
    fail(fmt::format("{} shards are too few for {} workers", shards, count));
  const auto relations = std::max<std::int64_t>(
      link.execute(relation_count_sql)[0][0].as<std::int64_t>(),
      relations_of_new_schema);
  const auto ahead = check_server(link, "the coordinator", 2 * relations, out);
  const auto shards_each = (shards + count - 1) / count;
  for (const auto& worker : listed)
    check_worker(link, where, worker, 2 * relations * (shards_each + 1), ahead,
                 out);
  for (const auto& obstacle : link.execute(obstacles_sql))
    fail(obstacle[0].as<std::string>());
  for (const auto& reader : link.execute(view_readers_sql))
    out.warnings.push_back(reader[0].as<std::string>());
  return out;
}

} // namespace postrider::store::citus
