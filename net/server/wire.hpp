#pragma once

#include "net/http_server.hpp"

#include <string>
#include <string_view>

namespace postrider::net::server {

/// The response as it is sent; that to a HEAD has its length but no body. The
/// server alone sets `Content-Length` and `Connection`.
std::string to_bytes(const server_response& response, bool keep_alive,
                     std::string_view date, bool to_head = false);

} // namespace postrider::net::server
