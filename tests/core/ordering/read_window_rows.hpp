#pragma once

#include "core/ordering/read_window.hpp"

#include <cstdint>
#include <vector>

namespace postrider::testing {

inline delivery row(std::int64_t id, std::int64_t endpoint = 1,
                    std::uint16_t partition = 0) {
  delivery out;
  out.id = id;
  out.endpoint = endpoint;
  out.partition = partition;
  return out;
}

inline std::vector<std::int64_t> ids_of(const std::vector<delivery>& rows) {
  std::vector<std::int64_t> out;
  for (const auto& one : rows)
    out.push_back(one.id);
  return out;
}

/// A window that starts at 0 and has looked once, with nothing running.
inline read_window started(read_limits limits, std::int64_t allocated) {
  read_window out{limits};
  out.restart(0);
  out.saw({1, {}}, allocated);
  out.next_late();
  return out;
}

/// What the next question has for an answer, as far as the window takes it.
inline std::vector<delivery> take(read_window& window,
                                  const std::vector<delivery>& rows) {
  const auto range = window.next();
  return range ? window.take(*range, rows) : std::vector<delivery>{};
}

} // namespace postrider::testing
