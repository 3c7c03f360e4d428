#pragma once

#include <string_view>

namespace postrider {

/// Has an outbox row's own name for its event, if that is not a valid type.
inline constexpr std::string_view original_type_header = "X-Message-Name";

} // namespace postrider
