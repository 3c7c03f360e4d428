#pragma once

#include "actors/partition/endpoint_gates.hpp"
#include "actors/partition/partition_context.hpp"

namespace postrider::actors {

/// Samples why each endpoint's deliveries wait, for `limited_by` in the API.
void publish_bottlenecks(const partition_context& context, const lines& queues,
                         endpoint_gates& gates);

} // namespace postrider::actors
