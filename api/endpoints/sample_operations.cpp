#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

const shape sample_result{
    "SampleResult",
    "",
    {{"endpoint", id_of_kind("ep"), "", always},
     {"event", id_of_kind("evt"), "", always},
     {"webhook_id", a_text, "", always},
     {"type", a_text, "", always},
     {"outcome", one_of({"succeeded", "failed"}), "", always},
     {"status_code", or_null(a_count), "", always},
     {"error", a_text, "Error code, if no HTTP status was received."},
     {"detail", a_text, ""},
     {"would_retry", a_flag,
      "On failure, whether a real delivery would be retried."},
     {"duration_ms", a_count, "", always},
     {"timings_ms",
      object_of({{"dns", a_count, "", always},
                 {"connect", a_count, "", always},
                 {"tls", a_count, "", always},
                 {"first_byte", a_count, "", always}}),
      "", always},
     {"response",
      object_of({{"body_excerpt", a_text, "The start of the response body.",
                  always}}),
      "", always}}};

} // namespace

std::vector<operation> sample_operations() {
  return {
      {.handle = test_endpoint,
       .id = "test_endpoint",
       .summary = "Send a test event to an endpoint",
       .about = "Sent immediately, regardless of the endpoint's state. The "
                "request is signed like a delivery but not recorded.",
       .body = &sample_body,
       .example = R"({"type":"order.paid","payload":{"order":17}})",
       .may_be_empty = true,
       .answer = &sample_result,
       .refusals = {{409, "unusable"}, {503, "overloaded"}, {503, "draining"}}},
  };
}

} // namespace postrider::api
