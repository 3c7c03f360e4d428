#pragma once

#include "core/ascii.hpp"

#include <algorithm>
#include <string_view>

namespace postrider {

/// Whether Svix could have assigned this id: `prefix` and 27 base-62 digits.
/// Postrider's own ids have 26.
inline bool is_svix_id(std::string_view prefix, std::string_view id) {
  return id.size() == prefix.size() + 27 && id.starts_with(prefix)
         && std::ranges::all_of(id.substr(prefix.size()), [](char c) {
              return is_digit(c)
                     || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z');
            });
}

} // namespace postrider
