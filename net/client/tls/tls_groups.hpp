#pragma once

struct ssl_ctx_st;

namespace postrider::net::client {

/// If the system's OpenSSL configuration puts P-384 or P-521 first and also
/// allows X25519 or P-256, moves that one to the front: in OpenSSL 3.0 their
/// key exchange costs over 3 ms, even when a TLS 1.3 session is resumed. No
/// group is added or removed, and any other first choice, such as a
/// post-quantum one, stays.
void prefer_fast_group(ssl_ctx_st* context);

} // namespace postrider::net::client
