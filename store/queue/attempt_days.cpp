#include "store/queue/attempt_days.hpp"

#include "store/pg/session.hpp"
#include "store/queue/packs.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr std::string_view days_marker = "/*days: ";
constexpr int window_growth = 6;
constexpr int largest_window = 100'000;

constexpr const char* days_of_events_sql = R"((
select postrider.attempt_days(array_agg(first), array_agg(last))
from (select first_delivery, last_delivery from postrider.event
      where id = any($1::uuid[])
      union all
      select delivery, delivery from postrider.replayed
      where event = any($1::uuid[])) as ids(first, last)))";

// Ranks the indexed days by the highest of the wanted blocks that they can
// have. The first $3 are the window, and the next one limits its ids.
constexpr const char* window_by_id_sql = R"(
with ranked as (
  select day, top, row_number() over (order by top desc, day desc) <= $3 as inside
  from postrider.attempt_day, least(last_block, $2::int8) as top
  where last_block >= $1::int8 and first_block <= $2::int8
    and not (select postrider.unindexed_days()) @> day)
select case when bool_or(inside) then datemultirange(daterange(
         min(day) filter (where inside), max(day) filter (where inside) + 1))
       else '{}' end,
       max(top) filter (where not inside)
from ranked)";

constexpr const char* window_by_time_sql = R"(
select day + 1 - date '1970-01-01' from postrider.attempt_day
where $1::int8 is null
   or day < timestamp 'epoch' + $1::int8 * interval '1 ms'
order by day desc offset $2::int4 limit 1)";

std::optional<attempt_days::moment> start_of_day(const pqxx::field& number) {
  if (number.is_null())
    return std::nullopt;
  return std::chrono::sys_days{std::chrono::days{number.as<int>()}};
}

} // namespace

template <class... Values>
attempt_days attempt_days::select(transaction& work, std::string_view days,
                                  const Values&... values) {
  attempt_days out;
  if (work.distributed())
    return out;
  for (const auto& row :
       work.exec_params(fmt::format("select lower(days) - date '1970-01-01', "
                                    "upper(days) - date '1970-01-01' "
                                    "from unnest({}) as days",
                                    days),
                        values...))
    out.periods_.push_back({start_of_day(row[0]), start_of_day(row[1])});
  return out;
}

attempt_days attempt_days::of_deliveries(transaction& work,
                                         std::span<const std::int64_t> ids) {
  return select(work, "postrider.attempt_days($1::int8[], $1::int8[])",
                number_array(ids));
}

attempt_days attempt_days::of_delivery(transaction& work, std::int64_t id) {
  return of_range(work, id, id);
}

attempt_days attempt_days::of_range(transaction& work, std::int64_t first,
                                    std::int64_t last) {
  return select(work,
                "postrider.attempt_days(array[$1::int8], array[$2::int8])",
                first, last);
}

attempt_days attempt_days::of_events(transaction& work,
                                     std::span<const uuid> events) {
  std::string ids;
  for (const auto& id : events)
    ids.append(ids.empty() ? "" : ",").append(to_string(id));
  return select(work, days_of_events_sql, "{" + ids + "}");
}

attempt_days attempt_days::between(std::optional<moment> from,
                                   std::optional<moment> until) {
  attempt_days out;
  out.periods_.push_back({from, until});
  return out;
}

bool attempt_days::has_marker(std::string_view sql) {
  return sql.find(days_marker) != sql.npos;
}

// `to_timestamp` is immutable, so the planner leaves the other days out. The
// test for null is never true, but keeps it from using the index on the time.
std::string attempt_days::narrow(std::string_view sql) const {
  using std::chrono::seconds;
  const auto condition = [&](std::string_view at) {
    auto out = fmt::format("and ({} is null", at);
    for (const auto& [from, until] : periods_) {
      out += " or true";
      if (from)
        out += fmt::format(
            " and {} >= to_timestamp({})", at,
            std::chrono::floor<seconds>(from->time_since_epoch()).count());
      if (until)
        out += fmt::format(
            " and {} < to_timestamp({})", at,
            std::chrono::ceil<seconds>(until->time_since_epoch()).count());
    }
    return out + ")";
  };
  std::string out;
  while (!periods_.empty() && has_marker(sql)) {
    const auto start = sql.find(days_marker);
    const auto column = start + days_marker.size();
    const auto end = sql.find(" */", column);
    out.append(sql.substr(0, start))
        .append(condition(sql.substr(column, end - column)));
    sql.remove_prefix(end + 3);
  }
  return out.append(sql);
}

int day_windows::take_size() {
  return std::exchange(size_, std::min(size_ * window_growth, largest_window));
}

day_windows::by_id day_windows::next(transaction& work, std::int64_t lowest,
                                     std::int64_t before) {
  if (work.distributed())
    return {{}, lowest};
  for (;;) {
    const auto row =
        work.exec_params1(window_by_id_sql, lowest >> packs::block_bits,
                          (before - 1) >> packs::block_bits, take_size());
    // A window is of no use if its first block has attempts outside it.
    if (!row[1].is_null()
        && row[1].as<std::int64_t>() >= (before - 1) >> packs::block_bits)
      continue;
    return {attempt_days::select(
                work, "postrider.unindexed_days() + $1::datemultirange",
                std::string{row[0].c_str()}),
            row[1].is_null()
                ? lowest
                : (row[1].as<std::int64_t>() + 1) << packs::block_bits};
  }
}

std::optional<attempt_days::moment>
day_windows::next(transaction& work,
                  std::optional<attempt_days::moment> until) {
  std::optional<std::int64_t> end;
  if (until)
    end = until->time_since_epoch().count();
  const auto rows = work.exec_params(window_by_time_sql, end, take_size());
  return rows.empty() ? std::nullopt : start_of_day(rows[0][0]);
}

} // namespace postrider::store
