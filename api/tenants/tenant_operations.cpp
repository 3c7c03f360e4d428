#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "store/catalog/quota.hpp"

namespace postrider::api {

const shape tenant_body{
    "TenantSettings",
    "In an update, omitted fields are unchanged and `null` restores the "
    "configured default.",
    {{"name", text_up_to(255), ""},
     {"max_in_flight", whole_number(1, 100'000),
      "Maximum concurrent delivery requests per node."},
     {"rate", number_from(0.001, 1'000'000),
      "Maximum attempts per second per node."},
     {"ingest_rate", number_from(0.001, 1'000'000),
      "Maximum events published per second per node. Excess requests get 429."},
     {"daily_bytes", whole_number(1, store::most_daily_bytes),
      "Payload quota in bytes per UTC day, across all nodes. Excess requests "
      "get 429."}}};

namespace {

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
     {"version", a_count, "Resource version, as in the ETag.", always},
     {"created_at", a_time, "", always}}};

} // namespace

std::vector<operation> tenant_operations() {
  return {
      {.handle = get_tenants,
       .id = "list_tenants",
       .summary = "List tenants by id",
       .answer = &tenant_shown,
       .page = true},
      {.handle = put_tenant,
       .id = "put_tenant",
       .summary = "Create a tenant or set its name",
       .body = &tenant_body,
       .example = R"({"name":"Acme"})",
       .may_be_empty = true,
       .statuses = {200, 201},
       .answer = &tenant_shown,
       .versioned = true,
       .refusals = {{409, "reserved_tenant"}}},
      {.handle = get_tenant,
       .id = "get_tenant",
       .summary = "Get a tenant",
       .answer = &tenant_shown,
       .versioned = true},
      {.handle = patch_tenant,
       .id = "change_tenant",
       .summary = "Update a tenant",
       .body = &tenant_body,
       .example = R"({"rate":500})",
       .may_be_empty = true,
       .answer = &tenant_shown,
       .versioned = true},
      {.handle = delete_tenant,
       .id = "delete_tenant",
       .summary = "Delete a tenant that has no endpoints",
       .query = {{"endpoints", one_of({"delete"}),
                  "Also deletes the tenant's endpoints and cancels their "
                  "pending deliveries."}},
       .statuses = {204},
       .versioned = true,
       .refusals = {{400, "bad_query"},
                    {409, "wrong_state"},
                    {409, "reserved_tenant"}}},
  };
}

} // namespace postrider::api
