#include "api/openapi/bodies.hpp"

namespace postrider::api {

const shape new_event_body{
    "NewEvent",
    "What happened. It has exactly one of `payload` and `payload_base64`.",
    {{"tenant", an_own_id, "Whose event it is.", always},
     {"type",
      R"({"type":"string","pattern":"^[A-Za-z0-9_]+(\\.[A-Za-z0-9_]+)*$",)"
      R"("maxLength":255})",
      "By which endpoints want it: groups of A-Z a-z 0-9 _ joined by dots.",
      always},
     {"payload", anything,
      "Any JSON value. It is kept, signed and sent byte for byte as it stands "
      "here."},
     {"payload_base64", R"({"type":"string","contentEncoding":"base64"})",
      "Or any bytes."},
     {"content_type", text_up_to(255),
      "Of the payload; `application/json` by default, and "
      "`application/octet-stream` for `payload_base64`."},
     {"id", an_own_id,
      "Your own id of the event. The same one again answers with the first "
      "event."},
     {"kind", one_of({"event", "command"}),
      "An event may have any number of receivers, a command has exactly one or "
      "is refused."},
     {"ordering_key", text_up_to(255),
      "Endpoints that order by it get the events of each key in their order."},
     {"headers", some_headers, "Sent along with each delivery."},
     {"correlation_id", text_up_to(255), ""},
     {"producer", text_up_to(255), ""},
     {"schema_version", text_up_to(255), ""},
     {"occurred_at", a_time, "When it happened, if not now."},
     {"traceparent", a_text,
      "Sent along with each delivery; that of the request by default."}}};

const shape sample_body{
    "Sample",
    "What is sent as a test; all of it may be left out.",
    {{"type", text_up_to(255), "`postrider.test` by default."},
     {"payload", anything, "Any JSON value."},
     {"payload_base64", R"({"type":"string","contentEncoding":"base64"})",
      "Or any bytes."},
     {"content_type", text_up_to(255), "Of the payload."},
     {"headers", some_headers, "Sent along."}}};

} // namespace postrider::api
