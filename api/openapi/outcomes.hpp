#pragma once

#include "api/openapi/shape.hpp"

#include <string_view>
#include <vector>

namespace postrider::api {

std::vector<std::string_view> delivery_states();
/// Why deliveries are given up.
std::vector<std::string_view> end_reasons();

/// `include`, of lists of deliveries and dead letters.
member included_details();

/// What a delivery and a dead letter have in common.
std::vector<member> delivery_members();

} // namespace postrider::api
