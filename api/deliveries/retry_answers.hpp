#pragma once

#include "api/common/problem.hpp"
#include "store/catalog/deliveries.hpp"

#include <optional>

namespace postrider::api {

/// Why a delivery is not tried again; nothing when it is.
std::optional<problem> refusal_of(store::retry_answer said);

} // namespace postrider::api
