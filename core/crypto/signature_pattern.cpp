#include "core/crypto/signature_pattern.hpp"

#include <algorithm>

namespace postrider {

namespace {

std::string unknown_signature_field(std::string_view name) {
  auto out = std::string{"has the unknown placeholder ${"}.append(name);
  out += "}; valid:";
  for (const auto known : signature_field_names)
    out.append(out.ends_with(':') ? " " : ", ").append(known);
  return out;
}

} // namespace

std::string placeholder_of(signature_field field) {
  return std::string{"${"}
      .append(signature_field_names.at(static_cast<std::size_t>(field)))
      .append("}");
}

bool signature_pattern::has(signature_field field) const {
  return std::ranges::find(parts, field, &part::field) != parts.end();
}

void signature_pattern::append_to(std::string& out,
                                  const signature_values& values) const {
  out += prefix;
  for (const auto& [field, text_after] : parts)
    out.append(values[field]).append(text_after);
}

bool signature_pattern::match(std::string_view text,
                              signature_values& values) const {
  if (!text.starts_with(prefix))
    return false;
  text.remove_prefix(prefix.size());
  for (const auto& one : parts) {
    const auto end = &one == &parts.back() ? text.rfind(one.text_after)
                                           : text.find(one.text_after);
    if (end == text.npos)
      return false;
    values[one.field] = text.substr(0, end);
    text.remove_prefix(end + one.text_after.size());
  }
  return text.empty();
}

std::variant<signature_pattern, std::string>
parse_signature_pattern(std::string_view text) {
  signature_pattern out;
  while (!text.empty()) {
    if (!text.starts_with("${")) {
      const bool is_line_feed = text.starts_with("\\n");
      (out.parts.empty() ? out.prefix : out.parts.back().text_after) +=
          is_line_feed ? '\n' : text.front();
      text.remove_prefix(is_line_feed ? 2 : 1);
      continue;
    }
    const auto end = text.find('}');
    if (end == text.npos)
      return "has a ${ without a closing }";
    const auto name = text.substr(2, end - 2);
    const auto* found = std::ranges::find(signature_field_names, name);
    if (found == signature_field_names.end())
      return unknown_signature_field(name);
    const auto field =
        static_cast<signature_field>(found - signature_field_names.begin());
    if (out.has(field))
      return "has " + placeholder_of(field) + " twice";
    out.parts.push_back({field, {}});
    text.remove_prefix(end + 1);
  }
  return out;
}

} // namespace postrider
