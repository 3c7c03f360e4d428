#pragma once

#include <string>
#include <vector>

namespace postrider {

/// The `[portal]` section, normalized. An empty value is not set.
struct portal_settings {
  std::string url; ///< base of portal links, without a trailing slash
  std::string name;
  std::string color; ///< `#rrggbb`
  std::string logo;  ///< `data:image/...;base64,...`
  /// Safe to join with spaces into a CSP `frame-ancestors` directive.
  std::vector<std::string> frame_origins;
};

} // namespace postrider
