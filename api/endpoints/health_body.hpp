#pragma once

#include "api/common/call.hpp"
#include "api/common/query.hpp"
#include "store/catalog/endpoints/health_view.hpp"

#include <optional>
#include <string>
#include <variant>

namespace postrider::api {

/// The `reason` of what an operator does: at most 500 characters, none of them
/// a control character; the body may be absent as a whole.
std::variant<std::string, problem> read_reason(const call& request);

/// The parameter `health` of a list, where it is given.
std::optional<problem>
read_health_filter(const query_values& query,
                   std::optional<store::health_filter>& into);

} // namespace postrider::api
