#include "store/maintenance/payload_needs.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/maintenance/letters.hpp"
#include "store/queue/attempt_days.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <numeric>
#include <vector>

namespace postrider::store {

namespace {

constexpr const char* scheduled_in_range_sql = R"(
select event from postrider.scheduled_delivery
where id between $2::int8 and $3::int8 and event = any($1::uuid[]))";

constexpr const char* open_in_range_sql = R"(
select distinct event from postrider.delivery
where partition = any($4::int2[]) and id between $2::int8 and $3::int8
  and event = any($1::uuid[]))";

constexpr const char* later_deliveries_sql = R"(
select delivery from postrider.replayed where event = any($1::uuid[]))";

constexpr const char* open_later_sql = R"(
select r.event from postrider.replayed r
cross join lateral (
  select d.id from postrider.delivery d
  where d.endpoint = r.endpoint and d.id + 0 = r.delivery
  /*plain*/ offset 0 /*end*/) d
where r.event = any($1::uuid[]))";

constexpr const char* live_endpoints_sql = R"(
select id from postrider.endpoint
where id = any($1::int8[]) and deleted_at is null)";

// A transaction becomes visible on each server at a different time, so an event
// can be seen before its deliveries.
constexpr const char* await_workers_sql = R"(
do $$ begin
  if exists (select from run_command_on_workers('select postrider.await_commits()')
             where not success) then
    raise 'a worker has a prepared transaction that Citus has yet to finish'
      using errcode = 'lock_not_available';
  end if;
end $$)";

std::string every_partition() {
  std::vector<std::int64_t> all(256);
  std::iota(all.begin(), all.end(), 0);
  return number_array(all);
}

void add_retryable(transaction& work, const pqxx::result& letters,
                   std::unordered_set<uuid>& to) {
  if (letters.empty())
    return;
  std::vector<std::int64_t> endpoints;
  for (const auto& row : letters)
    endpoints.push_back(row[4].as<std::int64_t>());
  std::unordered_set<std::int64_t> live;
  for (const auto& row :
       work.exec_params(live_endpoints_sql, number_array(endpoints)))
    live.insert(row[0].as<std::int64_t>());
  for (const auto& row : letters)
    if (live.contains(row[4].as<std::int64_t>()))
      to.insert(id_of(row[0]));
}

} // namespace

// It looks in the order in which a delivery moves on, so that none is missed.
std::unordered_set<uuid> needed_payloads(transaction& work,
                                         std::span<const uuid> events,
                                         std::int64_t first, std::int64_t last,
                                         std::optional<day> letters_from) {
  const auto ids = day_table::id_array(events);
  std::unordered_set<uuid> out;
  const auto add = [&](const pqxx::result& rows) {
    for (const auto& row : rows)
      out.insert(id_of(row[0]));
  };
  if (work.distributed())
    work.exec0(await_workers_sql);
  add(work.exec_params(scheduled_in_range_sql, ids, first, last));
  std::vector<std::int64_t> later;
  for (const auto& row : work.exec_params(later_deliveries_sql, ids))
    later.push_back(row[0].as<std::int64_t>());
  if (work.distributed() && !later.empty())
    work.exec0(await_workers_sql);
  add(work.exec_params(open_in_range_sql, ids, first, last, every_partition()));
  if (!later.empty())
    add(work.exec_params(open_later_sql, ids));

  // A delivery that is cancelled at once ends when its producer's transaction
  // began, which can be long before its event.
  const auto since = fmt::format(
      "'{} 00:00+00'",
      day_table::date_of(std::max(
          letters_from.value_or(day{}),
          std::chrono::floor<std::chrono::days>(postrider::time_of(events[0]))
              - std::chrono::days{1})));
  const auto add_letters = [&](const std::string& deliveries,
                               const day_set& days) {
    const auto sql = letters_among(
        "postrider.attempt",
        "d.event = any($1::uuid[]) and d.delivery " + deliveries, since);
    add_retryable(work, work.exec_params(days.narrow(sql), ids), out);
  };
  add_letters(fmt::format("between {} and {}", first, last),
              attempt_days::of_range(work, first, last));
  if (!later.empty())
    add_letters(fmt::format("= any('{}'::int8[])", number_array(later)),
                attempt_days::of_deliveries(work, later));
  return out;
}

} // namespace postrider::store
