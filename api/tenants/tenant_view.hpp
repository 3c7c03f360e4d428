#pragma once

#include "api/openapi/shape.hpp"
#include "core/json/json_writer.hpp"
#include "store/catalog/tenants/tenant_conditions.hpp"

namespace postrider::api {

extern const shape tenant_shown;

void write_diagnosed_tenant(json_writer& out,
                            const store::diagnosed_tenant& row);

} // namespace postrider::api
