#include "store/sources/write_back/row_ledger.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/sources/write_back/event_outcomes.hpp"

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
event = any(array(
  with attempted as materialized (
    select event from postrider.attempt
    where at > to_timestamp($2::int8 / 1e3) and at <= to_timestamp($3::int8 / 1e3)
    union all
    select unnest(events) from postrider.success
    where at > to_timestamp($2::int8 / 1e3) and at <= to_timestamp($3::int8 / 1e3))
  table attempted)))";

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

void row_ledger::save(std::span<const followed_row> rows) {
  std::vector<std::string> ids;
  std::vector<std::int64_t> failed;
  std::vector<std::int64_t> failures;
  std::vector<std::int64_t> reset_failures;
  for (const auto& row : rows) {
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
  if (!events.empty())
    run_on_ledger(db_,
                  "delete from postrider.source_row "
                  "where source = $1 and event = any($2::uuid[])",
                  source_, uuid_array(events));
}

std::vector<followed_row> row_ledger::find(std::span<const uuid> events) {
  if (events.empty())
    return {};
  return select_followed(db_, "event = any($2::uuid[])", source_,
                         uuid_array(events));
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
  return select_followed(db_, attempted_sql, source_, from, to);
}

void row_ledger::release_key(const std::string& tenant, const std::string& key,
                             const uuid& event) {
  run_on_ledger(db_,
                "delete from postrider.event_key "
                "where tenant = $1 and key = $2 and event = $3::uuid",
                tenant, key, to_string(event));
}

} // namespace postrider::store
