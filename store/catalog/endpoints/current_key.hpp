#pragma once

#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/secrets.hpp"

// Svix clients see one signing key per endpoint, a shared secret or an Ed25519
// key, while an endpoint can sign with both kinds.
namespace postrider::store {

/// Whether that key is the Ed25519 one: `signature` starts with `v1a` and has
/// `svix`.
bool current_key_is_asymmetric(const std::string& signature);

/// `create_endpoint` with a key of either kind. An Ed25519 key takes the place
/// of `v1` in the signature.
std::optional<endpoint_row>
create_endpoint_with_key(catalog& db, const std::string& tenant,
                         const std::string& uid, endpoint_fields fields,
                         const any_signing_key& key, first_state state);

/// `rotate_secret`, but the current key expires after `grace` even if `fresh`
/// is of the other kind.
secret_rotation replace_current_key(catalog& db, const uuid& id,
                                    const any_signing_key& fresh,
                                    std::chrono::seconds grace);

} // namespace postrider::store
