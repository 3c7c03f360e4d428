#include "api/deliveries/attempt_list.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "api/svix/views.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

struct attempt_query {
  page_request page;
  store::attempt_filter filter;
  /// Attempts are recorded when they end, so none is pending or sending.
  bool matches_none = false;
  std::optional<std::string> endpoint;
  view_options view;
  bool with_message = false;
};

/// `extra` is the parameter that only this list has.
std::optional<attempt_query> read_attempt_query(call& request, const char* list,
                                                const char* extra) {
  query_reader query{request,
                     {"limit", "iterator", "status", "status_code_class",
                      "event_types", "channel", "after", "before",
                      "with_content", "expanded_statuses", extra}};
  attempt_query out;
  out.page = query.page(list, 3);
  const auto status = query.status();
  if (status == message_status::success)
    out.filter.outcome = "succeeded";
  else if (status == message_status::fail)
    out.filter.outcome = "failed";
  else if (status == message_status::canceled)
    out.filter.outcome = "cancelled";
  else
    out.matches_none = status.has_value();
  if (const auto digit = query.choice("status_code_class",
                                      {"0", "100", "200", "300", "400", "500"}))
    out.filter.status = {*digit * 100, *digit * 100 + 99};
  out.filter.type = query.event_types();
  out.filter.channel = query.channel();
  query.span("after", out.filter.since, "before", out.filter.until);
  out.endpoint = query.text("endpoint_id");
  out.view = {query.flag("with_content", true),
              query.flag("expanded_statuses", true)};
  out.with_message = query.flag("with_msg", false);
  if (query.refused())
    return std::nullopt;
  return out;
}

void answer_attempts(call& to, store::catalog& db, const attempt_query& query) {
  list_page<store::attempt_row> found;
  if (!query.matches_none)
    found = attempts_of(db, query.filter, query.page);
  std::vector<store::event_row> events;
  if (query.with_message) {
    std::vector<uuid> ids(found.rows.size());
    std::ranges::transform(found.rows, ids.begin(), &store::attempt_row::event);
    events = store::list_events(db, ids);
  }
  std::vector<uuid> endpoints(found.rows.size());
  std::ranges::transform(found.rows, endpoints.begin(),
                         &store::attempt_row::endpoint);
  const auto svix_ids = store::svix_endpoint_ids(db, endpoints);
  answer_rows(to, query.page, found.rows, found.next,
              [&](json_writer& out, const store::attempt_row& row) {
                const auto event =
                    std::ranges::find(events, row.event, &store::event_row::id);
                show_attempt(out, row, svix_ids, query.view,
                             event == events.end() ? nullptr : &*event);
              });
}

void get_attempts_of_message(call_ptr request) {
  auto query =
      read_attempt_query(*request, "svix-attempts-of-message", "endpoint_id");
  if (!query)
    return;
  with_message(
      std::move(request), [=](call& of, auto& db, const auto& row) mutable {
        query->filter.event = row.id;
        if (query->endpoint) {
          const auto endpoint = endpoint_named(of, db, *query->endpoint);
          if (!endpoint)
            return answer(of, no_endpoint());
          query->filter.endpoint = endpoint->id;
        }
        answer_attempts(of, db, *query);
      });
}

void get_attempts_of_endpoint(call_ptr request) {
  auto query =
      read_attempt_query(*request, "svix-attempts-of-endpoint", "with_msg");
  if (!query)
    return;
  with_endpoint(std::move(request),
                [=](call& of, auto& db, const auto& row) mutable {
                  query->filter.endpoint = row.id;
                  answer_attempts(of, db, *query);
                });
}

void with_attempt(call_ptr request, job_with<store::attempt_row> job) {
  with_message(
      std::move(request),
      [job = std::move(job)](call& of, store::catalog& db, const auto& event) {
        const auto id = parse_attempt_id(of.below[1]);
        const auto row = id ? store::find_attempt(db, *id) : std::nullopt;
        if (!row || row->event != event.id)
          return answer(of, no_attempt());
        job(of, db, *row);
      });
}

void get_attempt(call_ptr request) {
  query_reader query{*request, {"expanded_statuses"}};
  const view_options view{true, query.flag("expanded_statuses", true)};
  if (query.refused())
    return;
  with_attempt(std::move(request), [=](call& of, auto& db, const auto& row) {
    json_writer out;
    show_attempt(out, row, store::svix_endpoint_ids(db, {row.endpoint}), view);
    answer_json(of, 200, std::move(out));
  });
}

void expunge_attempt(call_ptr request) {
  with_attempt(std::move(request), [](call& of, auto& db, const auto& row) {
    store::erase_response(db, row);
    answer_no_content(of);
  });
}

} // namespace

std::vector<route> attempt_routes() {
  return {
      {"GET", "/api/v1/app/{app}/attempt/msg/{msg}", get_attempts_of_message,
       scope::read, belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/attempt/endpoint/{endpoint}",
       get_attempts_of_endpoint, scope::read, belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/msg/{msg}/attempt/{attempt}", get_attempt,
       scope::read, belongs::to_tenant},
      {"DELETE", "/api/v1/app/{app}/msg/{msg}/attempt/{attempt}/content",
       expunge_attempt, scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
