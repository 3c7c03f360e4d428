#include "net/client/tls/tls.hpp"

#include "core/endpoint_extras.hpp"
#include "core/http/address.hpp"
#include "core/text/input_file.hpp"
#include "net/client/tls/endpoint_trust.hpp"
#include "net/client/tls/tls_groups.hpp"
#include "net/client/tls/tls_state.hpp"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <stdexcept>

namespace postrider::net::client {

namespace {

// SSL_set_tlsext_host_name is a macro with a cast that our warnings forbid.
bool send_name(SSL* tls, const std::string& name) {
  return SSL_ctrl(tls, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
                  const_cast<char*>(name.c_str()))
         == 1;
}

bool offer_protocols(SSL* tls, bool http2) {
  const std::string_view list = http2 ? "\x02h2\x08http/1.1" : "\x08http/1.1";
  return SSL_set_alpn_protos(
             tls, reinterpret_cast<const unsigned char*>(list.data()),
             static_cast<unsigned>(list.size()))
         == 0;
}

// Parsing it takes a tenth of a second, so all clients share it.
X509_STORE* system_store() {
  static const std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store{
      [] {
        auto* made = X509_STORE_new();
        // A machine without one trusts nobody, which each handshake will say.
        X509_STORE_set_default_paths(made);
        ERR_clear_error();
        return made;
      }(),
      X509_STORE_free};
  return store.get();
}

/// Trusts every certificate in a PEM file; throws `input_error`.
void load_ca_file(X509_STORE* store, const std::string& path) {
  constexpr std::size_t max_size = 16 << 20;
  const auto text = normalize_lines(input_file{path}.read_text(max_size));
  const std::unique_ptr<BIO, decltype(&BIO_free)> input{
      BIO_new_mem_buf(text.data(), static_cast<int>(text.size())), BIO_free};
  char no_password[] = "";
  ERR_clear_error();
  int added = 0;
  while (auto* certificate = PEM_read_bio_X509_AUX(input.get(), nullptr,
                                                   nullptr, no_password)) {
    added += X509_STORE_add_cert(store, certificate);
    X509_free(certificate);
  }
  const bool at_end =
      ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  if (added == 0 || !at_end)
    throw input_error{"it must contain one or more in PEM format"};
}

bool show_identity(ssl_st* tls, const client_identity& who) {
  const auto over = [](const std::string& text) {
    return std::unique_ptr<BIO, decltype(&BIO_free_all)>{
        BIO_new_mem_buf(text.data(), static_cast<int>(text.size())),
        BIO_free_all};
  };
  using certificate_ptr = std::unique_ptr<X509, decltype(&X509_free)>;
  const auto chain = over(who.certificate);
  const auto next = [&] {
    return certificate_ptr{
        PEM_read_bio_X509(chain.get(), nullptr, nullptr, nullptr), X509_free};
  };
  const auto leaf = next();
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key{
      PEM_read_bio_PrivateKey(over(who.key).get(), nullptr, nullptr, nullptr),
      EVP_PKEY_free};
  bool good = leaf && key && SSL_use_certificate(tls, leaf.get()) == 1
              && SSL_use_PrivateKey(tls, key.get()) == 1;
  // The macro for it has a cast that our warnings forbid; 1: it is kept by us.
  while (const auto more = good ? next() : certificate_ptr{nullptr, X509_free})
    good = SSL_ctrl(tls, SSL_CTRL_CHAIN_CERT, 1, more.get()) == 1;
  ERR_clear_error();
  return good;
}

// Decoding a private key costs more than a resumed handshake, which needs none.
int on_certificate_request(SSL* tls, void*) noexcept {
  auto& state = state_of(tls);
  if (state.established && state.late_request == late_request_rule::suspend)
    return -1;
  if (state.established && state.late_request == late_request_rule::refuse) {
    state.refused_late_request = true;
    return 0;
  }
  if (state.identity && SSL_get_certificate(tls) == nullptr)
    state.identity_unusable = !show_identity(tls, *state.identity);
  return state.identity_unusable ? 0 : 1;
}

int on_server_chain(X509_STORE_CTX* check, void*) noexcept {
  const auto* tls = static_cast<const SSL*>(
      X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx()));
  const auto& own = state_of(tls).authorities;
  try {
    const bool trusted = own ? verify_with_endpoint_trust(check, *own)
                             : X509_verify_cert(check) == 1;
    return trusted ? 1 : 0;
  } catch (const std::bad_alloc&) {
    X509_STORE_CTX_set_error(check, X509_V_ERR_OUT_OF_MEM);
    return 0;
  }
}

int on_new_session(SSL* tls, SSL_SESSION* session) noexcept {
  try {
    if (auto& resumption = state_of(tls).resumption)
      resumption->store(tls, session);
  } catch (const std::bad_alloc&) {
    // The next handshake is a full one.
  }
  return 0; // no reference is kept
}

// Tickets, key updates and warnings are processed on the loop, and `SSL_read`
// does not return while they keep coming. Each takes two or three steps.
constexpr int max_late_steps = 256;

void on_protocol_step(const SSL* tls, int where, int alert) noexcept {
  auto& state = state_of(tls);
  if (where == SSL_CB_WRITE_ALERT && (alert & 0xff) == SSL_AD_NO_RENEGOTIATION)
    state.refused_renegotiation = true;
  if (state.established)
    ++state.late_steps;
  else
    state.established = (where & SSL_CB_HANDSHAKE_DONE) != 0;
}

long on_socket_call(BIO* socket, int call, const char*, std::size_t wanted, int,
                    long, int result, std::size_t* got) noexcept {
  if (call != (BIO_CB_READ | BIO_CB_RETURN))
    return result;
  auto& state = *reinterpret_cast<tls_state*>(BIO_get_callback_arg(socket));
  state.socket_empty =
      result > 0 ? *got < wanted : BIO_should_retry(socket) != 0;
  if (state.late_steps <= max_late_steps)
    return result;
  BIO_clear_retry_flags(socket);
  return -1;
}

std::string session_key(const url& where, const std::string& tenant,
                        const tls_state& of) {
  const std::string ca = of.authorities ? of.authorities->id : "";
  // Only the ids can contain a NUL.
  return where.host + '\0' + std::to_string(where.port) + '\0' + tenant + '\0'
         + std::to_string(ca.size()) + '\0' + ca
         + (of.identity ? of.identity->id : "");
}

} // namespace

