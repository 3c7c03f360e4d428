#pragma once

#include "api/openapi/shape.hpp"

#include <vector>

namespace postrider::api {

extern const shape endpoint_shown;
std::vector<member> health_members();

} // namespace postrider::api
