#pragma once

#include "core/model.hpp"
#include "core/names.hpp"

#include <string_view>

namespace postrider {

/// Has an outbox row's own name for its event, if the type differs.
inline constexpr std::string_view original_type_header = "X-Message-Name";

/// Records the name that was converted to `event.type`, if it is another type.
inline void keep_original_type(new_event& event, std::string_view name) {
  if (name != event.type && is_event_type(name))
    event.original_type = name;
}

} // namespace postrider
