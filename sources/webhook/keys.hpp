#pragma once

#include "sources/webhook/settings.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace postrider::webhook {

/// Why this provider cannot use the secret; empty if it can. Never quotes it.
std::string_view secret_error(provider from, std::string_view secret);

/// The keys that the provider may derive from a secret as it shows it.
std::vector<std::string> keys_of(provider from, std::string_view secret);

} // namespace postrider::webhook
