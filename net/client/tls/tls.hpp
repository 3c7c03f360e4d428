#pragma once

#include "core/http/url.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <string>
#include <string_view>

struct ssl_st;
struct ssl_ctx_st;

namespace postrider {
struct endpoint_extras;
} // namespace postrider

namespace postrider::net::client {

struct ssl_release {
  void operator()(ssl_st* tls) const;
  void operator()(ssl_ctx_st* context) const;
};
using ssl_ptr = std::unique_ptr<ssl_st, ssl_release>;

/// What a TLS handshake depends on besides the URL and the certificates.
struct dial_peer {
  std::string tenant;       ///< empty: no session is kept or resumed
  bool offer_http2 = false; ///< ALPN offers h2 before http/1.1
};

class tls_session_cache;

/// What all TLS connections of a client share: trust, rules and sessions. At
/// least TLS 1.2, no renegotiation, no early data. A session is resumed only in
/// the context that verified it, for the same host, port, tenant, client
/// certificate and endpoint's CA. Thread-safe.
class tls_context {
public:
  /// Trusts the certificates in `ca_file` (PEM), or the system's when empty.
  /// Throws `std::runtime_error` that names the file when it can't be used.
  explicit tls_context(const std::string& ca_file);

  /// The client's side of a handshake on `socket`, which will fail unless the
  /// peer proves to be `where.host`, by name or by IP address. Empty when out
  /// of memory. `as` may be null; it has the certificate to show to a peer that
  /// asks for one, and the CAs to trust besides the context's.
  ssl_ptr connect(const url& where, int socket, const dial_peer& peer,
                  const endpoint_extras* as, bool may_resume) const;

  /// Allows a second connection beside a stalled handshake, at most 20 times a
  /// second: under overload all of them stall, and more would make it worse.
  bool may_race(std::chrono::steady_clock::time_point now) const;

  /// Its connections on all loops, including those still in their handshake.
  std::size_t open_connections() const {
    return static_cast<std::size_t>(counted_.use_count() - 1);
  }

  ssl_ctx_st* native_handle() { return context_.get(); }

private:
  std::unique_ptr<ssl_ctx_st, ssl_release> context_;
  std::shared_ptr<tls_session_cache> sessions_;
  std::shared_ptr<const void> counted_ = std::make_shared<char>();
  mutable std::atomic<std::chrono::steady_clock::time_point> next_race_{};
};

/// The handshake will try to resume a session.
bool offered_session(const ssl_st* tls);

/// What ALPN has selected; empty if nothing.
std::string_view selected_protocol(const ssl_st* tls);

/// This thread's last TLS call failed because the peer sent an alert.
bool received_alert();

/// Why TLS failed.
struct tls_fault {
  bool certificate = false; ///< the peer's certificate is the reason
  bool alert = false;       ///< the peer said so, by an alert
  bool declined = false;    ///< we could not do what the peer asked for
  std::string what;         ///< for people
};
/// Explains the fault that the last call on `tls` ended with.
tls_fault explain_tls(const ssl_st* tls);

} // namespace postrider::net::client
