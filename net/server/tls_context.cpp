#include "core/crypto/pem.hpp"
#include "net/http_server.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <stdexcept>

namespace postrider::net {

server_tls make_server_tls(std::string_view chain, std::string_view key) {
  const auto require = [](bool succeeded) {
    if (succeeded)
      return;
    const char* reason = ERR_reason_error_string(ERR_peek_last_error());
    ERR_clear_error();
    throw std::runtime_error{
        std::string{"cannot use the TLS certificate and key: "}
        + (reason ? reason : "invalid PEM")};
  };
  const auto certificates = pem::read_chain(chain);
  const auto secret = pem::read_key(key);
  server_tls result{SSL_CTX_new(TLS_server_method()), SSL_CTX_free};
  auto* context = result.get();
  require(context && secret && !certificates.empty());

  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_security_level(context, 2);
  require(SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1);
  // No resumption: it would need a bounded cache or rotating ticket keys.
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context, 0);
  SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
  SSL_CTX_set_read_ahead(context, 1);

  require(SSL_CTX_use_certificate(context, certificates.front().get()) == 1
          && SSL_CTX_use_PrivateKey(context, secret.get()) == 1
          && SSL_CTX_check_private_key(context) == 1);
  // SSL_CTX_add1_chain_cert, without the macro's C-style cast.
  for (std::size_t i = 1; i < certificates.size(); ++i)
    require(SSL_CTX_ctrl(context, SSL_CTRL_CHAIN_CERT, 1, certificates[i].get())
            == 1);
  return result;
}

} // namespace postrider::net
