#pragma once

#include "core/uuid.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

/// What a bearer key may be good for: sending events; looking at everything;
/// changing endpoints, tenants and deliveries; nodes, configuration and keys.
enum class scope : std::uint8_t { ingest, read, manage, admin };

inline constexpr std::array all_scopes{scope::ingest, scope::read,
                                       scope::manage, scope::admin};

std::string_view to_string(scope what);
std::optional<scope> parse_scope(std::string_view name);

/// The scopes of a key. `manage` includes `read`, `admin` includes all.
class scopes {
public:
  static scopes everything();

  void add(scope what);
  bool allow(scope what) const noexcept;
  bool empty() const noexcept { return bits_ == 0; }
  /// Those that were added, by name, without those that they include.
  std::vector<std::string> names() const;

  friend bool operator==(const scopes&, const scopes&) = default;

private:
  std::uint8_t bits_ = 0;
};

/// The portal link whose token authenticated a request.
struct portal_grant {
  uuid link;
  bool read_only = false;
};

/// What whoever has a key may do.
struct access {
  /// The key; nothing: the configuration's, or one that is not made yet.
  std::optional<uuid> key;
  scopes may;
  /// Nothing: all of them. A key of one tenant sees nothing of the others.
  std::optional<std::string> tenant;
  /// Set for a portal token, which has a tenant and no `key`.
  std::optional<portal_grant> portal = {};
};

} // namespace postrider
