#include "store/maintenance/day_compactor.hpp"

#include "store/error.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/maintenance/task_progress.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds longest_compaction_interval{3'600'000};
constexpr milliseconds longest_compaction_retry{60'000};
constexpr milliseconds between_compaction_steps{20};

constexpr const char* forget_dropped_days_sql = R"(
delete from postrider.freed_bytes
where to_regclass('postrider.' || postrider.partition_name('event', day)) is null)";

// A publication that names the day would lose it in a swap. Under one of all
// tables, a copy is limited to 1 GiB.
constexpr const char* compactable_days_sql = R"(
select f.day - date '1970-01-01' as day, -postrider.ms_until(f.marked_at) as quiet,
       postrider.epoch_ms(now()) as now
from postrider.freed_bytes f
join pg_inherits i on not i.inhdetachpending and i.inhrelid = to_regclass(
       'postrider.' || postrider.partition_name('event', f.day)),
     pg_table_size(i.inhrelid) as size
where f.day < postrider.utc_day() and size >= 1048576 and f.bytes >= size / 3
  and not exists (select from pg_publication_rel where prrelid = i.inhrelid)
  and (size - f.bytes < 1073741824 or not postrider.replicates_new_tables())
  /*citus: and false */
order by f.day)";

// The lock of `claim_task`, for the session.
constexpr const char* own_compaction_sql =
    "select pg_try_advisory_lock(7305454, hashtext($1))";
constexpr const char* leave_compaction_sql =
    "select pg_advisory_unlock(7305454, hashtext($1))";

day day_of_row(const pqxx::row& row) {
  return day{std::chrono::days{row["day"].as<int>()}};
}

milliseconds compaction_interval(const retention_rules& rules) {
  return std::min(rules.every, longest_compaction_interval);
}

} // namespace

std::vector<day> day_compactor::worthwhile(transaction& work) {
  std::vector<day> out;
  for (const auto& row : work.exec(compactable_days_sql))
    out.push_back(day_of_row(row));
  return out;
}

milliseconds day_compactor::step(session& link, const retention_rules& rules) {
  using progress = day_copy::progress;
  const auto every = compaction_interval(rules);
  const auto retry = std::min(every, longest_compaction_retry);
  if (rules.hold_ddl)
    return every;
  const auto begins = [&](transaction& work) {
    const bool waiting = begin(work, rules);
    link.keep_connection(copy_.has_value()); // it has the lock
    return waiting;
  };
  if (!copy_ && !link.run(begins)) {
    finish_task(link, compact_days_task, every);
    return every;
  }
  if (!copy_)
    return retry;
  const auto made = advance(link, *copy_);
  if (made == progress::working)
    return between_compaction_steps;
  if (made == progress::busy || made == progress::blocked)
    return retry;
  end(link);
  if (made == progress::lost)
    return retry;
  link.run([&](transaction& work) {
    work.exec_params0("delete from postrider.freed_bytes where day = $1::date",
                      day_table::date_of(day_));
    day_copy::discard(work, day_);
  });
  return between_compaction_steps;
}

bool day_compactor::begin(transaction& work, const retention_rules& rules) {
  work.exec0(forget_dropped_days_sql);
  const auto copies = day_copy::existing(work);
  bool waiting = false;
  for (const auto& row : work.exec(compactable_days_sql)) {
    const auto which = day_of_row(row);
    const payload_time now{milliseconds{row["now"].as<std::int64_t>()}};
    const bool begun = std::ranges::count(copies, which) > 0;
    // Retention deals with an expired day. Copying one whose payloads are still
    // expiring would be wasted.
    if (which < first_kept(now, rules.events)
        || (!begun
            && milliseconds{row["quiet"].as<std::int64_t>()}
                   < compaction_interval(rules)))
      continue;
    waiting = true;
    // One copy at a time bounds the extra space.
    if (!begun && !copies.empty())
      continue;
    if (work.exec_params1(own_compaction_sql, compact_days_task)[0]
            .as<bool>()) {
      day_ = which;
      copy_.emplace(which);
    }
    break;
  }
  return waiting;
}

day_copy::progress day_compactor::advance(session& link, day_copy& copy) {
  try {
    return copy.advance(link, [](transaction&, const std::string&) {
      return std::vector<uuid>{};
    });
  } catch (const error& fault) {
    if (fault.what_class() == error_class::timeout)
      return day_copy::progress::blocked;
    // The day or its copy has been dropped.
    if (fault.sqlstate() == "42P01")
      return day_copy::progress::lost;
    end(link);
    // Producers need the space.
    if (fault.sqlstate() == "53100")
      link.run([&](transaction& work) { day_copy::discard(work, day_); });
    throw;
  }
}

void day_compactor::end(session& link) {
  copy_.reset();
  link.keep_connection(false);
  link.run([](transaction& work) {
    work.exec_params(leave_compaction_sql, compact_days_task);
  });
}

} // namespace postrider::store
