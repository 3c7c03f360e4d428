#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// Where and how a payload breaks its schema.
struct schema_mismatch {
  std::string pointer; ///< of the value, a JSON Pointer within the payload
  std::string schema;  ///< of the keyword that it breaks, within the schema
  std::string detail;  ///< what would be right: `must be a string`

  friend bool operator==(const schema_mismatch&,
                         const schema_mismatch&) = default;
};

/// A compiled JSON Schema, in the format that payload_checks.hpp describes.
/// The SQL function `schema_fault` evaluates the same text.
class payload_rules {
public:
  /// Null when `text` is no rule.
  static std::shared_ptr<const payload_rules> read(std::string text);

  /// The first thing that is wrong with a payload. `json` has been found to be
  /// JSON, nested less than 1024 deep. Thread-safe.
  std::optional<schema_mismatch> judge(std::string_view json) const;

  ~payload_rules();

private:
  struct parts;
  explicit payload_rules(std::unique_ptr<parts> from);

  std::unique_ptr<parts> parts_;
};

} // namespace postrider
