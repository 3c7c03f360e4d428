#pragma once

#include "core/json/json_index.hpp"
#include "core/text_encoding.hpp"

namespace postrider::api {

inline bool same_values(const indexed_value& node, const json_value& value) {
  std::vector<json_member> parts;
  if (value.kind == json_kind::object)
    parts = members_of(value);
  if (value.kind == json_kind::array)
    for (const auto& item : elements_of(value))
      parts.push_back({"", item});
  const auto* child = node.first();
  for (const auto& [name, part] : parts) {
    if (child == node.next() || child->name() != name
        || !same_values(*child, part))
      return false;
    child = child->next();
  }
  return child == node.next() && node.text() == value.text;
}

/// Whether `json_index` and simdjson both reject the text, or both find the
/// same values in it. Only simdjson limits the depth.
inline bool parsers_agree(const std::string& text) {
  const json_index index{text};
  const auto read = read_json(without_bom(text));
  if (const auto* fault = std::get_if<json_fault>(&read))
    return !index.root() || fault->what.ends_with("too deeply");
  return index.root() && same_values(*index.root(), std::get<json_value>(read));
}

} // namespace postrider::api
