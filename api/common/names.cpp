#include "api/common/names.hpp"

#include "core/ascii.hpp"

#include <algorithm>

namespace postrider::api {

bool is_type_pattern(std::string_view text) {
  if (text.ends_with(".*"))
    text.remove_suffix(2);
  else if (text.ends_with("/*") || text.ends_with(":*"))
    text.remove_suffix(1);
  else if (text == "*")
    return true;
  return is_event_type(text);
}

std::optional<bool> parse_boolean(std::string_view text) {
  const auto word = ascii_lower(text);
  if (word == "true" || word == "1")
    return true;
  if (word == "false" || word == "0")
    return false;
  return std::nullopt;
}

std::string ascii_lower(std::string_view text) {
  std::string out{text};
  std::transform(out.begin(), out.end(), out.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c;
  });
  return out;
}

} // namespace postrider::api
