#include "api/common/list.hpp"
#include "api/common/missing.hpp"
#include "api/common/views.hpp"
#include "api/events/event_name.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

std::variant<store::event_filter, problem>
read_event_filter(const query_values& query) {
  store::event_filter filter;
  filter.tenant = query.find("tenant");
  auto type = read_type_pattern(query);
  if (auto* refused = std::get_if<problem>(&type))
    return std::move(*refused);
  filter.type = std::get<0>(std::move(type));
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  return filter;
}

// A key is the id's text, which no other form of it can stand for.
list_page<store::event_row> find_events(store::catalog& db,
                                        const store::event_filter& filter,
                                        const list_place& place) {
  auto found =
      store::list_events(db, filter, parse_event_id(place.key), place.limit);
  return {std::move(found.rows),
          found.next ? event_public_id(*found.next) : std::string{}};
}

} // namespace

void get_events(call_ptr request) {
  answer_list(std::move(request), {"events", 0}, read_event_filter, find_events,
              write_event);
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
              json_writer out;
              write_event(out, *row);
              answer_json(of, 200, std::move(out));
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
    auto payload = row ? store::find_payload(db, row->id) : std::nullopt;
    if (!payload)
      return answer(of, no_event());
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
              of.on->engine.changed();
              answer(of, net::server_response{204, {}, {}});
            });
}

} // namespace postrider::api
