#include "api/openapi/bodies.hpp"

namespace postrider::api {

const shape new_event_body{
    "NewEvent",
    "An event to publish. Requires exactly one of `payload` and "
    "`payload_base64`.",
    {{"tenant", an_own_id, "The tenant that owns the event.", always},
     {"type",
      R"({"type":"string","pattern":"^[A-Za-z0-9_]+(\\.[A-Za-z0-9_]+)*$",)"
      R"("maxLength":255})",
      "Event type, matched against subscriptions: dot-separated segments of "
      "A-Z a-z 0-9 _.",
      always},
     {"payload", anything,
      "Any JSON value. It is stored, signed and sent byte for byte as "
      "submitted."},
     {"payload_base64", R"({"type":"string","contentEncoding":"base64"})",
      "A base64-encoded binary payload, instead of `payload`."},
     {"content_type", text_up_to(255),
      "Media type of the payload. Defaults to `application/json`, or "
      "`application/octet-stream` for `payload_base64`."},
     {"id", an_own_id,
      "Client-assigned id for deduplication. A duplicate returns the original "
      "event."},
     {"kind", one_of({"event", "command"}),
      "An event may have any number of receivers; a command is rejected unless "
      "it has exactly one."},
     {"ordering_key", text_up_to(255),
      "Endpoints that order by key receive events with the same key in order."},
     {"headers", some_headers, "Custom headers sent with each delivery."},
     {"correlation_id", text_up_to(255), ""},
     {"producer", text_up_to(255), ""},
     {"schema_version", text_up_to(255), ""},
     {"occurred_at", a_time, "When the event occurred, if not at publication."},
     {"traceparent", a_text,
      "W3C trace context sent with each delivery. Defaults to the request's "
      "`traceparent` header."}}};

const shape sample_body{
    "Sample",
    "A test event. All fields are optional.",
    {{"type", text_up_to(255), "Defaults to `postrider.test`."},
     {"payload", anything, "Any JSON value."},
     {"payload_base64", R"({"type":"string","contentEncoding":"base64"})",
      "A base64-encoded binary payload, instead of `payload`."},
     {"content_type", text_up_to(255), "Media type of the payload."},
     {"headers", some_headers, "Custom headers sent with the request."}}};

} // namespace postrider::api
