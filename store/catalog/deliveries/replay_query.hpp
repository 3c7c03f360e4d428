#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/operations.hpp"

#include <cstdint>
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

/// Finds the next part of what a replay has to make: walks an index from where
/// it stands, looks at so many rows and takes so many of them. It stops earlier
/// once it has filtered for 250 ms (2 s if `at_once`), even within an event.
class replay_query {
public:
  replay_query(const replay_order& order, int looks, int takes);

  /// Makes the deliveries and notes them; one row with `taken`, `made`,
  /// `after_event`, `after_delivery`, `more`, and the three fields of
  /// `replay_order` about an unfinished event, which may be null.
  pqxx::row make(transaction& work) const;
  /// `made` is how many `make` would make.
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

/// Whether the replay scans the deliveries that were made, instead of events.
bool scans_deliveries(const replay_filter& of);

} // namespace postrider::store
