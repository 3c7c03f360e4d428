#pragma once

#include "targets/target.hpp"

namespace postrider::targets {

/// Webhooks: one signed POST request for each delivery or batch.
const target& http_target();

} // namespace postrider::targets
