#include "store/ingest/batch_routes.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace postrider::store {

namespace {

/// For one batch. The database routes the others as it writes them.
constexpr std::size_t most_keys_loaded = 64;
/// An event type with more endpoints is not cached.
constexpr std::size_t most_cached_routes = 64;
/// In a batch with more deliveries, routing is a small part of the work.
constexpr std::size_t most_routes_passed = 8'192;

// A row with a null tenant is followed by the tenants, unless there are too
// many.
constexpr pg::statement changed_tenants{"changed_tenants", R"(
select (select coalesce(max(version), 0) from postrider.endpoint),
       changed is null, unnest(array[null::text] || changed)
from postrider.changed_tenants($1::int8) as changed)"};

constexpr pg::statement routes_to_cache{"routes_to_cache", R"(
select ordinal, lasts, endpoint, max_age_us, partition, intake, key_source
from postrider.routes_to_cache($1::text[], $2::text[], $3::text[], $4::int4))"};

void update_route_cache(route_cache& cache, pg::connection& link) {
  const auto now = std::chrono::steady_clock::now();
  const auto since = cache.outdated_since(now);
  if (!since)
    return;
  const auto rows = link.run(changed_tenants, pg::params{}.int8(*since));
  std::optional<std::vector<std::string>> tenants;
  if (!rows.boolean(0, 1)) {
    tenants.emplace();
    for (int row = 1; row < rows.size(); ++row)
      tenants->emplace_back(rows.bytes(row, 2));
  }
  cache.update(rows.int8(0, 0), tenants, now);
}

pg::params route_keys_of(std::span<const route_cache::key> keys,
                         std::span<const std::size_t> wanted) {
  pg::array tenants{pg::type::text};
  pg::array types{pg::type::text};
  pg::array original_types{pg::type::text};
  for (const auto at : wanted) {
    tenants.bytes(keys[at].tenant);
    types.bytes(keys[at].type);
    keys[at].original_type.empty()
        ? original_types.null()
        : original_types.bytes(keys[at].original_type);
  }
  pg::params out;
  out.add(tenants).add(types).add(original_types);
  return out;
}

void load_missing_routes(std::span<const route_cache::key> keys,
                         route_cache::found& known, route_cache& cache,
                         pg::connection& link) {
  const auto wanted = std::span{known.missing}.first(
      std::min(known.missing.size(), most_keys_loaded));
  if (wanted.empty())
    return;
  // If it is reached, some key has too many routes and is not loaded again.
  const auto limit = static_cast<int>(wanted.size() * most_cached_routes + 1);
  const auto rows =
      link.run(routes_to_cache, route_keys_of(keys, wanted).int4(limit));

  std::vector<std::vector<route_cache::route>> loaded(wanted.size());
  std::vector<bool> lasts(wanted.size(), true);
  for (int row = 0; row < rows.size(); ++row) {
    const auto at = static_cast<std::size_t>(rows.int4(row, 0) - 1);
    if (!rows.boolean(row, 1) || loaded[at].size() == most_cached_routes)
      lasts[at] = false;
    else
      loaded[at].push_back(
          {.endpoint = rows.int8(row, 2),
           .max_age = std::chrono::microseconds{rows.int8(row, 3)},
           .partition = rows.int2(row, 4),
           .is_held = rows.bytes(row, 5) == "held",
           .key_source = std::string{rows.bytes(row, 6)}});
  }
  for (std::size_t at = 0; at < wanted.size(); ++at) {
    auto& routes = known.by_key[wanted[at]];
    if (lasts[at] && rows.size() == limit)
      continue; // it may be incomplete
    if (lasts[at])
      routes = std::make_shared<const std::vector<route_cache::route>>(
          std::move(loaded[at]));
    cache.add(known.version, keys[wanted[at]], routes);
  }
}

/// The distinct tenants and types of a batch.
struct batch_keys {
  explicit batch_keys(std::span<const new_event> batch) {
    std::map<route_cache::key, std::size_t> places;
    for (const auto& event : batch) {
      const auto [place, is_new] = places.try_emplace(
          {event.tenant, event.type, event.original_type}, keys.size());
      of_event.push_back(place->second);
      if (is_new) {
        keys.push_back(place->first);
        leaders.push_back(static_cast<std::int32_t>(of_event.size()));
      }
    }
  }

  std::vector<route_cache::key> keys;
  std::vector<std::int32_t> leaders; ///< by key: its first event, from 1
  std::vector<std::size_t> of_event; ///< the place of each event's key
};

/// Only the events that the database has to route share their routes.
void add_leaders(pg::params& to, const batch_keys& batch,
                 std::span<const route_cache::routes> by_key) {
  if (std::ranges::count(by_key, nullptr) == 0) {
    to.null().null();
    return;
  }
  pg::array leaders{pg::type::int4};
  pg::array unrouted{pg::type::int4};
  for (const auto key : batch.of_event) {
    leaders.int4(by_key[key] ? leaders.size() + 1 : batch.leaders[key]);
    unrouted.int4(by_key[key] ? 0 : batch.leaders[key]);
  }
  to.add(leaders).add(unrouted);
}

void add_unsubscribed(pg::params& to, const batch_keys& batch,
                      std::span<const route_cache::routes> by_key) {
  pg::array tenants{pg::type::text};
  for (std::size_t key = 0; key < by_key.size(); ++key)
    if (by_key[key] && by_key[key]->empty())
      tenants.bytes(batch.keys[key].tenant);
  tenants.size() > 0 ? to.add(tenants) : to.null();
}

void add_route_columns(pg::params& to, const batch_keys& batch,
                       std::span<const route_cache::routes> by_key) {
  pg::array owners{pg::type::int4};
  pg::array endpoints{pg::type::int8};
  pg::array partitions{pg::type::int2};
  pg::array key_sources{pg::type::text};
  pg::array max_ages{pg::type::interval};
  pg::array intakes{pg::type::text};
  std::int32_t event = 0;
  for (const auto key : batch.of_event) {
    ++event;
    if (!by_key[key])
      continue;
    for (const auto& route : *by_key[key]) {
      owners.int4(event);
      endpoints.int8(route.endpoint);
      partitions.int2(route.partition);
      route.key_source.empty() ? key_sources.null()
                               : key_sources.bytes(route.key_source);
      max_ages.interval(route.max_age.count());
      intakes.bytes(route.is_held ? "held" : "queued");
    }
  }
  to.add(owners).add(endpoints).add(partitions);
  to.add(key_sources).add(max_ages).add(intakes);
}

bool is_worth_passing(const batch_keys& batch,
                      std::span<const route_cache::routes> by_key) {
  std::size_t routes = 0;
  for (const auto key : batch.of_event)
    routes += by_key[key] ? by_key[key]->size() : 0;
  return routes <= most_routes_passed
         && std::ranges::count(by_key, nullptr) < std::ssize(by_key);
}

} // namespace

void add_cached_routes(pg::params& to, std::span<const new_event> batch,
                       route_cache& cache, pg::connection& link) {
  update_route_cache(cache, link);
  const batch_keys distinct{batch};
  auto known = cache.find(distinct.keys);
  load_missing_routes(distinct.keys, known, cache, link);
  if (!is_worth_passing(distinct, known.by_key))
    return add_no_routes(to);
  to.int8(known.version);
  add_leaders(to, distinct, known.by_key);
  add_unsubscribed(to, distinct, known.by_key);
  add_route_columns(to, distinct, known.by_key);
}

void add_no_routes(pg::params& to) {
  constexpr int parameters = 10;
  for (int i = 0; i < parameters; ++i)
    to.null();
}

} // namespace postrider::store
