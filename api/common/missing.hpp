#pragma once

#include "api/common/problem.hpp"

namespace postrider::api {

/// 404, in the same words whether it never was or is another tenant's.
problem no_endpoint();
problem no_event();
problem no_delivery();
problem no_attempt();
problem no_tenant();
problem no_event_type();
problem no_operation();

} // namespace postrider::api
