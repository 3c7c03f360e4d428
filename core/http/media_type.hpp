#pragma once

#include "core/ascii.hpp"

#include <algorithm>
#include <string_view>

namespace postrider {

/// A media type with optional parameters, visible ASCII and spaces.
inline bool is_media_type(std::string_view text) {
  auto type = trim(text.substr(0, text.find(';')));
  auto slash = type.find('/');
  if (text.size() > 255 || slash == 0 || slash == type.npos
      || slash + 1 == type.size())
    return false;
  return std::ranges::all_of(text, [](char c) { return c >= 0x20 && c < 0x7f; })
         && type.find_first_of(" ,\"") == type.npos
         && type.find('/', slash + 1) == type.npos;
}

} // namespace postrider
