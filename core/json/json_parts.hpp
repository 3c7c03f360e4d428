#pragma once

#include "core/json/json_text.hpp"

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace postrider::api {

/// Steps through the parts of an array or object in constant memory. The text
/// need not be valid JSON: the parts then mean nothing, but lie within it.
class json_cursor {
public:
  /// `container` starts with its opening bracket.
  explicit json_cursor(std::string_view container)
      : rest_{container.substr(1)} {}

  /// Nothing after the last one.
  std::optional<json_value> next_element();
  std::optional<json_member> next_member();

private:
  std::string_view rest_;
};

/// At most `most` elements; the rest of the array is not looked at. The text
/// need not be valid, as for `json_cursor`.
std::vector<json_value> first_elements(std::string_view array,
                                       std::size_t most);

} // namespace postrider::api
