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
     {"number", a_count, "0 for the first.", always},
     {"sent", a_flag, "Whether a request was made.", always},
     {"outcome", one_of({"succeeded", "failed", "cancelled"}), "", always},
     {"status_code", or_null(whole_number(0, 999)), "", always},
     {"error", a_text, "What went wrong where no status came."},
     {"final", a_flag, "It ended the delivery.", always},
     {"reason", a_text, "Why the delivery was given up."},
     {"started_at", a_time, "", always},
     {"ended_at", a_time, "", always},
     {"duration_ms", a_count, "", always},
     {"node", a_text, ""},
     {"origin", a_text, "Where it went, without the path."},
     {"response",
      object_of({{"body_excerpt", a_text, "Its beginning.", always}}), "",
      always}}};

const shape attempts_shown{
    "Attempts",
    object_of({{"data", list_of(R"({"$ref":"#/components/schemas/Attempt"})"),
                "Oldest first.", always},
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
    "Looks for a bounded time, so with some filters a page may hold few, or "
    "none, and still have a next one.";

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
            {"type", a_text, "Of the event, exactly this one."},
            {"state", one_of(delivery_states()), ""},
            {"reason", one_of(end_reasons()), "Why it was given up."},
            {"attempt_gte", whole_number(0, 1'000), "So many at least."},
            {"since", a_time, "Its event was accepted at or after."},
            {"until", a_time, "Its event was accepted before."}}),
       .answer = &delivery_shown,
       .page = true},
      {.handle = get_delivery,
       .id = "get_delivery",
       .summary = "Show a delivery",
       .answer = &delivery_shown},
      {.handle = get_attempts_of,
       .id = "list_attempts_of_delivery",
       .summary = "List the attempts of a delivery",
       .answer = &attempts_shown},
      {.handle = retry_delivery,
       .id = "retry_delivery",
       .summary = "Try a delivery again",
       .about = "Puts a failed or cancelled one back, or makes a retrying one "
                "due now. It keeps its `webhook-id`.",
       .statuses = {202},
       .answer = &scheduled,
       .refusals = {{409, "wrong_state"},
                    {409, "endpoint_disabled"},
                    {409, "event_dropped"}}},
      {.handle = cancel_delivery,
       .id = "cancel_delivery",
       .summary = "Take a delivery back",
       .about = "202 when a node may have it at hand and ends it within a "
                "second or so; a request that is on its way ends as it does.",
       .statuses = {200, 202},
       .answer = &delivery_shown,
       .refusals = {{409, "wrong_state"}, {409, "too_many_cancelled"}}},
      {.handle = get_attempts,
       .id = "list_attempts",
       .summary = "List attempts, the latest first",
       .about = bounded_look,
       .query = with_result(
           {{"tenant", an_own_id, ""},
            {"endpoint", id_of_kind("ep"), ""},
            {"event", id_of_kind("evt"), ""},
            {"type", a_text, "Of the event, exactly this one."},
            {"reason", one_of(end_reasons()),
             "It was the last one, and the delivery given up for this."},
            {"outcome", one_of({"succeeded", "failed", "cancelled"}), ""},
            {"since", a_time, "Recorded at or after."},
            {"until", a_time, "Recorded before."}}),
       .answer = &attempt_shown,
       .page = true},
      {.handle = get_attempt,
       .id = "get_attempt",
       .summary = "Show an attempt",
       .answer = &attempt_shown},
  };
}

} // namespace postrider::api
