#include "store/maintenance/disk_facts.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/pg/session_description.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

// Without the days that an operator has detached to keep them.
constexpr const char* stored_days_sql = R"(
select d.relname, d.parent = 'event' as event, d.day - date '1970-01-01' as day,
       d.remark is not distinct from $1 as reduced, k.reason, k.detail
from (select relname, relispartition,
             case when relname like 'event%' then 'event' else 'attempt' end
               as parent,
             to_date(right(relname, 8), 'YYYYMMDD') as day,
             obj_description(oid, 'pg_class') as remark
      from pg_class
      where relnamespace = 'postrider'::regnamespace and relkind = 'r'
        and relname ~ '^(event|attempt|success)_[0-9]{8}$') d
left join postrider.kept_day k on k.parent = d.parent and k.day = d.day
where d.relispartition or d.remark like 'expired: postrider%')";

// Only members of pg_read_all_stats see when another role's transaction began,
// so its age in transactions counts too.
constexpr const char* space_holders_sql = R"(
(select false as slot, description, 0::int8 as wal_bytes
 from (select {} as description, xact_start as since,
              greatest(age(backend_xmin), age(backend_xid)) as behind
       from pg_stat_activity
       where usesysid is not null and pid <> pg_backend_pid()
         and pid not in (select pid from pg_stat_progress_vacuum)
         and (backend_xid is not null
              or backend_xmin is not null
                 and (datname = current_database() or datname is null))
       union all
       select 'prepared transaction ' || gid, prepared, age(transaction)
       from pg_prepared_xacts) as open
 where since < now() - interval '5 min' or behind > 100000
 order by behind desc limit 5)
union all
(select true, format('replication slot %s (%s)', slot_name,
                     case when active then 'active' else 'inactive' end),
        wal_bytes
 from pg_replication_slots,
      lateral (select greatest(0, case when pg_is_in_recovery()
                                       then pg_last_wal_replay_lsn()
                                       else pg_current_wal_lsn() end
                                  - restart_lsn)::int8) as w(wal_bytes)
 where not active and wal_bytes > 0 or wal_bytes > 1 << 30 or age(xmin) > 100000
 order by wal_bytes desc limit 5))";

using table_sizes = std::map<std::string, table_size>;

table_size take_size(table_sizes& from, const std::string& table) {
  const auto found = from.extract(table);
  return found ? found.mapped() : table_size{};
}

void read_stored_days(transaction& work, table_sizes& sizes, disk_facts& to) {
  for (const auto& row : work.exec_params(
           stored_days_sql, std::string{day_table::reduced_comment})) {
    auto& days = row["event"].as<bool>() ? to.events : to.attempts;
    auto& one = days[day{std::chrono::days{row["day"].as<int>()}}];
    const auto earlier = one.size.bytes;
    one.size = take_size(sizes, row["relname"].c_str());
    one.size.bytes += earlier;
    one.reduced = row["reduced"].as<bool>();
    one.detail = text_of(row["detail"]);
    const auto* reason =
        std::ranges::find(keep_reason_names, text_of(row["reason"]));
    if (reason != keep_reason_names.end())
      one.reason = static_cast<keep_reason>(reason - keep_reason_names.begin());
  }
}

std::optional<disk_facts::moment> read_traffic_since(transaction& work,
                                                     const disk_facts& from) {
  const auto today = std::chrono::floor<std::chrono::days>(from.now);
  std::optional<day> first;
  for (auto which = today;; which -= std::chrono::days{1}) {
    const auto found = from.events.find(which);
    if (found == from.events.end() || found->second.reduced)
      break;
    if (found->second.size.rows > 0)
      first = which;
  }
  if (!first)
    return std::nullopt;
  if (*first < today - disk_facts::traffic_days)
    return today - disk_facts::traffic_days;
  if (from.events.at(*first).size.locked)
    return std::nullopt;
  const auto rows =
      work.exec(fmt::format("select id from {} order by id limit 1",
                            day_table::name_of("event", *first)));
  if (rows.empty())
    return std::nullopt;
  return postrider::time_of(id_of(rows[0][0]));
}

} // namespace

disk_facts read_disk_facts(session& link) {
  auto out = link.run([](transaction& work) {
    // Retention holds its locks for at most 700 ms.
    work.exec0("set local jit = off; set local lock_timeout = '1s'");
    disk_facts found;
    found.now = time_of(work.exec1("select postrider.epoch_ms(now())")[0]);
    auto sizes = read_table_sizes(work);
    read_stored_days(work, sizes, found);
    found.keys = take_size(sizes, "event_key");
    found.queue_bytes = take_size(sizes, "delivery").bytes
                        + take_size(sizes, "scheduled_delivery").bytes;
    for (const auto& [name, size] : sizes)
      found.other_bytes += size.bytes;
    for (const auto& row : work.exec(
             fmt::format(fmt::runtime(space_holders_sql), session_description)))
      found.holders.push_back(
          {row[0].as<bool>(), row[1].c_str(), row[2].as<std::int64_t>()});
    found.traffic_since = read_traffic_since(work, found);
    return found;
  });
  out.tasks = read_task_lags(link);
  return out;
}

disk_facts read_disk_facts(const database& where) {
  session link{where, "postrider doctor"};
  return read_disk_facts(link);
}

} // namespace postrider::store
