#pragma once

#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct portal_link_row {
  /// A new link beyond this many revokes the tenant's oldest.
  static constexpr int max_per_tenant = 1'000;

  uuid id;
  std::string tenant;
  bool read_only = false;
  time_ms expires_at;
};

struct new_portal_link {
  static constexpr std::chrono::seconds min_lifetime{1};
  static constexpr std::chrono::seconds max_lifetime = std::chrono::days{7};

  std::string tenant;
  bool read_only = false;
  std::chrono::seconds lifetime = std::chrono::hours{1};
  std::string session; ///< the caller's label, for revocation; may be empty
  std::string digest;  ///< SHA-256 of the token
};

/// Selects among a tenant's unexpired links.
struct portal_revocation {
  std::string tenant;
  std::optional<uuid> link = {};
  std::vector<std::string> sessions = {}; ///< empty: any
  std::chrono::seconds grace{0};          ///< how long they remain valid
};

/// Nothing if the tenant is unknown. Throws `older_node_running`.
std::optional<portal_link_row> create_portal_link(catalog& db,
                                                  const new_portal_link& link);

/// These find only unexpired links.
std::optional<portal_link_row> find_portal_link(catalog& db, const uuid& id);
std::optional<portal_link_row> find_portal_token(catalog& db,
                                                 const std::string& digest);

/// The number of links selected; nothing if the tenant is unknown.
std::optional<std::int64_t> revoke_portal_links(catalog& db,
                                                const portal_revocation& which);

} // namespace postrider::store
