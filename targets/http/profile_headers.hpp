#pragma once

#include "core/http/header_lines.hpp"
#include "core/model.hpp"

#include <chrono>

namespace postrider {

/// Adds the headers that receivers of the system in the endpoint's `profile`
/// expect, unless `out` has them already.
void add_profile_headers(header_lines& out, const endpoint& to,
                         const event_content& event, const delivery& of,
                         std::chrono::sys_seconds now);

} // namespace postrider
