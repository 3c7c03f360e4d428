#pragma once

#include "core/crypto/signature_scheme.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::webhook {

enum class provider : std::uint8_t {
  github,
  gitlab,
  stripe,
  shopify,
  slack,
  twilio,
  standard,
  hmac,
  square,
  adyen,
  sendgrid,
  hubspot,
  meta,
  basic,
  token,
};
inline constexpr auto provider_names = std::to_array<std::string_view>(
    {"github", "gitlab", "stripe", "shopify", "slack", "twilio", "standard",
     "hmac", "square", "adyen", "sendgrid", "hubspot", "meta", "basic",
     "token"});

/// The default body limit of a provider's sources; 0: that of the API.
constexpr std::size_t usual_body_limit(provider from) {
  constexpr std::size_t mebibyte = 1 << 20;
  if (from == provider::github || from == provider::gitlab)
    return 25 * mebibyte;
  if (from == provider::meta)
    return 3 * mebibyte;
  return from == provider::hmac ? 0 : mebibyte;
}

using digest = hmac_digest;
using postrider::digest_names;

/// A webhook source without its id, tenant and secrets. An empty text or a zero
/// is not set.
struct settings {
  provider from = provider::hmac;
  /// How far a signed timestamp may be from the node's clock, either way.
  std::chrono::seconds tolerance{300};
  std::int64_t max_body_bytes = 0;
  double rate = 0; ///< verified requests per second and node
  std::vector<std::string> forward_headers = {};
  std::string type_prefix = {};
  std::string type_header = {};
  std::string type_field = {};
  std::string id_header = {};
  std::string id_field = {};

  std::string public_url = {};   ///< if the URL is signed
  std::string verify_token = {}; ///< for `meta`; see `token_digest`

  // For `hmac`.
  digest algorithm = digest::sha256;
  std::string signature_header = {}; ///< also for `token`
  std::string signature_prefix = {};
  std::string timestamp_header = {};
  std::string signed_content = {}; ///< ends with `{body}`

  // For `hmac`, instead of the above.
  std::string signature = {};
  signature_scheme scheme = {}; ///< from `parse_incoming_scheme(signature)`

  std::string token_parameter = {}; ///< for `token`, instead of a header
};

/// Drives validation, JSON, OpenAPI and CLI options.
struct text_setting {
  std::string_view name;
  std::string settings::*value;
  std::string_view only_for; ///< providers' names, with commas; empty: all
  std::string_view help;
  int max_size = 255;
};
inline constexpr std::array<text_setting, 13> text_settings{{
    {"type_prefix", &settings::type_prefix, "",
     "Put in front of each event type, with a dot"},
    {"type_header", &settings::type_header, "",
     "Header with the event type, instead of the provider's"},
    {"type_field", &settings::type_field, "",
     "Form field or JSON path, such as event.name, with the event type"},
    {"id_header", &settings::id_header, "",
     "Header with the id to deduplicate on, instead of the provider's"},
    {"id_field", &settings::id_field, "",
     "Form field or JSON path with the id to deduplicate on"},
    {"public_url", &settings::public_url, "",
     "URL that the provider signs, if a proxy changes the host or path"},
    {"verify_token", &settings::verify_token, "meta",
     "Token that the subscription handshake must have; kept as its SHA-256"},
    {"signature", &settings::signature, "hmac",
     "Scheme as for an endpoint, such as \"header=X-Signature stamp=s\"", 1024},
    {"signature_header", &settings::signature_header, "hmac, token",
     "Header with the hex or base64 HMAC (default X-Signature), or with the "
     "token (default Authorization)"},
    {"token_parameter", &settings::token_parameter, "token",
     "Query parameter with the token, instead of a header"},
    {"signature_prefix", &settings::signature_prefix, "hmac",
     "Text in front of the HMAC in that header, such as v1="},
    {"timestamp_header", &settings::timestamp_header, "hmac",
     "Header with the signed Unix time, in seconds or milliseconds"},
    {"signed_content", &settings::signed_content, "hmac",
     "What is signed, such as v0:{timestamp}:{body}"},
}};

} // namespace postrider::webhook
