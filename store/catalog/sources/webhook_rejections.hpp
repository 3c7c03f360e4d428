#pragma once

#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

/// Requests that a source rejected for one reason. The time, address and
/// request id are those of the last one.
struct webhook_rejection {
  std::int64_t number = 0; ///< assigned by the database, rising
  std::string source;
  std::string tenant;
  std::string reason;
  std::int64_t count = 0;
  time_ms at;
  std::string address;
  std::string request_id;
};

/// Keeps the last 20 rows for each source and reason. Skips the rows of sources
/// that their tenant no longer has. Returns the sources that are being changed:
/// nothing is written for them, and the caller tries again later.
std::set<std::string>
record_webhook_rejections(catalog& db, std::span<const webhook_rejection> rows);

/// Notes that these sources accepted a request, if one was rejected before.
/// Returns those that are being changed, as above.
std::set<std::string>
record_webhook_acceptances(catalog& db, std::span<const std::string> sources);

/// Up to `limit` rows whose number is below `before` (0: any), newest first.
std::vector<webhook_rejection>
list_webhook_rejections(catalog& db, const std::string& source,
                        std::int64_t before, int limit);

} // namespace postrider::store
