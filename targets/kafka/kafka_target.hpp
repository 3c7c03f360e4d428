#pragma once

#include "targets/broker_target.hpp"

namespace postrider::targets {

/// Produces to `kafka://host:9092/topic`. Delivered means acknowledged by all
/// in-sync replicas.
const broker_target& kafka_target();

} // namespace postrider::targets
