#pragma once

#include <string>
#include <string_view>

namespace postrider::api {

/// What a `format` of JSON Schema demands of a string.
struct schema_format {
  std::string_view name;
  std::string_view shown;
  std::string pattern;
};

/// Null for one that is not checked.
const schema_format* find_format(std::string_view name);

} // namespace postrider::api
