// Explains why TLS failed, and what would fix it.
#include "net/client/tls/endpoint_trust.hpp"
#include "net/client/tls/tls.hpp"
#include "net/client/tls/tls_state.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

namespace postrider::net::client {

namespace {

/// Why we did not do what the server asked for, or null.
const char* declined_request(const tls_state& of) {
  if (of.identity_unusable)
    return "cannot load the endpoint's client certificate";
  if (of.refused_late_request)
    return "the server asked for a client certificate after the TLS "
           "handshake, which HTTP/2 forbids; the next attempt uses HTTP/1.1";
  if (!of.refused_renegotiation)
    return nullptr;
  return of.identity
             ? "the server asked for TLS 1.2 renegotiation, which is not "
               "supported; if it wants the client certificate, it must enable "
               "TLS 1.3 or ask in the first handshake (for the whole host, "
               "not for one path)"
             : "the server asked for TLS 1.2 renegotiation, which is not "
               "supported; if it wants a client certificate, set "
               "client_certificate, and the server must enable TLS 1.3 or ask "
               "in the first handshake (for the whole host, not for one path)";
}

const char* verification_hint(long error, const tls_state& of) {
  if (!is_unknown_issuer(error))
    return "";
  return of.authorities
             ? "; the chain does not lead to the endpoint's ca_certificate "
               "(is an intermediate certificate missing?)"
             : "; the server must send its intermediate certificates, and a "
               "private CA needs the endpoint's ca_certificate";
}

const char* protocol_hint(int reason, const tls_state& of) {
  switch (reason) {
  case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
    return of.identity ? "; the server cannot use the client certificate's key"
                       : "; the server requires a client_certificate";
  case SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE:
    return of.identity ? "" : "; the server may require a client_certificate";
  case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
  case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
  case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
  case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
  case SSL_R_SSLV3_ALERT_CERTIFICATE_REVOKED:
  case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
    return of.identity ? "; the server rejected the client certificate"
                       : "; the server may require a client_certificate";
  case SSL_R_WRONG_VERSION_NUMBER:
    return "; the port may not use TLS";
  default:
    return "";
  }
}

} // namespace

bool received_alert() {
  const auto code = ERR_peek_last_error();
  return ERR_GET_LIB(code) == ERR_LIB_SSL
         && ERR_GET_REASON(code) > SSL_AD_REASON_OFFSET;
}

tls_fault explain_tls(const ssl_st* tls) {
  tls_fault result;
  const auto& state = state_of(tls);
  const auto code = ERR_peek_last_error();
  const auto verified = SSL_get_verify_result(tls);
  result.alert = received_alert();
  if (const auto* declined = declined_request(state)) {
    result.declined = true;
    result.what = declined;
  } else if (verified != X509_V_OK) {
    result.certificate = true;
    result.what = X509_verify_cert_error_string(verified);
    if (state.for_endpoint)
      result.what += verification_hint(verified, state);
  } else {
    const char* reason = ERR_reason_error_string(code);
    result.what = reason != nullptr ? reason : "connection closed by peer";
    if (state.for_endpoint && ERR_GET_LIB(code) == ERR_LIB_SSL)
      result.what += protocol_hint(ERR_GET_REASON(code), state);
  }
  ERR_clear_error();
  return result;
}

} // namespace postrider::net::client
