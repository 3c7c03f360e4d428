#pragma once

#include "config/config.hpp"
#include "config/resources/resource.hpp"

#include <vector>

namespace postrider::config {

/// Reads a `[[health_policy]]`, which has a `name` and the keys of `[health]`.
/// Omitted keys have their built-in default, so that it means the same on every
/// node.
health_config read_health_settings(const resource& from,
                                   std::vector<fault>& errors);

} // namespace postrider::config
