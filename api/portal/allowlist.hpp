#pragma once

#include "api/common/problem.hpp"
#include "core/access.hpp"

#include <optional>

namespace postrider::api {

struct route;

/// 403 unless portal tokens of this kind may call the route. A route is closed
/// to them until it is listed.
std::optional<problem> refuse_portal_route(const portal_grant& grant,
                                           const route& wanted);

} // namespace postrider::api
