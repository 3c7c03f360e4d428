#include "api/deliveries/attempt_list.hpp"
#include "api/deliveries/delivery_schemas.hpp"
#include "api/deliveries/status_filter.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

std::variant<store::attempt_filter, problem>
read_attempt_filter(const query_values& query) {
  store::attempt_filter filter;
  if (auto refused = read_endpoint_id(query, filter.endpoint))
    return *std::move(refused);
  if (auto refused = read_status(query, filter.status))
    return *std::move(refused);
  if (auto text = query.find("event")) {
    filter.event = parse_event_id(*text);
    if (!filter.event)
      return bad_query("event must be an id such as evt_…");
  }
  if (auto refused = read_end_reason(query, filter.reason))
    return *std::move(refused);
  if (auto refused = read_type_pattern(query, filter.type))
    return *std::move(refused);
  filter.tenant = query.find("tenant");
  if (auto refused = read_failure(query, filter.error))
    return *std::move(refused);
  filter.outcome = query.find("outcome");
  if (filter.outcome && *filter.outcome != "succeeded"
      && *filter.outcome != "failed" && *filter.outcome != "cancelled")
    return bad_query("outcome must be succeeded, failed or cancelled");
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  return filter;
}

void get_attempts(call_ptr request) {
  answer_list(std::move(request), {"all-attempts", 3}, read_attempt_filter,
              attempts_of, write_attempt);
}

void get_attempt(call_ptr request) {
  ask_store_by_id(std::move(request), parse_attempt_id, no_attempt,
                  [](call& of, store::catalog& db, const attempt_ref& id) {
                    auto row = store::find_attempt(db, id);
                    if (!row)
                      return answer(of, no_attempt());
                    answer_json(of, 200, render(write_attempt, *row));
                  });
}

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
     {"detail", a_text,
      "Human-readable explanation of `error`, or a redirect's `Location`."},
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

} // namespace

std::vector<route> attempt_routes() {
  return {
      {"GET", "/v1/attempts", get_attempts, scope::read, belongs::to_filter,
       operation{
           .id = "list_attempts",
           .summary = "List attempts, newest first",
           .about = bounded_look,
           .query = with_result(
               {{"tenant", an_own_id, ""},
                {"endpoint", id_of_kind("ep"), ""},
                {"event", id_of_kind("evt"), ""},
                {"type", a_text, "Event type or pattern, such as `order.*`."},
                {"reason", one_of(end_reasons()),
                 "Only final attempts of deliveries that ended for this "
                 "reason."},
                {"outcome", one_of({"succeeded", "failed", "cancelled"}), ""},
                {"since", a_time, "Recorded at or after this time."},
                {"until", a_time, "Recorded before this time."}}),
           .answer = &attempt_shown,
           .page = true}},
      {"GET", "/v1/attempts/{id}", get_attempt, scope::read,
       belongs::to_attempt,
       operation{.id = "get_attempt",
                 .summary = "Get an attempt",
                 .answer = &attempt_shown}},
  };
}

} // namespace postrider::api
