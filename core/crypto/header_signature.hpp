#pragma once

#include "core/crypto/hmac.hpp"
#include "core/crypto/signature.hpp"
#include "core/crypto/signature_pattern.hpp"

#include <chrono>
#include <optional>
#include <span>

namespace postrider {

enum class mac_encoding : std::uint8_t { hex, upper_hex, base64, base64url };
inline constexpr std::array<std::string_view, 4> mac_encoding_names{
    "hex", "upper_hex", "base64", "base64url"};

/// How a secret becomes an HMAC key. All but `text` decode a `whsec_` secret as
/// Standard Webhooks does; `standard` takes any other secret as text.
enum class key_encoding : std::uint8_t { text, base64, hex, standard };
inline constexpr std::array<std::string_view, 4> key_encoding_names{
    "text", "base64", "hex", "standard"};

/// Describes an HMAC in a request header, for both signing and verifying.
struct header_signature {
  std::string name;
  /// The preset that it is based on, if any.
  std::string_view preset;
  hmac_digest algorithm = hmac_digest::sha256;
  mac_encoding encoding = mac_encoding::hex;
  key_encoding key = key_encoding::text;
  signature_pattern content; ///< what is signed; has `${body}`
  /// The header's value, split at `separator`. One entry has `${signature}`.
  std::vector<signature_pattern> entries;
  /// If set, that entry is repeated for each live secret.
  std::string separator;
  /// Which live secret signs if there is no separator.
  bool prefers_oldest = false;

  /// The only forms of time and id that the patterns use.
  signature_field time_field = signature_field::timestamp;
  signature_field id_field = signature_field::delivery_id;
  std::string timestamp_header; ///< may be empty
  std::string id_header;        ///< may be empty

  bool value_has(signature_field field) const;

  /// Nothing if the secret is not in the form that `key` requires.
  std::optional<std::string> key_of(std::string_view secret) const;
  /// The text of `time_field`.
  std::string time_text(std::chrono::sys_seconds now) const;
  /// The raw HMAC of `content`.
  std::string mac(std::string_view hmac_key,
                  const signature_values& values) const;
  std::optional<std::string> decode_mac(std::string_view text) const;

  /// The header's value. `secrets` are newest first. Empty if none can sign.
  std::string sign(std::span<const signing_key> secrets,
                   std::chrono::sys_seconds now, signature_values values) const;
};

} // namespace postrider
