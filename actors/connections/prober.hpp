#pragma once

#include "actors/stores.hpp"

#include <functional>
#include <string>

namespace postrider::actors {

using prober_actor = caf::typed_actor<caf::reacts_to<atom::tick>>;

/// Runs the logins that the `connection_board` asks for, and logs which
/// connections are missing. It holds no connection between probes. It also
/// closes spare pooled connections, and calls `give_up` after `pg_upgrade`.
prober_actor spawn_prober(caf::actor_system& system, store_options options,
                          std::function<void(std::string)> give_up);

} // namespace postrider::actors
