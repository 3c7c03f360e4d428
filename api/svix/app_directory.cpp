#include "api/svix/app_directory.hpp"

#include "api/routes.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/imports/svix_ids.hpp"

namespace postrider::api::svix {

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

void resolve_app(call_ptr request, void (*then)(call_ptr)) {
  if (!is_svix_id("app_", request->parameter)
      || request->chosen->path.find("{app}") == std::string_view::npos)
    return then(std::move(request));
  const auto proceed = [then](call& of, const std::string& tenant) {
    of.decoded[0] = tenant;
    of.parameter = of.raw_parameter = of.decoded[0];
    then(of.shared_from_this());
  };
  const std::string id{request->parameter};
  if (const auto tenant = request->on->apps->find(id))
    return proceed(*request, *tenant);
  ask_store(std::move(request), [id, proceed](call& of, store::catalog& db) {
    const auto tenant = store::tenant_of_application(db, id);
    if (tenant)
      of.on->apps->remember(id, *tenant);
    proceed(of, tenant.value_or(id));
  });
}

} // namespace postrider::api::svix
