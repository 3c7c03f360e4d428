#pragma once

#include <span>
#include <string_view>

namespace postrider::api {

/// A file of `dashboard/dist`, embedded by `cmake/embed_dashboard.cmake`.
struct ui_asset {
  std::string_view name;
  std::string_view content_type;
  std::string_view digest; ///< SHA-256 of `plain`, in hexadecimal
  std::string_view plain;
  std::string_view gzipped;
};

std::span<const ui_asset> ui_assets();

} // namespace postrider::api
