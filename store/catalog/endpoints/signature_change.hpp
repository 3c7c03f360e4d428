#pragma once

#include "core/crypto/signature_scheme.hpp"
#include "store/catalog/endpoints/endpoint_access.hpp"

namespace postrider::store {

/// Parses an endpoint's new `signature`. Throws a conflict if it is invalid, if
/// a running node could not read it, or if it cannot use the newest secret.
signature_scheme check_new_signature(const sealing_place& at,
                                     const std::string& text);

} // namespace postrider::store
