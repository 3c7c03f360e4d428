#pragma once

#include "actors/engine.hpp"
#include "api/ports.hpp"

#include <vector>

namespace postrider::app {

/// Adds the failing readiness check `history` while the node refuses its server
/// or waits for the other nodes after a failover.
void add_history_check(std::vector<api::health_check>& checks,
                       const actors::history_status& status);

} // namespace postrider::app
