#include "sources/webhook/header_values.hpp"

#include "core/ascii.hpp"

#include <algorithm>
#include <cstdint>

namespace postrider::webhook {

std::string_view take_until(std::string_view& text, char separator) {
  const auto part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

std::vector<std::string_view>
tagged_values(std::string_view list, char separator, std::string_view tag) {
  std::vector<std::string_view> out;
  while (!list.empty())
    if (const auto entry = trim(take_until(list, separator));
        entry.starts_with(tag))
      out.push_back(trim(entry.substr(tag.size())));
  return out;
}

std::optional<std::chrono::sys_seconds> parse_unix_time(std::string_view text) {
  if (text.empty() || text.size() > 14 || !std::ranges::all_of(text, is_digit))
    return std::nullopt;
  std::int64_t number = 0;
  for (const char digit : text)
    number = number * 10 + (digit - '0');
  return std::chrono::sys_seconds{
      std::chrono::seconds{text.size() > 11 ? number / 1000 : number}};
}

} // namespace postrider::webhook
