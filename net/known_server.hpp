#pragma once

#include <string>

struct ssl_ctx_st;

namespace postrider::net {

/// Makes a TLS client also accept, at any address, the server that is
/// configured with the PEM `chain`. That server presents either the chain's
/// first certificate or, around a renewal, a valid one for the same name from
/// an issuer that is trusted or in the chain. `chain` must outlive all
/// handshakes.
void accept_known_server(ssl_ctx_st* context, const std::string& chain);

} // namespace postrider::net
