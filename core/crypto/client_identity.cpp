#include "core/crypto/client_identity.hpp"

#include "core/crypto/signature.hpp"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <memory>

namespace postrider {

namespace {

template <auto Free>
struct release {
  template <class T>
  void operator()(T* what) const {
    Free(what);
  }
};
using bio_ptr = std::unique_ptr<BIO, release<BIO_free_all>>;
using certificate_ptr = std::unique_ptr<X509, release<X509_free>>;
using key_ptr = std::unique_ptr<EVP_PKEY, release<EVP_PKEY_free>>;

bio_ptr over(std::string_view text) {
  return bio_ptr{BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))};
}

constexpr int least_security = 112;

// Else OpenSSL would ask on the terminal.
int no_password(char*, int, int, void*) {
  return 0;
}

} // namespace

std::variant<client_identity, std::string>
read_client_identity(std::string_view certificate, std::string_view key,
                     std::string_view owner, std::chrono::sys_seconds now) {
  const auto chain = over(certificate);
  const certificate_ptr leaf{
      PEM_read_bio_X509(chain.get(), nullptr, no_password, nullptr)};
  const key_ptr secret{
      PEM_read_bio_PrivateKey(over(key).get(), nullptr, no_password, nullptr)};
  ERR_clear_error();
  if (!leaf)
    return "the certificate must be in PEM (-----BEGIN CERTIFICATE-----)";
  if (!secret)
    return "the key must be a private key in PEM without a password";
  // Fewer, and TLS would refuse to use it.
  if (EVP_PKEY_get_security_bits(secret.get()) < least_security)
    return "the key is too weak: use RSA with 2048 bits or more, or P-256";
  const bool fits = X509_check_private_key(leaf.get(), secret.get()) == 1;
  ERR_clear_error();
  if (!fits)
    return "the key does not match the first certificate";
  auto today = std::chrono::system_clock::to_time_t(now);
  if (X509_cmp_time(X509_get0_notAfter(leaf.get()), &today) < 0)
    return "the certificate has expired";
  std::string all{owner};
  all.append(1, '\0').append(certificate).append(1, '\0').append(key);
  return client_identity{std::string{certificate}, std::string{key},
                         sha256(all)};
}

} // namespace postrider
