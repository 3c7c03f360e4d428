#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// An endpoint's decrypted secrets, for comparing them with a file's.
struct stored_secrets {
  std::string signing; ///< the newest shared key, as `signing_key::text`
  auth_members auth;
  std::string certificate_key;
  std::vector<header> headers;  ///< all of them, unmasked
  std::string request_template; ///< unmasked
};

/// A `conflict` if one needs a missing master key: overwriting it would hide
/// the endpoint's secrets from the nodes that have the right key.
stored_secrets read_stored_secrets(catalog& db, transaction& work,
                                   const endpoint_row& of);

/// Rotates with the API's default grace period. At the limit of live secrets,
/// the oldest ends at once.
void rotate_declared_secret(catalog& db, transaction& work, const uuid& id,
                            const signing_key& fresh);

} // namespace postrider::store
