#pragma once

#include "api/common/call.hpp"

#include <optional>
#include <string>

namespace postrider::api {

/// Of whom `{id}` in a path speaks, or else the whole call.
enum class belongs : std::uint8_t {
  to_filter,   ///< to who the body or the query says: the handler narrows it
  to_endpoint, ///< to the tenant of an endpoint
  to_delivery,
  to_attempt,
  to_operation,
  to_tenant,   ///< to the tenant itself
  to_platform, ///< to no tenant: no key of one may do it
  to_caller,   ///< to the key or token itself, whatever its scopes
};

/// Goes on with the call's handler when what it names is the tenant's whose
/// key it came with; else answers as though it were not there. For a key of
/// one tenant only.
void enter_as_tenant(call_ptr request);

/// Nothing when the key of the call is good for `tenant`; else 403.
std::optional<problem> refuse_tenant(const call& request,
                                     const std::string& tenant);

/// The tenant of a filter as the key of the call narrows it: its own where
/// none is given, and 403 for another.
std::optional<problem> narrow(const call& request,
                              std::optional<std::string>& tenant);

} // namespace postrider::api
