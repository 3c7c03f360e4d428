#include "store/sources/write_back/event_outcomes.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/packs.hpp"

#include <algorithm>
#include <set>

namespace postrider::store {

namespace {

// Separate statements, since Citus distributes events and attempts differently.
constexpr const char* id_ranges_sql = R"(
select id, deliveries, first_delivery, last_delivery, postrider.epoch_ms(occurred_at)
from postrider.event where id = any($1::uuid[]))";

constexpr const char* later_deliveries_sql = R"(
select delivery, scheduled_as is null from postrider.replayed
where event = any($1::uuid[]))";

constexpr const char* last_attempts_sql = R"(
select a.event, a.delivery, a.partition, a.endpoint,
       case when a.outcome = 'succeeded' then 1
            when not a.final or exists (
              select from postrider.delivery d
              where d.partition = a.partition and d.id = a.delivery offset 0) then 0
            when a.reason = 'endpoint_deleted' then 3 else 2 end,
       greatest(a.number + (a.outcome <> 'succeeded' and (a.sent or not a.final))::int, 0),
       case when a.outcome <> 'succeeded' then
         concat_ws(', ', 'HTTP ' || nullif(a.status, 0), a.error, a.reason) end
from (select distinct on (partition, delivery) * from postrider.attempt
      where delivery = any($1::int8[]) /*days: at */
      order by partition, delivery, outcome = 'succeeded' desc, number desc, at desc) a
union all
select event, delivery, partition, endpoint, 1, 0, null
from postrider.packed_attempt
where block = any($2::int8[]) and delivery = any($1::int8[]) /*days: at */)";

constexpr const char* any_scheduled_sql = R"(
select 1 from postrider.scheduled_delivery
where id between $2::int8 and $3::int8 and event = $1::uuid limit 1)";

constexpr const char* any_open_sql = R"(
select 1 from postrider.delivery
where partition = any(array(select generate_series(0, 255)::smallint))
  and id between $2::int8 and $3::int8 and event = $1::uuid limit 1)";

/// A wider range of ids, as around a raised sequence, is searched, not listed.
constexpr int max_foreign_ids = 1000;
const std::string attempted_ids_sql =
    "select distinct delivery from "
    + packs::attempts_of_event("$1::uuid", "$2::int8", "$3::int8") + " a";

struct event_history {
  int endpoints = 0;
  std::vector<attempted_delivery> deliveries = {};
  decltype(event_outcome::occurred_at) occurred_at = {};
};

/// Each id once. The ranges of concurrent events can overlap.
std::vector<std::int64_t>
ids_within(std::vector<std::pair<std::int64_t, std::int64_t>> ranges) {
  std::ranges::sort(ranges);
  std::vector<std::int64_t> out;
  for (const auto& [first, last] : ranges)
    for (auto id = out.empty() ? first : std::max(first, out.back() + 1);
         id <= last; ++id)
      out.push_back(id);
  return out;
}

std::vector<std::int64_t> blocks_of(std::vector<std::int64_t> sorted_ids) {
  for (auto& id : sorted_ids)
    id >>= packs::block_bits;
  sorted_ids.erase(std::unique(sorted_ids.begin(), sorted_ids.end()),
                   sorted_ids.end());
  return sorted_ids;
}

std::unordered_map<uuid, event_history>
read_histories(transaction& work, const std::string& events) {
  walk_only(work);
  std::unordered_map<uuid, event_history> out;
  std::vector<std::pair<std::int64_t, std::int64_t>> ranges;
  for (const auto& row : work.exec_params(id_ranges_sql, events)) {
    auto& history = out[id_of(row[0])];
    history.endpoints = row[1].as<int>();
    if (!row[4].is_null())
      history.occurred_at.emplace(
          std::chrono::milliseconds{row[4].as<std::int64_t>()});
    if (row[2].is_null())
      continue;
    const auto first = row[2].as<std::int64_t>();
    const auto last = row[3].as<std::int64_t>();
    if (last - first < row[1].as<int>() + max_foreign_ids)
      ranges.emplace_back(first, last);
    else
      for (const auto& one :
           work.exec_params(attempt_days::of_range(work, first, last)
                                .narrow(attempted_ids_sql),
                            text_of(row[0]), first, last))
        ranges.emplace_back(one[0].as<std::int64_t>(),
                            one[0].as<std::int64_t>());
  }
  std::set<std::int64_t> replays;
  for (const auto& row : work.exec_params(later_deliveries_sql, events)) {
    const auto id = row[0].as<std::int64_t>();
    ranges.emplace_back(id, id);
    if (row[1].as<bool>())
      replays.insert(id);
  }
  const auto ids = ids_within(std::move(ranges));
  const auto days = attempt_days::of_deliveries(work, ids);
  for (const auto& row :
       work.exec_params(days.narrow(last_attempts_sql), number_array(ids),
                        number_array(blocks_of(ids)))) {
    const auto id = row[1].as<std::int64_t>();
    if (const auto at = out.find(id_of(row[0])); at != out.end())
      at->second.deliveries.push_back(
          {{id, row[2].as<std::uint16_t>(), salt_of(at->first)},
           row[3].as<std::int64_t>(),
           replays.contains(id),
           static_cast<attempted_delivery::status>(row[4].as<int>()),
           row[5].as<int>(),
           text_of(row[6])});
  }
  return out;
}

/// In the order in which deliveries move between tables, so none is missed.
bool has_open_delivery(transaction& work, const uuid& event) {
  walk_only(work);
  const auto events = uuid_array({&event, 1});
  const auto is_in = [&](const char* sql, const pqxx::field& first,
                         const pqxx::field& last) {
    return !work.exec_params(sql, to_string(event), first.as<std::int64_t>(0),
                             last.as<std::int64_t>(0))
                .empty();
  };
  for (const auto& row : work.exec_params(id_ranges_sql, events))
    if (is_in(any_open_sql, row[2], row[3])
        || is_in(any_scheduled_sql, row[2], row[3]))
      return true;
  for (const auto& row : work.exec_params(later_deliveries_sql, events))
    if (is_in(any_open_sql, row[0], row[0]))
      return true;
  return false;
}

} // namespace

std::string uuid_array(std::span<const uuid> ids) {
  std::string out = "{";
  for (const auto& id : ids)
    out.append(out.size() == 1 ? "" : ",").append(to_string(id));
  return out + "}";
}

std::unordered_map<uuid, event_outcome>
read_outcomes(catalog& db, std::span<const uuid> events) {
  std::unordered_map<uuid, event_outcome> out;
  if (events.empty())
    return out;
  const auto histories = db.state().link.run([&](transaction& work) {
    return read_histories(work, uuid_array(events));
  });
  for (const auto& [event, history] : histories) {
    out[event] = outcome_of(history.endpoints, history.deliveries);
    out[event].occurred_at = history.occurred_at;
  }
  return out;
}

bool has_purged_delivery(catalog& db, const uuid& event) {
  if (db.state().link.run(
          [&](transaction& work) { return has_open_delivery(work, event); }))
    return false;
  // Only afterwards, since a delivery may just have ended.
  const auto outcomes = read_outcomes(db, {&event, 1});
  return !outcomes.empty() && !outcomes.begin()->second.all_recorded;
}

} // namespace postrider::store
