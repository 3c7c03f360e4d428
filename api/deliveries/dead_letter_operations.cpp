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
  return {{"id", id_of_kind("dlv"), "The `webhook-id`.", always},
          {"event", id_of_kind("evt"), "", always},
          {"endpoint", id_of_kind("ep"), "", always},
          {"tenant", a_text, "", always},
          {"state", one_of(delivery_states()), "", always},
          {"reason", a_text, "Why it was given up."},
          {"attempts", a_count, "Made so far.", always},
          {"accepted_at", a_time, "Its event.", always},
          {"due_at", a_time, "Of a retrying one: when it is tried again."},
          {"ended_at", a_time, ""},
          {"last_status_code", a_count, ""},
          {"last_error", a_text, ""},
          {"event_details", R"({"$ref":"#/components/schemas/Event"})",
           "Where `include` asks for it; not there once the event is gone."},
          {"attempts_made",
           list_of(R"({"$ref":"#/components/schemas/Attempt"})"),
           "The last ten, oldest first, where `include` asks for them."}};
}

member included_details() {
  return {"include",
          one_of({"event", "attempts", "event,attempts", "attempts,event"}),
          "Each row brings its event, without the payload, and its last ten "
          "attempts."};
}

namespace {

std::vector<member> filter_members() {
  return {{"tenant", an_own_id, ""},
          {"endpoint", id_of_kind("ep"), ""},
          {"type", text_up_to(255), "Of the event, exactly this one."},
          {"code", whole_number(100, 599), "The last status that came."},
          {"code_class", one_of({"1xx", "2xx", "3xx", "4xx", "5xx"}), ""},
          {"error", text_up_to(255), "What went wrong, such as `http_5xx`."},
          {"reason", one_of(end_reasons()), "Why they were given up."},
          {"since", a_time, "Given up at or after."},
          {"until", a_time, "Given up before."}};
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
        "How many there are, by the summary with the same filter: nothing is "
        "done when it is another number. Needed without a cursor."},
       {"cursor", a_text, "`next_cursor` of the call before, to go on."}});
  return out;
}

std::vector<member> dead_letter_members() {
  auto out = delivery_members();
  out.push_back({"error", a_text, "What went wrong, in one word.", always});
  return out;
}

} // namespace

const shape dead_letter_order_body{
    "DeadLetterOrder", "Which dead letters, and how many are expected.",
    order_members()};

namespace {

const shape dead_letter_shown{"DeadLetter", "", dead_letter_members()};

const shape summary_shown{
    "DeadLetterSummary",
    "",
    {{"count", a_count, "In all groups.", always},
     {"groups", a_count, "In all.", always},
     {"data",
      list_of(object_of({{"endpoint", id_of_kind("ep"), "", always},
                         {"tenant", a_text, "", always},
                         {"error", a_text, "", always},
                         {"count", a_count, "", always},
                         {"oldest_at", a_time, "", always},
                         {"newest_at", a_time, "", always}})),
      "The largest groups.", always}}};

shape progress_of(std::string name, std::string what) {
  return {std::move(name),
          "A bounded number is done in one call: go on with the cursor.",
          {{std::move(what), a_count, "", always},
           {"skipped", a_count, "Changed meanwhile, or past help.", always},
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
       .summary = "List deliveries that were given up, newest first",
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
       .summary = "Try many dead letters again",
       .body = &dead_letter_order_body,
       .example = example,
       .answer = &retried,
       .refusals = {{409, "count_changed"}}},
      {.handle = purge_dead_letters,
       .id = "purge_dead_letters",
       .summary = "Remove the record of many dead letters",
       .body = &dead_letter_order_body,
       .example = example,
       .answer = &purged,
       .refusals = {{409, "count_changed"}}},
  };
}

} // namespace postrider::api
