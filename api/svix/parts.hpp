#pragma once

#include "api/common/call.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/events/events.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <functional>
#include <optional>
#include <string_view>

namespace postrider::api::svix {

/// An endpoint or message of the request's application, by Postrider's id or
/// the client's own. Throws `portal_refusal` if the route needs more of the
/// endpoint than the caller's portal token allows.
std::optional<store::endpoint_row>
endpoint_named(const call& request, store::catalog& db, std::string_view name);
std::optional<store::event_row>
message_named(const call& request, store::catalog& db, std::string_view name);

template <class Row>
using job_with = std::function<void(call&, store::catalog&, const Row&)>;

/// Like `ask_store`, with the object that the path names; 404 if there is none.
void with_app(call_ptr request, job_with<store::tenant_row> job);
void with_endpoint(call_ptr request, job_with<store::endpoint_row> job);
void with_message(call_ptr request, job_with<store::event_row> job);

/// Repeats a read-modify-write `job` that loses a version check. After 20 tries
/// the request fails with 503.
void retry_on_conflict(const std::function<void()>& job);

void answer_no_content(call& to);

} // namespace postrider::api::svix
