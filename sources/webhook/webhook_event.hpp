#pragma once

#include "core/model.hpp"
#include "sources/webhook/request.hpp"
#include "sources/webhook/settings.hpp"

#include <string>
#include <string_view>

namespace postrider::webhook {

/// Makes a valid event type of any bytes. `prefix` is a valid one, or empty.
std::string to_event_type(std::string_view prefix, std::string_view name);

/// The event for a verified request, without its tenant and payload. Leaves out
/// headers that start with `reserved_prefix` or cannot be sent.
new_event to_event(const std::string& source_id, const settings& source,
                   const request& in, std::string_view reserved_prefix);

} // namespace postrider::webhook
