#pragma once

#include <string_view>

namespace postrider::net::client {

/// Whether a server's first bytes are a record with a whole TLS 1.3 ServerHello
/// that accepts our ticket. Such a handshake has no certificates, and its key
/// exchange uses the group that we chose.
bool accepts_ticket(std::string_view received);

} // namespace postrider::net::client
