#pragma once

#include "core/profile.hpp"

#include <map>
#include <set>
#include <string>

namespace postrider::api {

/// The policies and profiles that the node's configuration declares, by
/// lowercase name.
struct named_policies {
  std::map<std::string, std::string> retry;   ///< as an endpoint's `retry` text
  std::map<std::string, std::string> health;  ///< as its `health_rules`
  profile_map profiles = built_in_profiles(); ///< and the declared ones
  std::string default_profile = {};           ///< empty: none
  /// The names of the declared `profiles`.
  std::set<std::string> declared_profiles = {};
};

} // namespace postrider::api
