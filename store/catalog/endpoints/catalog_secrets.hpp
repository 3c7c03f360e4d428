#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/endpoints/secrets.hpp"

#include <chrono>

namespace postrider::store {

/// The secret as this signature uses it, or why it cannot.
/// A signature that this release cannot read counts as `v1`.
std::variant<signing_key, std::string>
adopt_secret(const std::string& signature, const signing_key& secret);

/// `rotate_secret` inside a caller's transaction.
secret_rotation rotate_secret(catalog& db, transaction& work, const uuid& id,
                              const any_signing_key& fresh,
                              std::chrono::seconds grace,
                              std::optional<std::int64_t> expected);

} // namespace postrider::store
