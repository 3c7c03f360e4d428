#pragma once

#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "core/model.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::api {

/// Where the key of an event came from: it decides what a conflict is called.
enum class key_source : std::uint8_t { none, id, key, header };

/// Reads an event out of an API body; what is wrong goes to `found`, with
/// pointers relative to the event. The payload is the exact bytes of the
/// `payload` member, or what `payload_base64` decodes to. `key` is the `id` or
/// `key` field, which sets `source` if it is the latter. The fingerprint is
/// left to the caller.
new_event read_event(const json_value& body, std::size_t max_payload,
                     faults& found, std::string_view default_tenant = {},
                     key_source* source = nullptr);

/// Gives an event that names no `traceparent` that of its request, if it is
/// one.
void inherit_trace(new_event& event, std::optional<std::string_view> parent);

/// What a test request sends: a type, a payload, its content type and headers.
struct test_event : new_event {
  bool has_payload = false;
};

/// Every field may be left out.
test_event read_sample(const json_value& body, std::size_t max_payload,
                       faults& found);

/// SHA-256 of what makes two requests with one key the same request: type,
/// kind, payload, content type, ordering key, headers and endpoints.
/// The SQL function `same_content` repeats the format.
std::string fingerprint_of(const new_event& event);

} // namespace postrider::api
