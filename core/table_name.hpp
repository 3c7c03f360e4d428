#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace postrider {

struct table_name {
  std::string schema; ///< empty for the default
  std::string name;
};

/// Reads `NAME` or `SCHEMA.NAME`. A name with a dot needs double quotes or
/// backticks.
inline std::optional<table_name> split_table_name(std::string_view text) {
  const auto take_part = [&] {
    const auto close = text.starts_with('"') || text.starts_with('`')
                           ? text.find(text.front(), 1)
                           : text.npos;
    const bool quoted = close != text.npos;
    const auto part =
        quoted ? text.substr(1, close - 1) : text.substr(0, text.find('.'));
    text.remove_prefix(part.size() + (quoted ? 2 : 0));
    return std::string{part};
  };
  table_name out{"", take_part()};
  if (!out.name.empty() && text.starts_with('.')) {
    text.remove_prefix(1);
    out = {out.name, take_part()};
  }
  if (out.name.empty() || !text.empty())
    return std::nullopt;
  return out;
}

} // namespace postrider
