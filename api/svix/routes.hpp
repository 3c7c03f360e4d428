#pragma once

#include "api/routes.hpp"

#include <vector>

namespace postrider::api::svix {

/// Every route under `/api/v1`.
std::vector<route> routes();

} // namespace postrider::api::svix
