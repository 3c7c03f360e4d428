#pragma once

#include "core/json/faults.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// Bounds of one schema.
struct schema_bounds {
  static constexpr std::size_t bytes = 1024 * 1024;
  static constexpr std::size_t compiled_bytes = 4 * 1024 * 1024;
  /// Subschemas as written, and those that references apply to one value.
  static constexpr std::size_t parts = 20'000;
  /// Nesting as written, and of the subschemas that apply to one value.
  static constexpr std::size_t depth = 64;
  static constexpr std::size_t uri_bytes = 2'048;
  static constexpr std::size_t dynamic_anchors = 64;
  static constexpr std::size_t warnings = 100;
};

/// Compiles a JSON Schema into the text of `payload_rules` (docs/schemas.md).
/// `schema` is JSON. Keywords in `unchecked` are skipped. Errors go to `found`,
/// and keywords or formats that will not be checked to `warnings`; the pointers
/// of both begin with `at`.
std::string rules_of(std::string_view schema,
                     std::span<const std::string> unchecked,
                     const std::string& at, faults& found,
                     std::vector<fault>* warnings = nullptr);

} // namespace postrider::api
