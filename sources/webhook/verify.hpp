#pragma once

#include "sources/webhook/rejection.hpp"
#include "sources/webhook/request.hpp"
#include "sources/webhook/settings.hpp"

#include <chrono>
#include <optional>
#include <span>
#include <string>

namespace postrider::webhook {

/// Returns nothing if one of `keys` signed the request, compared in constant
/// time. A timestamp is checked only after the signature that covers it.
std::optional<rejection> verify(const settings& source,
                                std::span<const std::string> keys,
                                const request& in,
                                std::chrono::sys_seconds now);

} // namespace postrider::webhook
