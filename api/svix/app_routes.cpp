#include "api/routes.hpp"
#include "api/svix/app_draft.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "api/svix/views.hpp"
#include "api/tenants/tenant_lifecycle.hpp"
#include "api/tenants/tenant_list.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/imports/svix_ids.hpp"

namespace postrider::api::svix {

namespace {

std::optional<app_draft> read_app_body(call& request, body_use use) {
  return read_body(request, app_fields,
                   [&](object_reader& body, faults& found) {
                     return read_app(body, use, request.parameter, found);
                   });
}

void answer_app(call& to, store::catalog& db, const std::string& id,
                int status) {
  const auto row = store::find_tenant(db, id);
  if (!row)
    return answer(to, no_tenant());
  answer_json(to, status, render(show_app, *row));
}

problem is_the_operators() {
  return {409, "reserved_tenant",
          "this tenant is reserved for Postrider's operational events"};
}

void post_app(call_ptr request) {
  query_reader query{*request, {"get_if_exists"}};
  const bool get = query.flag("get_if_exists", false);
  if (query.refused())
    return;
  const auto draft = read_app_body(*request, body_use::create);
  if (!draft)
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    const auto id =
        draft->uid.empty()
            ? generate_app_id()
            : store::tenant_of_application(db, draft->uid).value_or(draft->uid);
    const auto made = create_app(of, db, id, *draft);
    if (!made)
      return;
    if (*made || get)
      return answer_app(of, db, id, *made ? 201 : 200);
    answer(of, problem{409,
                       "uid_taken",
                       "another application has this uid; use "
                       "get_if_exists=true to return it",
                       {{"/uid", "uid_taken", "is already in use"}}});
  });
}

void get_apps(call_ptr request) {
  constexpr auto empty = "exclude_apps_with_no_endpoints";
  constexpr auto disabled = "exclude_apps_with_disabled_endpoints";
  constexpr auto play = "exclude_apps_with_svix_play_endpoints";
  query_reader query{*request,
                     {"limit", "iterator", "order", empty, disabled, play}};
  const auto page = query.page("svix-apps", 0, false);
  store::tenant_listing how{page.descending, query.flag(empty, false),
                            query.flag(disabled, false)};
  if (query.flag(play, false))
    how.skip_all_under = "https://play.svix.com/";
  if (query.refused())
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    const auto found = tenants_of(db, how, page);
    answer_rows(of, page, found.rows, found.next, show_app);
  });
}

void get_app(call_ptr request) {
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    answer_app(of, db, std::string{of.parameter}, 200);
  });
}

void change_app(call& request, store::catalog& db, const app_draft& draft) {
  const auto was = store::find_tenant(db, std::string{request.parameter});
  if (!was)
    return answer(request, no_tenant());
  if (auto refused =
          draft.rate.contradiction(was->limits.rate, was->updated_at))
    return answer(request, *std::move(refused));
  auto fields = draft.fields;
  fields.rate = draft.rate.changed_from(was->limits.rate);
  if (fields.svix_uid == uid_of(*was)
      || (fields.svix_uid == was->id && !was->svix_uid))
    fields.svix_uid.reset();
  if (is_svix_id("app_", fields.svix_uid.value_or("")))
    return answer(
        request,
        invalid_field("/uid", "bad_id",
                      "must not have the form of an application's id"));
  try {
    store::change_tenant(db, was->id, fields);
  } catch (const store::error& error) {
    if (!error.is_expected_conflict())
      throw;
    return answer(request,
                  problem{409,
                          "uid_taken",
                          "another application has this uid",
                          {{"/uid", "uid_taken", "is already in use"}}});
  }
  request.on->engine.changed();
  answer_app(request, db, was->id, 200);
}

template <body_use use>
void update_app(call_ptr request) {
  const auto draft = read_app_body(*request, use);
  if (!draft)
    return;
  if (request->parameter == store::operators_tenant)
    return answer(*request, is_the_operators());
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    const std::string id{of.parameter};
    if (use == body_use::replace && !store::find_tenant(db, id)) {
      if (draft->uid != id)
        return answer(
            of, invalid_field(
                    "/uid", "immutable",
                    "must match the path when the application is created"));
      const auto made = create_app(of, db, id, *draft);
      if (!made)
        return;
      if (*made)
        return answer_app(of, db, id, 201);
    }
    change_app(of, db, *draft);
  });
}

void delete_app(call_ptr request) {
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    switch (store::delete_tenant(db, std::string{of.parameter}, true)) {
    case store::removal::not_found:
      return answer(of, no_tenant());
    case store::removal::reserved:
    case store::removal::in_use:
      return answer(of, is_the_operators());
    case store::removal::removed:
      break;
    }
    forget_tenant(of, std::string{of.parameter});
    answer_no_content(of);
  });
}

} // namespace

std::vector<route> app_routes() {
  return {
      {"POST", "/api/v1/app", post_app, scope::manage, belongs::to_platform},
      {"GET", "/api/v1/app", get_apps, scope::read, belongs::to_platform},
      {"GET", "/api/v1/app/{app}", get_app, scope::read, belongs::to_tenant},
      {"PUT", "/api/v1/app/{app}", update_app<body_use::replace>, scope::manage,
       belongs::to_platform},
      {"PATCH", "/api/v1/app/{app}", update_app<body_use::change>,
       scope::manage, belongs::to_platform},
      {"DELETE", "/api/v1/app/{app}", delete_app, scope::manage,
       belongs::to_platform},
  };
}

} // namespace postrider::api::svix
