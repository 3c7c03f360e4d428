#pragma once

#include "core/condition/condition.hpp"
#include "core/source_status.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

/// A source as its last owner reported it.
struct source_row {
  std::string name;
  std::string kind;
  std::string state; ///< one of `source_state_names`
  std::string owner; ///< a node's name; empty if no lease is valid
  time_ms reported_at;
  std::int64_t lag_ms = 0;
  std::optional<std::int64_t> retained_wal_bytes;
  std::int64_t failed_rows = 0;
  parked_status parked; ///< without its reason, which is `last_error`
  std::string last_error;
  std::optional<time_ms> last_error_at;
  std::string slot_loss; ///< empty once acknowledged
  std::optional<time_ms> slot_lost_at;
  condition diagnosis;
};

struct source_failure_row {
  std::int64_t number = 0; ///< rises in the order of first failure
  std::string row_id;
  std::string reason;
  time_ms failed_at;
  std::string requested; ///< `retry`, `discard` or empty
};

/// Up to `limit` sources whose name sorts after `after`.
std::vector<source_row> list_sources(catalog& db, const std::string& after,
                                     int limit);
std::optional<source_row> find_source(catalog& db, const std::string& name);

enum class source_deletion : std::uint8_t {
  deleted,
  has_owner,
  has_parked_rows
};

/// Deletes a source's status, position and failed rows, if it has any.
source_deletion delete_source(catalog& db, const std::string& name);

/// Ends the report of a lost replication slot. False if there is none.
bool acknowledge_slot_loss(catalog& db, const std::string& name);

/// Up to `limit` failed rows whose number is above `after`.
std::vector<source_failure_row> list_source_failures(catalog& db,
                                                     const std::string& source,
                                                     std::int64_t after,
                                                     int limit);

/// Asks the owner to `retry` or `discard` these failed rows, or all of them.
/// Returns how many were found.
std::int64_t
request_for_failures(catalog& db, const std::string& source,
                     std::string_view action,
                     const std::optional<std::vector<std::string>>& row_ids);

} // namespace postrider::store
