#pragma once

#include "store/catalog/catalog.hpp"
#include "store/catalog/events/events.hpp"

#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// The most results of one search.
inline constexpr int most_matches = 20;

struct keyed_events {
  /// Keys are indexed by tenant, so a search probes each tenant once for each
  /// form that the key may be stored in, and gives up after this many probes.
  static constexpr int most_probes = 50'000;

  std::vector<event_row> rows; ///< newest first
  bool complete = true;        ///< every tenant was searched
};

/// Events stored under one of `keys`, and those that came from an outbox row or
/// a provider's webhook with the id `own_id`.
keyed_events find_events_by_key(catalog& db,
                                const std::optional<std::string>& tenant,
                                const std::vector<std::string>& keys,
                                const std::string& own_id);

struct named_endpoint {
  uuid id;
  std::string tenant;
  std::string url;
};

/// Those with this uid or URL, newest first.
std::vector<named_endpoint>
find_endpoints_by_name(catalog& db, const std::optional<std::string>& tenant,
                       const std::string& name);

} // namespace postrider::store
