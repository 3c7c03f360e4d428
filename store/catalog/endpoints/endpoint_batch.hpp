#pragma once

#include "store/catalog/endpoints/catalog_endpoints.hpp"

namespace postrider::store {

struct batched_endpoint {
  std::string tenant;
  endpoint_fields fields; ///< with its `uid`
  signing_key secret;
  first_state state = first_state::enabled;
};

/// Like `create_endpoint`, with one statement per table for all of them. The
/// caller has locked their tenants and checked quotas and uids. Returns the
/// rows in the same order.
std::vector<endpoint_row>
create_endpoints(catalog& db, transaction& work,
                 const std::vector<batched_endpoint>& wanted);

} // namespace postrider::store
