#pragma once

#include "api/common/query.hpp"
#include "api/openapi/shape.hpp"
#include "store/catalog/endpoints/endpoint_filter.hpp"

#include <variant>
#include <vector>

namespace postrider::api {

/// The query of `GET /v1/endpoints`.
std::vector<member> endpoint_filter_parameters();
std::variant<store::endpoint_filter, problem>
read_endpoint_filter(const query_values& query);

} // namespace postrider::api
