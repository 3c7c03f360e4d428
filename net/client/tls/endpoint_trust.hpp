#pragma once

#include "core/crypto/ca_bundle.hpp"

struct x509_store_ctx_st;

namespace postrider::net::client {

/// Verifies a server's chain as `X509_verify_cert` does, but also accepts one
/// that leads to any certificate of `own`. Name, purpose, validity and key size
/// are checked in both cases. `own` is decoded for this call alone, so nothing
/// is kept for an endpoint, and no other handshake can see its certificates.
bool verify_with_endpoint_trust(x509_store_ctx_st* check, const ca_bundle& own);

/// The `X509_V_ERR_` code says that the chain leads to nothing trusted.
bool is_unknown_issuer(long verify_error);

} // namespace postrider::net::client
