#pragma once

#include "core/condition/condition.hpp"
#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Where a problem stands in the list: by severity, most affected first, and
/// then in the order in which they were found.
struct problem_place {
  std::int64_t severity = 0;
  std::int64_t affected = 0;
  std::int64_t number = 0;
};

struct problem_row {
  std::optional<uuid> endpoint; ///< absent for a source
  std::string source;
  std::string tenant; ///< empty for an outbox source
  std::string url;
  std::string description;
  condition diagnosis;
  problem_place place;
};

struct problem_filter {
  std::optional<std::string> tenant;
  bool with_endpoints = true;
  bool with_outboxes = true;
  bool with_webhook_sources = true;
  std::optional<condition_state> state = {};
};

struct problem_totals {
  std::array<std::int64_t, condition_state_names.size()> by_state{};
  std::int64_t affected = 0;
  std::optional<time_ms> checked_at; ///< of the last scan
  /// Recent, and it left no suspect unchecked.
  bool is_complete = false;
};

/// Up to `limit` problems, worst first.
std::vector<problem_row> list_problems(catalog& db, const problem_filter& by,
                                       const problem_place& after, int limit);
/// Ignores `by.state`.
problem_totals count_problems(catalog& db, const problem_filter& by);

/// Diagnoses an endpoint now instead of in the next scan.
condition refresh_condition(catalog& db, const uuid& endpoint);

} // namespace postrider::store
