#pragma once

#include "core/http/header.hpp"

#include <cstddef>
#include <span>

namespace postrider {

/// The bytes of the names and values.
inline std::size_t size_of_headers(std::span<const header> headers) {
  std::size_t size = 0;
  for (const auto& [name, value] : headers)
    size += name.size() + value.size();
  return size;
}

} // namespace postrider
