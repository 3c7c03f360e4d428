#pragma once

#include "core/limits/replay_pace.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/operations.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

/// A replay as its row has it, and where it stands.
struct replay_order {
  replay_filter of;                     ///< without its endpoints
  std::optional<std::string> endpoints; ///< their keys, as an array
  std::string after_event = "00000000-0000-0000-0000-000000000000";
  std::int64_t after_delivery = 0;
  std::int64_t upto_delivery = 0;
  /// What ended or was accepted later is none of it: microseconds since 1970.
  std::int64_t created_at = 0;
  /// Read in one go rather than in steps, so `looks` need not count the
  /// failures of other tenants or errors.
  bool at_once = false;
  /// The event whose filters the last step did not finish, and arrays of the
  /// endpoints whose filters it has applied and of those that did not match.
  std::optional<std::string> filtered_event;
  std::string checked_endpoints = "{}";
  std::string rejected_endpoints = "{}";
};

/// The next deliveries of a replay, not yet created.
struct replay_scan {
  std::vector<replay_candidate> found;
  std::vector<std::string> rows; ///< the columns of each, as JSON
  replay_place reached;
  std::optional<std::string> filtered_event; ///< see `replay_order`
  std::optional<std::string> checked_endpoints;
  std::optional<std::string> rejected_endpoints;
};

/// Finds the next part of what a replay has to make: walks an index from where
/// it stands, looks at so many rows and takes so many of them. It stops earlier
/// once it has filtered for 250 ms (2 s if `at_once`), even within an event.
class replay_query {
public:
  replay_query(const replay_order& order, int looks, int takes);

  replay_scan find(transaction& work) const;
  /// One row: `made` is how many deliveries would be created, and `more`
  /// whether the scan stopped before the end.
  pqxx::row count(transaction& work) const;

private:
  void by_delivery(const replay_order& order, int looks, int takes);
  void by_event(const replay_order& order, int looks, int takes);
  std::string bind(std::string value);
  std::string bind(time_ms when);
  pqxx::row run(transaction& work, const std::string& rest) const;

  bool walks_deliveries_;
  std::string parts_; ///< ends with `chosen` and `place`
  std::vector<std::string> values_;
};

struct replayed_delivery {
  std::int64_t endpoint = 0;
  std::int64_t id = 0;
  bool held = false;
};

/// Creates the deliveries at these indexes of `scan`, except those that have no
/// event or no endpoint that takes them.
std::vector<replayed_delivery>
create_replayed(transaction& work, const replay_scan& scan,
                std::span<const std::size_t> which);

/// Whether the replay scans the deliveries that were made, instead of events.
bool scans_deliveries(const replay_filter& of);

} // namespace postrider::store
