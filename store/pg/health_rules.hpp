#pragma once

#include "core/health/health.hpp"

#include <memory>
#include <string>
#include <string_view>

namespace postrider::store {

/// The JSON in `endpoint.health_rules`.
std::string format_health_rules(const health_policy& policy);
/// Null for an empty or damaged column. A missing field keeps its default.
std::shared_ptr<const health_policy> parse_health_rules(std::string_view json);

} // namespace postrider::store
