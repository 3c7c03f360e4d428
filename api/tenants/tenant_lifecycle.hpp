#pragma once

#include "api/common/call.hpp"

#include <optional>
#include <string>

namespace postrider::api {

/// Call before creating a tenant. 409 while a deleted tenant with this id has
/// more data left than one request can remove.
std::optional<problem> prepare_tenant_id(const call& request,
                                         store::catalog& db,
                                         const std::string& id);

/// Clears what this node has in memory of a deleted tenant.
void forget_tenant(const call& request, const std::string& id);

} // namespace postrider::api
