#pragma once

#include "api/common/call.hpp"

#include <optional>

namespace postrider::api::svix {

/// The response, if the request is for one of the routes that need no key:
/// `health/ping` and `openapi.json`.
std::optional<net::server_response> open_response(const call& request);

} // namespace postrider::api::svix
