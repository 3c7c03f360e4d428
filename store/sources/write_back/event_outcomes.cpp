#include "store/sources/write_back/event_outcomes.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/queue/packs.hpp"

#include <algorithm>
#include <set>

namespace postrider::store {

namespace {

// Separate statements, since Citus distributes events and attempts differently.
constexpr const char* id_ranges_sql = R"(
select id, deliveries, first_delivery, last_delivery from postrider.event
where id = any($1::uuid[]))";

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
      where delivery = any($1::int8[])
      order by partition, delivery, outcome = 'succeeded' desc, number desc, at desc) a
union all
select event, delivery, partition, endpoint, 1, 0, null
from postrider.packed_attempt
where block = any($2::int8[]) and delivery = any($1::int8[]))";

/// A wider range of ids, as around a raised sequence, is searched, not listed.
constexpr int max_foreign_ids = 1000;
const std::string attempted_ids_sql =
    "select distinct delivery from "
    + packs::attempts_of_event("$1::uuid", "$2::int8", "$3::int8") + " a";

struct event_history {
  int endpoints = 0;
  std::vector<attempted_delivery> deliveries = {};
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
    out[id_of(row[0])].endpoints = row[1].as<int>();
    if (row[2].is_null())
      continue;
    const auto first = row[2].as<std::int64_t>();
    const auto last = row[3].as<std::int64_t>();
    if (last - first < row[1].as<int>() + max_foreign_ids)
      ranges.emplace_back(first, last);
    else
      for (const auto& one :
           work.exec_params(attempted_ids_sql, text_of(row[0]), first, last))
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
  for (const auto& row : work.exec_params(last_attempts_sql, number_array(ids),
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
  for (const auto& [event, history] : histories)
    out[event] = outcome_of(history.endpoints, history.deliveries);
  return out;
}

} // namespace postrider::store
