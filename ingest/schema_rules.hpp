#pragma once

#include "core/json/faults.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace postrider::api {

/// Bounds of one schema.
struct schema_bounds {
  static constexpr std::size_t bytes = 64 * 1024;
  /// Schemas within it, with each `$ref` written out.
  static constexpr std::size_t parts = 1'000;
  static constexpr std::size_t depth = 32;
  /// Different ones. Each connection of PostgreSQL remembers 32.
  static constexpr std::size_t patterns = 16;
};

/// Turns a JSON Schema of draft 7 into the text of `payload_rules`. `schema` is
/// JSON. Every keyword is checked, is known to check nothing, or is a fault;
/// unless `unchecked` names it: then it is passed by. Pointers of faults begin
/// with `at`. (docs/events.md)
std::string rules_of(std::string_view schema,
                     std::span<const std::string> unchecked,
                     const std::string& at, faults& found);

} // namespace postrider::api
