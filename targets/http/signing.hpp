#pragma once

#include "core/http/header_lines.hpp"
#include "core/model.hpp"

#include <chrono>
#include <string_view>

namespace postrider {

/// One outgoing request. A batch uses its own id for both ids.
struct message_to_sign {
  std::string_view delivery_id;
  std::string_view event_id;
  std::chrono::sys_seconds now;
  std::string_view body;
};

/// Whether the endpoint has the live keys that its schemes need, or never had a
/// secret. Otherwise nothing is sent: an unsigned request looks like a forgery.
bool may_sign(const endpoint& to, std::chrono::sys_seconds now);

/// Adds `webhook-signature` and the headers of the endpoint's other schemes.
void add_signatures(header_lines& out, const endpoint& to,
                    const message_to_sign& message);

} // namespace postrider
