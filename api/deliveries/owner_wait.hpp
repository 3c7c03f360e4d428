#pragma once

#include "api/common/call.hpp"

#include <functional>
#include <vector>

// A cancellation or erasure may be left to the partition's owner. The request
// then waits for up to a second, without holding a query connection. It does
// not wait if too many requests are waiting already.

namespace postrider::api {

/// Calls `respond` once `has_ended` is true or the time is up.
void await_owner(call& of, store::catalog& db,
                 std::function<bool(store::catalog&)> has_ended,
                 std::function<void(call&, store::catalog&)> respond);

/// Completes `store::erase_payload` for these events, then calls `respond`.
void await_erasure(call& of, store::catalog& db,
                   const std::vector<uuid>& events,
                   std::function<void(call&)> respond);

} // namespace postrider::api
