#include "api/common/etag.hpp"
#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/common/object_body.hpp"
#include "api/common/views.hpp"
#include "api/routes.hpp"
#include "api/tenants/tenant_body.hpp"
#include "api/tenants/tenant_lifecycle.hpp"
#include "api/tenants/tenant_list.hpp"

namespace postrider::api {

namespace {

/// What the body says; it may be absent as a whole. `null` is the
/// configuration's limit, or no name.
std::variant<store::tenant_change, problem> read_tenant(const call& request) {
  if (request.request.body.empty())
    return store::tenant_change{};
  return read_object(request, tenant_body.names(),
                     [&](object_reader& body, faults&) {
                       body.require_unchanged("id", request.parameter);
                       return read_tenant_fields(body);
                     });
}

problem reserved() {
  return {409, "reserved_tenant",
          "this tenant is reserved for Postrider's operational events and "
          "cannot be created or deleted; use PATCH to change its limits"};
}

void answer_tenant(call& to, const std::optional<store::tenant_row>& row,
                   int status = 200) {
  if (!row)
    return answer(to, no_tenant());
  answer_json(to, status, render(write_tenant, *row),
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
        const bool made = store::put_tenant(db, id, body.name.value_or(""),
                                            limits_of(body), version);
        if (!made)
          of.on->engine.changed();
        answer_tenant(of, store::find_tenant(db, id), made ? 201 : 200);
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
        answer_tenant(of, row);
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
              answer_tenant(of, row);
            });
}

void get_tenants(call_ptr request) {
  answer_list(
      std::move(request), {"tenants", 0}, read_no_filter,
      [](store::catalog& db, no_filter, const list_place& place) {
        return tenants_of(db, {}, place);
      },
      write_tenant);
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

const shape tenant_shown{
    "Tenant",
    "",
    {{"id", a_text, "", always},
     {"name", a_text, "", always},
     {"max_in_flight", or_null(a_count),
      "Null if the configured default applies.", always},
     {"rate", or_null(a_number), "Null if the configured default applies.",
      always},
     {"ingest_rate", or_null(a_number),
      "Null if the configured default applies.", always},
     {"daily_bytes", or_null(a_count),
      "Null if the configured default applies.", always},
     {"monthly_events", or_null(a_count), "Null if unlimited.", always},
     {"managed", a_flag,
      "Whether a configuration file declares it. Applying the file reverts "
      "other changes.",
      always},
     {"version", a_count, "Resource version, as in the ETag.", always},
     {"created_at", a_time, "", always}}};

} // namespace

std::vector<route> tenant_routes() {
  return {
      {"GET", "/v1/tenants", get_tenants, scope::read, belongs::to_platform,
       operation{.id = "list_tenants",
                 .summary = "List tenants by id",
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
