#include "api/deliveries/status_filter.hpp"
#include "api/openapi/operation.hpp"
#include "api/openapi/outcomes.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

const shape delivery_shown{"Delivery", "", delivery_members()};

const shape attempt_shown{
    "Attempt",
    "",
    {{"id", id_of_kind("att"), "", always},
     {"delivery", id_of_kind("dlv"), "", always},
     {"event", id_of_kind("evt"), "", always},
     {"endpoint", id_of_kind("ep"), "", always},
     {"tenant", a_text, "", always},
     {"number", a_count, "Attempt number, starting at 0.", always},
     {"sent", a_flag, "Whether a request was sent.", always},
     {"outcome", one_of({"succeeded", "failed", "cancelled"}), "", always},
     {"status_code", or_null(whole_number(0, 999)), "", always},
     {"error", a_text, "Error code, if no HTTP status was received."},
     {"final", a_flag, "Whether this attempt ended the delivery.", always},
     {"reason", a_text, "Why the delivery was dead-lettered or cancelled."},
     {"started_at", a_time, "", always},
     {"ended_at", a_time, "", always},
     {"duration_ms", a_count, "", always},
     {"node", a_text, ""},
     {"origin", a_text, "Origin of the request URL, without the path."},
     {"response",
      object_of({{"body_excerpt", a_text, "The start of the response body.",
                  always}}),
      "", always}}};

const shape attempts_shown{
    "Attempts",
    object_of({{"data", list_of(R"({"$ref":"#/components/schemas/Attempt"})"),
                "Attempts, oldest first.", always},
               {"has_more", a_flag, "", always},
               {"next_cursor", or_null(a_text), "", always},
               {"prev_cursor", or_null(a_text), "", always}})};

const shape scheduled{
    "ScheduledRetry", "", {{"id", id_of_kind("dlv"), "", always}}};

/// These, and what an attempt came to.
std::vector<member> with_result(std::vector<member> others) {
  auto more = result_parameters();
  others.insert(others.end(), more.begin(), more.end());
  return others;
}

constexpr std::string_view bounded_look =
    "The scan is time-limited, so with some filters a page may be short or "
    "empty even though more pages follow.";

} // namespace

std::vector<operation> delivery_operations() {
  return {
      {.handle = get_deliveries,
       .id = "list_deliveries",
       .summary = "List deliveries, newest first",
       .about = bounded_look,
       .query = with_result(
           {{"tenant", an_own_id, ""},
            {"endpoint", id_of_kind("ep"), ""},
            {"event", id_of_kind("evt"), ""},
            included_details(),
            {"type", a_text, "Event type (exact match)."},
            {"state", one_of(delivery_states()), ""},
            {"reason", one_of(end_reasons()),
             "Why the delivery was dead-lettered or cancelled."},
            {"attempt_gte", whole_number(0, 1'000),
             "Minimum number of attempts."},
            {"since", a_time, "Event accepted at or after this time."},
            {"until", a_time, "Event accepted before this time."}}),
       .answer = &delivery_shown,
       .page = true},
      {.handle = get_delivery,
       .id = "get_delivery",
       .summary = "Get a delivery",
       .answer = &delivery_shown},
      {.handle = get_attempts_of,
       .id = "list_attempts_of_delivery",
       .summary = "List a delivery's attempts",
       .answer = &attempts_shown},
      {.handle = retry_delivery,
       .id = "retry_delivery",
       .summary = "Retry a delivery",
       .about = "Requeues a failed or cancelled delivery, or skips the backoff "
                "of a retrying one. The `webhook-id` is unchanged.",
       .statuses = {202},
       .answer = &scheduled,
       .refusals = {{409, "wrong_state"},
                    {409, "endpoint_disabled"},
                    {409, "event_dropped"}}},
      {.handle = cancel_delivery,
       .id = "cancel_delivery",
       .summary = "Cancel a delivery",
       .about = "Returns 202 if a node may already have loaded the delivery; "
                "that node cancels it within about a second. An in-flight "
                "request is not aborted.",
       .statuses = {200, 202},
       .answer = &delivery_shown,
       .refusals = {{409, "wrong_state"}, {409, "too_many_cancelled"}}},
      {.handle = get_attempts,
       .id = "list_attempts",
       .summary = "List attempts, newest first",
       .about = bounded_look,
       .query = with_result(
           {{"tenant", an_own_id, ""},
            {"endpoint", id_of_kind("ep"), ""},
            {"event", id_of_kind("evt"), ""},
            {"type", a_text, "Event type (exact match)."},
            {"reason", one_of(end_reasons()),
             "Only final attempts of deliveries that ended for this reason."},
            {"outcome", one_of({"succeeded", "failed", "cancelled"}), ""},
            {"since", a_time, "Recorded at or after this time."},
            {"until", a_time, "Recorded before this time."}}),
       .answer = &attempt_shown,
       .page = true},
      {.handle = get_attempt,
       .id = "get_attempt",
       .summary = "Get an attempt",
       .answer = &attempt_shown},
  };
}

} // namespace postrider::api
