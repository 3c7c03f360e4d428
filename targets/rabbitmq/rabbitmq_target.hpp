#pragma once

#include "targets/broker_target.hpp"

namespace postrider::targets {

/// Publishes to an exchange with publisher confirms, on the worker's own loop.
const broker_target& rabbitmq_target();

} // namespace postrider::targets
