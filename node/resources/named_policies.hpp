#pragma once

#include "api/endpoints/named_policies.hpp"
#include "config/resources/resource.hpp"

#include <vector>

namespace postrider::app {

/// An invalid policy is still listed, so that its endpoints add no errors.
api::named_policies
read_policies(const std::vector<config::resource>& resources,
              std::vector<config::fault>& errors);

} // namespace postrider::app
