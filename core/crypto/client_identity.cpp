#include "core/crypto/client_identity.hpp"

#include "core/crypto/signature.hpp"
#include "core/crypto/stored_identity.hpp"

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
// OpenSSL verifies no signature of a larger one.
constexpr int max_key_bits = 16'384;

// Else OpenSSL would ask on the terminal.
int no_password(char*, int, int, void*) {
  return 0;
}

/// Decoding a DSA or DH key in PKCS #8 computes its public half, which can take
/// minutes with large parameters. A 3072-bit DSA key has under 1,000 bytes.
bool is_slow_to_decode(std::string_view key) {
  constexpr long max_size = 1200;
  const auto blocks = over(key);
  bool slow = false;
  while (!slow && BIO_ctrl_pending(blocks.get()) > 0) {
    char* name = nullptr;
    char* header = nullptr;
    unsigned char* bytes = nullptr;
    long size = 0;
    if (PEM_read_bio(blocks.get(), &name, &header, &bytes, &size) != 1)
      continue;
    const unsigned char* at = bytes;
    const std::unique_ptr<PKCS8_PRIV_KEY_INFO,
                          release<PKCS8_PRIV_KEY_INFO_free>>
        info{d2i_PKCS8_PRIV_KEY_INFO(nullptr, &at, size)};
    const ASN1_OBJECT* algorithm = nullptr;
    if (info && size > max_size
        && PKCS8_pkey_get0(&algorithm, nullptr, nullptr, nullptr, info.get())
               == 1) {
      const int type = EVP_PKEY_type(OBJ_obj2nid(algorithm));
      slow =
          type == EVP_PKEY_DSA || type == EVP_PKEY_DH || type == EVP_PKEY_DHX;
    }
    OPENSSL_free(name);
    OPENSSL_free(header);
    OPENSSL_clear_free(bytes, static_cast<std::size_t>(size));
  }
  ERR_clear_error();
  return slow;
}

} // namespace

std::variant<client_identity, std::string>
read_client_identity(std::string_view certificate, std::string_view key,
                     std::string_view owner, std::chrono::sys_seconds now) {
  constexpr auto too_large =
      "the key is too large: use RSA with at most 16384 bits, or P-256";
  if (is_slow_to_decode(key))
    return too_large;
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
  if (EVP_PKEY_get_bits(secret.get()) > max_key_bits)
    return too_large;
  const bool fits = X509_check_private_key(leaf.get(), secret.get()) == 1;
  ERR_clear_error();
  if (!fits)
    return "the key does not match the first certificate";
  auto today = std::chrono::system_clock::to_time_t(now);
  if (X509_cmp_time(X509_get0_notAfter(leaf.get()), &today) < 0)
    return "the certificate has expired";
  return stored_client_identity(certificate, key, owner);
}

client_identity stored_client_identity(std::string_view certificate,
                                       std::string_view key,
                                       std::string_view owner) {
  std::string all{owner};
  all.append(1, '\0').append(certificate).append(1, '\0').append(key);
  return client_identity{std::string{certificate}, std::string{key},
                         sha256(all)};
}

} // namespace postrider
