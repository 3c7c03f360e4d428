#pragma once

#include "core/attempt.hpp"

#include <cstddef>

namespace postrider::net::client {

/// Converts a gzip, deflate, UTF-16 or Latin-1 `body_excerpt` to UTF-8, and
/// replaces any other compressed body with a note. Never inflates or returns
/// more than `limit` bytes.
void decode_response_text(attempt_result& result, std::size_t limit);

} // namespace postrider::net::client
