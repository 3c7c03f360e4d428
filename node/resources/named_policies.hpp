#pragma once

#include "api/endpoints/named_policies.hpp"
#include "config/config.hpp"
#include "config/resources/resource.hpp"

#include <vector>

namespace postrider::app {

/// An invalid policy or profile is still listed, so that its endpoints add no
/// errors. The default profile is not checked.
api::named_policies
read_policies(const std::vector<config::resource>& resources,
              const config::config& settings,
              std::vector<config::fault>& errors);

} // namespace postrider::app
