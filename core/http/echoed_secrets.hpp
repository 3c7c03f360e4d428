#pragma once

#include "core/attempt.hpp"
#include "core/model.hpp"

#include <span>

namespace postrider {

/// Masks, in a result's body, error text and first `Location`, what the API
/// masks of its request: the endpoint's credentials, signing secrets and long
/// custom header values, and the sensitive headers of all its events. An event
/// may be null.
void mask_echoed_secrets(attempt_result& result, const endpoint& to,
                         std::span<const event_ptr> events);

} // namespace postrider
