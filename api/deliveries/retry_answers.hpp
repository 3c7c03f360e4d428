#pragma once

#include "api/common/problem.hpp"
#include "store/catalog/deliveries/deliveries.hpp"

#include <optional>

namespace postrider::api {

/// Why a delivery is not tried again; nothing when it is.
std::optional<problem> refusal_of(store::retry_answer said);

/// Refuses to send an event again before its `deliver_at`.
std::optional<problem> refuse_early(const store::event_row& event);

} // namespace postrider::api
