#include "api/receive_body.hpp"

#include "api/auth/auth.hpp"
#include "core/http/client_address.hpp"
#include "net/server/body_budget.hpp"

#include <algorithm>
#include <utility>

namespace postrider::api {

namespace {

/// A tenant gains nothing from more keys or addresses. Other keys are often
/// shared by many hosts, and a slow one should not hold up the rest.
std::string buffer_share_of(const call& request) {
  const auto& who = request.who;
  if (who.tenant)
    return "tenant " + *who.tenant;
  return client_network(address_of(request)) + ' '
         + (who.key ? to_string(*who.key) : "");
}

problem buffer_full(const call& request, const std::string& tenant) {
  note_throttled(request, tenant, shared_resource::ingest_queue);
  return try_again("overloaded", "too many request bytes are buffered "
                                 "(api.max_buffered_bytes); retry later");
}

} // namespace

std::optional<problem>
charge_body_to_tenant(call& request, std::span<const new_event> events) {
  if (!request.body_reservation || request.who.tenant)
    return std::nullopt;
  auto tenant = events.front().tenant;
  if (!std::ranges::all_of(
          events, [&](const new_event& one) { return one.tenant == tenant; }))
    tenant.clear(); // batches for several tenants have one share
  if (request.body_reservation->move_to("tenant " + tenant))
    return std::nullopt;
  return buffer_full(request, tenant);
}

void receive_body(call_ptr request, void (*then)(call_ptr)) {
  if (!request->request.read_body)
    return then(std::move(request));
  auto done = [request, then](std::optional<net::received_body> body) {
    if (!body)
      return answer(*request,
                    buffer_full(*request, request->who.tenant.value_or("")));
    request->request.body = std::move(body->bytes);
    request->body_reservation = std::move(body->reservation);
    // The latency metric excludes the upload.
    request->since = std::chrono::steady_clock::now();
    // A slow upload must not outlast the revocation of its key.
    authenticate(request, then);
  };
  std::exchange(request->request.read_body,
                nullptr)({buffer_share_of(*request), std::move(done)});
}

} // namespace postrider::api
