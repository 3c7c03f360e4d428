#pragma once

#include "store/database.hpp"

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace postrider::store {

/// Opens one connection for each of `users`, all at the same time, and closes
/// them. Returns the first error, if any.
std::optional<std::string>
probe_logins(const database& where, std::span<const std::string_view> users);

} // namespace postrider::store
