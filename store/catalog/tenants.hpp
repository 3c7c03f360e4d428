#pragma once

#include "store/catalog/history.hpp"
#include <cstdint>
#include <optional>
#include <string>

namespace postrider::store {

/// The tenant of operational events. The migrations make it; it stays.
inline constexpr const char* operators_tenant = "postrider";

/// What a tenant may use of one node; nothing: as the node's configuration
/// says.
struct tenant_limits {
  std::optional<int> max_in_flight;
  std::optional<double> rate;              ///< attempts a second
  std::optional<double> ingest_rate;       ///< events a second that it may send
  std::optional<std::int64_t> daily_bytes; ///< of payload that it may send

  friend bool operator==(const tenant_limits&, const tenant_limits&) = default;
};

struct tenant_row {
  std::string id;
  std::string name;
  time_ms created_at;
  tenant_limits limits;
  std::int64_t version = 1; ///< rises with each change
};

/// A change of a tenant: what is absent stays, and 0 is the configuration's.
struct tenant_change {
  std::optional<std::string> name;
  std::optional<int> max_in_flight;
  std::optional<double> rate;
  std::optional<double> ingest_rate;
  std::optional<std::int64_t> daily_bytes;
};

} // namespace postrider::store
