#include "api/common/views.hpp"
#include "api/deliveries/delivery_list.hpp"
#include "api/deliveries/delivery_schemas.hpp"
#include "api/deliveries/owner_wait.hpp"
#include "api/deliveries/retry_answers.hpp"
#include "api/deliveries/status_filter.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

constexpr std::string_view list_of_deliveries = "deliveries";

std::variant<store::delivery_filter, problem>
read_delivery_filter(const query_values& query) {
  store::delivery_filter filter;
  filter.tenant = query.find("tenant");
  if (auto refused = read_endpoint_id(query, filter.endpoint))
    return *std::move(refused);
  if (auto text = query.find("event")) {
    filter.event = parse_event_id(*text);
    if (!filter.event)
      return bad_query("event must be an id such as evt_…");
  }
  if (auto text = query.find("state")) {
    filter.state = parse_delivery_state(*text);
    if (!filter.state)
      return bad_query("state must be scheduled, queued, retrying, held, "
                       "succeeded, failed or cancelled");
  }
  if (auto refused = read_end_reason(query, filter.dead.reason))
    return *std::move(refused);
  // Each reason leads to one state.
  if (filter.dead.reason && !filter.state)
    filter.state = state_of(filter.dead);
  if (auto refused = read_status(query, filter.status))
    return *std::move(refused);
  if (auto refused = read_type_pattern(query, filter.type))
    return *std::move(refused);
  if (auto refused = read_failure(query, filter.error))
    return *std::move(refused);
  if (auto refused =
          read_integer(query, "attempt_gte", 0, 1'000, filter.attempts))
    return *std::move(refused);
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  if (auto refused = read_include(query, filter))
    return *std::move(refused);
  return filter;
}

std::variant<store::withdrawal_answer, problem> cancel(store::catalog& db,
                                                       const delivery_ref& id) {
  using enum store::withdrawal_answer;
  try {
    const auto how = store::cancel_delivery(db, id);
    if (how == not_found)
      return no_delivery();
    if (how != wrong_state)
      return how;
  } catch (const store::error& error) {
    if (!error.is_expected_conflict())
      throw;
    return problem{409, "too_many_cancelled",
                   "too many cancellations are pending for this endpoint: "
                   "pause or disable the endpoint instead"};
  }
  return problem{409, "wrong_state", "this delivery has already ended"};
}

void get_deliveries(call_ptr request) {
  answer_list(std::move(request), {list_of_deliveries, 1}, read_delivery_filter,
              deliveries_of, write_delivery);
}

void get_delivery(call_ptr request) {
  ask_store_by_id(std::move(request), parse_delivery_id, no_delivery,
                  [](call& of, store::catalog& db, const delivery_ref& id) {
                    auto row = store::find_delivery(db, id);
                    if (!row)
                      return answer(of, no_delivery());
                    answer_json(of, 200, render(write_delivery, *row));
                  });
}

void get_attempts_of(call_ptr request) {
  ask_store_by_id(std::move(request), parse_delivery_id, no_delivery,
                  [](call& of, store::catalog& db, const delivery_ref& id) {
                    auto rows = store::list_attempts(db, id);
                    if (rows.empty() && !store::find_delivery(db, id))
                      return answer(of, no_delivery());
                    json_writer out;
                    begin_page(out);
                    for (const auto& row : rows)
                      write_attempt(out, row);
                    end_page(out);
                    answer_json(of, 200, std::move(out));
                  });
}

void answer_requeued(call& to, const delivery_ref& id,
                     store::retry_answer said) {
  if (auto refused = refusal_of(said))
    return answer(to, *std::move(refused));
  to.on->engine.changed();
  json_writer out;
  out.begin_object();
  out.key("id").string(delivery_public_id(id));
  out.end_object();
  answer_json(to, 202, std::move(out));
}

void retry_delivery(call_ptr request) {
  ask_store_by_id(std::move(request), parse_delivery_id, no_delivery,
                  [](call& of, store::catalog& db, const delivery_ref& id) {
                    answer_requeued(of, id, store::retry_delivery(db, id));
                  });
}

void reset_delivery(call_ptr request) {
  ask_store_by_id(std::move(request), parse_delivery_id, no_delivery,
                  [](call& of, store::catalog& db, const delivery_ref& id) {
                    const auto said = store::reset_delivery(db, id);
                    if (said == store::retry_answer::wrong_state)
                      return answer(of, problem{409, "wrong_state",
                                                "only a failed or cancelled "
                                                "delivery can be reset"});
                    answer_requeued(of, id, said);
                  });
}

/// A queued delivery of a running node always gets 202, as in every release.
void answer_cancelled(call& of, store::catalog& db, const delivery_ref& id,
                      store::withdrawal_answer how) {
  const auto row = store::find_delivery(db, id);
  if (!row)
    return answer(of, no_delivery());
  const bool done = how == store::withdrawal_answer::done
                    || (how == store::withdrawal_answer::told_while_waiting
                        && row->state == delivery_state::cancelled);
  answer_json(of, done ? 200 : 202, render(write_delivery, *row));
}

void cancel_delivery(call_ptr request) {
  ask_store_by_id(
      std::move(request), parse_delivery_id, no_delivery,
      [](call& of, store::catalog& db, const delivery_ref& id) {
        const auto done = cancel(db, id);
        if (auto* refused = std::get_if<problem>(&done))
          return answer(of, *refused);
        const auto how = std::get<store::withdrawal_answer>(done);
        if (how == store::withdrawal_answer::done)
          return answer_cancelled(of, db, id, how);
        await_owner(
            of, db,
            [id](store::catalog& in) { return !store::is_open(in, id); },
            [id, how](call& to, store::catalog& in) {
              answer_cancelled(to, in, id, how);
            });
      });
}

const shape delivery_shown{"Delivery", "", delivery_members()};

const shape attempts_shown{
    "Attempts",
    object_of({{"data", list_of(R"({"$ref":"#/components/schemas/Attempt"})"),
                "Attempts, oldest first.", always},
               {"has_more", a_flag, "", always},
               {"next_cursor", or_null(a_text), "", always},
               {"prev_cursor", or_null(a_text), "", always}})};

const shape scheduled{
    "ScheduledRetry", "", {{"id", id_of_kind("dlv"), "", always}}};

} // namespace

std::vector<route> delivery_routes() {
  return {
      {"GET", "/v1/deliveries", get_deliveries, scope::read, belongs::to_filter,
       operation{
           .id = "list_deliveries",
           .summary = "List deliveries, newest first",
           .about = bounded_look,
           .query = with_result(
               {{"tenant", an_own_id, ""},
                {"endpoint", id_of_kind("ep"), ""},
                {"event", id_of_kind("evt"), ""},
                included_details(),
                {"type", a_text, "Event type or pattern, such as `order.*`."},
                {"state", one_of(delivery_states()), ""},
                {"reason", one_of(end_reasons()),
                 "Why the delivery was dead-lettered or cancelled."},
                {"attempt_gte", whole_number(0, 1'000),
                 "Minimum number of attempts."},
                {"since", a_time, "Event accepted at or after this time."},
                {"until", a_time, "Event accepted before this time."}}),
           .answer = &delivery_shown,
           .page = true}},
      {"GET", "/v1/deliveries/{id}", get_delivery, scope::read,
       belongs::to_delivery,
       operation{.id = "get_delivery",
                 .summary = "Get a delivery",
                 .answer = &delivery_shown}},
      {"GET", "/v1/deliveries/{id}/attempts", get_attempts_of, scope::read,
       belongs::to_delivery,
       operation{.id = "list_attempts_of_delivery",
                 .summary = "List a delivery's attempts",
                 .answer = &attempts_shown}},
      {"POST", "/v1/deliveries/{id}/retry", retry_delivery, scope::manage,
       belongs::to_delivery,
       operation{
           .id = "retry_delivery",
           .summary = "Retry a delivery",
           .about =
               "Requeues a failed or cancelled delivery, or skips the backoff "
               "of a retrying one. The `webhook-id` is unchanged.",
           .statuses = {202},
           .answer = &scheduled,
           .refusals = {{409, "wrong_state"},
                        {409, "endpoint_disabled"},
                        {409, "event_dropped"},
                        {409, "not_due"}}}},
      {"POST", "/v1/deliveries/{id}/reset", reset_delivery, scope::manage,
       belongs::to_delivery,
       operation{.id = "reset_delivery",
                 .summary = "Retry a delivery with its full schedule",
                 .about =
                     "Requeues a failed or cancelled delivery as if it had no "
                     "attempts. Its history and `webhook-id` are unchanged.",
                 .statuses = {202},
                 .answer = &scheduled,
                 .refusals = {{409, "wrong_state"},
                              {409, "endpoint_disabled"},
                              {409, "event_dropped"},
                              {409, "not_due"},
                              {409, "upgrade_in_progress"}}}},
      {"POST", "/v1/deliveries/{id}/cancel", cancel_delivery, scope::manage,
       belongs::to_delivery,
       operation{
           .id = "cancel_delivery",
           .summary = "Cancel a delivery",
           .about =
               "Returns 202 if a node may already have loaded the delivery, "
               "after waiting up to a second for that node; `state` tells "
               "whether it is cancelled. An in-flight request is not aborted.",
           .statuses = {200, 202},
           .answer = &delivery_shown,
           .refusals = {{409, "wrong_state"}, {409, "too_many_cancelled"}}}},
  };
}

} // namespace postrider::api
