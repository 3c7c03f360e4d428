#include "api/routes.hpp"

#include "api/common/repeats.hpp"
#include "api/svix/routes.hpp"

#include <algorithm>
#include <array>

namespace postrider::api {

namespace {

constexpr route own_routes[] = {
    {"POST", "/v1/events", post_event, scope::ingest, belongs::to_filter},
    {"POST", "/v1/events/batch", post_batch, scope::ingest, belongs::to_filter},
    {"GET", "/v1/events", get_events, scope::read, belongs::to_filter},
    {"GET", "/v1/events/{id}", get_event, scope::read, belongs::to_filter},
    {"GET", "/v1/events/{id}/payload", get_payload, scope::read,
     belongs::to_filter},
    {"DELETE", "/v1/events/{id}/payload", erase_payload, scope::manage,
     belongs::to_filter},
    {"POST", "/v1/endpoints", post_endpoint, scope::manage, belongs::to_filter},
    {"GET", "/v1/endpoints", get_endpoints, scope::read, belongs::to_filter},
    {"GET", "/v1/endpoints/{id}", get_endpoint, scope::read,
     belongs::to_endpoint},
    {"PATCH", "/v1/endpoints/{id}", patch_endpoint, scope::manage,
     belongs::to_endpoint},
    {"DELETE", "/v1/endpoints/{id}", delete_endpoint, scope::manage,
     belongs::to_endpoint},
    {"GET", "/v1/endpoints/{id}/secret", get_secret, scope::manage,
     belongs::to_endpoint},
    {"GET", "/v1/endpoints/{id}/public-key", get_public_key, scope::read,
     belongs::to_endpoint},
    {"POST", "/v1/endpoints/{id}/secret/rotate", rotate_secret, scope::manage,
     belongs::to_endpoint},
    {"GET", "/v1/endpoints/{id}/health", get_endpoint_health, scope::read,
     belongs::to_endpoint},
    {"POST", "/v1/endpoints/{id}/pause", pause_endpoint, scope::manage,
     belongs::to_endpoint},
    {"POST", "/v1/endpoints/{id}/resume", resume_endpoint, scope::manage,
     belongs::to_endpoint},
    {"POST", "/v1/endpoints/{id}/disable", disable_endpoint, scope::manage,
     belongs::to_endpoint},
    {"POST", "/v1/endpoints/{id}/enable", enable_endpoint, scope::manage,
     belongs::to_endpoint},
    {"GET", "/v1/endpoints/{id}/stats", get_endpoint_stats, scope::read,
     belongs::to_endpoint},
    {"GET", "/v1/series", get_series, scope::read, belongs::to_filter},
    {"POST", "/v1/endpoints/{id}/test", test_endpoint, scope::manage,
     belongs::to_endpoint},
    {"GET", "/v1/deliveries", get_deliveries, scope::read, belongs::to_filter},
    {"GET", "/v1/deliveries/{id}", get_delivery, scope::read,
     belongs::to_delivery},
    {"GET", "/v1/deliveries/{id}/attempts", get_attempts_of, scope::read,
     belongs::to_delivery},
    {"POST", "/v1/deliveries/{id}/retry", retry_delivery, scope::manage,
     belongs::to_delivery},
    {"POST", "/v1/deliveries/{id}/cancel", cancel_delivery, scope::manage,
     belongs::to_delivery},
    {"GET", "/v1/attempts", get_attempts, scope::read, belongs::to_filter},
    {"GET", "/v1/attempts/{id}", get_attempt, scope::read, belongs::to_attempt},
    {"GET", "/v1/dead-letters", get_dead_letters, scope::read,
     belongs::to_filter},
    {"GET", "/v1/dead-letters/summary", get_dead_letter_summary, scope::read,
     belongs::to_filter},
    {"POST", "/v1/dead-letters/retry", retry_dead_letters, scope::manage,
     belongs::to_filter},
    {"POST", "/v1/dead-letters/purge", purge_dead_letters, scope::manage,
     belongs::to_filter},
    // What events there are is for every tenant to know.
    {"GET", "/v1/event-types", get_event_types, scope::read,
     belongs::to_filter},
    {"GET", "/v1/event-types/{id}", get_event_type, scope::read,
     belongs::to_filter},
    {"PUT", "/v1/event-types/{id}", put_event_type, scope::manage,
     belongs::to_platform},
    {"DELETE", "/v1/event-types/{id}", delete_event_type, scope::manage,
     belongs::to_platform},
    {"POST", "/v1/replays", post_replay, scope::manage, belongs::to_filter},
    {"POST", "/v1/events/{id}/replay", replay_event, scope::manage,
     belongs::to_filter},
    {"GET", "/v1/operations", get_operations, scope::read, belongs::to_filter},
    {"GET", "/v1/operations/{id}", get_operation, scope::read,
     belongs::to_operation},
    {"DELETE", "/v1/operations/{id}", cancel_operation, scope::manage,
     belongs::to_operation},
    {"GET", "/v1/nodes", get_nodes, scope::admin, belongs::to_platform},
    {"POST", "/v1/nodes/{id}/drain", drain_node, scope::admin,
     belongs::to_platform},
    {"POST", "/v1/nodes/{id}/undrain", undrain_node, scope::admin,
     belongs::to_platform},
    {"GET", "/v1/tenants", get_tenants, scope::read, belongs::to_platform},
    {"PUT", "/v1/tenants/{id}", put_tenant, scope::manage,
     belongs::to_platform},
    {"PATCH", "/v1/tenants/{id}", patch_tenant, scope::manage,
     belongs::to_platform},
    {"POST", "/v1/api-keys", post_api_key, scope::admin, belongs::to_platform},
    {"GET", "/v1/api-keys", get_api_keys, scope::admin, belongs::to_platform},
    {"GET", "/v1/api-keys/{id}", get_api_key, scope::admin,
     belongs::to_platform},
    {"DELETE", "/v1/api-keys/{id}", delete_api_key, scope::admin,
     belongs::to_platform},
    {"GET", "/v1/audit-log", get_audit_log, scope::admin, belongs::to_platform},
    {"GET", "/v1/config", get_config, scope::admin, belongs::to_platform},
    {"POST", "/v1/config/check", check_config, scope::admin,
     belongs::to_platform},
    {"POST", "/v1/config/reload", reload_config, scope::admin,
     belongs::to_platform},
    {"DELETE", "/v1/tenants/{id}", delete_tenant, scope::manage,
     belongs::to_platform},
    {"GET", "/v1/tenants/{id}", get_tenant, scope::read, belongs::to_tenant},
};

constexpr std::size_t own_count = std::size(own_routes);

constexpr auto table = [] {
  std::array<route, own_count + std::size(svix::routes)> out{};
  std::ranges::copy(own_routes, out.begin());
  std::ranges::copy(svix::routes, out.begin() + own_count);
  return out;
}();

/// Those among which `path` may be.
std::span<const route> routes_near(std::string_view path) {
  return path.starts_with(svix::root) ? all_routes().subspan(own_count)
                                      : routes();
}

using path_parameters = std::array<std::string_view, most_parameters>;

/// Whether `path` fits `pattern`, and what stands for its placeholders.
bool match(std::string_view path, std::string_view pattern,
           path_parameters& found) {
  for (auto& parameter : found) {
    const auto hole = pattern.find('{');
    if (hole == pattern.npos)
      break;
    if (!path.starts_with(pattern.substr(0, hole)))
      return false;
    path.remove_prefix(hole);
    parameter = path.substr(0, path.find('/'));
    if (parameter.empty())
      return false;
    path.remove_prefix(parameter.size());
    pattern.remove_prefix(pattern.find('}') + 1);
  }
  return path == pattern;
}

bool has_placeholder(const route& entry) {
  return entry.path.find('{') != entry.path.npos;
}

/// HEAD is a GET whose body the server leaves out.
bool serves(const route& entry, std::string_view method) {
  return entry.method == (method == "HEAD" ? "GET" : method);
}

void enter(call_ptr request) {
  const auto* chosen = request->chosen;
  return request->who.tenant ? enter_as_tenant(std::move(request))
                             : chosen->handle(std::move(request));
}

problem without_scope(scope needed) {
  return {403,
          "forbidden",
          "this key lacks the scope " + std::string{to_string(needed)},
          {},
          {}};
}

} // namespace

std::span<const route> all_routes() {
  return table;
}

std::span<const route> routes() {
  return all_routes().first(own_count);
}

void dispatch(call_ptr request) {
  std::string allowed;
  const route* chosen = nullptr;
  for (const auto& entry : routes_near(request->path)) {
    path_parameters found;
    if (!match(request->path, entry.path, found))
      continue;
    if (serves(entry, request->request.method)
        && (!chosen || has_placeholder(*chosen))) {
      chosen = &entry;
      request->parameter = found[0];
      request->below = {found[1], found[2]};
    }
    allowed += allowed.empty() ? "" : ", ";
    allowed += entry.method;
  }
  request->chosen = chosen;
  if (chosen && !request->who.may.allow(chosen->needs))
    return answer(*request, without_scope(chosen->needs));
  if (chosen)
    return make_once(std::move(request), enter);
  if (allowed.empty())
    return answer(*request, not_found("path not found"));
  answer(*request, problem{405,
                           "method_not_allowed",
                           "only " + allowed + " can be used with this path",
                           {},
                           {{"Allow", allowed}}});
}

} // namespace postrider::api
