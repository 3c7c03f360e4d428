#pragma once

#include <fmt/format.h>

#include <array>
#include <cmath>
#include <string>

namespace postrider::app {

/// Such as `1.5 GiB`; `unknown` for NaN and `unlimited` for infinity.
inline std::string byte_text(double bytes) {
  if (!std::isfinite(bytes))
    return std::isnan(bytes) ? "unknown" : "unlimited";
  constexpr std::array units{"B", "KiB", "MiB", "GiB", "TiB", "PiB"};
  std::size_t unit = 0;
  for (; bytes >= 1024 && unit + 1 < units.size(); ++unit)
    bytes /= 1024;
  return fmt::format("{:.{}f} {}", bytes, unit == 0 ? 0 : 1, units.at(unit));
}

} // namespace postrider::app
