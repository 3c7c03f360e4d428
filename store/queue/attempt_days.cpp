#include "store/queue/attempt_days.hpp"

#include "store/pg/session.hpp"

#include <fmt/core.h>

namespace postrider::store::attempt_days {

namespace {

constexpr const char* days_of_events_sql = R"((
select postrider.attempt_days(array_agg(first), array_agg(last))
from (select first_delivery, last_delivery from postrider.event
      where id = any($1::uuid[])
      union all
      select delivery, delivery from postrider.replayed
      where event = any($1::uuid[])) as ids(first, last)))";

// An event's id begins with its time in milliseconds.
constexpr const char* days_of_rows_sql = R"(
with found as materialized (
  select min(delivery) as delivery, count(*) as n,
         ('x' || translate(left(event::text, 13), '-', ''))::bit(48)::int8
           / 86400000 as day
  from ({}) as given group by postrider.block_of(delivery), 3)
select lower(days) - date '1970-01-01', upper(days) - date '1970-01-01',
       (select coalesce(sum(n), 0) from found) as counted
from unnest((select postrider.attempt_days(array_agg(delivery),
                                           array_agg(delivery))
             from found)) as days
union all
select distinct day, day + 1, null::int8 from found
union all
select postrider.utc_day() - 1 - date '1970-01-01', null, null)";

/// From a row that begins with two numbers of days since 1970.
day_set period_of(const pqxx::row& row) {
  const auto start_of = [](const pqxx::field& day) {
    return day.is_null() ? std::nullopt
                         : std::optional<day_set::moment>{std::chrono::sys_days{
                             std::chrono::days{day.as<int>()}}};
  };
  return day_set::between(start_of(row[0]), start_of(row[1]));
}

} // namespace

day_set select(transaction& work, std::string_view days,
               const std::vector<std::string>& values) {
  if (work.distributed())
    return {};
  auto out = day_set::none();
  for (const auto& row :
       work.exec_params(fmt::format("select lower(days) - date '1970-01-01', "
                                    "upper(days) - date '1970-01-01' "
                                    "from unnest({}) as days",
                                    days),
                        pqxx::prepare::make_dynamic_params(values)))
    out |= period_of(row);
  return out;
}

day_set of_deliveries(transaction& work, std::span<const std::int64_t> ids) {
  return select(work, "postrider.attempt_days($1::int8[], $1::int8[])",
                {number_array(ids)});
}

day_set of_delivery(transaction& work, std::int64_t id) {
  return of_range(work, id, id);
}

day_set of_range(transaction& work, std::int64_t first, std::int64_t last) {
  return select(work,
                "postrider.attempt_days(array[$1::int8], array[$2::int8])",
                {std::to_string(first), std::to_string(last)});
}

day_set of_events(transaction& work, std::span<const uuid> events) {
  std::string ids;
  for (const auto& id : events)
    ids.append(ids.empty() ? "" : ",").append(to_string(id));
  return select(work, days_of_events_sql, {"{" + ids + "}"});
}

reach of_rows(transaction& work, std::string_view query,
              const std::vector<std::string>& values) {
  if (work.distributed())
    return {};
  reach out{day_set::none(), day_set::none()};
  for (const auto& row :
       work.exec_params(fmt::format(days_of_rows_sql, query),
                        pqxx::prepare::make_dynamic_params(values))) {
    (row["counted"].is_null() ? out.events : out.attempts) |= period_of(row);
    out.rows = row["counted"].as<std::int64_t>(out.rows);
  }
  return out;
}

} // namespace postrider::store::attempt_days
