#include "store/catalog/deliveries/replay_pacing.hpp"

#include "core/batch_limits.hpp"
#include "store/catalog/catalog_impl.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace postrider::store {

namespace {

constexpr const char* paces_sql = R"(
select postrider.older_node('replay_pace') is null
   and exists (select from postrider.partition where owner is not null)
   and not exists (select from postrider.endpoint e
                   join postrider.endpoint_health h on h.endpoint = e.id
                   where e.public_id = $1::uuid and h.intake <> 'queued'))";

constexpr const char* backlogs_sql = R"(
with found as materialized (
  /*plain*/
  select d.* from unnest($1::int8[], $2::int8[]) as k(endpoint, id)
  cross join lateral (
    select d.endpoint, d.id, d.stream, d.due_at from postrider.delivery d
    where d.endpoint = k.endpoint and d.id + 0 = k.id offset 0) d
  /*end*/
  /*citus:
  select d.endpoint, d.id, d.stream, d.due_at from postrider.delivery d
  where d.endpoint = any($1::int8[]) and d.id + 0 = any($2::int8[]) */
), waiting as materialized (
  select endpoint, json_agg(id) as ids, min(id) as first,
         count(distinct stream) as streams
  from found where (due_at > now()) is not true group by endpoint)
select w.endpoint, w.ids, e.batch,
       case when e.ordering = 'none' then e.max_in_flight
            else least(e.max_in_flight, w.streams) end as requests,
       (select count(*) from postrider.open_deliveries(w.endpoint, 0, $3::int4) d
        where d.id < w.first and d.due_at is null) as ahead
from waiting w
cross join lateral (
  select batch, ordering, max_in_flight from postrider.endpoint
  where id = w.endpoint and deleted_at is null offset 0) e
where coalesce((select h.intake from postrider.endpoint_health h
                where h.endpoint = w.endpoint), 'queued') = 'queued')";

nlohmann::json json_of_place(const replay_place& place) {
  return {{"event", place.event}, {"delivery", place.delivery}};
}

replay_place place_of_json(const nlohmann::json& json) {
  return {json.at("event").get<std::string>(),
          json.at("delivery").get<std::int64_t>()};
}

replay_pace pace_of_json(const nlohmann::json& json) {
  using std::chrono::milliseconds;
  replay_pace out;
  out.head = place_of_json(json.at("head"));
  out.observed_at = milliseconds{json.at("observed_at").get<std::int64_t>()};
  out.wait = milliseconds{json.at("wait").get<std::int64_t>()};
  for (const auto& one : json.at("lanes")) {
    auto& lane = out.lanes[one.at("endpoint").get<std::int64_t>()];
    one.at("waiting").get_to(lane.waiting);
    one.at("finished").get_to(lane.finished);
    one.at("group").get_to(lane.group);
    if (one.contains("behind"))
      lane.behind = place_of_json(one.at("behind"));
  }
  return out;
}

} // namespace

bool paces_replays(transaction& work, const std::optional<uuid>& endpoint) {
  const auto id = endpoint ? std::optional{to_string(*endpoint)} : std::nullopt;
  return work.exec_params1(paces_sql, id)[0].as<bool>();
}

replay_pace read_pace(const std::optional<std::string>& stored) {
  try {
    return stored ? pace_of_json(nlohmann::json::parse(*stored))
                  : replay_pace{};
  } catch (const nlohmann::json::exception&) {
    // The operation's own position is never ahead of any endpoint's.
    return {};
  }
}

std::string stored_pace(const replay_pace& pace) {
  auto lanes = nlohmann::json::array();
  for (const auto& [endpoint, lane] : pace.lanes) {
    lanes.push_back({{"endpoint", endpoint},
                     {"waiting", lane.waiting},
                     {"finished", lane.finished},
                     {"group", lane.group}});
    if (lane.behind)
      lanes.back()["behind"] = json_of_place(*lane.behind);
  }
  return nlohmann::json{{"head", json_of_place(pace.head)},
                        {"observed_at", pace.observed_at.count()},
                        {"wait", pace.wait.count()},
                        {"lanes", std::move(lanes)}}
      .dump();
}

std::map<std::int64_t, replay_backlog> find_backlogs(transaction& work,
                                                     const replay_pace& pace) {
  std::vector<std::int64_t> endpoints;
  std::vector<std::int64_t> ids;
  for (const auto& [endpoint, lane] : pace.lanes) {
    ids.insert(ids.end(), lane.waiting.begin(), lane.waiting.end());
    endpoints.resize(ids.size(), endpoint);
  }
  std::map<std::int64_t, replay_backlog> out;
  if (ids.empty())
    return out;
  const auto counted =
      std::clamp(20'000 / static_cast<int>(pace.lanes.size()), 100, 4'000);
  // The rollback restores the planner's settings for the rest of the step.
  work.exec0("savepoint backlogs");
  walk_only(work);
  for (const auto& row : work.exec_params(backlogs_sql, number_array(endpoints),
                                          number_array(ids), counted)) {
    auto& backlog = out[row["endpoint"].as<std::int64_t>()];
    nlohmann::json::parse(text_of(row["ids"])).get_to(backlog.waiting);
    const auto batch = row["batch"].is_null()
                           ? std::nullopt
                           : parse_batch(text_of(row["batch"]));
    backlog.parallel =
        row["requests"].as<int>() * (batch ? batch->max_events : 1);
    backlog.ahead = row["ahead"].as<int>();
  }
  work.exec0("rollback to backlogs; release backlogs");
  return out;
}

} // namespace postrider::store
