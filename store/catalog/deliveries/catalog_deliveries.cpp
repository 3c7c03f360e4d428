#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/accepted_statuses.hpp"
#include "store/catalog/deliveries/delivery_query.hpp"
#include "store/catalog/deliveries/delivery_rows.hpp"
#include "store/catalog/deliveries/delivery_walk.hpp"
#include "store/catalog/deliveries/scheduled.hpp"

#include <span>
#include <unordered_map>

namespace postrider::store {

namespace {

// Listing by endpoint reads up to a page of rows for each, deleted ones too.
constexpr int most_endpoints_read = 250;

bool has_many_endpoints(catalog& db, const std::string& tenant) {
  return db.state().link.run([&](transaction& work) {
    return !work.exec_params("select from postrider.endpoint where tenant = $1 "
                             "offset $2::int4 limit 1",
                             tenant, most_endpoints_read)
                .empty();
  });
}

constexpr const char* replays_of_sql = R"(
select o.delivery_id, o.state
from (select w.*, e.id as key
      from unnest($1::uuid[], $2::uuid[], $3::int8[])
             with ordinality as w(endpoint, event, id, n)
      left join postrider.endpoint e on e.public_id = w.endpoint offset 0) d
left join lateral (
  select * from postrider.other_deliveries(d.key, d.event, d.id) o
  where o.delivery > d.id
  order by o.state = 'succeeded' desc, o.is_open desc, o.delivery desc
  limit 1) o on true
order by d.n)";

void describe_replays(catalog& db, std::span<delivery_row> rows) {
  std::vector<delivery_row*> replayed;
  std::vector<std::string> endpoints;
  std::vector<std::string> events;
  std::vector<std::int64_t> ids;
  for (auto& row : rows)
    if (row.replay) {
      replayed.push_back(&row);
      endpoints.push_back(to_string(row.endpoint));
      events.push_back(to_string(row.event));
      ids.push_back(row.id.id);
    }
  if (replayed.empty())
    return;
  const auto found = db.state().link.run([&](transaction& work) {
    return work.exec_params(replays_of_sql, text_array(endpoints),
                            text_array(events), number_array(ids));
  });
  auto next = replayed.begin();
  for (const auto& row : found) {
    auto& replay = (*next++)->replay;
    // A replay that was purged has no state.
    if (const auto state = parse_delivery_state(text_of(row["state"])))
      replay = {text_of(row["delivery_id"]), *state};
    else
      replay.reset();
  }
}

std::optional<delivery_row> read_delivery(transaction& work,
                                          const delivery_ref& key) {
  const auto rows =
      delivery_query{key}.run(work, attempt_days::of_delivery(work, key.id));
  if (rows.empty())
    return std::nullopt;
  auto out = read_delivery_row(rows[0]);
  describe_attempts(work, {&out, 1});
  return out;
}

delivery_page read_page(transaction& work, const delivery_filter& filter,
                        const page& where) {
  const auto most = bounded_limit(where);
  delivery_page out;
  out.rows = newest_deliveries(work, filter, 0, where.before, most + 1);
  if (std::ssize(out.rows) > most) {
    out.rows.pop_back();
    out.next = out.rows.back().id.id;
  }
  return out;
}

} // namespace

std::optional<delivery_row> find_delivery(catalog& db, const delivery_ref& id) {
  auto out = db.state().link.run([&](transaction& work) {
    return look_for_delivery(
        work, id, [&](const auto& key) { return read_delivery(work, key); },
        [](const auto& row) { return row.has_value(); });
  });
  // The salt tells a guess, or an id from before a backup was restored.
  if (!out || out->name() != id)
    return std::nullopt;
  describe_replays(db, {&*out, 1});
  return out;
}

delivery_page list_deliveries(catalog& db, const delivery_filter& wanted,
                              const page& where) {
  auto filter = wanted;
  filter.large_tenant = filter.tenant && !filter.endpoint && !filter.event
                        && has_many_endpoints(db, *filter.tenant);
  auto out = db.state().link.run([&](transaction& work) {
    filter.status_is_failure =
        only_failures_have(work, filter.status, filter.tenant, filter.endpoint);
    auto found = needs_walk(filter) ? walk_deliveries(work, filter, where)
                                    : read_page(work, filter, where);
    describe_attempts(work, found.rows);
    return found;
  });
  complete_deliveries(db, out.rows, filter);
  return out;
}

void complete_deliveries(catalog& db, std::vector<delivery_row>& rows,
                         const delivery_filter& by) {
  describe_replays(db, rows);
  if (by.with_event) {
    std::vector<uuid> ids;
    for (const auto& row : rows)
      ids.push_back(row.event);
    std::unordered_map<uuid, event_row> found;
    for (auto& event : list_events(db, ids))
      found.emplace(event.id, std::move(event));
    for (auto& row : rows)
      if (const auto place = found.find(row.event); place != found.end())
        row.brings = place->second;
  }
  if (!by.with_attempts)
    return;
  std::unordered_map<std::int64_t, delivery_row*> places;
  std::vector<std::int64_t> ids;
  for (auto& row : rows) {
    row.tried.emplace();
    places.emplace(row.id.id, &row);
    ids.push_back(row.id.id);
  }
  for (auto& one : last_attempts(db, ids))
    if (const auto place = places.find(one.delivery.id);
        place != places.end() && place->second->id == one.delivery)
      place->second->tried->push_back(std::move(one));
}

} // namespace postrider::store
