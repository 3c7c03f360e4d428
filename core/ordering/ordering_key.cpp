#include "core/ordering/ordering_key.hpp"

#include "core/ascii.hpp"
#include "core/http/header.hpp"
#include "core/json/json_pointer.hpp"

#include <algorithm>

namespace postrider {

std::optional<std::string> canonical_ordering_key(std::string_view text) {
  if (text.starts_with('/'))
    return canonical_ordering_key("json:" + std::string{text});
  const auto colon = text.find(':');
  std::string kind{text.substr(0, colon)};
  for (auto& letter : kind)
    letter = ascii_lower(letter);
  if (colon == std::string_view::npos) {
    if (kind == "endpoint" || kind == "event")
      return kind;
    return std::nullopt;
  }
  auto name = text.substr(colon + 1);
  name.remove_prefix(std::min(name.find_first_not_of(' '), name.size()));
  const bool valid = kind == "header" ? !refuse_header({std::string{name}, ""})
                                      : kind == "json" && is_json_pointer(name);
  if (!valid)
    return std::nullopt;
  return kind + ":" + std::string{name};
}

} // namespace postrider
