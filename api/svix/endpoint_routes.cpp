#include "api/endpoints/endpoint_answer.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/routes.hpp"
#include "api/svix/endpoint_body.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/views.hpp"

namespace postrider::api::svix {

namespace {

void create(call& request, store::catalog& db, const endpoint_draft& draft) {
  auto made = make_endpoint(
      db, std::string{request.parameter}, draft.uid, draft.fields,
      draft.key ? *draft.key : make_secret(),
      draft.disabled.value_or(false) ? store::first_state::disabled
                                     : store::first_state::enabled);
  if (auto* refused = std::get_if<problem>(&made))
    return answer(request, std::move(*refused));
  const auto& row = std::get<0>(made);
  if (!row)
    return answer(request, no_tenant());
  request.on->engine.changed();
  answer_json(request, 201, render(show_endpoint, *row));
}

void change(call& request, store::catalog& db, const store::endpoint_row& was,
            const endpoint_draft& draft) {
  if (!draft.uid.empty() && draft.uid != was.uid) {
    return answer(request,
                  invalid_field("/uid", "immutable", "can't be changed"));
  }
  auto row = store::change_endpoint(db, was.id, draft.fields, std::nullopt);
  if (row && draft.disabled
      && *draft.disabled != (row->health.state == health_state::disabled))
    row =
        store::operate_endpoint(db, was.id,
                                *draft.disabled ? store::health_action::disable
                                                : store::health_action::enable,
                                "", std::nullopt);
  if (!row)
    return answer(request, no_endpoint());
  request.on->engine.changed();
  answer_json(request, 200, render(show_endpoint, *row));
}

void change_by(call_ptr request, body_use use) {
  auto read = read_endpoint(*request, use);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  with_endpoint(
      request, request->below[0],
      [draft = std::get<endpoint_draft>(std::move(read))](
          call& of, store::catalog& db, const store::endpoint_row& row) {
        change(of, db, row, draft);
      });
}

void post_endpoint(call_ptr request) {
  auto read = read_endpoint(*request, body_use::create);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [draft = std::get<endpoint_draft>(std::move(read))](
                call& of, store::catalog& db) { create(of, db, draft); });
}

void get_endpoints(call_ptr request) {
  with_app(std::move(request), [](const call_ptr& of) {
    answer_pages(
        of, {"svix-endpoints", 1, {}},
        [&](const query_values&) -> std::variant<std::string, problem> {
          return std::string{of->parameter};
        },
        [](store::catalog& db, const std::string& app,
           const list_place& place) {
          auto found = store::list_endpoints(db, app, page_at(place));
          return list_page<store::endpoint_row>{std::move(found.rows),
                                                key_after(found.next)};
        },
        show_endpoint);
  });
}

void get_endpoint(call_ptr request) {
  with_endpoint(request, request->below[0],
                [](call& of, store::catalog&, const store::endpoint_row& row) {
                  answer_json(of, 200, render(show_endpoint, row));
                });
}

void put_endpoint(call_ptr request) {
  change_by(std::move(request), body_use::replace);
}

void patch_endpoint(call_ptr request) {
  change_by(std::move(request), body_use::change);
}

void delete_endpoint(call_ptr request) {
  with_endpoint(
      request, request->below[0],
      [](call& of, store::catalog& db, const store::endpoint_row& row) {
        if (!store::delete_endpoint(db, row.id))
          return answer(of, no_endpoint());
        of.on->engine.changed();
        answer(of, net::server_response{204, {}, {}});
      });
}

} // namespace

std::vector<route> endpoint_routes() {
  return {
      {"POST", "/api/v1/app/{app}/endpoint", post_endpoint, scope::manage,
       belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/endpoint", get_endpoints, scope::read,
       belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}", get_endpoint,
       scope::read, belongs::to_tenant},
      {"PUT", "/api/v1/app/{app}/endpoint/{endpoint}", put_endpoint,
       scope::manage, belongs::to_tenant},
      {"PATCH", "/api/v1/app/{app}/endpoint/{endpoint}", patch_endpoint,
       scope::manage, belongs::to_tenant},
      {"DELETE", "/api/v1/app/{app}/endpoint/{endpoint}", delete_endpoint,
       scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
