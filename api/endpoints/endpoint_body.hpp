#pragma once

#include "api/endpoints/named_policies.hpp"
#include "core/crypto/signature.hpp"
#include "core/http/address.hpp"
#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace postrider::api {

/// What a caller says of a new endpoint.
struct endpoint_draft {
  std::string tenant;
  std::string uid;
  endpoint_fields fields;
  std::optional<signing_key> key;
  /// What a portal token's fields are compared with.
  endpoint_values defaults = {};
};

/// What a merge patch (RFC 7396) says: `null` is the default again.
struct endpoint_patch {
  /// Without the values of `profile`, which depend on the present row.
  endpoint_fields fields;
  /// Headers to set, or to take away where nothing stands.
  std::vector<std::pair<std::string, std::optional<std::string>>> headers;
  /// Set if `target` is an object, which is merged: its null members.
  std::optional<std::vector<std::string>> target_removals;
  std::string batch; ///< as given, if it is an object; it is merged too
  /// The request body, if it has read-only fields for `check_read_only`.
  std::string echo;
};

endpoint_draft read_endpoint(const json_value& body, const address_guard& guard,
                             faults& found, const named_policies& policies = {},
                             std::string_view default_tenant = {});
endpoint_patch read_endpoint_patch(const json_value& body,
                                   const address_guard& guard, faults& found,
                                   const named_policies& policies = {});

/// Records an error for each read-only field that the patch tries to change.
void check_read_only(const endpoint_patch& patch,
                     const store::endpoint_row& current, faults& found);

/// The `target` of an endpoint after a patch that has one.
std::string merged_target(const std::string& stored,
                          const endpoint_patch& patch);

/// The headers of an endpoint after a patch.
std::vector<header> merged(std::vector<header> headers,
                           const endpoint_patch& patch);

} // namespace postrider::api
