#include "api/svix/app_directory.hpp"

#include "api/common/names.hpp"
#include "api/routes.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/imports/svix_ids.hpp"

namespace postrider::api::svix {

namespace {

void use_app_tenant(call& request, const std::string& tenant) {
  request.app_alias = request.parameter;
  request.decoded[0] = tenant;
  request.parameter = request.raw_parameter = request.decoded[0];
}

} // namespace

std::optional<std::string> app_directory::find(const std::string& id) {
  const std::lock_guard lock{mutex_};
  const auto found = entries_.find(id);
  if (found == entries_.end()
      || found->second.expires <= std::chrono::steady_clock::now())
    return std::nullopt;
  return found->second.tenant;
}

void app_directory::remember(const std::string& id, const std::string& tenant) {
  const std::lock_guard lock{mutex_};
  if (entries_.size() >= max_entries)
    entries_.clear();
  entries_[id] = {tenant, std::chrono::steady_clock::now() + max_age};
}

void app_directory::clear() {
  const std::lock_guard lock{mutex_};
  entries_.clear();
}

bool follow_app_alias(call& request, store::catalog& db) {
  const std::string name{request.parameter};
  const auto tenant = store::tenant_of_application(db, name);
  // A uid is not cached, since it can move to another application.
  if (tenant && is_svix_id("app_", name))
    request.on->apps->remember(name, *tenant);
  if (!tenant || *tenant == name || !request.app_alias.empty())
    return false;
  use_app_tenant(request, *tenant);
  return true;
}

void resolve_app(call_ptr request, void (*then)(call_ptr)) {
  if (request->chosen->path.find("{app}") == std::string_view::npos
      || request->who.tenant == request->parameter
      || !is_id(request->parameter))
    return then(std::move(request));
  if (is_svix_id("app_", request->parameter)) {
    if (const auto tenant =
            request->on->apps->find(std::string{request->parameter})) {
      use_app_tenant(*request, *tenant);
      return then(std::move(request));
    }
  } else if (request->chosen->spec.deduplicates && !request->who.tenant) {
    // Publishing looks a name up only after it has proved not to be a tenant.
    return then(std::move(request));
  }
  ask_store(std::move(request), [then](call& of, store::catalog& db) {
    follow_app_alias(of, db);
    then(of.shared_from_this());
  });
}

} // namespace postrider::api::svix
