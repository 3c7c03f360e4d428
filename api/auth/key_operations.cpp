#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

std::string scope_list() {
  std::vector<std::string_view> names;
  for (const auto one : all_scopes)
    names.push_back(to_string(one));
  return list_of(one_of(names));
}

} // namespace

const shape new_key_body{
    "NewApiKey",
    "",
    {{"name", text_up_to(255), "A label for the key's owner or purpose."},
     {"scopes", scope_list(),
      "`manage` includes `read`; `admin` includes all scopes.", always},
     {"tenant", an_own_id, "Restricts the key to this tenant."},
     {"expires_at", a_time, "If omitted, the key never expires."}}};

namespace {

const shape key_shown{
    "ApiKey",
    "",
    {{"id", id_of_kind("key"), "", always},
     {"key", a_text, "The secret key, returned only on creation."},
     {"name", a_text, ""},
     {"scopes", scope_list(), "", always},
     {"tenant", a_text, ""},
     {"created_at", a_time, "", always},
     {"expires_at", a_time, ""}}};

} // namespace

std::vector<operation> key_operations() {
  return {
      {.handle = post_api_key,
       .id = "create_api_key",
       .summary = "Create an API key",
       .body = &new_key_body,
       .example = R"({"name":"shop","scopes":["ingest"],"tenant":"acme"})",
       .statuses = {201},
       .answer = &key_shown,
       .refusals = {{409, "too_many_keys"},
                    {409, "tenant_quota"},
                    {422, "unknown_tenant"}}},
      {.handle = get_api_keys,
       .id = "list_api_keys",
       .summary = "List API keys, newest first",
       .query = {{"tenant", an_own_id, "Only keys restricted to this tenant."}},
       .answer = &key_shown,
       .page = true},
      {.handle = get_api_key,
       .id = "get_api_key",
       .summary = "Get an API key",
       .answer = &key_shown},
      {.handle = delete_api_key,
       .id = "delete_api_key",
       .summary = "Delete an API key",
       .about = "All nodes reject the key within 5 s.",
       .statuses = {204}},
  };
}

} // namespace postrider::api
