#include "core/crypto/pem.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>
#include <new>

namespace postrider::pem {

namespace {

/// OpenSSL's security level 2, which our TLS contexts use.
constexpr int min_security_bits = 112;
constexpr std::string_view begin_marker = "-----BEGIN ";

bool mentions(std::string_view text, std::string_view part) {
  return text.find(part) != text.npos;
}

/// OpenSSL skips a block whose markers do not start a line, which would
/// silently shorten a chain that was concatenated from several files.
auto open_normalized(std::string_view text) {
  std::string clean = "\n";
  for (; !text.empty(); text.remove_prefix(1)) {
    const char c = text.front();
    if (text.starts_with(begin_marker))
      clean += '\n';
    const bool blank = c == ' ' || c == '\t' || c == '\n';
    const bool printable = c > ' ' && c <= '~';
    if (printable || (blank && clean.back() != '\n'))
      clean += c;
  }
  std::unique_ptr<BIO, decltype(&BIO_free_all)> input{BIO_new(BIO_s_mem()),
                                                      BIO_free_all};
  BIO_write(input.get(), clean.data(), static_cast<int>(clean.size()));
  return input;
}

/// The default callback would prompt on the terminal.
int refuse_passphrase(char*, int, int, void*) {
  return -1;
}

std::string not_pem(std::string_view text, const std::string& label,
                    const std::string& tool) {
  // An ASN.1 SEQUENCE tag, and somewhere the tag of an INTEGER.
  if (text.starts_with('\x30') && mentions(text, "\x02"))
    return "is binary DER or PKCS#12, not PEM (convert it: openssl " + tool
           + " -inform DER -in FILE, or openssl pkcs12 -nodes -in FILE)";
  return "has no " + std::string{begin_marker} + label + "----- block";
}

bool is_weak(const certificate_ptr& certificate) {
  if (EVP_PKEY_get_security_bits(X509_get0_pubkey(certificate.get()))
      < min_security_bits)
    return true;
  // Nobody relies on the signature of a self-signed certificate.
  if ((X509_get_extension_flags(certificate.get()) & EXFLAG_SS) != 0)
    return false;
  int bits = 0;
  X509_get_signature_info(certificate.get(), nullptr, nullptr, &bits, nullptr);
  return bits < min_security_bits;
}

std::string format_time(const ASN1_TIME* time) {
  std::tm parts{};
  ASN1_TIME_to_tm(time, &parts);
  char text[32];
  return {text, std::strftime(text, sizeof text, "%F %T UTC", &parts)};
}

} // namespace

void deleter::operator()(x509_st* certificate) const {
  X509_free(certificate);
}

void deleter::operator()(evp_pkey_st* key) const {
  EVP_PKEY_free(key);
}

std::vector<certificate_ptr> read_chain(std::string_view text) {
  const auto input = open_normalized(text);
  std::vector<certificate_ptr> chain;
  while (auto* next = PEM_read_bio_X509_AUX(input.get(), nullptr,
                                            refuse_passphrase, nullptr))
    chain.emplace_back(next);
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE)
    chain.clear();
  ERR_clear_error();
  return chain;
}

std::string write_chain(const std::vector<certificate_ptr>& chain) {
  const std::unique_ptr<BIO, decltype(&BIO_free_all)> output{
      BIO_new(BIO_s_mem()), BIO_free_all};
  for (const auto& certificate : chain)
    if (!output || PEM_write_bio_X509(output.get(), certificate.get()) != 1)
      throw std::bad_alloc{};
  std::string text(BIO_ctrl_pending(output.get()), '\0');
  BIO_read(output.get(), text.data(), static_cast<int>(text.size()));
  return text;
}

key_ptr read_key(std::string_view text) {
  key_ptr key{PEM_read_bio_PrivateKey(open_normalized(text).get(), nullptr,
                                      refuse_passphrase, nullptr)};
  ERR_clear_error();
  return key;
}

std::optional<std::string> chain_error(std::string_view chain) {
  const auto certificates = read_chain(chain);
  if (std::ranges::any_of(certificates, is_weak))
    return "contains a certificate that is too weak: use at least RSA-2048 or "
           "P-256, and SHA-256";
  if (!certificates.empty())
    return std::nullopt;
  if (mentions(chain, "CERTIFICATE-----"))
    return "contains a damaged or truncated certificate";
  if (mentions(chain, "PRIVATE KEY-----"))
    return "contains a private key but no certificate (are the files swapped?)";
  if (mentions(chain, "CERTIFICATE REQUEST-----"))
    return "is a signing request, not the certificate issued for it";
  return not_pem(chain, "CERTIFICATE", "x509");
}

std::optional<std::string> key_error(std::string_view key) {
  if (read_key(key))
    return std::nullopt;
  if (mentions(key, "ENCRYPTED"))
    return "is encrypted (remove the passphrase: openssl pkey -in FILE)";
  if (mentions(key, "PRIVATE KEY-----"))
    return "contains a damaged, truncated or unsupported private key";
  if (mentions(key, "CERTIFICATE-----"))
    return "contains a certificate but no private key (are the files swapped?)";
  return not_pem(key, "PRIVATE KEY", "pkey");
}

std::optional<std::string> pair_error(std::string_view chain,
                                      std::string_view key) {
  const auto certificates = read_chain(chain);
  const auto secret = read_key(key);
  const auto match = std::ranges::find_if(certificates, [&](const auto& one) {
    return secret && X509_check_private_key(one.get(), secret.get()) == 1;
  });
  ERR_clear_error();
  if (match == certificates.end())
    return "does not match the certificate";
  if (match != certificates.begin())
    return "matches a later certificate of the chain: put the server's "
           "certificate first";
  return std::nullopt;
}

std::optional<std::string>
validity_error(std::string_view chain,
               std::chrono::system_clock::time_point now) {
  const auto certificates = read_chain(chain);
  if (certificates.empty())
    return std::nullopt;
  auto time = std::chrono::system_clock::to_time_t(now);
  const auto* start = X509_get0_notBefore(certificates.front().get());
  const auto* end = X509_get0_notAfter(certificates.front().get());
  if (X509_cmp_time(end, &time) < 0)
    return "expired at " + format_time(end);
  if (X509_cmp_time(start, &time) > 0)
    return "is not valid before " + format_time(start);
  return std::nullopt;
}

} // namespace postrider::pem
