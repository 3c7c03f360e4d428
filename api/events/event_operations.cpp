#include "api/openapi/bodies.hpp"
#include "api/openapi/components.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

const shape accepted_event{
    "AcceptedEvent",
    "The event and all its deliveries are committed to the database.",
    {{"id", id_of_kind("evt"), "", always},
     {"key", a_text, "The client-assigned id or Idempotency-Key."},
     {"duplicate", a_flag, "Whether the event had already been accepted.",
      always},
     {"deliveries", a_count, "Number of deliveries, one per matching endpoint.",
      always},
     {"accepted_at", a_time, "", always},
     {"warnings", list_of(one_fault()),
      "Schema violations in a payload that was accepted anyway."},
     {"outcome",
      one_of({"succeeded", "failed", "partly", "pending", "no_receiver",
              "unknown"}),
      "With `wait`: the overall delivery outcome."},
     {"outcomes", list_of(R"({"$ref":"#/components/schemas/Delivery"})"),
      "With `wait`: the first 250 deliveries."}}};

const shape event_batch{"EventBatch",
                        list_of(R"({"$ref":"#/components/schemas/NewEvent"})")};

const shape batch_results{
    "BatchResults",
    "Per-event results. Each event is accepted or rejected independently.",
    {{"accepted", a_count, "", always},
     {"duplicates", a_count, "", always},
     {"rejected", a_count, "", always},
     {"results",
      list_of(object_of(
          {{"index", a_count, "Position in the batch.", always},
           {"id", id_of_kind("evt"), ""},
           {"status", whole_number(200, 599),
            "The HTTP status the event would get if published alone.", always},
           {"deliveries", a_count, ""},
           {"warnings", list_of(one_fault()), ""},
           {"problem", R"({"$ref":"#/components/schemas/ItemProblem"})", ""}})),
      "", always}}};

const shape event_shown{
    "Event",
    "An event without its payload.",
    {{"id", id_of_kind("evt"), "", always},
     {"tenant", a_text, "", always},
     {"key", a_text, "The client-assigned id or Idempotency-Key."},
     {"type", a_text, "", always},
     {"kind", one_of({"event", "command"}), "", always},
     {"content_type", a_text, "", always},
     {"headers", some_headers, "Sensitive header values are masked.", always},
     {"ordering_key", a_text, ""},
     {"correlation_id", a_text, ""},
     {"producer", a_text, ""},
     {"schema_version", a_text, ""},
     {"occurred_at", a_time, ""},
     {"accepted_at", a_time, "", always},
     {"size", a_count, "Payload size in bytes.", always},
     {"deliveries", a_count, "Number of endpoints the event was routed to.",
      always},
     {"payload_erased_at", a_time, ""}}};

const shape payload_bytes{"Payload",
                          R"({"description":"The original payload bytes,)"
                          R"( with their media type."})"};

const std::vector<refusal> ingest_refusals{{413, "payload_too_large"},
                                           {429, "rate_limited"},
                                           {429, "tenant_quota"},
                                           {503, "overloaded"},
                                           {503, "draining"}};

const member whose_key{
    "tenant", an_own_id,
    "If set, `{id}` may also be a client-assigned event id in this tenant."};

} // namespace

std::vector<operation> event_operations() {
  auto refused = ingest_refusals;
  refused.insert(refused.end(), {{409, "event_id_conflict"},
                                 {422, "idempotency_key_reused"},
                                 {422, "unknown_tenant"},
                                 {422, "not_one_receiver"},
                                 {422, "schema_mismatch"}});
  return {
      {.handle = post_event,
       .id = "publish_event",
       .summary = "Publish an event",
       .about = "Responds once the event and its deliveries are committed: "
                "201, or 200 for a duplicate `id` or `Idempotency-Key`.",
       .query = {{"wait", a_text,
                  "Waits up to this long for the deliveries to finish, such as "
                  "`500ms` or `10s`; at most `60s`."}},
       .body = &new_event_body,
       .example =
           R"({"tenant":"acme","type":"order.paid","id":"order-17-paid",)"
           R"("payload":{"order":17,"total":"10.50"}})",
       .statuses = {200, 201},
       .answer = &accepted_event,
       .refusals = refused},
      {.handle = post_batch,
       .id = "publish_events",
       .summary = "Publish a batch of events",
       .about = "Accepts a JSON array or NDJSON.",
       .body = &event_batch,
       .example = R"([{"tenant":"acme","type":"order.paid","payload":17}])",
       .answer = &batch_results,
       .refusals = ingest_refusals},
      {.handle = get_events,
       .id = "list_events",
       .summary = "List events, newest first",
       .about = "Scans a limited number of events, so a page may be short or "
                "empty even though more pages follow.",
       .query = {{"tenant", an_own_id, ""},
                 {"type", a_text, "Event type (exact match)."},
                 {"since", a_time, "Accepted at or after this time."},
                 {"until", a_time, "Accepted before this time."}},
       .answer = &event_shown,
       .page = true},
      {.handle = get_event,
       .id = "get_event",
       .summary = "Get an event",
       .query = {whose_key},
       .answer = &event_shown},
      {.handle = get_payload,
       .id = "get_event_payload",
       .summary = "Get an event's payload",
       .query = {whose_key},
       .answer = &payload_bytes,
       .answer_type = "*/*",
       .refusals = {{410, "payload_erased"}}},
      {.handle = erase_payload,
       .id = "erase_event_payload",
       .summary = "Erase an event's payload",
       .about = "Permanently erases the payload, the event's headers and the "
                "receivers' responses. Pending deliveries are cancelled.",
       .query = {whose_key},
       .statuses = {204}},
  };
}

} // namespace postrider::api
