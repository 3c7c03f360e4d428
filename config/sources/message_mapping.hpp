#pragma once

#include "config/sources/source_fields.hpp"
#include "core/source_settings.hpp"

namespace postrider::config {

/// Reads the keys of a queue source that turn a message into an event.
message_mapping read_message_mapping(source_fields& fields, source_kind kind);

} // namespace postrider::config
