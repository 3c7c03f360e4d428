#include "sources/webhook/keys.hpp"

#include "core/crypto/base64.hpp"
#include "core/http/header_names.hpp"

#include <algorithm>

namespace postrider::webhook {

namespace {

constexpr std::string_view encoded_key_prefix = "whsec_";

} // namespace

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
  if (from == provider::standard && keys_of(from, secret).empty())
    return "must have base64 after whsec_";
  return {};
}

std::vector<std::string> keys_of(provider from, std::string_view secret) {
  std::vector<std::string> out;
  const bool has_prefix = secret.starts_with(encoded_key_prefix);
  // Stripe's secrets have the same prefix, but are used as they are.
  if (from == provider::standard || (from == provider::gitlab && has_prefix)) {
    auto decoded = decode_base64(
        secret.substr(has_prefix ? encoded_key_prefix.size() : 0));
    if (decoded && !decoded->empty())
      out.push_back(*std::move(decoded));
  }
  if (!secret.empty() && !(from == provider::standard && has_prefix))
    out.emplace_back(secret);
  return out;
}

} // namespace postrider::webhook
