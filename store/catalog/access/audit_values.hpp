#pragma once

#include "store/catalog/access/api_keys.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <optional>
#include <string>

namespace postrider::store {

/// What a change made of something, as JSON objects of the members that
/// differ; empty where there was or is nothing. What lets somebody in does not
/// stand there: the values of such headers, and of a URL all but its origin.
struct difference {
  std::string before;
  std::string after;

  bool none() const { return before.empty() && after.empty(); }
};

difference difference_of(const std::optional<tenant_row>& before,
                         const std::optional<tenant_row>& after);
difference difference_of(const std::optional<endpoint_row>& before,
                         const std::optional<endpoint_row>& after);
difference difference_of(const std::optional<api_key_row>& before,
                         const std::optional<api_key_row>& after);

} // namespace postrider::store
