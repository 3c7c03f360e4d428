#pragma once

#include "core/supervision/connection_board.hpp"
#include "store/database.hpp"

#include <optional>
#include <span>
#include <string_view>

namespace postrider::store {

/// Opens one connection for each of `users`, all at the same time, and closes
/// them. On Citus, also tries each worker. Returns the first error, if any.
std::optional<login_refusal>
probe_logins(const database& where, std::span<const std::string_view> users);

} // namespace postrider::store
