#include "store/maintenance/table_sizes.hpp"

#include "store/citus/preconditions.hpp"
#include "store/error.hpp"
#include "store/pg/transaction.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

namespace {

// The result is one value, since Citus returns no more from a server. A shard
// has the name of its table and a number. Rows are estimated as the planner
// does it; the counter that serves until the first analysis is lost in a crash.
constexpr const char* table_sizes_sql = R"(
with locked as materialized (
  select coalesce(i.indrelid, l.relation) as oid
  from pg_locks l left join pg_index i on i.indexrelid = l.relation
  where l.mode = 'AccessExclusiveLock' and l.locktype = 'relation'
    and l.database = (select oid from pg_database
                      where datname = current_database())),
tables as materialized (
  select oid, relname, relpages, reltuples, reltoastrelid,
         oid in (select oid from locked) as locked
  from pg_class
  where relnamespace = 'postrider'::regnamespace and relkind = 'r')
select coalesce(json_agg(json_build_array(
  case when relname ~ '_[0-9]{8}$' then relname::text
       else regexp_replace(relname, '_[0-9]+$', '') end,
  coalesce(case when locked
                then (select sum(p.relpages) * block from pg_class p
                      where p.oid = any(array[t.oid, t.reltoastrelid] || array(
                        select indexrelid from pg_index where indrelid = t.oid)))
                else pg_total_relation_size(oid) end, 0),
  coalesce(case when relpages = 0 or reltuples <= 0
                then pg_stat_get_live_tuples(oid)
                when locked then reltuples
                else reltuples / relpages * (pg_relation_size(oid) / block) end,
           0),
  coalesce(case when relname ~ '^event_[0-9]{8}'
                 and substr(relname, 7, 8) >= to_char(now() - interval '9 d',
                                                      'YYYYMMDD')
                then (select 1 - min(null_frac) from pg_stats
                      where schemaname = 'postrider' and tablename = t.relname
                        and attname = 'key') end, 0),
  locked)), '[]')
from tables t, cast(current_setting('block_size') as int8) as block)";

constexpr const char* sizes_on_all_servers_sql =
    "select result, success from run_command_on_all_nodes($1)";

void add_table_sizes(std::map<std::string, table_size>& to, const char* json) {
  for (const auto& row : nlohmann::json::parse(json)) {
    auto& table = to[row[0].get<std::string>()];
    const auto rows = row[2].get<double>();
    table.bytes += row[1].get<std::int64_t>();
    table.rows += rows;
    table.keyed_rows += rows * row[3].get<double>();
    table.locked = table.locked || row[4].get<bool>();
  }
}

} // namespace

std::map<std::string, table_size> read_table_sizes(transaction& work) {
  std::map<std::string, table_size> out;
  if (!work.distributed() || !citus::has_shards(work)) {
    add_table_sizes(out, work.exec1(table_sizes_sql)[0].c_str());
    return out;
  }
  for (const auto& server : work.exec_params(sizes_on_all_servers_sql,
                                             std::string{table_sizes_sql})) {
    if (!server[1].as<bool>())
      throw error{error::kind::transient,
                  std::string{"a Citus server did not report its sizes: "}
                      + server[0].c_str(),
                  error_class::other, remedy::again};
    add_table_sizes(out, server[0].c_str());
  }
  return out;
}

} // namespace postrider::store
