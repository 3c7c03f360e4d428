#pragma once

#include "core/json/json_text.hpp"

#include <map>
#include <optional>
#include <string_view>
#include <vector>

namespace postrider::templates {

/// Finds the values of a payload as views of its bytes. It parses on first use,
/// and splits each object or array at most once.
class payload_index {
public:
  explicit payload_index(std::string_view payload) : payload_{payload} {}

  /// Nothing if the payload is not JSON.
  const std::optional<api::json_value>& root();

  const std::vector<api::json_member>& fields(const api::json_value& object);

  /// The last field of that name, or the element at that index.
  std::optional<api::json_value> child(const api::json_value& parent,
                                       std::string_view step);

private:
  std::string_view payload_;
  bool parsed_ = false;
  std::optional<api::json_value> root_;
  std::map<const char*, std::vector<api::json_member>> objects_;
  std::map<const char*, std::vector<api::json_value>> arrays_;
};

} // namespace postrider::templates
