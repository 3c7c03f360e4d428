#pragma once

#include "core/http/header_lines.hpp"
#include "core/model.hpp"
#include "targets/http/signing.hpp"
#include "targets/target.hpp"

#include <chrono>
#include <span>
#include <string>
#include <string_view>

namespace postrider {

/// The public id of a delivery: its `webhook-id` (S3.74).
std::string webhook_id(const delivery& of);

/// Every header of one attempt but `Host` and `Content-Length`: content type,
/// `webhook-id` (the same on every attempt), `webhook-timestamp` (fresh),
/// `webhook-signature` with every live secret over the payload, the event's and
/// the delivery's metadata under the prefix, those of the endpoint's profile,
/// `traceparent`, `user-agent`, then the event's and the endpoint's own but
/// those under the prefix. `event` is already in the endpoint's format.
/// `templated` headers replace `user-agent`, the profile's and custom ones.
header_lines attempt_headers(const endpoint& to, const event_content& event,
                             const delivery& of, std::chrono::sys_seconds now,
                             const wire_options& options,
                             std::span<const header> templated = {});

/// The same for a batch, without the headers that describe one event.
header_lines batch_headers(const targets::attempt_context& first,
                           std::string_view id, const std::string& body,
                           const wire_options& options);

} // namespace postrider
