#pragma once

#include "api/common/call.hpp"

namespace postrider::api {

/// Continues an authenticated call with `then` once its body is in memory.
/// Responds with 503 if the caller's share of the buffered bytes is used up.
void receive_body(call_ptr request, void (*then)(call_ptr));

} // namespace postrider::api
