#include "core/json/json_pointer.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

namespace postrider {

namespace {

std::string unescape_step(std::string_view step) {
  std::string out;
  for (std::size_t i = 0; i < step.size(); ++i) {
    if (step[i] == '~' && i + 1 < step.size())
      out += step[++i] == '1' ? '/' : '~';
    else
      out += step[i];
  }
  return out;
}

/// As in PostgreSQL, the last of two members with one name wins and a negative
/// index counts from the end.
std::optional<api::json_value> child_at_step(const api::json_value& parent,
                                             const std::string& step) {
  std::optional<api::json_value> found;
  if (parent.kind == api::json_kind::object) {
    for (const auto& member : api::members_of(parent))
      if (member.key == step)
        found = member.value;
  } else if (parent.kind == api::json_kind::array) {
    const auto elements = api::elements_of(parent);
    const auto* last = step.data() + step.size();
    std::ptrdiff_t index = 0;
    const auto [end, error] = std::from_chars(step.data(), last, index);
    if (index < 0)
      index += std::ssize(elements);
    if (error == std::errc{} && end == last && index >= 0
        && index < std::ssize(elements))
      found = elements[static_cast<std::size_t>(index)];
  }
  return found;
}

} // namespace

bool is_json_pointer(std::string_view text) {
  for (auto at = text.find('~'); at != std::string_view::npos;
       at = text.find('~', at + 1))
    if (text.substr(at, 2) != "~0" && text.substr(at, 2) != "~1")
      return false;
  return text.starts_with('/');
}

api::json_value value_at_pointer(api::json_value value,
                                 std::string_view pointer) {
  while (!pointer.empty()) {
    const auto end = std::min(pointer.find('/', 1), pointer.size());
    const auto child =
        child_at_step(value, unescape_step(pointer.substr(1, end - 1)));
    if (!child)
      return {};
    value = *child;
    pointer.remove_prefix(end);
  }
  return value;
}

std::string text_at_pointer(std::string_view payload,
                            std::string_view pointer) {
  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  while (payload.starts_with(byte_order_mark))
    payload.remove_prefix(byte_order_mark.size());
  const auto parsed = api::read_json(payload);
  if (!std::holds_alternative<api::json_value>(parsed))
    return {};
  const auto value =
      value_at_pointer(std::get<api::json_value>(parsed), pointer);
  if (value.kind == api::json_kind::null)
    return {};
  if (value.kind == api::json_kind::string)
    if (auto text = api::unescape(value))
      return std::move(*text);
  return std::string{value.text};
}

} // namespace postrider
