#include "store/catalog/events/event_routing.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/endpoints/filter_trial.hpp"
#include "store/catalog/events/withheld.hpp"

#include <chrono>
#include <limits>

namespace postrider::store {

namespace {

constexpr std::chrono::milliseconds routing_time_limit{500};

constexpr const char* routing_names_sql = R"(
select type, chosen_endpoints, original_type
from postrider.event where id = $1::uuid)";

constexpr const char* routing_endpoints_sql = R"(
select e.id, e.public_id, e.url, e.description, e.filter,
       postrider.epoch_ms(e.created_at) > $4::int8 as created_later,
       postrider.epoch_ms(e.updated_at) > $4 as changed,
       (postrider.epoch_ms(e.draining_since) <= $4) is true as draining,
       e.id = any($6::int8[]) as chosen,
       (select bool_or(s.pattern = any(postrider.patterns_of($5::text)
                                       || postrider.patterns_of($8::text)))
        from postrider.subscription s where s.endpoint = e.id) is true as subscribed
from postrider.endpoint e
where e.tenant = $1 and e.deleted_at is null and e.id < $2::int8
  and ($7::uuid is null or e.public_id = $7)
order by e.id desc limit $3::int4)";

/// In the order in which publishing decides.
no_delivery_cause cause_at(catalog& db, const event_row& event,
                           const pqxx::row& endpoint, bool has_payload) {
  using enum no_delivery_cause;
  const auto chosen = endpoint["chosen"];
  if (endpoint["created_later"].as<bool>())
    return created_later;
  if (!chosen.is_null())
    return chosen.as<bool>() ? matches_now : directed_elsewhere;
  if (endpoint["draining"].as<bool>())
    return draining;
  if (!endpoint["subscribed"].as<bool>())
    return not_subscribed;
  const auto pattern = filter::compile(text_of(endpoint["filter"]));
  if (!pattern || (!pattern->predicate.empty() && !has_payload))
    return payload_unavailable;
  switch (try_filter(db, *pattern, event.id)) {
  case filter_result::matches:
    return matches_now;
  case filter_result::no_match:
    return filtered_out;
  case filter_result::too_many_values:
    return too_many_values;
  case filter_result::no_event:
    break;
  }
  return payload_unavailable;
}

} // namespace

routing_page explain_routing(catalog& db, const event_row& event,
                             const std::optional<uuid>& only,
                             const page& where) {
  const auto limit = bounded_limit(where);
  const auto endpoints = db.state().link.run([&](transaction& work) {
    const auto names = work.exec_params(routing_names_sql, to_string(event.id));
    if (names.empty())
      return names;
    walk_only(work);
    return work.exec_params(
        routing_endpoints_sql, event.tenant,
        where.before > 0 ? where.before
                         : std::numeric_limits<std::int64_t>::max(),
        limit + 1, number_of(event.accepted_at), text_of(names[0][0]),
        optional_text_of(names[0][1]),
        only ? std::optional{to_string(*only)} : std::nullopt,
        optional_text_of(names[0][2]));
  });
  std::vector<std::int64_t> keys;
  for (const auto& row : endpoints)
    keys.push_back(row["id"].as<std::int64_t>());
  const auto results = results_at_endpoints(db, event.id, keys);
  const bool has_payload = !event.erased_at && !is_withheld(db, event);
  const auto deadline = std::chrono::steady_clock::now() + routing_time_limit;
  routing_page out;
  for (const auto& row : endpoints) {
    if (std::ssize(out.rows) == limit
        || (!out.rows.empty() && std::chrono::steady_clock::now() > deadline))
      return out;
    out.next = row["id"].as<std::int64_t>();
    auto& one = out.rows.emplace_back();
    one.endpoint = id_of(row["public_id"]);
    one.tenant = event.tenant;
    one.url = text_of(row["url"]);
    one.description = text_of(row["description"]);
    one.changed = row["changed"].as<bool>();
    if (const auto found = results.find(out.next); found != results.end())
      one.result = found->second;
    else
      one.cause = cause_at(db, event, row, has_payload);
  }
  out.next = 0;
  return out;
}

} // namespace postrider::store
