#pragma once

#include "api/common/call.hpp"

#include <optional>
#include <string>

namespace postrider::api {

/// Counts an event of the tenant. 429 when it has sent all that it may for now;
/// where there is a limit, the answer says what is left of it.
std::optional<problem> refuse_flood(call& request, const std::string& tenant);

} // namespace postrider::api
