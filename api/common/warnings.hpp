#pragma once

#include "api/common/problem.hpp"

#include <vector>

namespace postrider::api {

/// Appends the field `warnings`, unless there are none.
inline void write_warnings(json_writer& out,
                           const std::vector<fault>& warnings) {
  if (warnings.empty())
    return;
  out.key("warnings").begin_array();
  for (const auto& one : warnings)
    write_fault(out, one);
  out.end_array();
}

} // namespace postrider::api
