#pragma once

#include "api/auth/tenancy.hpp"
#include "api/common/call.hpp"

#include <span>
#include <string_view>

namespace postrider::api {

/// So many segments of a path may be placeholders.
inline constexpr std::size_t most_parameters = 3;

/// One entry of the table: `{id}` in the path stands for one segment.
struct route {
  std::string_view method;
  std::string_view path;
  void (*handle)(call_ptr);
  scope needs;
  belongs whose;
};

/// Those under `/v1`.
std::span<const route> routes();
/// And behind them those that the clients of Svix call: `api/svix`.
std::span<const route> all_routes();

/// Finds the route of a call and runs it, or answers 404, 405 with Allow, or
/// 403 when the key is not good for it.
void dispatch(call_ptr request);

void post_event(call_ptr request);
void post_batch(call_ptr request);
void get_events(call_ptr request);
void get_event(call_ptr request);
void get_payload(call_ptr request);
void erase_payload(call_ptr request);

void post_endpoint(call_ptr request);
void get_endpoints(call_ptr request);
void get_endpoint(call_ptr request);
void patch_endpoint(call_ptr request);
void delete_endpoint(call_ptr request);

void rotate_secret(call_ptr request);
void get_secret(call_ptr request);
void get_public_key(call_ptr request);

void get_endpoint_health(call_ptr request);
void pause_endpoint(call_ptr request);
void resume_endpoint(call_ptr request);
void disable_endpoint(call_ptr request);
void enable_endpoint(call_ptr request);

void test_endpoint(call_ptr request);
void get_endpoint_stats(call_ptr request);
void get_series(call_ptr request);

void get_deliveries(call_ptr request);
void get_delivery(call_ptr request);
void get_attempts_of(call_ptr request);
void retry_delivery(call_ptr request);
void cancel_delivery(call_ptr request);

void get_config(call_ptr request);
void check_config(call_ptr request);
void reload_config(call_ptr request);

void get_attempts(call_ptr request);
void get_attempt(call_ptr request);

void get_dead_letters(call_ptr request);
void get_dead_letter_summary(call_ptr request);
void retry_dead_letters(call_ptr request);
void purge_dead_letters(call_ptr request);

void post_replay(call_ptr request);
void replay_event(call_ptr request);
void get_operations(call_ptr request);
void get_operation(call_ptr request);
void cancel_operation(call_ptr request);

void post_api_key(call_ptr request);
void get_api_keys(call_ptr request);
void get_api_key(call_ptr request);
void delete_api_key(call_ptr request);

void get_event_types(call_ptr request);
void get_event_type(call_ptr request);
void put_event_type(call_ptr request);
void delete_event_type(call_ptr request);
void get_audit_log(call_ptr request);

void get_nodes(call_ptr request);
void drain_node(call_ptr request);
void undrain_node(call_ptr request);

void get_tenants(call_ptr request);
void delete_tenant(call_ptr request);
void put_tenant(call_ptr request);
void patch_tenant(call_ptr request);
void get_tenant(call_ptr request);

} // namespace postrider::api
