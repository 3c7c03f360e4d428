#include "store/catalog/events/event_results.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/packs.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <tuple>

namespace postrider::store {

namespace {

constexpr int max_result_records = 50'000;

// An event's first deliveries lie in a range of ids, and `replayed` lists the
// later ones. One statement, so that it misses none that moves between tables.
const std::string event_results_sql = fmt::format(
    R"(
with wanted as materialized (
  select id as event, first_delivery as first, last_delivery as last,
         null::int8 as scheduled_as
  from postrider.event where id = any($1::uuid[]) and deliveries > 0
  union all
  (select event, delivery, delivery, scheduled_as from postrider.replayed
   where event = any($1::uuid[]) and ($2::int8[] is null or endpoint = any($2))
   limit {2})
)
select w.event, w.scheduled_as, d.* from wanted w cross join lateral (
  select endpoint, id, partition, 0 as number, null::text as reason,
         case when state = 'retrying' and attempts = 0 then 'queued' else state end
           as state
  from postrider.delivery
  where partition = any(array(select generate_series(0, 255)::smallint))
    and id between w.first and w.last and event = w.event
  /*plain*/ offset 0 /*end*/) d
where $2 is null or d.endpoint = any($2)
union all
select w.event, w.scheduled_as, d.* from wanted w cross join lateral (
  select endpoint, id, partition, 0, null::text, 'scheduled'::text
  from postrider.scheduled_delivery
  where id between w.first and w.last and event = w.event
  /*plain*/ offset 0 /*end*/) d
where $2 is null or d.endpoint = any($2)
union all
select w.event, w.scheduled_as, d.* from wanted w cross join lateral (
  select endpoint, delivery, partition, number, reason, outcome
  from postrider.attempt
  where delivery between w.first and w.last and event = w.event and final
    /*days: at */
  /*plain*/ offset 0 /*end*/) d
where $2 is null or d.endpoint = any($2)
union all
select w.event, w.scheduled_as, d.* from wanted w cross join lateral (
  select endpoint, delivery, partition, number, reason, outcome
  from postrider.packed_attempt
  where block between {0} and {1} and w.event = any(events)
    and delivery between w.first and w.last and event = w.event /*days: at */
  /*plain*/ offset 0 /*end*/) d
where $2 is null or d.endpoint = any($2)
limit {2})",
    packs::block_of("w.first"), packs::block_of("w.last"), max_result_records);

pqxx::result read_result_records(catalog& db, std::span<const uuid> events,
                                 const std::optional<std::string>& endpoints) {
  std::vector<std::string> ids;
  for (const auto& id : events)
    ids.push_back(to_string(id));
  return db.state().link.run([&](transaction& work) {
    walk_only(work);
    const auto days = attempt_days::of_events(work, events);
    return work.exec_params(days.narrow(event_results_sql), text_array(ids),
                            endpoints);
  });
}

std::unordered_map<uuid, endpoint_results>
deciding_results(const pqxx::result& records) {
  using rank = std::tuple<bool, bool, std::int64_t, int>;
  std::map<std::pair<uuid, std::int64_t>, rank> best;
  std::unordered_map<uuid, endpoint_results> out;
  for (const auto& row : records) {
    const auto event = id_of(row[0]);
    const auto endpoint = row[2].as<std::int64_t>();
    const auto id = row[3].as<std::int64_t>();
    const auto state =
        parse_delivery_state(row[7].c_str()).value_or(delivery_state::queued);
    const rank own{state == delivery_state::succeeded,
                   state != delivery_state::failed
                       && state != delivery_state::cancelled,
                   id, row[5].as<int>()};
    auto& highest = best[{event, endpoint}];
    if (own < highest)
      continue;
    highest = own;
    out[event][endpoint] = {
        row[1].is_null()
            ? delivery_ref{id, row[4].as<std::uint16_t>(), salt_of(event)}
            : scheduled_ref(row[1].as<std::int64_t>(), event),
        state, reason_of(row[6])};
  }
  return out;
}

} // namespace

std::unordered_map<uuid, endpoint_results>
results_of_events(catalog& db, std::span<const event_row> events) {
  std::vector<std::pair<int, uuid>> by_size;
  for (const auto& event : events)
    by_size.emplace_back(event.deliveries, event.id);
  std::ranges::sort(by_size);
  std::vector<uuid> ids;
  // The other half is for retries by hand and replays.
  int room = max_result_records / 2;
  for (const auto& [deliveries, id] : by_size) {
    room -= deliveries;
    if (room < 0)
      break;
    ids.push_back(id);
  }
  if (ids.empty())
    return {};
  const auto records = read_result_records(db, ids, std::nullopt);
  if (std::ssize(records) == max_result_records)
    return {};
  auto out = deciding_results(records);
  for (const auto& id : ids)
    out.try_emplace(id);
  return out;
}

endpoint_results results_at_endpoints(catalog& db, const uuid& event,
                                      std::span<const std::int64_t> endpoints) {
  return deciding_results(
      read_result_records(db, {&event, 1}, number_array(endpoints)))[event];
}

} // namespace postrider::store
