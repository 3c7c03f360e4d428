#include "store/maintenance/task_progress.hpp"

#include "store/maintenance/purge_table.hpp"
#include "store/pg/session.hpp"

#include <cstdlib>

namespace postrider::store {

namespace {

// Other scans read every dead row, and statistics do not count those.
constexpr const char* task_settings_sql =
    "set local enable_seqscan = off; set local enable_bitmapscan = off; "
    "set local jit = off; set local lock_timeout = '100ms'";

constexpr const char* lock_task_sql = R"(
select pg_try_advisory_xact_lock(7305454, hashtext($1)),
       postrider.epoch_ms(now()))";

constexpr const char* read_task_sql = R"(
select step, postrider.epoch_ms(due_at), postrider.epoch_ms(position),
       postrider.epoch_ms(rewound_at)
from postrider.maintenance_task where task = $1 order by step desc limit 1)";

constexpr const char* save_task_sql = R"(
with replaced as (
  delete from postrider.maintenance_task where task = $1 and step = $2::int8)
insert into postrider.maintenance_task (task, step, due_at, position, rewound_at)
values ($1, $2::int8 + 1, to_timestamp($3::int8 / 1000.0),
        to_timestamp($4::int8 / 1000.0), to_timestamp($5::int8 / 1000.0)))";

// A task that has never run is due an hour after the last migration.
constexpr const char* task_lags_sql = R"(
select name, greatest(0, -postrider.ms_until(coalesce(
         (select due_at from postrider.maintenance_task
          where task = name collate "C" order by step desc limit 1),
         (select applied_at + interval '1 h' from postrider.migration
          order by number desc limit 1))))
from unnest($1::text[]) as name)";

} // namespace

void task_progress::rewind_if_due(std::int64_t dead_rows) {
  // The absolute value copes with a clock that was set back.
  if (std::abs(now - rewound_at) < dead_rows)
    return;
  position = 0;
  rewound_at = now;
}

std::optional<task_progress> claim_task(transaction& work, const char* task) {
  work.exec0(task_settings_sql);
  const auto lock = work.exec_params1(lock_task_sql, task);
  if (!lock[0].as<bool>())
    return std::nullopt;
  const auto now = lock[1].as<std::int64_t>();
  const auto rows = work.exec_params(read_task_sql, task);
  if (rows.empty())
    return task_progress{.now = now, .due_at = now, .rewound_at = now};
  const auto field = [&](int at) { return rows[0][at].as<std::int64_t>(); };
  return task_progress{now, field(0), field(1), field(2), field(3)};
}

void save_task(transaction& work, const char* task,
               const task_progress& claimed) {
  work.exec_params0(save_task_sql, task, claimed.step, claimed.due_at,
                    claimed.position, claimed.rewound_at);
}

void finish_task(session& link, const char* task,
                 std::chrono::milliseconds next_in) {
  link.run([&](transaction& work) {
    if (auto claimed = claim_task(work, task)) {
      claimed->due_at = claimed->now + next_in.count();
      save_task(work, task, *claimed);
    }
  });
}

void finish_task(const database& where, const char* task,
                 std::chrono::milliseconds next_in) {
  session link{where, "postrider janitor"};
  finish_task(link, task, next_in);
}

std::vector<task_lag> read_task_lags(session& link) {
  std::vector<std::string> tasks{make_days_task, drop_days_task,
                                 compact_days_task, index_days_task,
                                 expire_payloads_task};
  for (const auto& one : purges())
    tasks.emplace_back(one.table);
  return link.run([&](transaction& work) {
    work.exec0(task_settings_sql);
    std::vector<task_lag> out;
    for (const auto& row : work.exec_params(task_lags_sql, text_array(tasks)))
      out.push_back({row[0].as<std::string>(),
                     std::chrono::milliseconds{row[1].as<std::int64_t>()}});
    return out;
  });
}

std::vector<task_lag> read_task_lags(const database& where) {
  session link{where, "postrider janitor"};
  return read_task_lags(link);
}

} // namespace postrider::store
