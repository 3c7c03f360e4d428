#pragma once

#include "api/svix/body_fields.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

namespace postrider::api::svix {

struct endpoint_draft {
  endpoint_fields fields;
  /// `eventTypes`, if it contradicts `filterTypes`.
  std::optional<std::vector<std::string>> other_types;
  std::optional<std::vector<std::string>> channels;
  rate_draft rate;
  std::optional<signing_key> key;
  std::optional<bool> disabled;
};

/// Nothing if an error response was sent.
std::optional<endpoint_draft> read_endpoint(call& request, body_use use);

} // namespace postrider::api::svix
