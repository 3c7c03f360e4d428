#pragma once

#include <string>

namespace postrider {

/// Anyone can cause lookups of portal tokens, so those of unknown ones share a
/// queue like a tenant's.
inline constexpr const char* unknown_portal_tokens = "portal tokens";

/// Whose question it is that the API puts to the database.
struct asker {
  std::string tenant; ///< empty: the platform's
  /// What the API itself has to know before it can answer anybody, such as its
  /// keys: it goes before all others.
  bool first = false;
  /// Such as `GET /v1/events`. Once a query was slow, the tenant's others of
  /// that route are expected to be. Empty: it never counts as slow.
  std::string route = {};
  bool slow = false; ///< it is expected to be slow in any case
};

} // namespace postrider
