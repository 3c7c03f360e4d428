#pragma once

#include "core/tally.hpp"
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

} // namespace postrider::store
