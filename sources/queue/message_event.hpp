#pragma once

#include "sources/outbox/row_event.hpp"

namespace postrider::sources {

/// `to_event` for a row made by `to_row`, with the source's mapping applied.
std::variant<new_event, std::string>
message_to_event(const store::outbox_row& message,
                 const source_settings& source, const event_rules& rules);

} // namespace postrider::sources
