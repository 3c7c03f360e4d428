#pragma once

#include "core/json/json_text.hpp"

namespace postrider::app {

/// A view of the member `name`; null if `json` is not an object that has it.
inline api::json_value json_part(std::string_view json, std::string_view name) {
  const auto parsed = api::read_json(json);
  const auto* root = std::get_if<api::json_value>(&parsed);
  if (root && root->kind == api::json_kind::object)
    for (const auto& member : api::members_of(*root))
      if (member.key == name)
        return member.value;
  return {api::json_kind::null, "null"};
}

/// Views of the elements of that member; none unless it is an array.
inline std::vector<api::json_value> json_list(std::string_view json,
                                              std::string_view name) {
  const auto list = json_part(json, name);
  if (list.kind != api::json_kind::array)
    return {};
  return api::elements_of(list);
}

/// The strings among those elements.
inline std::vector<std::string> json_strings(std::string_view json,
                                             std::string_view name) {
  std::vector<std::string> out;
  for (const auto& element : json_list(json, name))
    if (element.kind == api::json_kind::string)
      out.push_back(api::unescape(element).value_or(""));
  return out;
}

} // namespace postrider::app
