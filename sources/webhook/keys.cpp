#include "sources/webhook/keys.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/ecdsa.hpp"
#include "core/crypto/signature.hpp"
#include "core/http/header_names.hpp"

#include <algorithm>

namespace postrider::webhook {

namespace {

constexpr std::string_view encoded_key_prefix = "whsec_";

} // namespace

std::string normalized_secret(provider from, std::string secret) {
  if (from != provider::sendgrid)
    return secret;
  for (const std::string_view line :
       {"-----BEGIN PUBLIC KEY-----", "-----END PUBLIC KEY-----"})
    if (const auto at = secret.find(line); at != std::string::npos)
      secret.erase(at, line.size());
  std::erase_if(secret, [](unsigned char c) { return c <= ' '; });
  return secret;
}

std::string token_digest(std::string_view token) {
  constexpr std::string_view label = "sha256:";
  if (token.starts_with(label) && token.size() == label.size() + 64
      && decode_hex(token.substr(label.size())))
    return std::string{token};
  return std::string{label} + encode_hex(sha256(token));
}

std::string_view secret_error(provider from, std::string_view secret) {
  if (secret.empty())
    return "must not be empty";
  if (secret == masked_value)
    return "is a masked placeholder; omit it to keep the current secret";
  if (std::ranges::any_of(secret, [](unsigned char c) { return c < ' '; }))
    return "must be one line without control characters";
  // Anyone who knows a public key could sign with it as an HMAC key.
  if (secret.starts_with("whpk_"))
    return "is a public key, but only HMAC signatures are supported";
  if (from == provider::standard && secret == encoded_key_prefix)
    return "must have the key after whsec_";
  if (from == provider::basic && secret.find(':') == secret.npos)
    return "must be the user name and the password, as USER:PASSWORD";
  if (from == provider::adyen && keys_of(from, secret).empty())
    return "must be the HMAC key in hexadecimal";
  if (from == provider::sendgrid && keys_of(from, secret).empty())
    return "must be the verification key: an ECDSA public key in base64 or PEM";
  return {};
}

std::vector<std::string> keys_of(provider from, std::string_view secret) {
  if (from == provider::adyen || from == provider::sendgrid) {
    auto key =
        from == provider::adyen ? decode_hex(secret) : decode_base64(secret);
    if (!key || key->empty()
        || (from == provider::sendgrid && !is_ecdsa_key(*key)))
      return {};
    return {*std::move(key)};
  }
  std::vector<std::string> out;
  const bool has_prefix = secret.starts_with(encoded_key_prefix);
  // Stripe's secrets have the same prefix, but are used as they are.
  if (from == provider::standard || (from == provider::gitlab && has_prefix)) {
    auto decoded = decode_base64(
        secret.substr(has_prefix ? encoded_key_prefix.size() : 0));
    if (decoded && !decoded->empty())
      out.push_back(*std::move(decoded));
  }
  if (!secret.empty())
    out.emplace_back(secret);
  return out;
}

} // namespace postrider::webhook
