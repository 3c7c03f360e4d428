#pragma once

#include "core/ascii.hpp"
#include "core/text/text_decoder.hpp"
#include "core/uuid.hpp"

#include <algorithm>

namespace postrider {

/// A UUID, with or without hyphens, or a ULID. Digits alone may be a counter.
inline bool is_globally_unique(std::string_view id) {
  const auto has_only = [&](std::string_view alphabet) {
    return fold_case(id).find_first_not_of(alphabet) == std::string::npos;
  };
  if (std::ranges::all_of(id, is_digit))
    return false;
  return parse_uuid(id) || (id.size() == 32 && has_only("0123456789abcdef"))
         || (id.size() == 26 && id[0] <= '7'
             && has_only("0123456789abcdefghjkmnpqrstvwxyz"));
}

} // namespace postrider
