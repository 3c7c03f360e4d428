#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "store/catalog/quota.hpp"

namespace postrider::api {

const shape tenant_body{
    "TenantSettings",
    "In a change what is absent stays; `null` is the configuration's.",
    {{"name", text_up_to(255), ""},
     {"max_in_flight", whole_number(1, 100'000),
      "Requests at a time on one node."},
     {"rate", number_from(0.001, 1'000'000), "Attempts a second on one node."},
     {"ingest_rate", number_from(0.001, 1'000'000),
      "Events a second that it may send to one node; above: 429."},
     {"daily_bytes", whole_number(1, store::most_daily_bytes),
      "Bytes of payload that it may send to all nodes together in a day of "
      "UTC; "
      "above: 429."}}};

namespace {

const shape tenant_shown{
    "Tenant",
    "",
    {{"id", a_text, "", always},
     {"name", a_text, "", always},
     {"max_in_flight", or_null(a_count), "Null: the configuration's.", always},
     {"rate", or_null(a_number), "Null: the configuration's.", always},
     {"ingest_rate", or_null(a_number), "Null: the configuration's.", always},
     {"daily_bytes", or_null(a_count), "Null: the configuration's.", always},
     {"version", a_count, "As in the ETag.", always},
     {"created_at", a_time, "", always}}};

} // namespace

std::vector<operation> tenant_operations() {
  return {
      {.handle = get_tenants,
       .id = "list_tenants",
       .summary = "List tenants by their id",
       .answer = &tenant_shown,
       .page = true},
      {.handle = put_tenant,
       .id = "put_tenant",
       .summary = "Make a tenant, or set its name",
       .body = &tenant_body,
       .example = R"({"name":"Acme"})",
       .may_be_empty = true,
       .statuses = {200, 201},
       .answer = &tenant_shown,
       .versioned = true,
       .refusals = {{409, "reserved_tenant"}}},
      {.handle = get_tenant,
       .id = "get_tenant",
       .summary = "Show a tenant",
       .answer = &tenant_shown,
       .versioned = true},
      {.handle = patch_tenant,
       .id = "change_tenant",
       .summary = "Change a tenant",
       .body = &tenant_body,
       .example = R"({"rate":500})",
       .may_be_empty = true,
       .answer = &tenant_shown,
       .versioned = true},
      {.handle = delete_tenant,
       .id = "delete_tenant",
       .summary = "Delete a tenant that has no endpoints",
       .query =
           {{"endpoints", one_of({"delete"}),
             "Those that it has go with it, and all that waits for them."}},
       .statuses = {204},
       .versioned = true,
       .refusals = {{400, "bad_query"},
                    {409, "wrong_state"},
                    {409, "reserved_tenant"}}},
  };
}

} // namespace postrider::api
