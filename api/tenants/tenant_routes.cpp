#include "api/common/etag.hpp"
#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/common/object_body.hpp"
#include "api/routes.hpp"
#include "api/tenants/tenant_body.hpp"
#include "api/tenants/tenant_lifecycle.hpp"
#include "api/tenants/tenant_list.hpp"
#include "api/tenants/tenant_view.hpp"
#include "store/catalog/tenants/tenant_search.hpp"

namespace postrider::api {

namespace {

/// What the body says; it may be absent as a whole. `null` is the
/// configuration's limit, or no name.
std::variant<store::tenant_change, problem> read_tenant(const call& request) {
  if (request.request.body.empty())
    return store::tenant_change{};
  return read_object(request, tenant_body.names(),
                     [&](object_reader& body, faults& found) {
                       body.require_unchanged("id", request.parameter);
                       return read_tenant_fields(body, found);
                     });
}

problem reserved() {
  return {409, "reserved_tenant",
          "this tenant is reserved for Postrider's operational events and "
          "cannot be created or deleted; use PATCH to change its limits"};
}

void answer_tenant(call& to, store::catalog& db,
                   const std::optional<store::tenant_row>& row,
                   int status = 200) {
  if (!row)
    return answer(to, no_tenant());
  answer_json(to, status,
              render(write_diagnosed_tenant,
                     store::diagnose_tenants(db, {*row}).front()),
              {{"ETag", etag_of(row->version)}});
}

void put_tenant(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  if (!is_id(request->parameter))
    return answer(*request, problem{422, "validation_failed",
                                    std::string{"a tenant id "} + id_rule});
  if (request->parameter == store::operators_tenant)
    return answer(*request, reserved());
  auto body = read_tenant(*request);
  if (auto* refused = std::get_if<problem>(&body))
    return answer(*request, std::move(*refused));
  const std::string id{request->parameter};
  change_guarded(
      std::move(request),
      [id, body = std::get<store::tenant_change>(body)](
          call& of, store::catalog& db, std::optional<std::int64_t> version) {
        if (auto refused = prepare_tenant_id(of, db, id))
          return answer(of, *std::move(refused));
        const bool made = store::put_tenant(
            db, id, body.name.value_or(""), limits_of(body), version,
            body.contacts.value_or(std::vector<std::string>{}),
            body.payload_lifetime);
        if (!made)
          of.on->engine.changed();
        answer_tenant(of, db, store::find_tenant(db, id), made ? 201 : 200);
      });
}

void patch_tenant(call_ptr request) {
  if (auto refused = refuse_media_type(
          *request, {"application/merge-patch+json", "application/json"}))
    return answer(*request, std::move(*refused));
  if (!is_id(request->parameter))
    return answer(*request, no_tenant());
  auto body = read_tenant(*request);
  if (auto* refused = std::get_if<problem>(&body))
    return answer(*request, std::move(*refused));
  const std::string id{request->parameter};
  change_guarded(
      std::move(request),
      [id, body = std::get<store::tenant_change>(body)](
          call& of, store::catalog& db, std::optional<std::int64_t> version) {
        const auto row = store::change_tenant(db, id, body, version);
        if (row)
          of.on->engine.changed();
        answer_tenant(of, db, row);
      });
}

void get_tenant(call_ptr request) {
  if (!is_id(request->parameter))
    return answer(*request, no_tenant());
  auto id = std::string{request->parameter};
  ask_store(std::move(request),
            [id = std::move(id)](call& of, store::catalog& db) {
              const auto row = store::find_tenant(db, id);
              if (row && is_known(of, row->version))
                return answer_unchanged(of, row->version);
              answer_tenant(of, db, row);
            });
}

std::variant<std::string, problem>
read_tenant_search(const query_values& query) {
  auto text = query.find("q").value_or("");
  if (text.size() > 1024)
    return bad_query("q must be at most 1024 bytes");
  return text;
}

list_page<store::diagnosed_tenant> find_tenant_page(store::catalog& db,
                                                    const std::string& text,
                                                    const list_place& place) {
  if (text.empty()) {
    auto page = tenants_of(db, {}, place);
    return {store::diagnose_tenants(db, std::move(page.rows)), page.next};
  }
  auto found = store::search_tenants(db, text, place.key, place.limit);
  return {store::diagnose_tenants(db, std::move(found.rows)), found.next};
}

void get_tenants(call_ptr request) {
  answer_list(std::move(request), {"tenants", 0}, read_tenant_search,
              find_tenant_page, write_diagnosed_tenant);
}

void delete_tenant(call_ptr request) {
  if (!is_id(request->parameter))
    return answer(*request, no_tenant());
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  const auto endpoints = std::get<query_values>(query).find("endpoints");
  if (endpoints && *endpoints != "delete")
    return answer(
        *request,
        bad_query("the endpoints parameter only accepts the value delete"));
  const std::string id{request->parameter};
  change_guarded(std::move(request), [id, all = endpoints.has_value()](
                                         call& of, store::catalog& db,
                                         std::optional<std::int64_t> version) {
    switch (store::delete_tenant(db, id, all, version)) {
    case store::removal::not_found:
      return answer(of, no_tenant());
    case store::removal::in_use:
      return answer(of, problem{409, "wrong_state",
                                "the tenant has endpoints: delete them first, "
                                "or add ?endpoints=delete"});
    case store::removal::reserved:
      return answer(of, reserved());
    case store::removal::removed:
      break;
    }
    forget_tenant(of, id);
    answer(of, net::server_response{204, {}, {}});
  });
}

} // namespace

std::vector<route> tenant_routes() {
  return {
      {"GET", "/v1/tenants", get_tenants, scope::read, belongs::to_platform,
       operation{.id = "list_tenants",
                 .summary = "List tenants by id",
                 .query = {{"q", a_text,
                            "Part of the id or name, in any case. One page "
                            "searches up to 200,000 tenants."}},
                 .answer = &tenant_shown,
                 .page = true}},
      {"PUT", "/v1/tenants/{id}", put_tenant, scope::manage,
       belongs::to_platform,
       operation{.id = "put_tenant",
                 .summary = "Create a tenant or set its name",
                 .body = &tenant_body,
                 .example = R"({"name":"Acme"})",
                 .may_be_empty = true,
                 .statuses = {200, 201},
                 .answer = &tenant_shown,
                 .versioned = true,
                 .refusals = {{409, "reserved_tenant"},
                              {409, "tenant_cleanup"},
                              {409, "uid_taken"}}}},
      {"PATCH", "/v1/tenants/{id}", patch_tenant, scope::manage,
       belongs::to_platform,
       operation{.id = "change_tenant",
                 .summary = "Update a tenant",
                 .body = &tenant_body,
                 .example = R"({"rate":500})",
                 .may_be_empty = true,
                 .answer = &tenant_shown,
                 .versioned = true}},
      {"DELETE", "/v1/tenants/{id}", delete_tenant, scope::manage,
       belongs::to_platform,
       operation{
           .id = "delete_tenant",
           .summary = "Delete a tenant that has no endpoints",
           .query = {{"endpoints", one_of({"delete"}),
                      "Also deletes the tenant's endpoints and cancels their "
                      "pending deliveries."}},
           .statuses = {204},
           .versioned = true,
           .refusals = {{400, "bad_query"},
                        {409, "wrong_state"},
                        {409, "reserved_tenant"}}}},
      {"GET", "/v1/tenants/{id}", get_tenant, scope::read, belongs::to_tenant,
       operation{.id = "get_tenant",
                 .summary = "Get a tenant",
                 .answer = &tenant_shown,
                 .versioned = true}},
  };
}

} // namespace postrider::api
