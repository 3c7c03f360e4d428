#pragma once

#include "net/http_server.hpp"

#include <functional>
#include <string>

namespace postrider::app {

/// Verifies requests as an incoming source with this `signature` would. Throws
/// a usage `failure` if the scheme or the secret is unsuitable.
std::function<bool(const net::server_request&)>
scheme_verifier(const std::string& signature, const std::string& secret);

} // namespace postrider::app
