#include "store/maintenance/purge_cursor.hpp"

#include "store/error.hpp"
#include "store/maintenance/task_progress.hpp"
#include "store/pg/session.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr int most_chunks_at_once = 64;

// The count of dead rows is lost in a crash, so the table's size sets a floor.
constexpr const char* purge_horizon_sql = R"(
select postrider.epoch_ms(least(now() - $2::int8 * interval '1 ms', {})),
       pg_stat_get_dead_tuples(oid) + pg_stat_get_xact_tuples_deleted(oid)
         + (reltuples / 1000)::int8
from pg_class where oid = ('postrider.' || $1::text)::regclass)";

// The subselects hide the bounds from the planner, which would otherwise look
// for the column's lowest value, past every dead index entry.
constexpr const char* purge_rows_sql = R"(
with gone as (
  delete from postrider.{table} t where ctid = any(array(
    select ctid from postrider.{table} t
    where {column} >= (select $1::{type}) and {column} < (select $2::{type})
      and {condition}
    order by {column} limit $3::int4 for update skip locked))
  returning {column} as place)
select count(*), {last} from gone)";

constexpr const char* purge_distributed_rows_sql = R"(
with gone as (
  delete from postrider.{table} t
  where {column} >= $1::{type} and {column} < $2::{type} and {condition}
    and ({key}) in (
      select {key} from postrider.{table} t
      where {column} >= $1::{type} and {column} < $2::{type} and {condition}
      order by {column} limit $3::int4)
  returning {column} as place)
select count(*), {last} from gone)";

constexpr const char* last_time_sql = "postrider.epoch_ms(max(place))";
constexpr const char* last_event_time_sql =
    R"(('x' || left(replace(max(place::text collate "C"), '-', ''), 12)))"
    "::bit(48)::int8";

/// The lowest value of the purge's column at a time.
std::string purge_bound(const purge& what, std::int64_t unix_ms) {
  using namespace std::chrono;
  if (what.by_event_id)
    return fmt::format("{:012x}{:020}", std::max<std::int64_t>(unix_ms, 0), 0);
  if (unix_ms <= 0)
    return "-infinity";
  const sys_time<milliseconds> at{milliseconds{unix_ms}};
  const year_month_day date{floor<days>(at)};
  const hh_mm_ss time{at - floor<days>(at)};
  return fmt::format("{:04}-{:02}-{:02} {:02}:{:02}:{:02}.{:03}+00",
                     static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()), time.hours().count(),
                     time.minutes().count(), time.seconds().count(),
                     time.subseconds().count());
}

/// A limit does not bound the dead entries that a statement passes. So the time
/// before `horizon` in which they may lie, an hour for every 10,000 and at most
/// a year, is taken an hour at a time.
std::int64_t slice_end(std::int64_t position, std::int64_t horizon,
                       std::int64_t dead) {
  constexpr std::int64_t hour = 3'600'000;
  const auto slices = std::min<std::int64_t>(dead / 10'000, 366 * 24);
  return std::min(horizon, std::max(position + hour, horizon - slices * hour));
}

purged_chunk purge_rows(transaction& work, const purge& what,
                        const purge_range& range) {
  if (what.remove != nullptr)
    return what.remove(work, range);
  const bool by_key = work.distributed() && what.citus_key != nullptr;
  const auto sql = fmt::format(
      fmt::runtime(by_key ? purge_distributed_rows_sql : purge_rows_sql),
      fmt::arg("table", what.table), fmt::arg("column", what.column),
      fmt::arg("condition", what.condition),
      fmt::arg("key", by_key ? what.citus_key : ""),
      fmt::arg("type", what.by_event_id ? "uuid" : "timestamptz"),
      fmt::arg("last", what.by_event_id ? last_event_time_sql : last_time_sql));
  const auto row = work.exec_params1(sql, range.from, range.until, range.limit);
  purged_chunk out{row[0].as<std::int64_t>(), std::nullopt};
  if (out.deleted >= range.limit)
    out.stopped_at = row[1].as<std::int64_t>();
  return out;
}

} // namespace

purge_cursor::result purge_cursor::step(session& link,
                                        const retention_rules& rules,
                                        std::chrono::milliseconds every) {
  // If starting over fails, the next step continues at the stored position.
  const bool may_rewind = !std::exchange(in_round_, true);
  try {
    const auto did = link.run([&](transaction& work) {
      return advance(work, rules, every, may_rewind);
    });
    in_round_ = did.then != state::done;
    return did;
  } catch (const error& fault) {
    chunks_at_once_ = 1;
    if (fault.sqlstate() == "55P03")
      return {};
    throw;
  }
}

purge_cursor::result purge_cursor::advance(transaction& work,
                                           const retention_rules& rules,
                                           std::chrono::milliseconds every,
                                           bool may_rewind) {
  auto task = claim_task(work, what_->table);
  if (!task)
    return {};
  result out{state::done};
  if (const auto age = what_->age(rules)) {
    const auto table = work.exec_params1(
        fmt::format(fmt::runtime(purge_horizon_sql), what_->needed_from),
        what_->table, age->count());
    const auto horizon = table[0].as<std::int64_t>();
    const auto dead = table[1].as<std::int64_t>();
    if (may_rewind)
      task->rewind_if_due(dead);
    const auto from = task->position;
    const auto until = slice_end(from, horizon, dead);
    const auto chunk =
        purge_rows(work, *what_,
                   {purge_bound(*what_, from), purge_bound(*what_, until),
                    what_->rows_at_once * chunks_at_once_});
    // Rows that all have one time and must stay would be found for ever.
    const auto least_next = chunk.deleted > 0 ? from : from + 1;
    task->position =
        chunk.stopped_at ? std::max(*chunk.stopped_at, least_next) : until;
    // Each step passes the dead entries that have the time of its position.
    chunks_at_once_ = chunk.stopped_at == from
                          ? std::min(2 * chunks_at_once_, most_chunks_at_once)
                          : 1;
    out = {chunk.stopped_at || until < horizon ? state::more : state::done,
           chunk.deleted};
  }
  if (out.then == state::done)
    task->due_at = task->now + every.count();
  save_task(work, what_->table, *task);
  return out;
}

} // namespace postrider::store
