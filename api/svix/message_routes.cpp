#include "api/deliveries/owner_wait.hpp"
#include "api/routes.hpp"
#include "api/svix/body_fields.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "api/svix/views.hpp"

#include <set>

namespace postrider::api::svix {

namespace {

void get_messages(call_ptr request) {
  query_reader query{*request,
                     {"limit", "iterator", "event_types", "channel", "after",
                      "before", "with_content"}};
  const auto page = query.page("svix-messages", 0);
  const bool with_content = query.flag("with_content", true);
  store::event_filter filter;
  filter.tenant = request->parameter;
  filter.type = query.event_types();
  filter.channel = query.channel();
  query.span("after", filter.since, "before", filter.until);
  if (query.refused())
    return;
  with_app(std::move(request), [=](call& of, store::catalog& db, const auto&) {
    auto found =
        store::list_events(db, filter, parse_event_id(page.key), page.limit);
    if (with_content
        && limit_content(found.rows, [](const auto& row) { return row.size; }))
      found.next = found.rows.back().id;
    answer_rows(
        of, page, found.rows, found.next ? event_public_id(*found.next) : "",
        [&](json_writer& out, const store::event_row& row) {
          show_message(out, row, payload_to_show(db, row, with_content));
        });
  });
}

void get_message(call_ptr request) {
  query_reader query{*request, {"with_content"}};
  const bool with_content = query.flag("with_content", true);
  if (query.refused())
    return;
  with_message(std::move(request), [=](call& of, auto& db, const auto& row) {
    json_writer out;
    show_message(out, row, payload_to_show(db, row, with_content));
    answer_json(of, 200, std::move(out));
  });
}

void expunge_message(call_ptr request) {
  with_message(std::move(request), [](call& of, auto& db, const auto& row) {
    store::erase_payload(db, row.id);
    await_erasure(of, db, {row.id}, answer_no_content);
  });
}

void expunge_messages(call_ptr request) {
  const auto ids =
      read_body(*request, {"ids"}, [](object_reader& body, faults& found) {
        return read_strings(body, "ids", found);
      });
  if (!ids)
    return;
  with_app(std::move(request), [=](call& of, store::catalog& db, const auto&) {
    json_writer out;
    out.begin_object().key("results").begin_object();
    std::vector<uuid> events;
    for (const auto& id : std::set(ids->begin(), ids->end())) {
      const auto row = message_named(of, db, id);
      const bool erased = row && store::erase_payload(db, row->id);
      if (erased)
        events.push_back(row->id);
      out.key(id).string(erased ? "expunged" : "not-found");
    }
    out.end_object().end_object();
    await_erasure(of, db, events, [out](call& to) mutable {
      answer_json(to, 200, std::move(out));
    });
  });
}

} // namespace

std::vector<route> message_routes() {
  return {
      {"GET", "/api/v1/app/{app}/msg", get_messages, scope::read,
       belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/msg/{msg}", get_message, scope::read,
       belongs::to_tenant},
      {"DELETE", "/api/v1/app/{app}/msg/{msg}/content", expunge_message,
       scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/msg/bulk-expunge", expunge_messages,
       scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
