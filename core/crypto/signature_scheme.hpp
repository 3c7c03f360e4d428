#pragma once

#include "core/crypto/signature.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

namespace postrider {

/// An HMAC in a header of its own, as receivers of other senders verify it.
struct header_signature {
  enum class stamp : std::uint8_t {
    none,         ///< the digest of the body
    seconds,      ///< `t=…,v1=…` over the time, a dot and the body
    milliseconds, ///< the same with the time in milliseconds
  };

  std::string name;
  std::string prefix; ///< before the digest
  bool sha512 = false;
  bool base64 = false; ///< else hexadecimal
  stamp form = stamp::none;

  /// Its value at `now`. Keys as receivers spell them, newest first: with a
  /// stamp each that is live signs, else the newest alone, as there is room
  /// for one. Empty when none is live.
  std::string sign(std::span<const signing_key> keys,
                   std::chrono::sys_time<std::chrono::milliseconds> now,
                   std::string_view body) const;
};

/// How the requests of an endpoint are signed.
struct signature_scheme {
  bool v1 = false;  ///< Standard Webhooks, HMAC-SHA256
  bool v1a = false; ///< Standard Webhooks, ed25519
  bool svix = false; ///< the same in `svix-*`, over the event's id
  std::optional<header_signature> other;

  /// What an endpoint has that names none.
  bool usual() const { return v1 && !v1a && !svix && !other; }
  /// Whether it needs the feature `signatures`.
  bool needs_feature() const { return svix; }
  /// Whether it signs with the endpoint's shared secrets.
  bool uses_secret() const { return v1 || other || !v1a; }
  /// Whether a secret that is not `whsec_…` is of use to its receivers.
  bool takes_plain_secret() const { return other.has_value(); }
  /// Whether it sets this header, apart from the reserved `webhook-*`.
  bool writes(std::string_view header) const;
  /// Whether this header, apart from `webhook-signature`, holds a signature.
  bool signs_in(std::string_view header) const;
  /// Whether this header, apart from `webhook-id`, holds the signed id.
  bool has_id_in(std::string_view header) const;
  /// Whether a header that the user named starts with `prefix`.
  bool names_header_under(std::string_view prefix) const;
};

/// Reads words such as `v1 v1a` or `v1 header=X-Hub-Signature-256
/// prefix=sha256=`; says what is wrong and what would be right.
///
///     v1, v1a      Standard Webhooks, each in `webhook-signature`
///     header=NAME  an HMAC of the body in this header; with it
///       sha256, sha512, hex, base64   (sha256, hex without them)
///       prefix=TEXT                   before the digest
///       stamp=s, stamp=ms             `t=…,v1=…`, over the time and the body
///     svix         `svix-id`, `svix-timestamp` and `svix-signature`
///     shop         header=shopware-shop-signature
std::variant<signature_scheme, std::string>
parse_signature_scheme(std::string_view text);

} // namespace postrider
