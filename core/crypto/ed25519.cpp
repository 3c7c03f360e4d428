#include "core/crypto/ed25519.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"

#include <openssl/crypto.h>
#include <openssl/evp.h>

#include <algorithm>
#include <stdexcept>

namespace postrider {

namespace {

constexpr std::string_view private_prefix = "whsk_";
constexpr std::string_view public_prefix = "whpk_";
constexpr std::string_view entry_prefix = "v1a,";
constexpr std::size_t half = 32; ///< the seed, and the public key
constexpr std::size_t signature_size = 64;

struct digest_deleter {
  void operator()(EVP_MD_CTX* context) const { EVP_MD_CTX_free(context); }
};
using digest_ptr = std::unique_ptr<EVP_MD_CTX, digest_deleter>;

void must(bool good) {
  if (!good)
    throw std::runtime_error("an OpenSSL ed25519 key operation failed");
}

const unsigned char* octets(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

std::string signed_text(std::string_view id, std::string_view timestamp,
                        std::string_view body) {
  std::string out;
  out.reserve(id.size() + timestamp.size() + body.size() + 2);
  out.append(id).append(1, '.').append(timestamp).append(1, '.').append(body);
  return out;
}

} // namespace

std::optional<ed25519_key> ed25519_key::from_seed(std::string_view seed) {
  if (seed.size() != half)
    return std::nullopt;
  ed25519_key out;
  out.key_ = {EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr,
                                           octets(seed), seed.size()),
              EVP_PKEY_free};
  must(out.key_ != nullptr);
  std::string shown(half, '\0');
  auto size = shown.size();
  must(
      EVP_PKEY_get_raw_public_key(
          out.key_.get(), reinterpret_cast<unsigned char*>(shown.data()), &size)
          == 1
      && size == half);
  out.seed_ = seed;
  out.public_text_ = std::string{public_prefix} + encode_base64(shown);
  return out;
}

ed25519_key ed25519_key::make() {
  return *from_seed(random_bytes(half));
}

std::optional<ed25519_key> ed25519_key::parse(std::string_view text) {
  if (!text.starts_with(private_prefix))
    return std::nullopt;
  const auto bytes = decode_base64(text.substr(private_prefix.size()));
  if (!bytes || (bytes->size() != half && bytes->size() != 2 * half))
    return std::nullopt;
  auto out = from_seed(std::string_view{*bytes}.substr(0, half));
  const auto rest = std::string_view{*bytes}.substr(half);
  if (!rest.empty()
      && out->public_text_ != std::string{public_prefix} + encode_base64(rest))
    return std::nullopt;
  return out;
}

std::string ed25519_key::sign(std::string_view id,
                              std::chrono::sys_seconds timestamp,
                              std::string_view body) const {
  const auto text = signed_text(
      id, std::to_string(timestamp.time_since_epoch().count()), body);
  const digest_ptr context{EVP_MD_CTX_new()};
  std::string out(signature_size, '\0');
  auto size = out.size();
  must(context
       && EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr,
                             key_.get())
              == 1
       && EVP_DigestSign(context.get(),
                         reinterpret_cast<unsigned char*>(out.data()), &size,
                         octets(text), text.size())
              == 1
       && size == out.size());
  return std::string{entry_prefix} + encode_base64(out);
}

bool verify_ed25519(std::string_view public_text, std::string_view id,
                    std::string_view timestamp, std::string_view signature,
                    std::string_view body) {
  if (!public_text.starts_with(public_prefix))
    return false;
  const auto raw = decode_base64(public_text.substr(public_prefix.size()));
  if (!raw || raw->size() != half)
    return false;
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key{
      EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, octets(*raw),
                                  half),
      EVP_PKEY_free};
  must(key != nullptr);
  const auto text = signed_text(id, timestamp, body);
  while (!signature.empty()) {
    const auto end = std::min(signature.find(' '), signature.size());
    const auto entry = signature.substr(0, end);
    signature.remove_prefix(std::min(end + 1, signature.size()));
    if (!entry.starts_with(entry_prefix))
      continue;
    const auto given = decode_base64(entry.substr(entry_prefix.size()));
    const digest_ptr context{EVP_MD_CTX_new()};
    must(context
         && EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr,
                                 key.get())
                == 1);
    if (given
        && EVP_DigestVerify(context.get(), octets(*given), given->size(),
                            octets(text), text.size())
               == 1)
      return true;
  }
  return false;
}

} // namespace postrider
