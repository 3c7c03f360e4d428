#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace postrider {

/// What keeps an endpoint's due deliveries waiting: `limited_by` in the API.
enum class bottleneck : std::uint8_t {
  none,
  circuit_breaker,
  ramp,
  retry_after,
  rate,
  concurrency,
  tenant_limit,
  ordering,
  paused,
};

inline constexpr std::array<std::string_view, 9> bottleneck_names{
    "",      "circuit_breaker", "ramp",         "retry_after",
    "rate",  "concurrency",     "tenant_limit", "ordering",
    "paused"};

inline std::string_view to_string(bottleneck which) {
  return bottleneck_names[static_cast<std::size_t>(which)];
}

/// `none` for an unknown name, which a newer node may have stored.
inline bottleneck parse_bottleneck(std::string_view name) {
  for (std::size_t i = 0; i < bottleneck_names.size(); ++i)
    if (bottleneck_names[i] == name)
      return static_cast<bottleneck>(i);
  return bottleneck::none;
}

} // namespace postrider
