#include "api/tenants/tenant_lifecycle.hpp"

#include "api/auth/key_directory.hpp"
#include "api/sources/webhook_directory.hpp"
#include "api/svix/app_directory.hpp"
#include "store/catalog/imports/svix_ids.hpp"
#include "store/catalog/tenants/tenant_reuse.hpp"
#include "store/catalog/tenants/tenants.hpp"

namespace postrider::api {

std::optional<problem> prepare_tenant_id(const call& request,
                                         store::catalog& db,
                                         const std::string& id) {
  const auto owner = store::tenant_of_application(db, id);
  if (owner == id)
    return std::nullopt;
  if (owner)
    return problem{409, "uid_taken",
                   "Svix clients use this id for the tenant " + *owner};
  if (!store::release_tenant_id(db, id))
    return problem{409,
                   "tenant_cleanup",
                   "a deleted tenant with this id has left more data than one "
                   "request can remove: send a new request to continue",
                   {},
                   {{"Retry-After", "1"}}};
  // Another node may have deleted it.
  request.on->engine.ingest->forget_tenant(id);
  return std::nullopt;
}

void forget_tenant(const call& request, const std::string& id) {
  request.on->keys->forget();
  request.on->apps->clear();
  request.on->webhooks->invalidate();
  request.on->engine.ingest->forget_tenant(id);
  request.on->engine.changed();
}

} // namespace postrider::api
