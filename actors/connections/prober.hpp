#pragma once

#include "actors/stores.hpp"

namespace postrider::actors {

using prober_actor = caf::typed_actor<caf::reacts_to<atom::tick>>;

/// Runs the logins that the `connection_board` asks for, and logs which
/// connections are missing. It holds no connection between probes.
prober_actor spawn_prober(caf::actor_system& system, store_options options);

} // namespace postrider::actors
