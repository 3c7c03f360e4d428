#pragma once

#include "sources/webhook/request.hpp"
#include "sources/webhook/settings.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider::webhook {

/// The body of a 200 response.
struct reply {
  std::string_view content_type;
  std::string body;
};

/// The reply to a request that tests the URL and is no event. Without
/// `is_verified`, only tests that the provider does not sign get one.
std::optional<reply> handshake_reply(provider from, const request& in,
                                     bool is_verified);

/// The reply once the event is committed.
reply accepted_reply(provider from, std::string_view event_id,
                     bool is_duplicate);

} // namespace postrider::webhook
