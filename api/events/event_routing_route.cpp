#include "api/common/list.hpp"
#include "api/events/event_name.hpp"
#include "api/routes.hpp"
#include "store/catalog/events/event_routing.hpp"

namespace postrider::api {

namespace {

struct routing_verdict {
  std::string_view result;
  std::string message;
};

routing_verdict verdict_of_delivery(const store::endpoint_result& delivery) {
  switch (delivery.state) {
  case delivery_state::succeeded:
    return {"delivered", "The receiver accepted the event."};
  case delivery_state::failed:
    return {"failed", "The delivery failed and is not retried any more."};
  case delivery_state::cancelled:
    if (delivery.reason == end_reason::endpoint_disabled)
      return {"disabled", "The endpoint was disabled at the time."};
    return {"cancelled", "The delivery was cancelled."};
  case delivery_state::scheduled:
    return {"pending", "The event is scheduled for later."};
  case delivery_state::retrying:
    return {"pending", "An attempt failed, and the delivery will be retried."};
  case delivery_state::held:
    return {"pending", "It is held while the endpoint is paused or failing."};
  default:
    return {"pending", "The delivery is queued or in flight."};
  }
}

routing_verdict verdict_without_delivery(const store::routing_row& row) {
  using enum store::no_delivery_cause;
  const std::string caveat =
      row.changed ? " The endpoint has changed since, so the cause may "
                    "have been different then."
                  : "";
  switch (row.cause) {
  case created_later:
    return {"created_later", "The endpoint was created after the event."};
  case directed_elsewhere:
    return {"directed_elsewhere",
            "The event was addressed to other endpoints only."};
  case draining:
    return {"draining", "The endpoint was being deleted and took no events."};
  case not_subscribed:
    return {"not_subscribed",
            "The endpoint does not subscribe to this event type." + caveat};
  case filtered_out:
    return {"filtered_out",
            "The endpoint's filter does not match the event." + caveat};
  case too_many_values:
    return {"filtered_out",
            "The payload has too many values for the endpoint's filter."
                + caveat};
  case payload_unavailable:
    return {"unknown",
            "The endpoint has a filter, which cannot be tried "
            "because the payload is erased, expired or not due yet."};
  case matches_now:
    break;
  }
  return {"no_record",
          row.changed
              ? "The event matches the endpoint now, but the endpoint has "
                "changed since. Either it did not match then, or its delivery "
                "was purged or is past retention."
              : "The event matches the endpoint, but no delivery is recorded. "
                "It was purged or is past retention."};
}

void write_routing(json_writer& out, const store::routing_row& row) {
  const auto verdict = row.result ? verdict_of_delivery(*row.result)
                                  : verdict_without_delivery(row);
  out.note_owner(row.tenant);
  out.begin_object();
  out.key("endpoint").string(endpoint_public_id(row.endpoint));
  out.key("url").string(row.url);
  out.key("description").string(row.description);
  out.key("result").string(verdict.result);
  out.key("message").string(verdict.message);
  if (row.result) {
    out.key("delivery").string(delivery_public_id(row.result->delivery));
    if (row.result->reason != end_reason::none)
      out.key("reason").string(to_string(row.result->reason));
  }
  out.key("endpoint_changed").boolean(row.changed);
  out.end_object();
}

void get_event_routing(call_ptr request) {
  constexpr std::string_view list = "event-routing";
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  const auto query = std::get<query_values>(read_query(*request));
  auto place = read_place(query, list, 1);
  if (auto* refused = std::get_if<problem>(&place))
    return answer(*request, std::move(*refused));
  std::optional<uuid> endpoint;
  if (auto refused = read_endpoint_id(query, endpoint))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [name = std::get<event_name>(name),
                                 place = std::get<list_place>(place), endpoint,
                                 list](call& of, store::catalog& db) {
    const auto event = find_event(db, name);
    if (!event || !may_see(of, *event))
      return answer(of, no_event());
    const auto found =
        store::explain_routing(db, *event, endpoint, page_at(place));
    json_writer out;
    begin_page(out);
    for (const auto& row : found.rows)
      write_routing(out, row);
    answer_page(of, std::move(out), list, place, key_after(found.next));
  });
}

const shape event_routing_shown{
    "EventRouting",
    "What became of an event at one endpoint.",
    {{"endpoint", id_of_kind("ep"), "", always},
     {"url", a_text, "", always},
     {"description", a_text, "", always},
     {"result",
      one_of({"delivered", "pending", "failed", "cancelled", "disabled",
              "created_later", "directed_elsewhere", "draining",
              "not_subscribed", "filtered_out", "no_record", "unknown"}),
      "", always},
     {"message", a_text, "The result in words.", always},
     {"delivery", id_of_kind("dlv"),
      "One that succeeded, or else one that is pending, or else the latest."},
     {"reason", a_text, "Why that delivery failed or was cancelled."},
     {"endpoint_changed", a_flag,
      "Whether the endpoint was updated after the event. `not_subscribed`, "
      "`filtered_out` and `no_record` are based on its current settings.",
      always}}};

} // namespace

route event_routing_route() {
  return {
      "GET",
      "/v1/events/{id}/routing",
      get_event_routing,
      scope::read,
      belongs::to_filter,
      operation{
          .id = "list_event_routing",
          .summary = "Explain why each endpoint did or did not get an event",
          .about = "Lists the tenant's endpoints, newest first. A page may be "
                   "short if their filters are slow.",
          .query = {{"tenant", an_own_id,
                     "If set, `{id}` may also be a client-assigned event id "
                     "in this tenant."},
                    {"endpoint", id_of_kind("ep"), "Only this endpoint."}},
          .answer = &event_routing_shown,
          .page = true}};
}

} // namespace postrider::api
