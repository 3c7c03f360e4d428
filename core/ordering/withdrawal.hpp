#pragma once

#include "core/model.hpp"

#include <cstdint>
#include <optional>

namespace postrider {

/// Why this delivery, which its holder has read, is not to be sent any more;
/// nothing when it is.
std::optional<end_reason> withdrawal_of(const endpoint& to,
                                        std::int64_t delivery);

/// Whether its payload was erased, even if it was cancelled before that.
bool is_erased(const endpoint& to, std::int64_t delivery);

/// Whether a payload was erased lately that may still be in memory.
bool has_erased(const endpoint& to);

} // namespace postrider
