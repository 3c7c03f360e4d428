#pragma once

#include "sources/webhook/rejection.hpp"
#include "sources/webhook/request.hpp"
#include "sources/webhook/settings.hpp"

#include <optional>
#include <span>
#include <string>

namespace postrider::webhook {

/// Compares in constant time, and hides the secrets' lengths too.
bool is_one_of_secrets(std::string_view given,
                       std::span<const std::string> secrets);

/// For the providers `basic` and `token`, which send the secret itself.
std::optional<rejection> check_credentials(const settings& source,
                                           std::span<const std::string> secrets,
                                           const request& in);

} // namespace postrider::webhook
