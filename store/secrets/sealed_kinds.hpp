#pragma once

#include "core/crypto/ed25519.hpp"
#include "core/crypto/signature.hpp"
#include "core/uuid.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace postrider::store {

/// What a row of `endpoint_secret` holds, by the name in its column `kind`.
namespace kinds {
inline constexpr std::string_view v1 = "v1";
inline constexpr std::string_view text = "text"; ///< a plain signing key
inline constexpr std::string_view v1a = "v1a";
inline constexpr std::string_view auth = "auth";
inline constexpr std::string_view headers = "headers";
inline constexpr std::string_view certificate = "certificate";
inline constexpr std::string_view request_template = "template";
} // namespace kinds

using any_signing_key = std::variant<signing_key, ed25519_key>;

/// Authenticated with what is sealed, so that it opens nowhere else.
std::string sealing_context(const uuid& endpoint, std::string_view kind);

/// The same for what a call with an Idempotency-Key was answered.
std::string answer_context(std::string_view caller, std::string_view key);

/// How a signing key is kept.
struct kept_key {
  std::string_view kind;
  std::string_view bytes;
};
kept_key keep(const any_signing_key& key);
/// The key that was kept so; nothing when it is none.
std::optional<any_signing_key> signing_key_of(std::string_view kind,
                                              std::string_view bytes);

} // namespace postrider::store
