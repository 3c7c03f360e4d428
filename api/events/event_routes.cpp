#include "api/common/list.hpp"
#include "api/common/views.hpp"
#include "api/deliveries/owner_wait.hpp"
#include "api/events/event_name.hpp"
#include "api/events/event_view.hpp"
#include "api/routes.hpp"
#include "store/catalog/events/withheld.hpp"

namespace postrider::api {

route event_search_route();
route event_routing_route();

namespace {

struct event_list_query : store::event_filter {
  bool with_outcome = false;
};

std::variant<event_list_query, problem>
read_event_filter(const query_values& query) {
  event_list_query filter;
  if (const auto include = query.find("include")) {
    if (*include != "outcome")
      return bad_query("include must be outcome");
    filter.with_outcome = true;
  }
  filter.tenant = query.find("tenant");
  if (auto refused = read_type_pattern(query, filter.type))
    return *std::move(refused);
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  return filter;
}

// A key is the id's text, which no other form of it can stand for.
list_page<listed_event> find_events(store::catalog& db,
                                    const event_list_query& filter,
                                    const list_place& place) {
  auto found =
      store::list_events(db, filter, parse_event_id(place.key), place.limit);
  return {listed_events(db, std::move(found.rows), filter.with_outcome),
          found.next ? event_public_id(*found.next) : std::string{}};
}

void get_events(call_ptr request) {
  answer_list(std::move(request), {"events", 0}, read_event_filter, find_events,
              write_listed_event);
}

void get_event(call_ptr request) {
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [name = std::get<event_name>(name)](call& of, store::catalog& db) {
              auto row = find_event(db, name);
              if (!row)
                return answer(of, no_event());
              answer_json(of, 200, render(write_event, *row));
            });
}

void get_payload(call_ptr request) {
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [name = std::get<event_name>(name)](
                                    call& of, store::catalog& db) {
    auto row = find_event(db, name);
    if (row && !may_see(of, *row))
      return answer(of, no_event());
    if (row && row->erased_at)
      return answer(of, payload_erased(*row));
    if (row && store::is_withheld(db, *row))
      return answer(of, payload_withheld());
    auto payload = row ? store::find_payload(db, row->id) : std::nullopt;
    if (!payload)
      return answer(of, row ? payload_gone(db, row->id) : no_event());
    // The bytes are a customer's: no browser may run them as a page of ours.
    answer(of, net::server_response{
                   200,
                   {{"Content-Type", payload->content_type},
                    {"Content-Disposition", "attachment"},
                    {"Content-Security-Policy", "default-src 'none'; sandbox"}},
                   std::move(payload->bytes)});
  });
}

void erase_payload(call_ptr request) {
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [name = std::get<event_name>(name)](call& of, store::catalog& db) {
              const auto row = find_event(db, name);
              if (!row || !store::erase_payload(db, row->id))
                return answer(of, no_event());
              await_erasure(of, db, {row->id}, [](call& to) {
                answer(to, net::server_response{204, {}, {}});
              });
            });
}

const shape payload_bytes{"Payload",
                          R"({"description":"The original payload bytes,)"
                          R"( with their media type."})"};

const member whose_key{
    "tenant", an_own_id,
    "If set, `{id}` may also be a client-assigned event id in this tenant."};

} // namespace

std::vector<route> event_routes() {
  return {
      {"GET", "/v1/events", get_events, scope::read, belongs::to_filter,
       operation{
           .id = "list_events",
           .summary = "List events, newest first",
           .about =
               "Scans a limited number of events, so a page may be short or "
               "empty even though more pages follow.",
           .query = {{"tenant", an_own_id, ""},
                     {"type", a_text,
                      "Event type or pattern, such as `order.*`."},
                     {"since", a_time, "Accepted at or after this time."},
                     {"until", a_time, "Accepted before this time."},
                     {"include", list_of(one_of({"outcome"})),
                      "Adds each event's `outcome`."}},
           .answer = &event_shape(),
           .page = true}},
      {"GET", "/v1/events/{id}", get_event, scope::read, belongs::to_filter,
       operation{.id = "get_event",
                 .summary = "Get an event",
                 .query = {whose_key},
                 .answer = &event_shape()}},
      {"GET", "/v1/events/{id}/payload", get_payload, scope::read,
       belongs::to_filter,
       operation{.id = "get_event_payload",
                 .summary = "Get an event's payload",
                 .query = {whose_key},
                 .answer = &payload_bytes,
                 .answer_type = "*/*",
                 .refusals = {{409, "not_due"},
                              {410, "payload_erased"},
                              {410, "payload_expired"}}}},
      event_search_route(),
      event_routing_route(),
      {"DELETE", "/v1/events/{id}/payload", erase_payload, scope::manage,
       belongs::to_filter,
       operation{
           .id = "erase_event_payload",
           .summary = "Erase an event's payload",
           .about =
               "Permanently erases the payload, the event's headers and the "
               "receivers' responses. Pending deliveries are cancelled.",
           .query = {whose_key},
           .statuses = {204}}},
  };
}

} // namespace postrider::api
