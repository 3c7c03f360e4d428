#include "net/known_server.hpp"

#include "core/crypto/pem.hpp"

#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <memory>

namespace postrider::net {

namespace {

bool share_a_name(X509* left, X509* right) {
  const auto names_of = [](X509* certificate) {
    return std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)>{
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(
            certificate, NID_subject_alt_name, nullptr, nullptr)),
        GENERAL_NAMES_free};
  };
  // sk_GENERAL_NAME_value, without the macro's C-style cast.
  const auto at = [](const auto& names, int index) {
    return static_cast<GENERAL_NAME*>(OPENSSL_sk_value(
        reinterpret_cast<const OPENSSL_STACK*>(names.get()), index));
  };
  const auto ours = names_of(left);
  const auto theirs = names_of(right);
  for (int i = 0; i < sk_GENERAL_NAME_num(ours.get()); ++i) {
    auto* name = at(ours, i);
    if (name->type != GEN_DNS && name->type != GEN_IPADD)
      continue;
    for (int j = 0; j < sk_GENERAL_NAME_num(theirs.get()); ++j)
      if (GENERAL_NAME_cmp(name, at(theirs, j)) == 0)
        return true;
  }
  return false;
}

/// Verifies everything about the peer's certificate except its name.
bool is_issued_by(X509_STORE* issuers, X509_STORE_CTX* peer) {
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check{
      X509_STORE_CTX_new(), X509_STORE_CTX_free};
  if (!check
      || X509_STORE_CTX_init(check.get(), issuers,
                             X509_STORE_CTX_get0_cert(peer),
                             X509_STORE_CTX_get0_untrusted(peer))
             != 1
      || X509_STORE_CTX_set_default(check.get(), "ssl_server") != 1)
    return false;
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(check.get()), 2);
  X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_PARTIAL_CHAIN);
  return X509_verify_cert(check.get()) == 1;
}

bool is_known_server(X509_STORE_CTX* peer, const std::string& known) {
  const auto chain = pem::read_chain(known);
  if (chain.empty())
    return false;
  auto* presented = X509_STORE_CTX_get0_cert(peer);
  if (X509_cmp(presented, chain.front().get()) == 0)
    return true;
  const std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> issuers{
      X509_STORE_new(), X509_STORE_free};
  if (!issuers || !share_a_name(chain.front().get(), presented))
    return false;
  for (const auto& certificate : chain)
    X509_STORE_add_cert(issuers.get(), certificate.get());
  return is_issued_by(issuers.get(), peer)
         || is_issued_by(X509_STORE_CTX_get0_store(peer), peer);
}

} // namespace

void accept_known_server(ssl_ctx_st* context, const std::string& chain) {
  SSL_CTX_set_cert_verify_callback(
      context,
      [](X509_STORE_CTX* peer, void* known) noexcept {
        return is_known_server(peer, *static_cast<const std::string*>(known))
                       || X509_verify_cert(peer) == 1
                   ? 1
                   : 0;
      },
      const_cast<std::string*>(&chain));
}

} // namespace postrider::net
