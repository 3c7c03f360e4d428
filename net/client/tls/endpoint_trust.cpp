#include "net/client/tls/endpoint_trust.hpp"

#include "core/crypto/pem.hpp"

#include <openssl/err.h>
#include <openssl/x509_vfy.h>

#include <memory>

namespace postrider::net::client {

namespace {

/// The result of verifying against `own` alone. On success, `check` gets the
/// verified chain, whose earliest expiry limits session resumption.
int verify_against(X509_STORE_CTX* check, const ca_bundle& own) {
  const std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store{
      X509_STORE_new(), X509_STORE_free};
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> trial{
      X509_STORE_CTX_new(), X509_STORE_CTX_free};
  if (!store || !trial)
    return X509_V_ERR_OUT_OF_MEM;
  for (const auto& certificate : pem::read_chain(own.pem))
    if (X509_STORE_add_cert(store.get(), certificate.get()) != 1)
      return X509_V_ERR_OUT_OF_MEM;
  if (X509_STORE_CTX_init(trial.get(), store.get(),
                          X509_STORE_CTX_get0_cert(check),
                          X509_STORE_CTX_get0_untrusted(check))
          != 1
      || X509_VERIFY_PARAM_set1(X509_STORE_CTX_get0_param(trial.get()),
                                X509_STORE_CTX_get0_param(check))
             != 1)
    return X509_V_ERR_OUT_OF_MEM;
  X509_STORE_CTX_set_flags(trial.get(), X509_V_FLAG_PARTIAL_CHAIN);
  if (X509_verify_cert(trial.get()) != 1) {
    const int error = X509_STORE_CTX_get_error(trial.get());
    return error == X509_V_OK ? X509_V_ERR_UNSPECIFIED : error;
  }
  X509_STORE_CTX_set0_verified_chain(check,
                                     X509_STORE_CTX_get1_chain(trial.get()));
  return X509_V_OK;
}

} // namespace

bool is_unknown_issuer(long verify_error) {
  // The first is the result for a CA with the same name and another key.
  return verify_error == X509_V_ERR_CERT_SIGNATURE_FAILURE
         || verify_error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT
         || verify_error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY
         || verify_error == X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE
         || verify_error == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT
         || verify_error == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN;
}

bool verify_with_endpoint_trust(X509_STORE_CTX* check, const ca_bundle& own) {
  const int own_error = verify_against(check, own);
  // A leftover would make the next wait for the socket look like a failure.
  ERR_clear_error();
  if (own_error == X509_V_OK || X509_verify_cert(check) == 1)
    return true;
  // The trust store that knows the issuer has the real reason.
  if (is_unknown_issuer(X509_STORE_CTX_get_error(check)))
    X509_STORE_CTX_set_error(check, own_error);
  return false;
}

} // namespace postrider::net::client
