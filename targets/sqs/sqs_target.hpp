#pragma once

#include "targets/broker_target.hpp"

namespace postrider::targets {

/// Sends to the standard or FIFO queue `sqs://host/account/name`.
const broker_target& sqs_target();

} // namespace postrider::targets
