#pragma once

#include "api/svix/body_fields.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/secrets/sealed_kinds.hpp"

namespace postrider::api::svix {

struct endpoint_draft {
  endpoint_fields fields;
  /// `eventTypes`, if it contradicts `filterTypes`.
  std::optional<std::vector<std::string>> other_types;
  std::optional<std::vector<std::string>> channels;
  rate_draft rate;
  std::optional<store::any_signing_key> key;
  std::optional<bool> disabled;
};

inline constexpr std::string_view private_key_prefix = "whsk_";

/// Reads the `text` of the field `name` as an Ed25519 key.
std::optional<ed25519_key> read_private_key(object_reader& body,
                                            std::string_view name,
                                            const std::string& text);

/// Nothing if an error response was sent.
std::optional<endpoint_draft> read_endpoint(call& request, body_use use);

} // namespace postrider::api::svix