void ssl_release::operator()(ssl_st* tls) const {
  const std::unique_ptr<tls_state> state{
      static_cast<tls_state*>(SSL_get_ex_data(tls, 0))};
  SSL_free(tls);
}
void ssl_release::operator()(ssl_ctx_st* context) const {
  SSL_CTX_free(context);
}

tls_context::tls_context(const std::string& ca_file)
    : context_{SSL_CTX_new(TLS_client_method())},
      sessions_{std::make_shared<tls_session_cache>()} {
  if (!context_)
    throw std::runtime_error{"OpenSSL initialization failed"};
  auto* context = context_.get();
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_security_level(context, 2);
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_cert_verify_callback(context, on_server_chain, nullptr);
  prefer_fast_group(context);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_CLIENT
                                              | SSL_SESS_CACHE_NO_INTERNAL);
  SSL_CTX_sess_set_new_cb(context, on_new_session);
  SSL_CTX_set_info_callback(context, on_protocol_step);
  SSL_CTX_set_cert_cb(context, on_certificate_request, nullptr);
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION);
  // One system call for all records that have arrived, not two for each.
  SSL_CTX_set_read_ahead(context, 1);
  SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE
                                | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER
                                | SSL_MODE_RELEASE_BUFFERS);
  if (ca_file.empty()) {
    SSL_CTX_set1_cert_store(context, system_store());
    return;
  }
  try {
    load_ca_file(SSL_CTX_get_cert_store(context), ca_file);
  } catch (const input_error& error) {
    throw std::runtime_error{"cannot read certificates from the CA file '"
                             + ca_file + "'; " + error.what()};
  }
}

ssl_ptr tls_context::connect(const url& where, int socket,
                             const dial_peer& peer, const endpoint_extras* as,
                             bool may_resume) const {
  ssl_ptr tls{SSL_new(context_.get())};
  auto owned = std::make_unique<tls_state>();
  if (!tls || SSL_set_ex_data(tls.get(), 0, owned.get()) != 1)
    return nullptr;
  auto* state = owned.release(); // `ssl_release` deletes it
  if (SSL_set_fd(tls.get(), socket) != 1
      || !offer_protocols(tls.get(), peer.offer_http2))
    return nullptr;
  BIO_set_callback_ex(SSL_get_rbio(tls.get()), on_socket_call);
  BIO_set_callback_arg(SSL_get_rbio(tls.get()), reinterpret_cast<char*>(state));
  if (as != nullptr) {
    state->identity = as->identity;
    state->authorities = as->authorities;
  }
  state->for_endpoint = !peer.tenant.empty();
  // RFC 8740 allows the offer beside h2: the server may select HTTP/1.1.
  state->offered_late_authentication = state->identity && !where.broker;
  if (state->offered_late_authentication)
    SSL_set_post_handshake_auth(tls.get(), 1);
  state->counted = counted_;
  if (!peer.tenant.empty())
    state->resumption.emplace(sessions_,
                              session_key(where, peer.tenant, *state));
  if (state->resumption && may_resume)
    state->resumption->offer(tls.get());
  else
    SSL_set_options(tls.get(), SSL_OP_NO_TICKET);
  SSL_set_connect_state(tls.get());
  auto* verify = SSL_get0_param(tls.get());
  bool bound = false;
  if (where.literal) {
    bound = X509_VERIFY_PARAM_set1_ip_asc(verify, where.host.c_str()) == 1;
  } else {
    // The subject's common name is no host name.
    X509_VERIFY_PARAM_set_hostflags(verify,
                                    X509_CHECK_FLAG_NEVER_CHECK_SUBJECT
                                        | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    bound = X509_VERIFY_PARAM_set1_host(verify, where.host.data(),
                                        where.host.size())
                == 1
            && send_name(tls.get(), where.host);
  }
  // Without the name to check, any certificate would do.
  return bound ? std::move(tls) : nullptr;
}

bool tls_context::may_race(std::chrono::steady_clock::time_point now) const {
  auto next = next_race_.load();
  return now >= next
         && next_race_.compare_exchange_strong(
             next, now + std::chrono::milliseconds{50});
}

bool offered_session(const ssl_st* tls) {
  const auto& resumption = state_of(tls).resumption;
  return resumption && resumption->offered();
}

std::string_view selected_protocol(const ssl_st* tls) {
  const unsigned char* name = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(tls, &name, &size);
  return {reinterpret_cast<const char*>(name), size};
}

} // namespace postrider::net::client
