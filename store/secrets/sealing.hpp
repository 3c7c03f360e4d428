#pragma once

#include "core/crypto/secret_keys.hpp"

#include <memory>
#include <string_view>

namespace postrider::store {

using secret_keys_ptr = std::shared_ptr<const secret_keys>;

/// The box of these master keys, 32 bytes each. Throws `error` when they are
/// none.
secret_box box_of(std::string_view keys);

/// The keys in force; throws `error` where there are none to seal with.
std::shared_ptr<const secret_box> box_in_force(const secret_keys_ptr& keys);

} // namespace postrider::store
