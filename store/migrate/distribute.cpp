#include "store/migrate/distribute.hpp"

#include "store/citus/layout.hpp"
#include "store/citus/preconditions.hpp"
#include "store/citus/script.hpp"
#include "store/citus/views.hpp"
#include "store/error.hpp"
#include "store/pg/dialect.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace postrider::store::citus {

namespace {

using std::chrono::steady_clock;

constexpr const char* live_nodes_sql = R"(
select name from postrider.node n
where postrider.last_heartbeat(n) > now() - lease_ms * interval '1 ms'
order by name limit 10)";

// Sequential mode lets Citus create functions and tables in one transaction.
// The advisory locks are those of `migrate up`. Producers wait at `delivery`.
constexpr const char* begin_distributing_sql = R"(
set local citus.multi_shard_modify_mode = sequential;
set local idle_in_transaction_session_timeout = '1 min';
set local client_connection_check_interval = '1 s';
select pg_advisory_xact_lock(7305452020), pg_advisory_xact_lock(7305452002);
lock table postrider.node, postrider.event_key, postrider.delivery,
           postrider.attempt, postrider.success, postrider.event)";

constexpr const char* table_size_sql = R"(
select pg_size_pretty(coalesce(sum(pg_total_relation_size(oid)), 0))
from pg_class
where oid = to_regclass($1)
   or oid in (select inhrelid from pg_inherits where inhparent = to_regclass($1)))";

// Citus copies a function to the workers when it is created.
constexpr const char* function_definitions_sql = R"(
select pg_get_functiondef(oid) from pg_proc
where pronamespace = 'postrider'::regnamespace and prokind = 'f' order by oid)";

bool has_relation(transaction& work, const std::string& name) {
  return !work.exec_params1("select to_regclass($1)", name)[0].is_null();
}

void add_live_nodes(transaction& work, std::vector<std::string>& problems) {
  if (!has_relation(work, "postrider.node_lease"))
    return;
  for (const auto& node : work.exec(live_nodes_sql))
    problems.push_back(
        fmt::format("node {} is running: stop it", node[0].c_str()));
}

void refuse_problems(const std::vector<std::string>& problems) {
  if (!problems.empty())
    throw error{error::kind::broken,
                fmt::format("cannot distribute the database:\n- {}",
                            fmt::join(problems, "\n- "))};
}

std::string describe_step(transaction& work, const table_layout& table) {
  const auto size = work.exec_params1(
      table_size_sql, fmt::format("postrider.{}", table.name))[0];
  return table.column == nullptr
             ? fmt::format("copy {} ({}) to every server", table.name,
                           size.c_str())
             : fmt::format("distribute {} ({}) by {}", table.name, size.c_str(),
                           table.column);
}

std::string distribute_sql(const table_layout& table, int shards) {
  if (table.column == nullptr)
    return fmt::format("select create_reference_table('postrider.{}')",
                       table.name);
  return fmt::format(
      "select create_distributed_table('postrider.{}', '{}', {})", table.name,
      table.column,
      table.colocated_with == nullptr
          ? fmt::format("shard_count => {}, colocate_with => 'none'", shards)
          : fmt::format("colocate_with => 'postrider.{}'",
                        table.colocated_with));
}

void run_script(transaction& work, std::string_view script) {
  for (const auto statement : split_statements(script))
    work.exec(std::string{statement});
}

void distribute_tables(transaction& work, int shards,
                       const migrator::reporter& progress) {
  std::size_t step = 0;
  const auto announce = [&](const std::string& what) {
    progress(fmt::format("[{}/{}] {}", ++step, tables.size() + 2, what));
  };
  announce("lock and prepare the tables");
  run_script(work, begin_distributing_sql);
  // Both may have changed during the wait for the locks.
  if (has_shards(work))
    return;
  std::vector<std::string> problems;
  add_live_nodes(work, problems);
  refuse_problems(problems);
  // A restored dump of a distributed database is prepared already.
  if (!has_relation(work, "postrider.coordinator"))
    run_script(work, prepare_sql);
  for (const auto& table : tables) {
    announce(describe_step(work, table));
    work.exec(distribute_sql(table, shards));
    // Otherwise the coordinator would keep an unused copy of the rows.
    work.exec(fmt::format(
        "select truncate_local_data_after_distributing_table('postrider.{}')",
        table.name));
  }
  announce("install the functions on every server");
  work.exec(
      "select citus_add_local_table_to_metadata('postrider.coordinator')");
  work.exec("set local check_function_bodies = off");
  for (const auto& function : work.exec(function_definitions_sql))
    work.exec(expand(function[0].c_str()));
  run_script(work, functions_sql);
  for (const auto& view : marked_views(migrations()))
    work.exec(view);
  run_script(work, finish_sql);
}

} // namespace

void distribute(const std::string& url, const distribute_options& options,
                const migrator::reporter& progress) {
  const auto started = steady_clock::now();
  const database where{url};
  session link{where, "postrider migrate"};
  migrator schema{url};
  if (link.run([](transaction& work) { return has_shards(work); })) {
    schema.check();
    return progress("the database is already distributed");
  }
  auto cluster = check_cluster(link, where, options.shards);
  link.run([&](transaction& work) {
    add_live_nodes(work, options.dry_run ? cluster.warnings : cluster.problems);
  });
  for (const auto& warning : cluster.warnings)
    progress("warning: " + warning);
  refuse_problems(cluster.problems);
  const auto shards =
      shard_count(options.shards, static_cast<int>(cluster.workers.size()));
  progress(fmt::format("{} shards for each table, on {}", shards,
                       fmt::join(cluster.workers, ", ")));

  if (options.dry_run) {
    if (const auto pending = std::ranges::count(schema.status(), false,
                                                &migration_status::applied))
      progress(fmt::format("would apply {} migrations", pending));
    link.run([&](transaction& work) {
      for (const auto& table : tables)
        progress("would " + describe_step(work, table));
    });
    return progress("dry run: nothing was changed");
  }

  if (const auto applied = schema.up({options.wait}); !applied.empty())
    progress(fmt::format("applied {} migrations", applied.size()));
  auto patient = where;
  patient.lock_timeout = options.wait;
  patient.statement_timeout = std::chrono::hours{24};
  session{patient, "postrider migrate"}.run(
      [&](transaction& work) { distribute_tables(work, shards, progress); });
  progress(fmt::format(
      "distributed the database in {:.1f} s",
      std::chrono::duration<double>{steady_clock::now() - started}.count()));
}

} // namespace postrider::store::citus
