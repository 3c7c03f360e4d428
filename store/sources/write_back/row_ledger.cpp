#include "store/sources/write_back/row_ledger.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/sources/write_back/event_outcomes.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace postrider::store {

namespace {

constexpr const char* save_rows_sql = R"(
insert into postrider.source_row (
  source, event, row_id, failed, failures, reset_failures)
select $1, * from unnest($2::uuid[], $3::text[], $4::bool[], $5::int[], $6::int[])
on conflict (event, source) do update
set failed = excluded.failed, failures = excluded.failures,
    reset_failures = excluded.reset_failures)";

// An attempt has the time at which its transaction began.
constexpr const char* visible_until_sql = R"(
select postrider.epoch_ms(
  greatest(least(min(xact_start), now()), now() - interval '2 s')) - 20
from pg_stat_activity
where datname = current_database() and application_name like 'postrider%')";

constexpr const char* attempted_sql = R"(
select event from postrider.attempt
where at > to_timestamp($1::int8 / 1e3) and at <= to_timestamp($2::int8 / 1e3)
union all
select unnest(events) from postrider.success
where at > to_timestamp($1::int8 / 1e3) and at <= to_timestamp($2::int8 / 1e3))";

constexpr std::chrono::seconds time_in_memory{3};
constexpr std::size_t max_rows_in_memory = 50'000;

template <class... Values>
pqxx::result run_on_ledger(catalog& db, const std::string& sql,
                           const Values&... values) {
  return db.state().link.run([&](transaction& work) {
    walk_only(work);
    return work.exec_params(sql, values...);
  });
}

template <class... Values>
std::vector<followed_row> select_followed(catalog& db,
                                          const std::string& condition,
                                          const Values&... values) {
  std::vector<followed_row> out;
  const pqxx::result rows =
      run_on_ledger(db,
                    "select event, row_id, failed, failures, reset_failures "
                    "from postrider.source_row where source = $1 and "
                        + condition,
                    values...);
  for (const auto& row : rows)
    out.push_back({id_of(row[0]), text_of(row[1]), row[2].as<bool>(),
                   row[3].as<int>(), row[4].as<int>()});
  return out;
}

} // namespace

std::vector<uuid> events_of(std::span<const followed_row> rows) {
  std::vector<uuid> out;
  for (const auto& row : rows)
    out.push_back(row.event);
  return out;
}

row_ledger::row_ledger(catalog& db, std::string source)
    : db_{db}, source_{std::move(source)} {}

row_ledger::~row_ledger() {
  try {
    for (const auto& batch : added_)
      store_now(batch.events);
  } catch (const std::exception&) {
    return; // the rows are still unmarked, and are read again
  }
}

void row_ledger::add(std::span<const followed_row> rows) {
  for (const auto& row : rows)
    new_ids_.emplace(row.event, row.id);
  added_.push_back({clock::now() + time_in_memory, events_of(rows)});
}

void row_ledger::store_due() {
  while (!added_.empty()
         && (added_.front().due_at <= clock::now()
             || new_ids_.size() > max_rows_in_memory)) {
    store_now(added_.front().events);
    added_.pop_front();
  }
}

void row_ledger::store_now(std::span<const uuid> events) {
  std::vector<followed_row> rows;
  for (const auto& event : events)
    if (auto entry = new_ids_.extract(event))
      rows.push_back({event, std::move(entry.mapped())});
  save(rows);
}

void row_ledger::save(std::span<const followed_row> rows) {
  std::vector<std::string> ids;
  std::vector<std::int64_t> failed;
  std::vector<std::int64_t> failures;
  std::vector<std::int64_t> reset_failures;
  for (const auto& row : rows) {
    new_ids_.erase(row.event);
    ids.push_back(row.id);
    failed.push_back(row.failed ? 1 : 0);
    failures.push_back(row.failures);
    reset_failures.push_back(row.reset_failures);
  }
  if (!rows.empty())
    run_on_ledger(db_, save_rows_sql, source_, uuid_array(events_of(rows)),
                  text_array(ids), number_array(failed), number_array(failures),
                  number_array(reset_failures));
}

void row_ledger::remove(std::span<const uuid> events) {
  std::vector<uuid> stored;
  for (const auto& event : events)
    if (new_ids_.erase(event) == 0)
      stored.push_back(event);
  if (!stored.empty())
    run_on_ledger(db_,
                  "delete from postrider.source_row "
                  "where source = $1 and event = any($2::uuid[])",
                  source_, uuid_array(stored));
}

std::vector<followed_row> row_ledger::find(std::span<const uuid> events) {
  std::vector<followed_row> out;
  std::vector<uuid> others;
  for (const auto& event : events)
    if (const auto at = new_ids_.find(event); at != new_ids_.end())
      out.push_back({event, at->second});
    else
      others.push_back(event);
  if (!others.empty())
    std::ranges::move(select_followed(db_, "event = any($2::uuid[])", source_,
                                      uuid_array(others)),
                      std::back_inserter(out));
  return out;
}

std::vector<followed_row> row_ledger::after(const uuid& event, int count) {
  return select_followed(db_, "event > $2::uuid order by event limit $3::int",
                         source_, to_string(event), count);
}

std::int64_t row_ledger::attempts_visible_until() {
  return run_on_ledger(db_, visible_until_sql)[0][0].as<std::int64_t>();
}

std::vector<followed_row> row_ledger::attempted(std::int64_t from,
                                                std::int64_t to) {
  std::vector<uuid> events;
  for (const auto& row : run_on_ledger(db_, attempted_sql, from, to))
    events.push_back(id_of(row[0]));
  std::ranges::sort(events);
  events.erase(std::unique(events.begin(), events.end()), events.end());
  return find(events);
}

void row_ledger::release_key(const std::string& tenant, const std::string& key,
                             const uuid& event) {
  run_on_ledger(db_,
                "delete from postrider.event_key "
                "where tenant = $1 and key = $2 and event = $3::uuid",
                tenant, key, to_string(event));
}

} // namespace postrider::store
