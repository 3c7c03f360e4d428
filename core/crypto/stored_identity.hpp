#pragma once

#include "core/crypto/client_identity.hpp"

namespace postrider {

/// For what `read_client_identity` has accepted before. It decodes nothing,
/// which would take a millisecond or more.
client_identity stored_client_identity(std::string_view certificate,
                                       std::string_view key,
                                       std::string_view owner);

} // namespace postrider
