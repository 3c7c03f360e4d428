#pragma once

#include "store/catalog/tenants/tenants.hpp"

#include <string>
#include <vector>

namespace postrider::store {

/// One request of a search reads at most so many tenants.
inline constexpr int max_searched_tenants = 200'000;

struct tenant_matches {
  std::vector<tenant_row> rows;
  std::string next; ///< the id to continue after; empty at the end
};

/// The tenants after the id `after` whose id or name contains `text`, in any
/// case. There may be fewer than `limit` although more follow.
tenant_matches search_tenants(catalog& db, const std::string& text,
                              const std::string& after, int limit);

} // namespace postrider::store
