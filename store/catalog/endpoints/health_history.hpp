#pragma once

#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct health_change {
  time_ms at;
  std::string from; ///< a health state, or `paused`
  std::string to;
  std::string cause;
  std::string origin;
  std::string reason;
};

struct health_history {
  std::string tenant;
  std::vector<health_change> rows; ///< newest first
  std::int64_t next = 0;           ///< 0: no more
};

/// Of the latest 100 changes in 30 days. Nothing if there is no such endpoint.
std::optional<health_history>
list_health_changes(catalog& db, const uuid& endpoint, const page& where);

} // namespace postrider::store
