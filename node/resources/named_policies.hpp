#pragma once

#include "config/resources/resource.hpp"
#include "core/health/health.hpp"

#include <map>
#include <string>
#include <vector>

namespace postrider::app {

/// The policies that a file's endpoints can name, by lowercase name.
struct named_policies {
  std::map<std::string, std::string> retry; ///< as an endpoint's `retry` text
  std::map<std::string, health_policy> health;
};

/// An invalid policy is still listed, so that its endpoints add no errors.
named_policies read_policies(const std::vector<config::resource>& resources,
                             std::vector<config::fault>& errors);

} // namespace postrider::app
