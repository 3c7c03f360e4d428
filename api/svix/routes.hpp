#pragma once

#include "api/routes.hpp"

namespace postrider::api::svix {

/// What the clients of Svix call: docs/svix.md. An application is a tenant, a
/// message an event. Whatever is done is done as under `/v1`.
inline constexpr std::string_view root = "/api/";

void post_app(call_ptr request);
void get_apps(call_ptr request);
void get_app(call_ptr request);
void put_app(call_ptr request);
void delete_app(call_ptr request);

void post_endpoint(call_ptr request);
void get_endpoints(call_ptr request);
void get_endpoint(call_ptr request);
void put_endpoint(call_ptr request);
void patch_endpoint(call_ptr request);
void delete_endpoint(call_ptr request);
void get_secret(call_ptr request);
void rotate_secret(call_ptr request);

void post_message(call_ptr request);
void get_messages(call_ptr request);
void get_message(call_ptr request);

void get_attempts_of_message(call_ptr request);
void get_attempts_of_endpoint(call_ptr request);
void resend_message(call_ptr request);
void recover_endpoint(call_ptr request);
void get_task(call_ptr request);
void get_endpoint_stats(call_ptr request);

void get_health(call_ptr request);

inline constexpr route routes[] = {
    {"POST", "/api/v1/app/{app}/msg", post_message, scope::ingest,
     belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/msg", get_messages, scope::read,
     belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/msg/{msg}", get_message, scope::read,
     belongs::to_tenant},
    {"POST", "/api/v1/app", post_app, scope::manage, belongs::to_platform},
    {"GET", "/api/v1/app", get_apps, scope::read, belongs::to_platform},
    {"GET", "/api/v1/app/{app}", get_app, scope::read, belongs::to_tenant},
    {"PUT", "/api/v1/app/{app}", put_app, scope::manage, belongs::to_platform},
    {"DELETE", "/api/v1/app/{app}", delete_app, scope::manage,
     belongs::to_platform},
    {"POST", "/api/v1/app/{app}/endpoint", post_endpoint, scope::manage,
     belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/endpoint", get_endpoints, scope::read,
     belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/endpoint/{endpoint}", get_endpoint, scope::read,
     belongs::to_tenant},
    {"PUT", "/api/v1/app/{app}/endpoint/{endpoint}", put_endpoint,
     scope::manage, belongs::to_tenant},
    {"PATCH", "/api/v1/app/{app}/endpoint/{endpoint}", patch_endpoint,
     scope::manage, belongs::to_tenant},
    {"DELETE", "/api/v1/app/{app}/endpoint/{endpoint}", delete_endpoint,
     scope::manage, belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/secret", get_secret,
     scope::manage, belongs::to_tenant},
    {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/secret/rotate",
     rotate_secret, scope::manage, belongs::to_tenant},
    {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/recover", recover_endpoint,
     scope::manage, belongs::to_tenant},
    {"GET", "/api/v1/background-task/{task}", get_task, scope::read,
     belongs::to_operation},
    {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/stats", get_endpoint_stats,
     scope::read, belongs::to_tenant},
    {"POST", "/api/v1/app/{app}/msg/{msg}/endpoint/{endpoint}/resend",
     resend_message, scope::manage, belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/attempt/msg/{msg}", get_attempts_of_message,
     scope::read, belongs::to_tenant},
    {"GET", "/api/v1/app/{app}/attempt/endpoint/{endpoint}",
     get_attempts_of_endpoint, scope::read, belongs::to_tenant},
    {"GET", "/api/v1/health", get_health, scope::read, belongs::to_filter},
};

} // namespace postrider::api::svix
