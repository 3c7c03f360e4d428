#pragma once

#include "api/common/call.hpp"
#include "api/common/object_reader.hpp"
#include "core/crypto/signature_scheme.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/secrets/sealed_kinds.hpp"

#include <chrono>
#include <optional>
#include <string_view>
#include <variant>

namespace postrider::api {

/// The member `secret`; nothing when it is absent, or wrong and noted.
std::optional<signing_key> read_secret(object_reader& body);

/// The same in any form, for a caller that checks it against the signature.
std::optional<signing_key> read_any_secret(object_reader& body);

/// The same for a new endpoint, whose `signature` may allow more forms.
std::optional<signing_key> read_secret(object_reader& body,
                                       const endpoint_fields& of);

/// A secret that nobody has had before, of 32 bytes.
signing_key make_secret();
/// For a secret that no master key at hand opens.
problem locked_secret();

/// What a caller says of a rotation; without a body, all by default.
struct rotation {
  store::any_signing_key fresh; ///< the caller's, or a new one
  /// How long the secrets before it go on signing.
  std::chrono::seconds grace = std::chrono::hours{24};
  bool dry_run = false;
};
std::variant<rotation, problem> read_rotation(const call& request);

} // namespace postrider::api
