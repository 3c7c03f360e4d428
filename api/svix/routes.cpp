#include "api/svix/routes.hpp"

#include <algorithm>
#include <iterator>

namespace postrider::api::svix {

// Each resource file defines one of these, next to its handlers.
using resource = std::vector<route>();
resource publish_routes, message_routes, app_routes, endpoint_routes,
    header_routes, secret_routes, example_routes, stats_routes, task_routes,
    delivery_routes, attempt_routes, event_type_routes, portal_routes;

std::vector<route> routes() {
  std::vector<route> out;
  for (const auto list :
       {publish_routes, message_routes, app_routes, endpoint_routes,
        header_routes, secret_routes, example_routes, stats_routes, task_routes,
        delivery_routes, attempt_routes, event_type_routes, portal_routes})
    std::ranges::move(list(), std::back_inserter(out));
  return out;
}

} // namespace postrider::api::svix
