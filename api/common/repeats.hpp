#pragma once

#include "api/common/call.hpp"

namespace postrider::api {

/// Goes on with `then` unless the call has come before under its
/// Idempotency-Key: then its first answer is given again, marked as such; 409
/// while that is not there yet, 422 when another call came with the key. For
/// 24 h; what ended with 429 or 5xx may be tried again.
///
/// Routes that set `deduplicates` do not go this way: that of one event, whose
/// key is kept in the event's transaction, and those that read a payload.
/// Erasure cannot find a stored response, so none may show a stored payload.
void make_once(call_ptr request, void (*then)(call_ptr));

/// Answers a call that `make_once` has let through.
void answer_and_keep(call_ptr to, net::server_response response);

} // namespace postrider::api
