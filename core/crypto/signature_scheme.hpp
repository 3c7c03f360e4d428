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
  std::optional<header_signature> other;

  /// What an endpoint has that names none.
  bool usual() const { return v1 && !v1a && !other; }
};

/// Reads words such as `v1 v1a` or `v1 header=X-Hub-Signature-256
/// prefix=sha256=`; says what is wrong and what would be right.
///
///     v1, v1a      Standard Webhooks, each in `webhook-signature`
///     header=NAME  an HMAC of the body in this header; with it
///       sha256, sha512, hex, base64   (sha256, hex without them)
///       prefix=TEXT                   before the digest
///       stamp=s, stamp=ms             `t=…,v1=…`, over the time and the body
///     shop         header=shopware-shop-signature
std::variant<signature_scheme, std::string>
parse_signature_scheme(std::string_view text);

} // namespace postrider
