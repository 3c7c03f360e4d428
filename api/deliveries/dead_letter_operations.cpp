#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/openapi/outcomes.hpp"
#include "api/routes.hpp"
#include "core/retry/outcome.hpp"

#include <limits>

namespace postrider::api {

std::vector<std::string_view> delivery_states() {
  using enum delivery_state;
  return {to_string(queued),    to_string(retrying), to_string(held),
          to_string(succeeded), to_string(failed),   to_string(cancelled)};
}

std::vector<std::string_view> end_reasons() {
  std::vector<std::string_view> out;
  for (auto i = 1; i <= static_cast<int>(end_reason::payload_erased); ++i)
    out.push_back(to_string(static_cast<end_reason>(i)));
  return out;
}

std::vector<member> delivery_members() {
  return {
      {"id", id_of_kind("dlv"), "Sent as the `webhook-id` header.", always},
      {"event", id_of_kind("evt"), "", always},
      {"endpoint", id_of_kind("ep"), "", always},
      {"tenant", a_text, "", always},
      {"state", one_of(delivery_states()), "", always},
      {"reason", a_text, "Why the delivery was dead-lettered or cancelled."},
      {"attempts", a_count, "Number of attempts so far.", always},
      {"accepted_at", a_time, "When the event was accepted.", always},
      {"due_at", a_time,
       "Time of the next attempt, if the delivery is retrying."},
      {"ended_at", a_time, ""},
      {"last_status_code", a_count, ""},
      {"last_error", a_text, ""},
      {"event_details", R"({"$ref":"#/components/schemas/Event"})",
       "The event, if requested with `include` and still retained."},
      {"attempts_made", list_of(R"({"$ref":"#/components/schemas/Attempt"})"),
       "The last ten attempts, oldest first, if requested with `include`."}};
}

member included_details() {
  return {"include",
          one_of({"event", "attempts", "event,attempts", "attempts,event"}),
          "Embeds each delivery's event (without the payload), its last ten "
          "attempts, or both."};
}

namespace {

std::vector<member> filter_members() {
  return {
      {"tenant", an_own_id, ""},
      {"endpoint", id_of_kind("ep"), ""},
      {"type", text_up_to(255), "Event type (exact match)."},
      {"code", whole_number(100, 599),
       "HTTP status code of the last response."},
      {"code_class", one_of({"1xx", "2xx", "3xx", "4xx", "5xx"}), ""},
      {"error", text_up_to(255), "Error code, such as `http_5xx`."},
      {"reason", one_of(end_reasons()), "Why the delivery was dead-lettered."},
      {"since", a_time, "Dead-lettered at or after this time."},
      {"until", a_time, "Dead-lettered before this time."}};
}

std::vector<member> listed_members() {
  auto out = filter_members();
  out.push_back(included_details());
  return out;
}

std::vector<member> order_members() {
  auto out = filter_members();
  out.insert(
      out.end(),
      {{"expect_count", whole_number(0, std::numeric_limits<int>::max()),
        "The `count` from the summary with the same filter. Nothing is changed "
        "if the actual count differs. Required unless `cursor` is set."},
       {"cursor", a_text, "`next_cursor` from the previous response."}});
  return out;
}

std::vector<member> dead_letter_members() {
  auto out = delivery_members();
  out.push_back({"error", a_text, "Error code.", always});
  return out;
}

} // namespace

const shape dead_letter_order_body{
    "DeadLetterOrder",
    "A dead letter filter and the expected number of matches.",
    order_members()};

namespace {

const shape dead_letter_shown{"DeadLetter", "", dead_letter_members()};

const shape summary_shown{
    "DeadLetterSummary",
    "",
    {{"count", a_count, "Total number of dead letters in all groups.", always},
     {"groups", a_count, "Total number of groups.", always},
     {"data",
      list_of(object_of({{"endpoint", id_of_kind("ep"), "", always},
                         {"tenant", a_text, "", always},
                         {"error", a_text, "", always},
                         {"count", a_count, "", always},
                         {"oldest_at", a_time, "", always},
                         {"newest_at", a_time, "", always}})),
      "The largest groups.", always}}};

shape progress_of(std::string name, std::string what) {
  return {
      std::move(name),
      "Each request processes a limited batch; continue with `next_cursor`.",
      {{std::move(what), a_count, "", always},
       {"skipped", a_count,
        "Dead letters that changed concurrently or can no longer be retried.",
        always},
       {"has_more", a_flag, "", always},
       {"next_cursor", or_null(a_text), "", always}}};
}

const shape retried = progress_of("RetriedDeadLetters", "retried");
const shape purged = progress_of("PurgedDeadLetters", "purged");

} // namespace

std::vector<operation> dead_letter_operations() {
  constexpr std::string_view example = R"({"tenant":"acme","expect_count":0})";
  return {
      {.handle = get_dead_letters,
       .id = "list_dead_letters",
       .summary = "List dead letters, newest first",
       .query = listed_members(),
       .answer = &dead_letter_shown,
       .page = true},
      {.handle = get_dead_letter_summary,
       .id = "summarize_dead_letters",
       .summary = "Count dead letters by endpoint and error",
       .query = filter_members(),
       .answer = &summary_shown},
      {.handle = retry_dead_letters,
       .id = "retry_dead_letters",
       .summary = "Retry dead letters in bulk",
       .body = &dead_letter_order_body,
       .example = example,
       .answer = &retried,
       .refusals = {{409, "count_changed"}}},
      {.handle = purge_dead_letters,
       .id = "purge_dead_letters",
       .summary = "Purge dead letters in bulk",
       .body = &dead_letter_order_body,
       .example = example,
       .answer = &purged,
       .refusals = {{409, "count_changed"}}},
  };
}

} // namespace postrider::api
