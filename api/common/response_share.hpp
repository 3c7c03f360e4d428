#pragma once

#include "api/common/call.hpp"

namespace postrider::api {

/// The bytes of the responses that tenants' keys and portal tokens have not yet
/// read. Each tenant has a share, as with request bodies.
inline constexpr std::size_t response_buffer_limit = std::size_t{64} << 20;

/// Counts a response over 8 KiB against its tenant's share until it is written.
/// Beyond that share, the response to a read becomes 503. After any other
/// request the connection is closed, since 503 says that nothing was done.
void hold_to_response_share(const call& to, net::server_response& response);

} // namespace postrider::api
