#pragma once

#include "core/crypto/secret_box.hpp"

#include <string>
#include <string_view>

namespace postrider::store {

/// A webhook source's secrets, which are single lines and encrypted together.
struct webhook_secrets {
  std::string current;
  std::string previous; ///< may be empty
};

/// Binds the ciphertext to its source and tenant.
std::string webhook_context(std::string_view source, std::string_view tenant);

std::string seal_webhook_secrets(const secret_box& box, std::string_view source,
                                 std::string_view tenant,
                                 const webhook_secrets& secrets);

/// Both are empty if they cannot be decrypted.
webhook_secrets open_webhook_secrets(const secret_box& box,
                                     std::string_view source,
                                     std::string_view tenant,
                                     std::string_view sealed);

} // namespace postrider::store
