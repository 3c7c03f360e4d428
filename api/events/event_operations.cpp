#include "api/openapi/bodies.hpp"
#include "api/openapi/components.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

const shape accepted_event{
    "AcceptedEvent",
    "The event and all its deliveries are in the database.",
    {{"id", id_of_kind("evt"), "", always},
     {"key", a_text, "Your own id, or the Idempotency-Key."},
     {"duplicate", a_flag, "It was there already.", always},
     {"deliveries", a_count, "To how many endpoints it goes.", always},
     {"accepted_at", a_time, "", always},
     {"warnings", list_of(one_fault()),
      "Where its payload does not fit its type's schema, and that is taken."},
     {"outcome",
      one_of({"succeeded", "failed", "partly", "pending", "no_receiver",
              "unknown"}),
      "With `wait`: what became of its deliveries."},
     {"outcomes", list_of(R"({"$ref":"#/components/schemas/Delivery"})"),
      "With `wait`: the first 250 of them."}}};

const shape event_batch{"EventBatch",
                        list_of(R"({"$ref":"#/components/schemas/NewEvent"})")};

const shape batch_results{
    "BatchResults",
    "What became of each event; they are stored or refused one by one.",
    {{"accepted", a_count, "", always},
     {"duplicates", a_count, "", always},
     {"rejected", a_count, "", always},
     {"results",
      list_of(object_of(
          {{"index", a_count, "In the batch.", always},
           {"id", id_of_kind("evt"), ""},
           {"status", whole_number(200, 599),
            "What it would have been answered by itself.", always},
           {"deliveries", a_count, ""},
           {"warnings", list_of(one_fault()), ""},
           {"problem", R"({"$ref":"#/components/schemas/ItemProblem"})", ""}})),
      "", always}}};

const shape event_shown{
    "Event",
    "An event without its payload.",
    {{"id", id_of_kind("evt"), "", always},
     {"tenant", a_text, "", always},
     {"key", a_text, "Your own id, or the Idempotency-Key."},
     {"type", a_text, "", always},
     {"kind", one_of({"event", "command"}), "", always},
     {"content_type", a_text, "", always},
     {"headers", some_headers, "Secret ones are masked.", always},
     {"ordering_key", a_text, ""},
     {"correlation_id", a_text, ""},
     {"producer", a_text, ""},
     {"schema_version", a_text, ""},
     {"occurred_at", a_time, ""},
     {"accepted_at", a_time, "", always},
     {"size", a_count, "Of the payload, in bytes.", always},
     {"deliveries", a_count, "To how many endpoints it went.", always},
     {"payload_erased_at", a_time, ""}}};

const shape payload_bytes{"Payload",
                          R"({"description":"The bytes as they came,)"
                          R"( with their own media type."})"};

const std::vector<refusal> ingest_refusals{{413, "payload_too_large"},
                                           {429, "rate_limited"},
                                           {429, "tenant_quota"},
                                           {503, "overloaded"},
                                           {503, "draining"}};

const member whose_key{"tenant", an_own_id,
                       "Makes `{id}` your own id of the event, too."};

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
       .summary = "Accept an event",
       .about = "Answers when the event and its deliveries are committed: 201, "
                "or 200 for a repeat of the same `id` or `Idempotency-Key`.",
       .query = {{"wait", a_text,
                  "Answers when its deliveries have ended, or after so long: "
                  "`500ms`, `10s`, at most `60s`."}},
       .body = &new_event_body,
       .example =
           R"({"tenant":"acme","type":"order.paid","id":"order-17-paid",)"
           R"("payload":{"order":17,"total":"10.50"}})",
       .statuses = {200, 201},
       .answer = &accepted_event,
       .refusals = refused},
      {.handle = post_batch,
       .id = "publish_events",
       .summary = "Accept many events",
       .about = "As an array, or as lines of NDJSON.",
       .body = &event_batch,
       .example = R"([{"tenant":"acme","type":"order.paid","payload":17}])",
       .answer = &batch_results,
       .refusals = ingest_refusals},
      {.handle = get_events,
       .id = "list_events",
       .summary = "List events, newest first",
       .about = "Looks at a bounded number of events, so a page may hold few, "
                "or none, and still have a next one.",
       .query = {{"tenant", an_own_id, ""},
                 {"type", a_text, "Exactly this one."},
                 {"since", a_time, "Accepted at or after."},
                 {"until", a_time, "Accepted before."}},
       .answer = &event_shown,
       .page = true},
      {.handle = get_event,
       .id = "get_event",
       .summary = "Show an event",
       .query = {whose_key},
       .answer = &event_shown},
      {.handle = get_payload,
       .id = "get_event_payload",
       .summary = "Fetch an event's payload",
       .query = {whose_key},
       .answer = &payload_bytes,
       .answer_type = "*/*",
       .refusals = {{410, "payload_erased"}}},
      {.handle = erase_payload,
       .id = "erase_event_payload",
       .summary = "Erase an event's payload",
       .about = "For good, with its headers and what receivers have answered. "
                "Its open deliveries are cancelled.",
       .query = {whose_key},
       .statuses = {204}},
  };
}

} // namespace postrider::api
