#pragma once

#include "core/crypto/client_identity.hpp"
#include "net/client/tls/tls_resumption.hpp"

#include <openssl/ssl.h>

#include <algorithm>
#include <memory>
#include <optional>

namespace postrider::net::client {

/// What OpenSSL's callbacks need of one connection; freed with its `SSL`.
struct tls_state {
  std::optional<tls_resumption> resumption;
  std::shared_ptr<const client_identity> identity;
  std::shared_ptr<const void> counted; ///< see `tls_context::open_connections`
  int late_steps = 0;                  ///< of the protocol, after the handshake
  bool established = false;
  bool identity_unusable = false;
  bool socket_empty = false; ///< the last read from it took all there was
};

/// Call it for each write. The limit on `late_steps` then ends a flood, but not
/// a long-lived connection with a ticket or key update for each response.
inline void allow_another_ticket(tls_state& of) {
  constexpr int steps_per_ticket = 4;
  of.late_steps = std::max(0, of.late_steps - steps_per_ticket);
}

/// For an `SSL` that `tls_context::connect` made.
inline tls_state& state_of(const SSL* tls) {
  return *static_cast<tls_state*>(SSL_get_ex_data(tls, 0));
}

} // namespace postrider::net::client
