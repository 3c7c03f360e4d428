#include "api/svix/routes.hpp"

#include <algorithm>
#include <iterator>

namespace postrider::api::svix {

// Each resource file defines one of these, next to its handlers.
using resource = std::vector<route>();
resource message_routes, app_routes, endpoint_routes, secret_routes,
    recovery_routes, attempt_routes;

std::vector<route> routes() {
  std::vector<route> out;
  for (const auto list : {message_routes, app_routes, endpoint_routes,
                          secret_routes, recovery_routes, attempt_routes})
    std::ranges::move(list(), std::back_inserter(out));
  return out;
}

} // namespace postrider::api::svix
