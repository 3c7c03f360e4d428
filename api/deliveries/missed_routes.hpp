#pragma once

#include "api/routes.hpp"

#include <vector>

namespace postrider::api {

/// Counts and sends what an endpoint missed. `started` describes an operation.
std::vector<route> missed_routes(const shape& started);

} // namespace postrider::api
