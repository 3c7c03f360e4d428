#include "api/common/response_share.hpp"

#include "api/routes.hpp"
#include "net/server/body_budget.hpp"

#include <algorithm>

namespace postrider::api {

void hold_to_response_share(const call& to, net::server_response& response) {
  constexpr std::size_t largest_uncounted = std::size_t{8} << 10;
  if (response.body.size() <= largest_uncounted || !to.chosen)
    return;
  const auto held = std::make_shared<net::server::body_reservation>(
      to.on->responses, *to.who.tenant);
  // Capped, so that a payload of any size can be read.
  if (held->grow_to(
          std::min(response.body.size(), response_buffer_limit / 4))) {
    response.reservation = held;
    return;
  }
  note_throttled(to, *to.who.tenant, shared_resource::api_queries);
  if (to.chosen->method != "GET" && to.chosen->needs != scope::read) {
    response = {0, {}, {}};
    return;
  }
  response = to_response(
      try_again("overloaded", "too many of this tenant's responses are still "
                              "being sent; read them and retry"),
      to.path, to.id);
}

} // namespace postrider::api
