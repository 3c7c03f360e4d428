#include "api/svix/unsupported.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

struct missing_feature {
  std::string_view prefix; ///< `*` is one path segment
  std::string_view name;
  std::string_view advice = {};
};

// The first match wins.
constexpr missing_feature missing_features[] = {
    {"/api/v1/app/*/autoconfig", "autoconfigSubscription"},
    {"/api/v1/app/*/endpoint/*/auto-config", "endpoint AutoConfig"},
    {"/api/v1/app/*/endpoint/*/transformation", "endpoint transformations"},
    {"/api/v1/app/*/destination", "destinations", "create an endpoint"},
    {"/api/v1/app/*/integration", "integrations",
     "create a tenant's key with POST /v1/api-keys"},
    {"/api/v1/app/*/poller", "message.poller", "use message.list"},
    {"/api/v1/app/*/polling-endpoint", "polling endpoints", "use message.list"},
    {"/api/v1/auth/dashboard-access", "authentication.dashboardAccess",
     "use authentication.appPortalAccess"},
    {"/api/v1/auth", "authentication tokens for streams"},
    {"/api/v1/connector", "connectors"},
    {"/api/v1/environment", "environment export and import"},
    {"/api/v1/operational-webhook", "operationalWebhook endpoints",
     "create an endpoint in the application `postrider` for the types "
     "`svix.*`"},
    {"/api/v1/stats", "usage statistics", "use GET /v1/series"},
    {"/api/v1/stream", "streaming"},
    {"/ingest/api/v1", "ingest sources"},
};

bool is_under(std::string_view path, std::string_view prefix) {
  for (const char wanted : prefix) {
    if (wanted == '*')
      path.remove_prefix(std::min(path.find('/'), path.size()));
    else if (path.starts_with(wanted))
      path.remove_prefix(1);
    else
      return false;
  }
  return path.empty() || path.starts_with('/');
}

} // namespace

problem not_supported(std::string_view feature, std::string_view advice) {
  std::string detail = "this Svix feature is not supported by Postrider: ";
  detail.append(feature);
  if (!advice.empty())
    detail.append("; ").append(advice);
  return {400, "not_supported", std::move(detail)};
}

std::optional<problem> unsupported_feature(std::string_view path) {
  for (const auto& feature : missing_features)
    if (is_under(path, feature.prefix))
      return not_supported(feature.name, feature.advice);
  return std::nullopt;
}

} // namespace postrider::api::svix
