#pragma once

#include "core/tally.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Whose attempts: an endpoint's, a tenant's, or all.
struct tally_filter {
  std::optional<std::string> tenant;
  std::optional<uuid> endpoint;
  time_ms since; ///< eight days are kept
  std::optional<time_ms> until;
};

struct tally_row {
  time_ms at;
  tally counts;
};

enum class tally_groups { tenants, endpoints };

/// The rows of one tenant, or of one endpoint.
struct tally_group {
  /// So many are told apart at most.
  static constexpr int most = 50;

  std::string tenant;
  std::optional<uuid> endpoint;
  std::vector<tally_row> rows;
};

/// Five minutes each, oldest first, those without anything left out: of an
/// endpoint, a tenant, or all. Nothing when there is no such endpoint.
std::optional<std::vector<tally_row>> list_tallies(catalog& db,
                                                   const tally_filter& of);
/// The same for each that had any, by its id. Nothing when there are more
/// than `tally_group::most`. The filter names no endpoint.
std::optional<std::vector<tally_group>>
list_tallies(catalog& db, const tally_filter& of, tally_groups by);
/// Ten seconds each, of the whole installation; three hours are kept.
std::vector<tally_row> list_fine_tallies(catalog& db, time_ms since,
                                         time_ms until);
/// The longest wait of a due delivery in each step from `since` to `until`;
/// nothing for a step in which no node took a sample.
std::vector<std::optional<std::chrono::milliseconds>>
list_backlog_ages(catalog& db, time_ms since, time_ms until,
                  std::chrono::milliseconds step);
/// Since when the oldest event waits that is open for it.
std::optional<time_ms> oldest_open(catalog& db, const uuid& endpoint);

} // namespace postrider::store
