#pragma once

#include <map>
#include <string>

namespace postrider::api {

/// The policies that the node's configuration declares, by lowercase name.
struct named_policies {
  std::map<std::string, std::string> retry;  ///< as an endpoint's `retry` text
  std::map<std::string, std::string> health; ///< as its `health_rules`
};

} // namespace postrider::api
