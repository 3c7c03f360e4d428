#pragma once

#include "actors/protocol.hpp"
#include "actors/stores.hpp"

#include <caf/fwd.hpp>

#include <functional>

namespace postrider::actors {

/// Releases scheduled deliveries, on a connection and a thread of its own. It
/// checks twice a second, and at the next due time.
using schedule_store_actor = caf::typed_actor<
    // Internal: the next round.
    caf::reacts_to<atom::tick>>;

/// `released` is called on its thread after deliveries have joined the queue.
schedule_store_actor spawn_schedule_store(caf::actor_system& system,
                                          store_options options,
                                          std::function<void()> released);

} // namespace postrider::actors
