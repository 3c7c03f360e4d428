#pragma once

#include "api/common/call.hpp"
#include "api/events/cloud_event_body.hpp"

#include <cstdint>

namespace postrider::api {

/// How a request to `POST /v1/events` carries its events.
enum class event_encoding : std::uint8_t { native, structured, batch, binary };

/// The last three are the modes of CloudEvents. A valid native event that names
/// its tenant is native whatever `ce-*` headers come with it.
event_encoding encoding_of(const call& request);

cloud_event_context cloud_context_of(const call& request);

/// Responds to a request whose encoding is `batch`.
void post_cloud_batch(call_ptr request);

} // namespace postrider::api
