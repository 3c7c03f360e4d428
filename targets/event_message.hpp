#pragma once

#include "targets/target.hpp"

namespace postrider::targets {

/// One event as a signed message, for any kind of target. The endpoint's
/// template makes the payload, and its format then wraps it.
message event_message(const attempt_context& attempt,
                      const event_content& event, const wire_options& options);

} // namespace postrider::targets
