#pragma once

#include "api/common/call.hpp"

#include <string_view>

namespace postrider::api {

inline constexpr std::string_view incoming_prefix = "/in/";

/// Handles a request whose path starts with `incoming_prefix`. Its signature
/// takes the place of an API key.
void receive_webhook(call_ptr request);

} // namespace postrider::api
