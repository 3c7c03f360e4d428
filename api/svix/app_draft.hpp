#pragma once

#include "api/svix/body_fields.hpp"
#include "store/catalog/tenants/tenants.hpp"

namespace postrider::api::svix {

struct app_draft {
  std::string uid;
  store::tenant_change fields;
  rate_draft rate;
};

extern const std::vector<std::string> app_fields;

/// `id` is the application in the path, if any. On creation, a `uid` has to
/// agree with it or its `alias`.
app_draft read_app(object_reader& body, body_use use, std::string_view id,
                   faults& found, std::string_view alias = {});

/// False if the application exists. Nothing if an error response was sent.
std::optional<bool> create_app(call& request, store::catalog& db,
                               const std::string& id, const app_draft& draft);

} // namespace postrider::api::svix
