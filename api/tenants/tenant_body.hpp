#pragma once

#include "api/common/object_reader.hpp"
#include "api/openapi/shape.hpp"
#include "store/catalog/tenants/tenants.hpp"

namespace postrider::api {

extern const shape tenant_body;

/// Reads all fields but `id`. `null` is the configured limit, or no name.
store::tenant_change read_tenant_fields(object_reader& body, faults& found);

/// The limits of a tenant that had none.
store::tenant_limits limits_of(const store::tenant_change& body);

} // namespace postrider::api
