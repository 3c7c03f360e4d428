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

/// Appends the query parameters that filter by an attempt's result.
std::vector<member> with_result(std::vector<member> others);

inline constexpr std::string_view bounded_look =
    "The scan is time-limited, so with some filters a page may be short or "
    "empty even though more pages follow.";

} // namespace postrider::api
