#include "api/auth/key_directory.hpp"
#include "api/common/names.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/views.hpp"
#include "api/tenants/tenant_list.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

const std::vector<std::string> app_members{"name", "uid", "metadata",
                                           "rateLimit", "throttleRate"};

struct app_draft {
  std::string uid;
  std::string name;
  store::tenant_limits limits;
};

std::variant<app_draft, problem> read_app(const call& request) {
  if (auto refused = refuse_media_type(request, {"application/json"}))
    return *std::move(refused);
  return read_object(request, app_members, [](object_reader& body, faults&) {
    app_draft out;
    out.name = body.required_text("name");
    out.uid = body.text("uid").value_or("");
    body.check_id("uid", out.uid);
    out.limits.rate = read_rate(body);
    refuse_unkept(body, {"metadata"});
    return out;
  });
}

std::string fresh_id() {
  return "app_" + encode_hex(random_bytes(13));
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
  auto query = read_parameters(*request, {"get_if_exists"});
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  auto get = read_flag(std::get<query_values>(query), "get_if_exists", false);
  if (auto* refused = std::get_if<problem>(&get))
    return answer(*request, std::move(*refused));
  auto read = read_app(*request);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [draft = std::get<app_draft>(std::move(read)),
             get = std::get<bool>(get)](call& of, store::catalog& db) {
              const auto id = draft.uid.empty() ? fresh_id() : draft.uid;
              if (store::add_tenant(db, id, draft.name, draft.limits))
                return answer_app(of, db, id, 201);
              if (get)
                return answer_app(of, db, id, 200);
              answer(of, problem{409,
                                 "uid_taken",
                                 "another application has this uid; use "
                                 "get_if_exists=true to return it",
                                 {{"/uid", "uid_taken", "is already in use"}}});
            });
}

void get_apps(call_ptr request) {
  answer_pages(request, {"svix-apps", 0, {}}, read_no_filter, tenants_of,
               show_app);
}

void get_app(call_ptr request) {
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    answer_app(of, db, std::string{of.parameter}, 200);
  });
}

void put_app(call_ptr request) {
  auto read = read_app(*request);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  auto& draft = std::get<app_draft>(read);
  const std::string id{request->parameter};
  if (!is_id(id) || (!draft.uid.empty() && draft.uid != id)) {
    return answer(
        *request,
        invalid_field("/uid", "immutable",
                      "is the application's id and cannot be changed"));
  }
  if (id == store::operators_tenant)
    return answer(*request, is_the_operators());
  ask_store(std::move(request),
            [id, draft = std::move(draft)](call& of, store::catalog& db) {
              store::tenant_change to;
              to.name = draft.name;
              to.rate = draft.limits.rate.value_or(0);
              if (store::change_tenant(db, id, to)) {
                of.on->engine.changed();
                return answer_app(of, db, id, 200);
              }
              const bool made =
                  store::add_tenant(db, id, draft.name, draft.limits);
              answer_app(of, db, id, made ? 201 : 200);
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
    of.on->keys->forget();
    of.on->engine.changed();
    answer(of, net::server_response{204, {}, {}});
  });
}

} // namespace

std::vector<route> app_routes() {
  return {
      {"POST", "/api/v1/app", post_app, scope::manage, belongs::to_platform},
      {"GET", "/api/v1/app", get_apps, scope::read, belongs::to_platform},
      {"GET", "/api/v1/app/{app}", get_app, scope::read, belongs::to_tenant},
      {"PUT", "/api/v1/app/{app}", put_app, scope::manage,
       belongs::to_platform},
      {"DELETE", "/api/v1/app/{app}", delete_app, scope::manage,
       belongs::to_platform},
  };
}

} // namespace postrider::api::svix
